/**
 * Builds the problem and the partial result for a job that the supervisor ended or whose process
 * exited.
 */

import type { LabDescribedReport } from '../../model/protocol/lab-description.ts'
import type { RunLimits } from '../../model/protocol/run-limits.ts'
import type {
  RunDoneReport,
  RunPosition,
  RunProblem,
  RunSpec,
} from '../../model/protocol/run-types.ts'
import type { SweepDoneReport, SweepSpec } from '../../model/protocol/sweep-types.ts'
import { formatInputTitle } from '../../model/protocol/user-inputs.ts'
import type { LabProcessExit } from './lab-process-interface.ts'
import type { JobWatchdog, LabProcessJobKind, WatchdogVerdict } from './watchdog.ts'

const groupDigits = (value: number) => String(value).replace(/\B(?=(\d{3})+$)/g, ',')
const formatMs = (value: number) => String(Math.round(value * 1_000) / 1_000)

/** Describes the service code that ran last. Returns an empty string if none ran. */
function describeCode(at: RunPosition | null): string {
  if (at?.input) return ' in your own SQL'
  if (at === null || at.instance === '') return ''
  const handler = at.handler === '' ? 'the top level' : `handler "${at.handler}"`
  const line = at.line > 0 ? ` (${getFileName(at)}:${at.line})` : ''
  return ` in ${handler} of ${at.instance}${line}`
}

function describeTime(at: RunPosition | null): string {
  if (at === null || at.row === 0) return ' before the first event'
  return ` after event ${groupDigits(at.row)} at ${formatMs(at.virtualMs)} ms`
}

const getServiceName = (at: RunPosition) => at.instance.split('#')[0]!
const getFileName = (at: RunPosition) => at.module ?? `${getServiceName(at)}.ts`

/** Creates a problem with the fields that identify where it occurred. */
function createLocatedProblem(
  code: RunProblem['code'],
  message: string,
  { at, activity }: Pick<JobWatchdog, 'at' | 'activity'>,
): RunProblem {
  if (activity !== null) {
    const { what: _, ...where } = activity
    return { code, message, ...where }
  }
  if (at === null || at.instance === '') return { code, message }
  const service = getServiceName(at)
  const line = at.line > 0 ? { file: getFileName(at), line: at.line } : {}
  return { code, message, ...line, service, handler: at.handler, event: at.row }
}

const jobNouns = {
  run: 'run',
  sweep: 'sweep',
  task: 'run',
  describe: 'lab definition',
} as const

/** The parts of a job that its problem message needs. */
interface WatchedJob {
  readonly kind: LabProcessJobKind
  readonly limits: RunLimits
  readonly watch: JobWatchdog
}

const formatSeconds = (ms: number) => groupDigits(Math.round(ms / 1_000))

/** Returns the problem that describes a watchdog verdict. */
export function createWatchdogProblem(
  verdict: WatchdogVerdict,
  { kind, limits, watch }: WatchedJob,
): RunProblem {
  const where = describePosition(watch)
  switch (verdict) {
    case 'start':
      return {
        code: 'died',
        message: 'The lab process did not start within 60 s. The computer may be out of memory.',
      }
    case 'silent':
      return createLocatedProblem(
        'died',
        `The lab process stopped responding${where} and was terminated. The computer may be ` +
          'out of memory.',
        watch,
      )
    case 'memory':
      return createLocatedProblem(
        'memory',
        `The ${jobNouns[kind]} used more than ${groupDigits(limits.memoryMb)} MB of memory${where} and ` +
          `was stopped.${adviseOnCode(watch, 'a data structure that grows without limit')}`,
        watch,
      )
    case 'limit':
      return createLocatedProblem(
        'limit',
        `The run used more than ${formatSeconds(limits.cpuMs)} s of CPU time and was ` +
          `stopped${where}. Use a shorter scenario or a lower request rate.${explainChargedWait(watch)}`,
        watch,
      )
    default:
      return createHangProblem(kind, where, watch)
  }
}

/** Returns a sentence with a leading space, unless the cause is an input instead of the code. */
const adviseOnCode = ({ at }: JobWatchdog, suspect: string): string =>
  at?.input ? '' : ` Look for ${suspect}.`

/** Returns a sentence with a leading space if waiting has contributed to a time limit. */
const explainChargedWait = ({ chargedWaitMs }: JobWatchdog): string =>
  chargedWaitMs < 1_000
    ? ''
    : ' At least one eighth of the elapsed time counts as CPU time, so a very busy computer can also cause this error.'

