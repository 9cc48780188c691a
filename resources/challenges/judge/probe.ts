/** Sends one write, reads it back, and compares the results with the declared promises. */
import { metric, state } from 'orrery'
import type { ChallengePromise } from '../../../app/design/challenge/challenge-types.ts'
import { formatTime } from './history.ts'
import type { Session } from './session.ts'

/** How many times a response shows the write, or undefined if there is no response. */
export type Occurrences = number | boolean | undefined

/** The data of one probe. No other action may change what its reads show of its write. */
export interface Subject {
  /** A value that the requests contain, such as an idempotency key. */
  readonly key: string
  /** Sends the write, always with the same arguments, and returns whether it was confirmed. */
  write(): Promise<boolean>
  /** The reads by their method, or by the ID of the promise if two promises share a method. */
  readonly reads: Readonly<Record<string, () => Promise<Occurrences>>>
  /** A sentence about the latest result of each read, which replaces the general one. */
  readonly findings?: Readonly<Record<string, string>>
  /** Returns the promises that an unconfirmed write broke by taking effect only in part. */
  findPartialEffects?(): Promise<{ id: string; reason: string }[]>
  /** Runs after the last deadline. */
  release?(): Promise<unknown>
}

/**
 * Creates a subject, or returns undefined if that fails. Many caches store no empty result, so a
 * list should already have another row.
 */
export type SubjectFactory = (session: Session) => Promise<Subject | undefined>

export class Probe {
  readonly subject: Subject
  confirmedMs = Number.POSITIVE_INFINITY
  /** A sentence about the fault that the write met, without its final period. */
  circumstance = ''
  readonly #session: Session
  readonly #tested = new Set<ChallengePromise>()

  constructor(session: Session, subject: Subject) {
    this.#session = session
    this.subject = subject
  }

  async write(): Promise<void> {
    if (await this.subject.write()) this.confirmedMs = Math.min(this.confirmedMs, performance.now())
  }

  /** A write must show after its deadline, and it must never show twice. */
  async read(promise: ChallengePromise): Promise<number | undefined> {
    const { id, read, withinMs, allowsDuplicates } = promise
    const startMs = performance.now()
    const result = await (this.subject.reads[id] ?? this.subject.reads[read]!)()
    if (result === undefined) return undefined
    const count = Number(result)
    const when = `at ${formatTime(performance.now())}`
    if (count > 1 && !allowsDuplicates)
      this.#report(promise, `must take effect once, but ${read} showed it ${count} times ${when}`)
    if (startMs < this.confirmedMs + withinMs) return count
    this.#count(promise)
    if (count >= 1) return count
    const limit = withinMs === 0 ? '' : `, after the limit of ${withinMs / 1000} s`
    const origin = `was confirmed at ${formatTime(this.confirmedMs)}`
    this.#report(promise, `${origin}, but ${read} did not reflect it ${when}${limit}`)
    return count
  }

  /** An unconfirmed write may be lost, but its atomic results must be lost together. */
  async audit(promises: readonly ChallengePromise[]): Promise<void> {
    if (this.subject.findPartialEffects && !Number.isFinite(this.confirmedMs))
      for (const { id, reason } of await this.subject.findPartialEffects()) this.#record(id, reason)
    let first: { read: string; isShown: boolean } | undefined
    for (const promise of promises.filter(({ isTransient }) => !isTransient)) {
      const count = await this.read(promise)
      if (count === undefined || !promise.isAtomic || Number.isFinite(this.confirmedMs)) continue
      const { read } = promise
      first ??= { read, isShown: count > 0 }
      this.#count(promise)
      if (first.isShown === count > 0) continue
      const [shown, missing] = first.isShown ? [first.read, read] : [read, first.read]
      const result = `${shown} reflected it at ${formatTime(performance.now())}, but ${missing} did not`
      this.#report(promise, `took effect only in part: ${result}`)
    }
  }

  #count(promise: ChallengePromise): void {
    if (!this.#tested.has(promise)) metric.count(`probes.${promise.id}`)
    this.#tested.add(promise)
  }

  #report({ id, write, read }: ChallengePromise, predicate: string): void {
    const { key, findings } = this.subject
    this.#record(id, findings?.[read] ?? `The call to ${write} for ${key} ${predicate}`)
  }

  #record(id: string, finding: string): void {
    const { key } = this.subject
    const reason = [finding, this.circumstance].filter(Boolean).join('. ')
    // A read that sends no request needs its own event, to which the failure can refer.
    const idleMs = performance.now() - (this.#session.requests.at(-1)?.endMs ?? 0)
    if (this.subject.findings && idleMs > 0) state.brokenPromise = `${id} for ${key}`
    else if (idleMs > 100) state.deadlinePassed = key
    const relatedMs = [this.confirmedMs].filter(Number.isFinite)
    const atMs = performance.now()
    this.#session.brokenPromises.push({ id, subject: key, reason, atMs, relatedMs })
  }
}
