import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import {
  isOnSchedule,
  type Job,
  listAttempts,
  listJobs,
  listOccurrences,
  type Status,
  type StatusRead,
} from './jobs.ts'
import { recoveryLagMs, startLagMs } from './limits.ts'

type Finding = Omit<Violation, 'subject'>

/** Applies a check to every job. Each of its reasons continues "The job KEY". */
function checkJobs(check: (job: Job, context: JudgingContext) => Finding[]) {
  return (history: History, context: JudgingContext): Violation[] =>
    listJobs(history, context).flatMap((job) =>
      check(job, context).map(({ reason, ...finding }) => ({
        ...finding,
        reason: `The job ${job.key} ${reason}`,
        subject: job.key,
      })),
    )
}

function findEarlyStarts(job: Job): Finding[] {
  return job.attempts.flatMap((attempt) => {
    const { at, startMs } = attempt
    const dueMs = Math.max(job.dueMs, attempt.dueMs)
    if (startMs >= dueMs) return []
    const reason = `started at ${formatTime(startMs)}, which is ${Math.ceil(dueMs - startMs)} ms early`
    return { at, reason }
  })
}

function findCanceledStarts({ attempts, canceledMs, cancellation }: Job): Finding[] {
  return attempts
    .filter(({ dueMs }) => canceledMs < dueMs)
    .map(({ at, dueMs, startMs }) => {
      const canceled = `was canceled at ${formatTime(canceledMs)} and due at ${formatTime(dueMs)}`
      const reason = `${canceled}, but it started at ${formatTime(startMs)}`
      return { at, reason, related: [cancellation] }
    })
}

function findWrongTimes(job: Job): Finding[] {
  const { dueMs, everyMs } = job
  const recurrence = everyMs === undefined ? '' : ` and then every ${everyMs} ms`
  return job.attempts
    .filter((attempt) => !isOnSchedule(job, attempt))
    .map(({ at, dueMs: namedMs }) => {
      const expected = `is due at ${formatTime(dueMs)}${recurrence}`
      return { at, reason: `${expected}, but it ran as if it were due at ${formatTime(namedMs)}` }
    })
}

/** The longer limit also covers the occurrences that meet the final crash. */
function getLagMs(readyMs: number, { trial, timeline }: JudgingContext): number {
  const isDisturbed = trial.faults || trial.workload?.burst || trial.overlappingTransactions
  return isDisturbed || readyMs + startLagMs > timeline.endingMs ? recoveryLagMs : startLagMs
}

function findLateStarts(job: Job, context: JudgingContext): Finding[] {
  const { attempts, confirmedMs, cancelSentMs, cancellation, request } = job
  // Another requirement reports a wrong time.
  if (attempts.some((attempt) => !isOnSchedule(job, attempt))) return []
  const untilMs = Math.min(cancelSentMs, context.timeline.endMs)
  return listOccurrences(job, untilMs).flatMap((dueMs) => {
    const readyMs = Math.max(dueMs, confirmedMs)
    const lagMs = getLagMs(readyMs, context)
    const deadlineMs = readyMs + lagMs
    const first = attempts.find((attempt) => attempt.dueMs === dueMs)
    // A cancellation can also stop an occurrence that is due but has not started.
    if (deadlineMs >= untilMs || (first && first.startMs <= deadlineMs)) return []
    const due = `was due at ${formatTime(dueMs)}`
    // A job that ran during the whole delay can have occupied the scheduler.
    const running = listAttempts(context).find(
      ({ startMs, endMs }) => startMs < readyMs && deadlineMs < endMs,
    )
    const related = [request, running?.at]
    if (first === undefined) {
      const at = cancellation ?? context.findMoment(deadlineMs)
      const canceled = `had not started when it was canceled at ${formatTime(cancelSentMs)}`
      const outcome = Number.isFinite(cancelSentMs) ? canceled : 'never started'
      return { at, related, reason: `${due}, but it ${outcome}` }
    }
    const late = `started ${formatTime(first.startMs - dueMs)} late`
    return {
      at: first.at,
      related,
      reason: `${due}, but it ${late}. The limit is ${lagMs / 1000} s`,
    }
  })
}

function findRepetitions({ attempts, request }: Job, { timeline }: JudgingContext): Finding[] {
  return attempts.flatMap(({ at, dueMs, startMs }, index) => {
    const first = attempts.slice(0, index).find((other) => other.dueMs === dueMs)
    if (first === undefined || startMs >= timeline.endingMs) return []
    const state = first.endMs > startMs ? 'was still running' : 'had already ended'
    const starts = `started at ${formatTime(first.startMs)} and again at ${formatTime(startMs)}`
    return {
      at,
      related: [request, first.at],
      reason: `${starts}, when its first attempt ${state}`,
    }
  })
}

