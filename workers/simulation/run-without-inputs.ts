/** Provides the run without inputs with which a run that has inputs is compared. */

import { isDeepStrictEqual } from 'node:util'
import { getCheckId } from '../../app/model/lab/check-ids.ts'
import {
  hasAddedTraffic,
  hasInputSettings,
  hasScenarioTraffic,
  noInputs,
} from '../../app/model/protocol/input-settings.ts'
import {
  isCheckViolated,
  type RunResult,
  type RunSpec,
} from '../../app/model/protocol/run-types.ts'
import type { LiveInput, UnjudgeableInput, UserInput } from '../../app/model/sdk/orrery.d.ts'
import type { LabDefinition } from '../../app/simulation/definition/lab-definition.ts'
import type { FinishedRunOutcome } from '../../app/simulation/judging/run-outcome.ts'
import { getRunAbortProblem } from '../../app/simulation/judging/run-outcome.ts'
import {
  attributeChecksToInputs,
  type Excuse,
  findMovedFaults,
  listFaultTimes,
  type RunWithoutInputs,
} from '../../app/simulation/session/inputs/attribute-to-inputs.ts'
import { limitLiveVerdict } from '../../app/simulation/session/live/live-verdicts.ts'
import type { RunSession } from '../../app/simulation/session/run-session.ts'
import { isRunProblem } from './compile-lab.ts'
import type { SimulationThreadMessage } from './messages.ts'
import type { SimulationRunner } from './simulation-runner.ts'
import { runSweepSchedule } from './sweep/run-schedule.ts'
import { TraceBufferPool } from './sweep/trace-buffer-pool.ts'

/**
 * A learner sends one input after another to the same code, and the window compares each run with
 * that of the original code, so a few results are worth keeping.
 */
const maxKnownRuns = 4
const knownRuns: { readonly spec: RunSpec; readonly run: RunWithoutInputs }[] = []

/** Keeps the scenario's traffic as it is. A live run has neither that traffic nor other faults. */
function omitInputs(spec: RunSpec): RunSpec {
  const faults = spec.liveRecording ? [] : (spec.faults ?? [])
  return { ...spec, ...noInputs, withoutTraffic: !hasScenarioTraffic(spec), faults, history: false }
}

function keepRun(
  spec: RunSpec,
  session: RunSession,
  outcome: FinishedRunOutcome,
): RunWithoutInputs {
  const run = { checks: structuredClone(outcome.checks), faults: listFaultTimes(session.reader()) }
  knownRuns.unshift({ spec, run })
  knownRuns.splice(maxKnownRuns)
  return run
}

/** Keeps the result of a displayed run that has no inputs, which the next Send is compared with. */
export function keepDisplayedRun(
  spec: RunSpec,
  session: RunSession,
  outcome: FinishedRunOutcome,
): void {
  if (spec.history && !hasInputSettings(spec) && getRunAbortProblem(outcome) === null)
    keepRun(omitInputs(spec), session, outcome)
}

/** Returns null if the run has no inputs, or if it does not finish without them. */
export async function runWithoutInputs(
  runner: SimulationRunner,
  run: number,
  withInputs: RunSpec,
  post: (message: SimulationThreadMessage) => void,
): Promise<RunWithoutInputs | null> {
  if (!hasInputSettings(withInputs) || withInputs.liveRecording?.program) return null
  return runHidden(runner, run, omitInputs(withInputs), post)
}

async function runHidden(
  runner: SimulationRunner,
  run: number,
  spec: RunSpec,
  post: (message: SimulationThreadMessage) => void,
): Promise<RunWithoutInputs | null> {
  const known = knownRuns.find((other) => isDeepStrictEqual(other.spec, spec))
  if (known !== undefined) return known.run
  const memory = new TraceBufferPool(run, post)
  const prepared = await runner.prepare(spec)
  if (isRunProblem(prepared)) return null
  const options = spec.exercise === undefined ? {} : { exercise: spec.exercise }
  const ended = await runSweepSchedule(
    runner,
    prepared,
    { seed: spec.seed, faults: [] },
    memory,
    options,
  )
  if (isRunProblem(ended) || runner.stopping || getRunAbortProblem(ended.outcome) !== null)
    return null
  const kept = keepRun(spec, ended.session, ended.outcome)
  ended.session.release()
  return kept
}

