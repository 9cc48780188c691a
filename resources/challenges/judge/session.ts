/** Sends the requests of one user action, and records them. */
import { call, sleep } from 'orrery'
import type {
  ChallengePromise,
  ChallengeTrial,
} from '../../../app/design/challenge/challenge-types.ts'
import type { BrokenPromise, SentRequest } from './history.ts'
import type { Timeline } from './schedule.ts'

export interface WorkloadSettings {
  readonly trial: ChallengeTrial
  readonly timeline: Timeline
  readonly promises: readonly ChallengePromise[]
  readonly recoveryMs: number
  readonly faultGapMs: number
  readonly entry: string
  readonly caches: readonly string[]
  readonly salt: number
  readonly attempts: number
  readonly timeoutMs: number
  readonly retryDelayMs: number
}

export class Session {
  readonly requests: SentRequest[] = []
  readonly brokenPromises: BrokenPromise[] = []
  /** If this is set, the first crash after this time was aimed at the action. */
  crashedAfterMs: number | undefined
  /** Present while a crash is aimed at the action. */
  hasCrashed: (() => boolean) | undefined
  /** While this is set, the user gives up after one attempt. */
  isSingleAttempt = false
  readonly trial: ChallengeTrial
  readonly timeline: Timeline
  readonly #settings: WorkloadSettings

  constructor(settings: WorkloadSettings) {
    this.trial = settings.trial
    this.timeline = settings.timeline
    this.#settings = settings
  }

  /** Returns a value of the trial's `workload`, or 0 if the trial does not set it. */
  setting(name: string): number {
    return this.trial.workload?.[name] ?? 0
  }

  /** Sends a request and repeats it after a failure. It never rejects. */
  async send<Answer = unknown, Args = unknown>(
    method: string,
    args: Args,
    options: Pick<SentRequest, 'isExemptFromLatency'> = {},
  ): Promise<SentRequest<Args, Answer>> {
    const startMs = performance.now()
    const { isSingleAttempt } = this
    const attempts = isSingleAttempt ? 1 : this.#settings.attempts
    const outcome = await this.#attempt<Answer>(method, args, attempts)
    const request = { method, args, startMs, endMs: performance.now(), ...outcome, ...options }
    this.requests.push(isSingleAttempt ? { ...request, isSingleAttempt } : request)
    return request
  }

  /** Sends a write, and returns whether it was confirmed. */
  async write(method: string, args: unknown): Promise<boolean> {
    return (await this.send(method, args)).ok
  }

  /** Sends a read, and returns how many times its response shows a write. */
  async read<Answer>(method: string, args: unknown, count: (answer: Answer) => number | boolean) {
    const { ok, answer } = await this.send<Answer>(method, args)
    try {
      return ok ? count(answer!) : undefined
    } catch {
      // A response in another form does not show the write.
      return 0
    }
  }

  /** Sends requests over `lanes` connections. A connection stops after a request that fails. */
  async sendAll(method: string, all: readonly unknown[], lanes = 1): Promise<void> {
    const remaining = [...all]
    const drain = async () => {
      while (remaining.length > 0) if (!(await this.send(method, remaining.shift())).ok) break
    }
    await Promise.all(Array.from({ length: lanes }, drain))
  }

  async #attempt<Answer>(method: string, args: unknown, attempts: number) {
    const { entry, timeoutMs, retryDelayMs } = this.#settings
    let firstError: string | undefined
    for (let attempt = 1; ; attempt++) {
      try {
        return { ok: true, answer: await call<Answer>(entry, method, args, { timeoutMs }) }
      } catch (error) {
        const { message } = error as Error
        firstError ??= message
        if (attempt === attempts) return { ok: false, error: describeErrors(firstError, message) }
        await sleep(retryDelayMs)
      }
    }
  }
}

/** The first error can be one that a retry overcame, so a different last one matters too. */
const describeErrors = (first: string, last: string): string =>
  first === last ? first : `${first.replace(/\.$/, '')}. Its last attempt failed with: ${last}`

export const sleepUntil = (atMs: number) => sleep(Math.max(0, atMs - performance.now()))