function createHangProblem(kind: LabProcessJobKind, where: string, watch: JobWatchdog): RunProblem {
  if (kind === 'describe') {
    return {
      code: 'hang',
      message:
        'The lab did not finish loading. Look for an infinite loop in lab.ts, checks.ts, or exercises.ts.',
    }
  }
  const { at, activity, stalledMs } = watch
  const outcome = `It was stopped after ${formatSeconds(stalledMs)} s of CPU time without progress.${explainChargedWait(watch)}`
  if (activity !== null || at?.input)
    return createLocatedProblem('hang', `The ${jobNouns[kind]} hung${where}. ${outcome}`, watch)
  if (at === null || at.instance === '') {
    const when = at === null || at.row === 0 ? "before any service's code ran" : 'in a check'
    return { code: 'hang', message: `The ${jobNouns[kind]} hung ${when}. ${outcome}` }
  }
  const advice = 'Look for a loop, query, or regular expression that never finishes.'
  return createLocatedProblem(
    'hang',
    `The ${jobNouns[kind]} hung${where}. ${outcome} ${advice}`,
    watch,
  )
}

/** Describes the service code or other activity that a job is executing. */
const describePosition = ({ at, activity }: JobWatchdog): string =>
  activity === null ? `${describeCode(at)}${describeTime(at)}` : ` in ${activity.what}`

/** Earlier errors can be harmless, and the indented lines of a stack trace can contain "Error". */
const findLastError = (stderr: string): string =>
  stderr
    .match(/^(?!\s).*Error\b.*$/gm)
    ?.at(-1)
    ?.trim() ?? ''

/** Returns the problem for a process that exited while it had a job. */
export function createProcessExitProblem(
  exit: LabProcessExit,
  { kind, watch }: WatchedJob,
): RunProblem {
  const where = describePosition(watch)
  const outOfMemory = /heap|memory|invalid size|invalid table size|invalid array length/i
  if (exit.signal === 'SIGABRT' || exit.code === 134 || outOfMemory.test(exit.stderr)) {
    return createLocatedProblem(
      'memory',
      `The ${jobNouns[kind]} ran out of memory${where}.` +
        adviseOnCode(watch, 'an array, map, or string that grows without limit'),
      watch,
    )
  }
  const exitDescription = exit.signal === null ? `exit code ${exit.code}` : `signal ${exit.signal}`
  // If no service code ran, the error on stderr is the only available clue.
  const lastError = findLastError(exit.stderr)
  const last = lastError === '' || where.startsWith(' in ') ? '' : ` Error output: ${lastError}`
  return createLocatedProblem(
    'died',
    `The lab process exited unexpectedly (${exitDescription})${where}.${last}`,
    watch,
  )
}

/** Returns the problem for a job that the user stopped. */
export function createUserStoppedProblem(
  kind: LabProcessJobKind,
  at: RunPosition | null,
): RunProblem {
  return createLocatedProblem(
    'stopped',
    `The ${jobNouns[kind]} was stopped${describeCode(at)}${describeTime(at)}.`,
    {
      at,
      activity: null,
    },
  )
}

/** Names the input whose SQL was being executed, because every further run would send it again. */
function addInput(problem: RunProblem, spec: RunSpec, at: RunPosition | null): RunProblem {
  const index = at?.input?.index
  const input = index === undefined ? undefined : spec.inputs?.[index]
  if (input === undefined) return problem
  const name = `"${formatInputTitle(input)}" to ${input.to} at ${formatMs(input.atMs)} ms`
  return { ...problem, message: `${problem.message} Correct or remove the input ${name}.`, input }
}

/** Returns the report for a run that ended without one. The trace received so far remains valid. */
export function createAbortedRunReport(
  run: number,
  spec: RunSpec,
  at: RunPosition | null,
  wallMs: number,
  error: RunProblem,
): RunDoneReport {
  const result = {
    lab: spec.lab.id,
    variant: spec.variant,
    scenario: spec.scenario,
    seed: spec.seed,
    host: spec.host ?? ('simulation' as const),
    knobs: spec.knobs,
    fingerprint: '',
    virtualMs: at?.virtualMs ?? 0,
    wallMs,
    events: at?.row ?? 0,
    truncated: true,
    checks: [],
    metrics: {},
    tables: {},
    error: addInput(error, spec, at),
    uncaught: [],
    idleFaults: [],
    remarks: [],
  }
  return { type: 'done', run, result, series: [], shapes: [], changes: [] }
}

/** Returns the report for a sweep that aborted after `schedules` schedules. */
export function createAbortedSweepReport(
  run: number,
  spec: SweepSpec,
  schedules: number,
  violations: number,
  wallMs: number,
  error: RunProblem,
): SweepDoneReport {
  const result = {
    lab: spec.base.lab.id,
    variant: spec.base.variant,
    scenario: spec.base.scenario,
    schedules,
    pruned: 0,
    limited: false,
    perSecond: wallMs > 0 ? (schedules * 1_000) / wallMs : 0,
    violations,
    byCheck: {},
    first: null,
    examples: [],
    shrunk: [],
    unfinished: null,
    error,
  }
  return { type: 'sweep-done', run, result }
}

/** Returns the report for a lab whose definition files made the process fail. */
export function createAbortedDescribeReport(run: number, error: RunProblem): LabDescribedReport {
  return { type: 'described', run, lab: null, error }
}
