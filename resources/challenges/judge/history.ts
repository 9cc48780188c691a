/** What the users observed, which is all that the judge knows about a design. */
import type { Measurement } from 'orrery'
import type { ChallengeTrial } from '../../../app/design/challenge/challenge-types.ts'
import type { Incident, Timeline } from './schedule.ts'

/** `fault` marks the writes that are sent just before and after each fault. */
export type Phase = 'setup' | 'traffic' | 'fault' | 'probe' | 'audit'

/** A request, including all of its attempts. */
export interface SentRequest<Args = unknown, Answer = unknown> {
  readonly method: string
  readonly args: Args
  readonly startMs: number
  readonly endMs: number
  /** If false, the request may or may not have taken effect. */
  readonly ok: boolean
  /** The design can return anything, so invariants must not trust this type. */
  readonly answer?: Answer
  /** The error of the first attempt. Later attempts can fail for another reason. */
  readonly error?: string
  readonly isExemptFromLatency?: boolean
  /** The user did not retry, so a failure does not count against the availability. */
  readonly isSingleAttempt?: boolean
}

/** What a probe found. `id` is that of the promise. */
export interface BrokenPromise extends Pick<Violation, 'reason' | 'subject'> {
  readonly id: string
  readonly atMs: number
  /** The times at which the related requests ended. */
  readonly relatedMs?: readonly number[]
}

export interface Operation<Args = unknown, Answer = unknown> extends SentRequest<Args, Answer> {
  readonly phase: Phase
  /** The trace event at which the last attempt ended. */
  readonly event: number
}

/** The operations of a run, in the order in which they started. */
export type History = readonly Operation[]

export interface JudgingContext {
  readonly trial: ChallengeTrial
  readonly timeline: Timeline
  readonly incidents: readonly Incident[]
  /** Returns the instance that answered a call, or the handshake `GET /`, at this time. */
  findInstance(method: string, atMs: number): string
  /** Returns the start of the next user action, for a violation that has no event. */
  findMoment(atMs: number): Violation['at']
  /** Returns each value that an external service assigned to `state[name]`, in order. */
  externalRecords<T>(service: string, name: string): { value: T; at: Violation['at'] }[]
}

export interface Violation {
  /** The operation or the external call that reveals the violation. */
  readonly at: Pick<Operation, 'event' | 'startMs' | 'endMs'>
  /** A sentence without its final period. */
  readonly reason: string
  /** The key that the history of the failure follows. */
  readonly subject?: string
  /** The other operations or external calls that decided the failure, which its history shows. */
  readonly related?: readonly (Pick<Operation, 'event'> | undefined)[]
}

export interface Invariant {
  readonly id: string
  readonly name: string
  /** By default, an invariant is judged and listed in every trial. */
  appliesTo?(trial: ChallengeTrial): boolean
  findViolations(history: History, context: JudgingContext): Violation[]
  /** For a numeric objective. By default, the number of violations is shown. */
  measure?(history: History, context: JudgingContext): Measurement
}

/** Returns all operations of a method, including those that failed. */
export function selectSent<Args, Answer>(history: History, method: string) {
  return history.filter((operation) => operation.method === method) as Operation<Args, Answer>[]
}

export function selectAnswered<Args, Answer>(history: History, method: string) {
  return selectSent<Args, Answer>(history, method).filter(({ ok }) => ok)
}

export const formatTime = (ms: number): string => `${(ms / 1000).toFixed(2)} s`

/** Formats a value from a response, which can have any type and size. */
export function formatValue(value: unknown): string {
  const text = typeof value === 'bigint' ? `${value}n` : JSON.stringify(value, replaceBigInt)
  return text !== undefined && text.length > 50 ? `${text.slice(0, 50)}…` : String(text)
}

const replaceBigInt = (_key: string, value: unknown): unknown =>
  typeof value === 'bigint' ? `${value}n` : value

/** Describes when an operation ended, as in `at 4.20 s` or `after the power cut at 9.10 s`. */
export function describeWhen(operation: Operation, { trial, timeline }: JudgingContext): string {
  if (operation.phase !== 'audit') return `at ${formatTime(operation.endMs)}`
  const ending = trial.ending === 'restart' ? 'restart' : 'power cut'
  return `after the ${ending} at ${formatTime(timeline.endingMs)}`
}