/** Returns the same run without some kinds of input. */
function omitKinds(
  spec: RunSpec,
  kinds: readonly UnjudgeableInput[],
  repeated: readonly UserInput[],
): RunSpec {
  const brokerConnections = (spec.liveRecording?.inputs ?? []).flatMap((input) =>
    input.kind === 'open' && ['amqp', 'kafka'].includes(input.protocol) ? input.connection : [],
  )
  function isKept(input: LiveInput): boolean {
    if (input.kind === 'send' && input.topic === undefined)
      return !kinds.includes('repeats') || !repeated.some((it) => isDeepStrictEqual(it, input))
    const isMessage =
      input.kind === 'send' ||
      ('connection' in input && brokerConnections.includes(input.connection))
    return !isMessage || !kinds.includes('messages')
  }
  const { inputs = [], liveRecording: live } = spec
  return {
    ...spec,
    history: false,
    inputs: inputs.filter((input) => isKept(JSON.parse(JSON.stringify(input)))),
    liveRecording: live && {
      ...live,
      inputs: live.inputs.filter(isKept),
      answers: live.answers.filter((_, index) => isKept(live.inputs[index]!)),
    },
  }
}

export interface RunWithInputs {
  readonly runner: SimulationRunner
  readonly run: number
  readonly spec: RunSpec
  readonly definition: LabDefinition
  readonly session: RunSession
  readonly baseline: RunWithoutInputs | null
}

/** Repeats the run without the inputs that a failed check cannot judge, to see if they matter. */
async function findExcuses(
  { runner, run, spec, definition, baseline }: RunWithInputs,
  { checks, inputs = [], live, repeatedInputs = [] }: FinishedRunOutcome,
): Promise<Map<string, Excuse>> {
  const hasKind: Record<UnjudgeableInput, boolean> = {
    repeats: repeatedInputs.length > 0,
    messages:
      inputs.some(({ topic }) => topic !== undefined) ||
      (live?.activity ?? []).some(({ kind }) => kind === 'message'),
  }
  const declared = [...definition.checks, ...definition.exercises.map(({ check }) => check)]
  const failedBefore = (baseline?.checks ?? []).filter(isCheckViolated).map(({ id }) => id)
  const excuses = new Map<string, Excuse>()
  for (const { id } of checks.filter(isCheckViolated)) {
    const { cannotJudge = [] } = declared.find((check) => getCheckId(check) === id) ?? {}
    const kinds = [...cannotJudge].filter((kind) => hasKind[kind])
    if (kinds.length === 0 || failedBefore.includes(id)) continue
    // The displayed trace is complete, so this run must not announce its own.
    const other = await runHidden(runner, run, omitKinds(spec, kinds, repeatedInputs), () => {})
    excuses.set(id!, { kinds, withOtherInputs: other?.checks.find((check) => check.id === id) })
  }
  return excuses
}

/**
 * Returns the parts of a result that depend on the comparison. It can start another run, so read
 * the tables of this one first.
 */
export async function describeInputEffects(
  subject: RunWithInputs,
  finished: FinishedRunOutcome,
): Promise<Pick<RunResult, 'checks' | 'movedFaults'>> {
  const { definition, session, baseline } = subject
  const { live, faults, inputSettings } = session
  if (baseline === null && live === undefined) return { checks: finished.checks }
  const copy = structuredClone(finished)
  const outcome = live
    ? { ...copy, checks: copy.checks.map((it) => limitLiveVerdict(it, live.recording, copy.live!)) }
    : copy
  // The traffic of an outside program is part of the system, and not an input of the user.
  if (live?.program !== undefined) return { checks: outcome.checks }
  const checks = attributeChecksToInputs({
    outcome,
    baseline: baseline?.checks ?? [],
    hasTraffic: hasScenarioTraffic(inputSettings),
    hasAddedTraffic: hasAddedTraffic(inputSettings),
    // For a live run, `live.json` declares which checks hold for any requests.
    isDeclared: definition.requestRules !== undefined || live !== undefined,
    excuses: await findExcuses(subject, outcome),
  })
  // A run that ended early lacks its later faults, whatever the inputs did.
  if (live !== undefined || getRunAbortProblem(outcome) !== null) return { checks }
  const moved = findMovedFaults(baseline!.faults, listFaultTimes(session.reader()))
  return {
    checks,
    // A link can also duplicate messages at random, which is no fault of the scenario.
    movedFaults: moved.filter(({ kind }) => faults.some((fault) => fault.kind === kind)),
  }
}