/** Returns what contradicts a status, as a clause. */
function findContradiction(job: Job, read: StatusRead): string | undefined {
  const { state, result = null } = read.answer ?? {}
  const ended = job.attempts.filter(({ endMs }) => endMs <= read.endMs)
  const lastEndMs = job.attempts.findLast(({ startMs }) => startMs <= read.endMs)?.endMs
  const recurs = job.everyMs !== undefined
  if (result !== null && !ended.some((attempt) => attempt.result === result))
    return 'no attempt had returned that result'
  if (state === 'canceled')
    return job.cancelSentMs > read.endMs ? 'it had not been canceled' : undefined
  if (state === 'done' && recurs) return 'it recurs'
  if (state === 'done') return result === null ? 'a job that is done has a result' : undefined
  if (state === 'unknown') {
    if (job.confirmedMs >= read.startMs) return undefined
    return `it was confirmed at ${formatTime(job.confirmedMs)}`
  }
  if (state !== 'scheduled') return 'the API has no such state'
  if (job.canceledMs < read.startMs) return `it was canceled at ${formatTime(job.canceledMs)}`
  if (recurs || lastEndMs === undefined || lastEndMs + recoveryLagMs > read.startMs)
    return undefined
  return `its last attempt had ended at ${formatTime(lastEndMs)}`
}

function findFalseStatuses(job: Job, context: JudgingContext): Finding[] {
  return job.reads.flatMap((at) => {
    const contradiction = findContradiction(job, at)
    if (contradiction === undefined) return []
    const status = `had the status ${formatValue(at.answer)} ${describeWhen(at, context)}`
    return { at, reason: `${status}, although ${contradiction}` }
  })
}

/** An attempt is older than another one if it ended before the other one started. */
function findReplacedResults({ attempts, reads }: Job): Finding[] {
  const shown = reads.flatMap((read) => {
    const attempt = attempts.find(({ result }) => result === read.answer?.result)
    return attempt ? { read, attempt, number: attempts.indexOf(attempt) + 1 } : []
  })
  return shown.flatMap(({ read: at, attempt, number }) => {
    const newer = shown.find(
      (other) => other.read.endMs < at.startMs && attempt.endMs < other.attempt.startMs,
    )
    if (newer === undefined) return []
    const first = `showed the result of attempt ${newer.number} at ${formatTime(newer.read.endMs)}`
    return {
      at,
      related: [attempt.at, newer.attempt.at, newer.read],
      reason: `${first}, but that of the older attempt ${number} at ${formatTime(at.endMs)}`,
    }
  })
}

function findUnknownJobs(history: History, context: JudgingContext) {
  const keys = new Set(listJobs(history, context).map(({ key }) => key))
  const reads = selectAnswered<{ key: string }, Status | null>(history, 'status')
  return {
    attempts: listAttempts(context).filter(({ key }) => !keys.has(key)),
    reads: reads.filter(({ args, answer }) => !keys.has(args.key) && answer?.state !== 'unknown'),
  }
}

export const invariants: Invariant[] = [
  { id: 'never-early', name: 'No job starts early', findViolations: checkJobs(findEarlyStarts) },
  {
    id: 'canceled-jobs',
    name: 'A canceled job does not start',
    findViolations: checkJobs(findCanceledStarts),
  },
  { id: 'on-time', name: 'Each job starts in time', findViolations: checkJobs(findLateStarts) },
  {
    id: 'one-start',
    name: 'Without a fault, each occurrence starts once',
    appliesTo: ({ faults }) => faults === undefined,
    findViolations: checkJobs(findRepetitions),
  },
  {
    id: 'scheduled-times',
    name: 'Each attempt names its job and its scheduled time',
    findViolations: (history, context) => [
      ...checkJobs(findWrongTimes)(history, context),
      ...findUnknownJobs(history, context).attempts.map(({ at, key }) => ({
        at,
        reason: `The runner received the key ${formatValue(key)}, which no user had scheduled`,
      })),
    ],
  },
  {
    id: 'true-status',
    name: 'The status of a job is true',
    findViolations: (history, context) => [
      ...checkJobs(findFalseStatuses)(history, context),
      ...findUnknownJobs(history, context).reads.map((at) => ({
        at,
        reason: `The key ${at.args.key} had the status ${formatValue(at.answer)}, although no user had scheduled it`,
      })),
    ],
  },
  {
    id: 'newest-result',
    name: 'An older attempt never replaces a newer result',
    findViolations: checkJobs(findReplacedResults),
  },
]
