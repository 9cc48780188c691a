/** Derives what the app and the command line say about a verdict. */

import {
  type ExerciseDescription,
  type ExerciseTargetMeasurement,
  type ExerciseVerdict,
  type FailedExerciseRun,
  type GradedTrial,
  isInconclusive,
} from '../../../model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'
import type { Story } from '../../../model/protocol/story-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { inflectUnit } from '../../../model/trace/text/format-value.ts'
import type { ExerciseTask } from './exercise-task.ts'
import { capitalize, getExerciseTask, type TaskRequirement, toSentence } from './exercise-task.ts'
import { isExerciseTargetReached } from './metric-targets.ts'

type ReportedState = 'met' | 'failed' | 'untested'

export interface ReportedRequirement extends TaskRequirement {
  readonly state: ReportedState
  /** True if it is untested, although it held in the runs before the failure. */
  readonly hasHeldSoFar?: boolean
}

export interface ReportedTarget extends Omit<ExerciseTargetMeasurement, 'value'> {
  readonly value: number | null
  readonly state: ReportedState
}

/** Faults that differ only in the message that they affect are reported once, with their number. */
export interface InjectedFault {
  readonly fault: Fault
  readonly count: number
}

export interface ReportedFailure {
  /** A sentence that states what did not hold, or null if the code did not run to its end. */
  readonly requirement: string | null
  readonly standardText?: TaskRequirement['standardText']
  /** False if `requirement` is a check of the lab that the exercise does not list. */
  readonly isListed: boolean
  /** True if `requirement` has no verdict, because the answer has replaced a name that it reads. */
  readonly isRenamed: boolean
  /** True if the answer has no verdict, because its race tests did not finish. */
  readonly isInconclusive: boolean
  /** An error that the code threw, which explains the failure better than a requirement does. */
  readonly exception: {
    readonly message: string
    readonly file: string
    readonly line: number
  } | null
  /** Null if the code did not run at all. */
  readonly injected: {
    readonly scenarioTitle: string
    /** Present if the run omits the faults that the scenario's title can name. */
    readonly omitsScenarioFaults?: true
    readonly faults: readonly InjectedFault[]
    /** The parameters that differ from those of the scenario. */
    readonly knobs: readonly {
      readonly id: string
      readonly alias?: string
      readonly value: string
    }[]
  } | null
  readonly observed: string
  /** Null if the code did not run to its end. */
  readonly story: Story | null
  /** The trace row to show, or 0 for the end of the run. */
  readonly event: number
  /** Null if the failure concerns the whole run. */
  readonly atMs: number | null
  /** `atMs` is null if the line has an error. Otherwise, it is when the line ran. */
  readonly location: {
    readonly file: string
    readonly line: number
    readonly atMs: number | null
  } | null
}

export interface ExerciseReport {
  readonly checklist: readonly ReportedRequirement[]
  readonly constraints: readonly ReportedRequirement[]
  readonly targets: readonly ReportedTarget[]
  readonly failure: ReportedFailure | null
}

type ReportedLab = Pick<LabDescription, 'checks' | 'scenarios' | 'knobs'>

/** Without a verdict, every requirement is untested. */
export function createExerciseReport(
  lab: ReportedLab,
  exercise: ExerciseDescription,
  verdict: ExerciseVerdict | null,
): ExerciseReport {
  const task = getExerciseTask(exercise, lab)
  const all = [...task.checklist, ...task.constraints]
  const violated = verdict === null ? [] : findViolated(all, verdict)
  const mark = (item: TaskRequirement): ReportedRequirement => {
    if (violated.includes(item)) return { ...item, state: 'failed' }
    const progress = verdict && judgeRequirement(item, all, verdict)
    if (progress === 'met') return { ...item, state: 'met' }
    return { ...item, state: 'untested', ...(progress === 'held' && { hasHeldSoFar: true }) }
  }
  return {
    checklist: task.checklist.map(mark),
    constraints: task.constraints.map(mark),
    targets: reportTargets(exercise, verdict),
    failure:
      verdict === null || verdict.solved
        ? null
        : reportFailure(exercise.system ?? lab, verdict, all, violated[0]),
  }
}

/** Such an item fails only if a witness names it by its ID. */
const mustBeNamed = ({ id }: TaskRequirement): boolean => id !== undefined

/** A requirement without `trials` covers the trials that no other one lists for the same check. */
export function coversTrial(
  item: TaskRequirement,
  all: readonly TaskRequirement[],
  check: string,
  trial: string,
): boolean {
  if (!item.checks.includes(check)) return false
  if (item.trials !== undefined) return item.trials.includes(trial)
  const isClaimedBy = (other: TaskRequirement) =>
    !mustBeNamed(other) && other.checks.includes(check) && other.trials?.includes(trial)
  return mustBeNamed(item) || !all.some(isClaimedBy)
}

function findViolated(
  all: readonly TaskRequirement[],
  { failed, trials = [] }: Pick<ExerciseVerdict, 'failed' | 'trials'>,
): TaskRequirement[] {
  const trial = trials.find(({ state }) => state === 'failed')
  if (failed?.checkId === undefined || failed.isRenamed || trial === undefined) return []
  const { checkId, requirements = [] } = failed
  const candidates = all.filter((item) => coversTrial(item, all, checkId, trial.name))
  const named = candidates.filter(({ id }) => id !== undefined && requirements.includes(id))
  return named.length > 0 ? named : candidates.filter((item) => !mustBeNamed(item))
}

