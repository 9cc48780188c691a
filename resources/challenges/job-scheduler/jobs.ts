/** Joins the requests for each job with the attempts that the runner has recorded. */
import type { History, JudgingContext, Operation, Violation } from '../judge/history.ts'
import { selectSent } from '../judge/history.ts'
import type { AttemptRecord } from './provider.ts'

export interface NewJob {
  readonly key: string
  /** A time of the wall clock. */
  readonly dueMs: number
  readonly everyMs?: number
}

export interface Status {
  readonly state?: unknown
  readonly result?: unknown
}

/** All times count from the start of the run. */
export interface Attempt {
  readonly key: string
  /** The time of the occurrence that the scheduler has named. */
  readonly dueMs: number
  readonly startMs: number
  readonly endMs: number
  readonly result: string
  readonly at: Violation['at']
}

export type StatusRead = Operation<{ key: string }, Status | null>

/** All times count from the start of the run. The time of something that never happened is ∞. */
export interface Job {
  readonly key: string
  readonly dueMs: number
  readonly everyMs: number | undefined
  /** The first request that contains the job. */
  readonly request: Operation
  readonly confirmedMs: number
  /** The first request that cancels it. */
  readonly cancellation: Operation | undefined
  readonly cancelSentMs: number
  readonly canceledMs: number
  readonly attempts: readonly Attempt[]
  /** The answered reads, in the order in which they started. */
  readonly reads: readonly StatusRead[]
}

const findConfirmationMs = (requests: readonly Operation[]): number =>
  Math.min(...requests.filter(({ ok }) => ok).map(({ endMs }) => endMs))

/** Returns the time of the wall clock at the start of the run. */
const findEpochMs = ({ externalRecords }: JudgingContext): number =>
  externalRecords<number>('runner', 'epochMs')[0]!.value

export function listAttempts(context: JudgingContext): Attempt[] {
  const read = (name: string) => context.externalRecords<AttemptRecord>('runner', name)
  const ends = new Map(read('ended').map(({ value, at }) => [value.key + value.result, at.endMs]))
  const epochMs = findEpochMs(context)
  return read('started').map(({ value: { key, dueMs, result }, at }) => ({
    ...{ key, result, at, dueMs: dueMs - epochMs, startMs: at.startMs },
    endMs: ends.get(key + result) ?? Number.POSITIVE_INFINITY,
  }))
}

function collectJobs(history: History, context: JudgingContext): Job[] {
  const groupRequests = (method: string) =>
    Map.groupBy(selectSent<{ key: string }, Status | null>(history, method), ({ args }) => args.key)
  const [cancels, reads] = [groupRequests('cancel'), groupRequests('status')]
  const attempts = Map.groupBy(listAttempts(context), ({ key }) => key)
  const epochMs = findEpochMs(context)
  const sent = history.flatMap((request) => {
    if (request.method === 'schedule') return { request, job: request.args as NewJob }
    if (request.method !== 'scheduleMany') return []
    return (request.args as { jobs: NewJob[] }).jobs.map((job) => ({ request, job }))
  })
  return [...Map.groupBy(sent, ({ job }) => job.key)].map(([key, copies]) => {
    const { request, job } = copies[0]!
    return {
      ...{ key, request, dueMs: job.dueMs - epochMs, everyMs: job.everyMs },
      confirmedMs: findConfirmationMs(copies.map((copy) => copy.request)),
      cancellation: cancels.get(key)?.[0],
      cancelSentMs: cancels.get(key)?.[0]?.startMs ?? Number.POSITIVE_INFINITY,
      canceledMs: findConfirmationMs(cancels.get(key) ?? []),
      attempts: attempts.get(key) ?? [],
      reads: reads.get(key)?.filter(({ ok }) => ok) ?? [],
    }
  })
}

const jobsByHistory = new WeakMap<History, Job[]>()

export function listJobs(history: History, context: JudgingContext): Job[] {
  if (!jobsByHistory.has(history)) jobsByHistory.set(history, collectJobs(history, context))
  return jobsByHistory.get(history)!
}

/** Returns whether an attempt names a time at which its job is due. */
export function isOnSchedule({ dueMs, everyMs }: Job, attempt: Attempt): boolean {
  const offsetMs = attempt.dueMs - dueMs
  return everyMs === undefined ? offsetMs === 0 : offsetMs >= 0 && offsetMs % everyMs === 0
}

/** Returns the times at which a job is due before `untilMs`. */
export function listOccurrences({ dueMs, everyMs }: Job, untilMs: number): number[] {
  if (dueMs >= untilMs) return []
  if (everyMs === undefined) return [dueMs]
  const length = Math.ceil((untilMs - dueMs) / everyMs)
  return Array.from({ length }, (_, index) => dueMs + index * everyMs)
}
