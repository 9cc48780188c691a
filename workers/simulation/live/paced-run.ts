/** Paces a live run that a person drives, until they stop it. */
import { liveLimits } from '../../../app/model/protocol/live-types.ts'
import type { RunSession } from '../../../app/simulation/session/run-session.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import { LiveClock } from './live-clock.ts'
import { RealTimeLoop, type RealTimePorts } from './real-time-loop.ts'

/** Services connect and subscribe during this time, which is simulated without pacing. */
export const startupMs = 500
const maxStartupMs = 60_000
/** After Stop, this much time is simulated without pacing, so that the last inputs take effect. */
const settleMs = 3_000
/** Without recent inputs, the thread wakes this much later, so that nearby events share a slice. */
const quietDelayMs = 10
const quietAfterUs = 1_000_000

export async function advancePaced(
  runner: SimulationRunner,
  session: RunSession,
  ports: RealTimePorts,
): Promise<void> {
  const { sim } = session
  const live = session.live!
  await runner.advance(
    session,
    undefined,
    () => live.nextUs > 1000 * (session.ready ? startupMs : maxStartupMs),
  )
  if (sim.finished || runner.stopping) return
  const clock = new LiveClock(Math.max(sim.now, startupMs * 1000), performance.now())
  const loop = new RealTimeLoop(runner, session, clock, ports)
  let lastInputUs = 0

  function findLimit(): string | undefined {
    if (!sim.recorder.isFullyVisible) return 'The live run ended because its trace is full.'
    if (loop.readClock() < liveLimits.durationMs * 1000) return undefined
    return `The live run ended because it reached the limit of ${liveLimits.durationMs / 60_000} minutes.`
  }

  await loop.run({
    ready: { epochMs: live.recording.epochMs, system: live.system },
    onCommand({ action, client }) {
      if (action.kind === 'pause' || action.kind === 'resume')
        clock.isPaused = action.kind === 'pause'
      else if (action.kind === 'hangUp') {
        const input = live.findRequest(client)
        if (input !== undefined) loop.add({ kind: 'leave', input })
      } else if (action.kind !== 'lag') {
        lastInputUs = loop.readClock()
        loop.add(action, client)
      }
    },
    beforeWait: (nowUs) => (nowUs - lastInputUs > quietAfterUs ? quietDelayMs : 0),
    isOver: () => findLimit() !== undefined,
  })

  const limit = findLimit()
  loop.add({ kind: 'stop' })
  sim.endUs = (Math.ceil(loop.readClock() / 1000) + settleMs) * 1000
  runner.stopping = false
  await runner.advance(session)
  loop.report(sim.endUs, limit ? { limit } : {})
}