/** A requirement is met if every trial that can test it has passed, and one has tested it. */
function judgeRequirement(
  item: TaskRequirement,
  all: readonly TaskRequirement[],
  { trials: logged = [], solved }: Pick<ExerciseVerdict, 'trials' | 'solved'>,
): 'met' | 'held' | 'untested' {
  // The verdict lists the race tests as a trial only if they failed.
  const state = solved ? 'passed' : 'unfinished'
  const raceTrial: GradedTrial = { name: 'races', state, checks: solved ? item.checks : [] }
  const trials = item.trials?.includes('races') ? [...logged, raceTrial] : logged
  const listCovered = ({ name }: GradedTrial) =>
    item.checks.filter((check) => coversTrial(item, all, check, name))
  const relevant = trials.filter((trial) => listCovered(trial).length > 0)
  const hasHeld = (trial: GradedTrial) =>
    trial.state !== 'failed' && listCovered(trial).some((check) => trial.checks.includes(check))
  if (!relevant.some(hasHeld)) return 'untested'
  return relevant.every((trial) => trial.state === 'passed') ? 'met' : 'held'
}

/** Returns the texts of the requirements that have held in the runs so far. */
export function listHeldRequirements(
  task: ExerciseTask,
  soFar: Pick<ExerciseVerdict, 'failed' | 'trials'>,
): string[] {
  const all = [...task.checklist, ...task.constraints]
  const violated = findViolated(all, soFar)
  const hasHeld = (item: TaskRequirement) =>
    !violated.includes(item) &&
    judgeRequirement(item, all, { ...soFar, solved: false }) !== 'untested'
  return all.filter(hasHeld).map(({ text }) => text)
}

/** After a failure, only the failing run is measured, and only if it is of the main trial. */
function reportTargets(
  { targets = [] }: ExerciseDescription,
  verdict: ExerciseVerdict | null,
): ReportedTarget[] {
  const failedInMain = verdict?.trials?.[0]?.state === 'failed'
  const measured = verdict?.solved ? verdict.measured : failedInMain && verdict.context?.measured
  return targets.map((target) => {
    const found = (measured || []).find(({ title }) => title === target.title)
    if (found === undefined) return { ...target, value: null, state: 'untested' }
    if (!isExerciseTargetReached(found)) return { ...found, state: 'failed' }
    return { ...found, state: verdict?.solved ? 'met' : 'untested' }
  })
}

const refersBack = ({ text }: TaskRequirement): boolean =>
  /^This (also )?(holds|remains|applies)\b/.test(text)

/**
 * A requirement such as "This holds after a crash" makes sense only with the one before it. That
 * one can be met, so it becomes the subject of the sentence instead of a second statement.
 */
function quoteRequirement(all: readonly TaskRequirement[], item: TaskRequirement): string {
  const earlier = refersBack(item) ? all.slice(0, all.indexOf(item)) : []
  const antecedent = earlier.findLast((other) => !refersBack(other))
  if (antecedent === undefined) return item.text
  return `“${antecedent.text.replace(/\.$/, '')}”${item.text.slice('This'.length)}`
}

function reportFailure(
  lab: ReportedLab,
  verdict: ExerciseVerdict,
  all: readonly TaskRequirement[],
  violated: TaskRequirement | undefined,
): ReportedFailure {
  const { failed, error, context } = verdict
  // An uncaught error explains a failure better than the last call does.
  const { file, line, message: problem = '' } = error ?? failed?.problem ?? context?.caught ?? {}
  const errorLocation = file !== undefined && line ? { file, line, atMs: null } : null
  const isThrown =
    errorLocation !== null && (error === null || ['boot', 'database'].includes(error.code))
  const because = capitalize(failed?.because ?? '')
  const message = error?.message ?? (/^[^\n]*\w$/.test(because) ? `${because}.` : because)
  const uncaught = error === null && !isThrown ? failed?.problem?.message : undefined
  const cause = uncaught === undefined || message.includes(uncaught.split(' (')[0]!) ? '' : uncaught
  return {
    requirement: violated
      ? quoteRequirement(all, violated)
      : failed?.check
        ? toSentence(failed.check)
        : null,
    ...(violated?.standardText && { standardText: violated.standardText }),
    isListed: violated !== undefined,
    isRenamed: failed?.isRenamed === true,
    isInconclusive: isInconclusive(verdict),
    exception: isThrown ? { ...errorLocation, message: problem } : null,
    injected: failed && describeInjection(lab, failed, context?.faults ?? failed.faults),
    observed: cause === '' ? message : `${message}\n\n${cause}`,
    event: context?.event ?? failed?.event ?? 0,
    story: failed?.isRenamed ? null : (context?.story ?? null),
    atMs: context?.atMs ?? null,
    location: errorLocation ?? context?.location ?? null,
  }
}

function describeInjection(
  lab: ReportedLab,
  failed: FailedExerciseRun,
  faults: readonly Fault[],
): ReportedFailure['injected'] {
  const scenario = lab.scenarios.find(({ id }) => id === failed.scenario)
  const knobs = lab.knobs.flatMap(({ id, alias, unit, default: fallback }) => {
    const value = failed.knobs[id]
    if (value === undefined || value === (scenario?.knobs[id] ?? fallback)) return []
    return {
      id,
      ...(alias && { alias }),
      value: `${value} ${unit === '1/s' ? 'per second' : inflectUnit(Number(value), unit)}`.trim(),
    }
  })
  const groups = new Map<string, InjectedFault>()
  for (const fault of faults) {
    const key = JSON.stringify('from' in fault ? { ...fault, nth: 0 } : fault)
    const group = groups.get(key) ?? { fault, count: 0 }
    groups.set(key, { ...group, count: 'from' in fault ? group.count + 1 : 1 })
  }
  return {
    scenarioTitle: scenario?.title ?? failed.scenario,
    ...(failed.withoutScenarioFaults &&
      failed.faults.length === 0 && { omitsScenarioFaults: true }),
    faults: [...groups.values()],
    knobs,
  }
}
