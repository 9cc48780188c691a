/**
 * Executes a scenario in real time, with an outside program in the place of one service. Its checks
 * judge what really happened, so the verdict does not depend on a repetition.
 */
import { isInput } from '../../../app/model/protocol/live-types.ts'
import { programLimits } from '../../../app/model/protocol/program-types.ts'
import { fixedEpochMs } from '../../../app/model/protocol/run-epoch.ts'
import type { RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { LiveRecording } from '../../../app/model/sdk/orrery.d.ts'
import type { RunSession } from '../../../app/simulation/session/run-session.ts'
import type { SimulationThreadMessage } from '../messages.ts'
import type { SimulationRunner } from '../simulation-runner.ts'
import { executeSingleRun, reportRunPhase } from '../single-run.ts'
import { LiveClock } from './live-clock.ts'
import { RealTimeLoop, type RealTimePorts } from './real-time-loop.ts'

/** While a process starts, the clock creeps, in case the process waits for a slow link. */
const heldRate = 0.005
/** If the date in the run falls behind the program's clock by this much, it jumps forward. */
const maxDateErrorMs = 50
const progressIntervalMs = 250
/** Every start ends sooner, unless the process that supervises it is stuck. */
const maxHoldMs = programLimits.startMs + 15_000

async function advanceWithProgram(
  runner: SimulationRunner,
  session: RunSession,
  { hasFixedDate, connectsFirst }: { hasFixedDate?: boolean; connectsFirst?: boolean },
  ports: RealTimePorts,
): Promise<void> {
  const { sim } = session
  const live = session.live!
  const { activity } = live.program!
  const scenarioEndUs = sim.endUs
  const latestEndUs = scenarioEndUs + programLimits.extensionMs * 1000
  sim.endUs = Number.MAX_SAFE_INTEGER
  const clock = new LiveClock(0, performance.now())
  const loop = new RealTimeLoop(runner, session, clock, ports)
  let { epochMs } = live.recording
  let maxLagMs = 0
  let laggedAtUs = 0
  let isStopped = false
  let isStuck = false
  let heldSinceMs = performance.now()

  /** A lag while the scenario waits for a process harms nothing. */
  function noteLag(lagMs: number): void {
    if (clock.rate === heldRate) return
    maxLagMs = Math.max(maxLagMs, lagMs)
    if (lagMs > programLimits.lagMs) laggedAtUs = loop.readClock()
  }

  function synchronizeDate(): void {
    const realEpochMs = Date.now() - Math.floor(loop.readClock() / 1000)
    if (hasFixedDate || realEpochMs < epochMs + maxDateErrorMs) return
    epochMs = realEpochMs
    loop.add({ kind: 'date', epochMs })
  }

  /** The scenario waits, because further requests could reach a real database. */
  const awaitsConnection = (): boolean =>
    Boolean(connectsFirst) && activity.hasAcceptedWithoutDatabase

  const isSettled = (): boolean =>
    Math.min(loop.readClock(), live.nextUs) >=
    Math.max(scenarioEndUs, activity.quietAtUs, laggedAtUs + programLimits.quietMs * 1000)

  await loop.run({
    ready: { epochMs, system: live.system, program: structuredClone(live.recording.program) },
    onCommand({ action, client }) {
      if (action.kind === 'lag') noteLag(action.lagMs)
      else if (action.kind === 'stop') isStopped = true
      else if (isInput(action) && !isStopped) {
        if (action.kind === 'ready') heldSinceMs = performance.now()
        synchronizeDate()
        loop.add(action, client)
      }
    },
    beforeWait() {
      const limitUs = awaitsConnection() ? 0 : activity.findHoldLimitUs(live.nextUs)
      clock.rate = limitUs === null ? 1 : heldRate
      if (limitUs !== null && live.nextUs <= limitUs) clock.skipTo(live.nextUs)
      return 0
    },
    isOver(lagMs) {
      noteLag(lagMs)
      // Events that are long overdue show a simulation that cannot keep up.
      noteLag((loop.readClock() - live.nextUs) / 1000)
      if (clock.rate !== heldRate) heldSinceMs = performance.now()
      isStuck = performance.now() - heldSinceMs > maxHoldMs
      isStopped ||= activity.worksWithoutDatabase
      isStopped ||= awaitsConnection() && performance.now() - heldSinceMs > programLimits.connectMs
      return isStuck || isStopped || isSettled() || loop.readClock() >= latestEndUs
    },
  })

  const timing = { maxLagMs: Math.round(maxLagMs), isSettled: isSettled() }
  sim.endUs = Math.ceil(loop.readClock() / 1000) * 1000
  await runner.advance(session)
  loop.report(sim.endUs, isStuck ? {} : { timing })
}

export function executeProgramRun(
  runner: SimulationRunner,
  run: number,
  { live: options, ...spec }: RunSpec,
  post: (message: SimulationThreadMessage) => void,
): Promise<void> {
  const { hasFixedDate, connectsFirst, program, ...scope } = options!
  const liveRecording: LiveRecording = {
    kind: 'live',
    program: program!,
    epochMs: hasFixedDate ? fixedEpochMs : Date.now(),
    endMs: 0,
    ...scope,
    inputs: [],
    answers: [],
  }
  let progressDueMs = 0
  return executeSingleRun(runner, run, { ...spec, liveRecording }, post, (session) =>
    advanceWithProgram(runner, session, options!, {
      report: (fields) => post({ type: 'report', report: { type: 'live', run, ...fields } }),
      reportProgress() {
        if (performance.now() < progressDueMs) return
        progressDueMs = performance.now() + progressIntervalMs
        reportRunPhase(post, run, 'running')
      },
    }),
  )
}
