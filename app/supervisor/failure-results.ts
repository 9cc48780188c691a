/** What is told of work that was taken away: the sentence, and a result with all that is known. */

import type { Attempt, Judged } from '../protocol/exercise.ts'
import type { Described } from '../protocol/lab-description.ts'
import type { Limits } from '../protocol/limits.ts'
import type { Done, Problem, RunPosition, RunSpec } from '../protocol/run.ts'
import type { SweepDone, SweepSpec } from '../protocol/sweep.ts'
import type { Exit } from './ports.ts'
import type { JobKind, Verdict, Watch } from './watchdog.ts'

const group = (value: number) => String(value).replace(/\B(?=(\d{3})+$)/g, ',')
const milliseconds = (value: number) => String(Math.round(value * 1_000) / 1_000)

/** The service's code that ran last, in words; empty when none did. */
function place(at: RunPosition | null): string {
  if (at === null || at.instance === '') return ''
  const handler = at.handler === '' ? 'the top level' : `handler "${at.handler}"`
  const line = at.line > 0 ? ` (${serviceOf(at)}.ts:${at.line})` : ''
  return ` in ${handler} of ${at.instance}${line}`
}

function moment(at: RunPosition | null): string {
  if (at === null || at.row === 0) return ' before the first event'
  return ` after event ${group(at.row)} at ${milliseconds(at.virtualMs)} ms`
}

const serviceOf = (at: RunPosition) => at.instance.split('#')[0]!

/** The fields of a problem that say where it happened. */
function located(
  code: Problem['code'],
  message: string,
  { at, doing }: Pick<Watch, 'at' | 'doing'>,
): Problem {
  if (doing !== null) {
    const { what: _, ...where } = doing
    return { code, message, ...where }
  }
  if (at === null || at.instance === '') return { code, message }
  const service = serviceOf(at)
  const line = at.line > 0 ? { file: `${service}.ts`, line: at.line } : {}
  return { code, message, ...line, service, handler: at.handler, event: at.row }
}

const nouns = { run: 'run', sweep: 'sweep', judge: 'run', describe: 'reading of the lab' } as const

/** A job, as far as a sentence about it needs it. */
interface Watched {
  readonly kind: JobKind
  readonly limits: Limits
  readonly watch: Watch
}

const secondsOf = (ms: number) => group(Math.round(ms / 1_000))

/** The problem behind a {@link Verdict}. */
export function problemOf(verdict: Verdict, { kind, limits, watch }: Watched): Problem {
  const where = whereabouts(watch)
  switch (verdict) {
    case 'start':
      return {
        code: 'died',
        message: 'The lab process did not start within 60 s: the computer may be out of memory.',
      }
    case 'silent':
      return located(
        'died',
        `The lab process has not answered for a while and was ended${where}: the computer may be ` +
          'out of memory.',
        watch,
      )
    case 'memory':
      return located(
        'memory',
        `The ${nouns[kind]} used more than ${group(limits.memoryMb)} MB of memory${where} and ` +
          'was stopped: look for something that grows without end.',
        watch,
      )
    case 'limit':
      return located(
        'limit',
        `The run used more than ${secondsOf(limits.cpuMs)} s of processor time and was ` +
          `stopped${where}: a shorter scenario or a lower rate needs less.`,
        watch,
      )
    default:
      return hang(kind, where, watch)
  }
}

function hang(kind: JobKind, where: string, watch: Watch): Problem {
  if (kind === 'describe') {
    return {
      code: 'hang',
      message: 'lab.ts, checks.ts or exercises.ts does not come to an end: look for a loop there.',
    }
  }
  const { at, doing, stillMs } = watch
  const after = `after ${secondsOf(stillMs)} s of processor time it had not come to an end, and was stopped`
  if (doing !== null) return located('hang', `The ${nouns[kind]} hung${where}: ${after}.`, watch)
  if (at === null || at.instance === '') {
    const when = at === null || at.row === 0 ? "before any service's code ran" : 'in a check'
    return { code: 'hang', message: `The ${nouns[kind]} hung ${when}: ${after}.` }
  }
  const advice = 'Look for a loop, a query or a regular expression without an end.'
  return located('hang', `The ${nouns[kind]} hung${where}: ${after}. ${advice}`, watch)
}

/** What a job is at, in words: the code of a service, or what is done for it. */
const whereabouts = ({ at, doing }: Watch): string =>
  doing === null ? `${place(at)}${moment(at)}` : ` in ${doing.what}`

/** The problem behind a process that ended by itself while it had work. */
export function exitProblem(exit: Exit, { kind, watch }: Watched): Problem {
  const where = whereabouts(watch)
  const outOfMemory = /heap|memory|invalid size|invalid table size|invalid array length/i
  if (exit.signal === 'SIGABRT' || exit.code === 134 || outOfMemory.test(exit.said)) {
    return located(
      'memory',
      `The ${nouns[kind]} ran out of memory${where}: look for an array, a map or a text that ` +
        'grows without end.',
      watch,
    )
  }
  const how = exit.signal === null ? `exit code ${exit.code}` : `signal ${exit.signal}`
  // Where no code of a service ran, what it said last is all there is to go by.
  const said = /^.*\b\w*Error\b.*$/m.exec(exit.said)?.[0].trim() ?? ''
  const last = said === '' || where.startsWith(' in ') ? '' : ` It said: ${said}`
  return located('died', `The lab process ended (${how})${where}.${last}`, watch)
}

/** The problem of a reader who had enough. */
export function stoppedProblem(kind: JobKind, at: RunPosition | null): Problem {
  return located('stopped', `The ${nouns[kind]} was stopped${place(at)}${moment(at)}.`, {
    at,
    doing: null,
  })
}

/** The result of a run that did not live to give one; its trace so far stays valid. */
export function brokenRun(
  run: number,
  spec: RunSpec,
  at: RunPosition | null,
  wallMs: number,
  error: Problem,
): Done {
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
    error,
    uncaught: [],
    idleFaults: [],
    remarks: [],
  }
  return { type: 'done', run, result, series: [], shapes: [], changes: [] }
}

/** The result of a sweep that was cut off after `schedules` of its schedules. */
export function brokenSweep(
  run: number,
  spec: SweepSpec,
  schedules: number,
  violations: number,
  wallMs: number,
  error: Problem,
): SweepDone {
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

/** What is said of an answer that broke its process, or was taken away, after `runs` runs. */
export function brokenVerdict(run: number, spec: Attempt, runs: number, error: Problem): Judged {
  const { lab, exercise, variant = '' } = spec
  const none = { solved: false, seeds: 0, measured: [], failed: null }
  const verdict = { lab: lab.id, exercise, variant, runs, ...none, error }
  return { type: 'judged', run, verdict }
}

/** The description of a lab whose own files broke the process. */
export function brokenDescription(run: number, error: Problem): Described {
  return { type: 'described', run, lab: null, error }
}
