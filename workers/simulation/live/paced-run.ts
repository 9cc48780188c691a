/** Advances a simulation at the speed of the wall clock, and gives each input its time. */
import {
  type LiveCommand,
  type LiveReport,
  liveLimits,
  type UntimedInput,
} from '../../../app/model/protocol/live-types.ts'
import type { LiveInput } from '../../../app/model/sdk/orrery.d.ts'
import type { RunSession } from '../../../app/simulation/runtime/run-session.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import { LiveClock } from './live-clock.ts'

/** Services connect and subscribe during this time, which is simulated without pacing. */
export const startupMs = 500
const maxStartupMs = 60_000
/** After Stop, this much time is simulated without pacing, so that the last inputs take effect. */
const settleMs = 3_000
const sliceMs = 10
const maxSleepMs = 100
/** Without recent inputs, the thread wakes this much later, so that nearby events share a slice. */
const quietDelayMs = 10
const quietAfterUs = 1_000_000
const reportIntervalUs = 500_000

interface PacedRunPorts {
  report(fields: Omit<LiveReport, 'type' | 'run'>): void
  reportProgress(nowUs: number): void
}

export async function advancePaced(
  runner: SimulationRunner,
  session: RunSession,
  ports: PacedRunPorts,
): Promise<void> {
  const { sim } = session
  const live = session.live!
  await runner.advance(
    session,
    undefined,
    () => live.nextUs > 1000 * (session.ready ? startupMs : maxStartupMs),
  )
  if (sim.finished || runner.stopping) return
  const drain = await runner.drain()
  const clock = new LiveClock(Math.max(sim.now, startupMs * 1000), performance.now())
  const readClock = (): number => clock.read(performance.now(), live.nextUs)
  const inputs: LiveInput[] = []
  let reportedUs = 0
  let lastInputUs = 0

  function add(untimed: UntimedInput, client?: number): void {
    lastInputUs = readClock()
    const input = { ...untimed, atMs: lastInputUs / 1000 }
    inputs.push(input)
    live.add(JSON.stringify(input), client)
  }

  function report(atUs: number, fields?: Pick<LiveReport, 'ready' | 'limit'>): void {
    const output = live.takeOutput()
    const hasNews = [inputs, ...Object.values(output)].some(({ length }) => length > 0)
    if (!hasNews && !fields && atUs < reportedUs + reportIntervalUs) return
    reportedUs = atUs
    ports.report({ atMs: atUs / 1000, inputs: inputs.splice(0), ...output, ...fields })
  }

  function findLimit(): string | undefined {
    if (!sim.recorder.isFullyVisible) return 'The live run ended because its trace is full.'
    if (readClock() < liveLimits.durationMs * 1000) return undefined
    return `The live run ended because it reached the limit of ${liveLimits.durationMs / 60_000} minutes.`
  }

  /** A slice ends at a response, so that the client does not wait for unrelated events. */
  function runSlice(): void {
    const untilMs = performance.now() + sliceMs
    while (
      !sim.finished &&
      !clock.isPaused &&
      !live.hasMessages &&
      live.nextUs <= readClock() &&
      performance.now() < untilMs
    )
      if (sim.step()) drain()
    const finishedUs = Math.min(readClock(), live.nextUs - 1)
    report(finishedUs)
    ports.reportProgress(Math.max(finishedUs, sim.now))
    runner.realm.api.leaveLabCode()
  }

  report(readClock(), { ready: { epochMs: live.recording.epochMs, system: live.system } })
  runner.current = session
  await new Promise<void>((resolve) => {
    let cancelSlice = (): void => {}
    // Microtasks can be drained only from a task, so the slices are callbacks instead of a loop.
    const schedule = (): void => {
      cancelSlice()
      const nowUs = readClock()
      const waitMs = clock.isPaused ? maxSleepMs : (live.nextUs - nowUs) / 1000
      const delayMs = nowUs - lastInputUs > quietAfterUs ? quietDelayMs : 0
      if (waitMs <= 0) cancelSlice = clearImmediate.bind(null, setImmediate(onDue))
      else
        cancelSlice = clearTimeout.bind(
          null,
          setTimeout(onDue, Math.min(maxSleepMs, Math.ceil(waitMs)) + delayMs),
        )
    }
    const onDue = (): void => {
      runSlice()
      if (sim.finished || runner.stopping || findLimit()) resolve()
      else schedule()
    }
    runner.onLiveCommand = ({ action, client }: LiveCommand) => {
      const wasPaused = clock.isPaused
      readClock()
      if (action.kind === 'pause' || action.kind === 'resume')
        clock.isPaused = action.kind === 'pause'
      else add(action, client)
      if (!wasPaused) schedule()
    }
    schedule()
  })
  runner.onLiveCommand = null

  const limit = findLimit()
  add({ kind: 'stop' })
  sim.endUs = (Math.ceil(readClock() / 1000) + settleMs) * 1000
  runner.stopping = false
  await runner.advance(session)
  report(sim.endUs, limit ? { limit } : {})
}
