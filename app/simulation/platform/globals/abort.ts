/** Implements the standard `AbortController` and `AbortSignal` with timeouts in virtual time. */
import { DOMException, Event, EventTarget } from './event-target.ts'
import { assertUint32Argument, createNodeArgumentTypeError } from './node-errors.ts'
import { withoutStackTrace } from './stack-traces.ts'

/** Runs a task after a delay in virtual milliseconds. */
export type VirtualTimeoutScheduler = (ms: number, task: () => void) => void

const constructorKey = Symbol('AbortSignal constructor key')
let abort: (signal: AbortSignal, reason: unknown) => void
let schedule: VirtualTimeoutScheduler = () => {}

/** Sets the scheduler that `AbortSignal.timeout` uses. */
export function setAbortTimeoutScheduler(scheduler: VirtualTimeoutScheduler): void {
  schedule = scheduler
}

/** Most timeouts expire after their request has ended, so nothing ever reads their error. */
class PendingTimeout {
  #error: DOMException | undefined

  get error(): DOMException {
    this.#error ??= withoutStackTrace(
      () => new DOMException('The operation was aborted due to timeout', 'TimeoutError'),
    )
    return this.#error
  }
}

export class AbortSignal extends EventTarget {
  #onabort: ((event: Event) => unknown) | null | undefined
  #aborted = false
  #reason: unknown
  /** The signals from `AbortSignal.any` that follow this one. */
  readonly #dependents: AbortSignal[] = []
  /** For a signal from `AbortSignal.any`, the signals that it follows. */
  #sources: AbortSignal[] | null = null

  constructor(by?: symbol) {
    if (by !== constructorKey) throw new TypeError('Illegal constructor')
    super()
  }
  static {
    abort = (signal, reason) => {
      if (signal.#aborted) return
      const cause =
        reason === undefined ? new DOMException('This operation was aborted', 'AbortError') : reason
      const signals = [signal, ...signal.#dependents.splice(0).filter((one) => !one.#aborted)]
      // All signals are marked as aborted before the first listener runs.
      for (const one of signals) {
        one.#aborted = true
        one.#reason = cause
      }
      for (const one of signals) one.dispatchEvent(new Event('abort'))
    }
  }
  /**
   * A replaceable listener. It keeps the position in the listener order at which it was first set.
   */
  get onabort() {
    return this.#onabort ?? null
  }
  set onabort(listener: ((event: Event) => unknown) | null) {
    if (this.#onabort === undefined) {
      this.addEventListener('abort', (event) => this.#onabort?.call(this, event))
    }
    this.#onabort = listener
  }
  get aborted(): boolean {
    return this.#aborted
  }
  get reason(): unknown {
    return this.#getReason()
  }
  #getReason(): unknown {
    return this.#reason instanceof PendingTimeout ? this.#reason.error : this.#reason
  }
  throwIfAborted(): void {
    if (this.#aborted) throw this.#getReason()
  }

  static abort(reason?: unknown): AbortSignal {
    const signal = new AbortSignal(constructorKey)
    abort(signal, reason)
    return signal
  }
  static timeout(ms: number): AbortSignal {
    assertUint32Argument('delay', ms)
    const signal = new AbortSignal(constructorKey)
    schedule(ms, () => abort(signal, new PendingTimeout()))
    return signal
  }
  static any(signals: Iterable<AbortSignal>): AbortSignal {
    if (typeof signals?.[Symbol.iterator] !== 'function') {
      throw createNodeArgumentTypeError('signals', 'an iterable of AbortSignal', signals)
    }
    const sourceSignals = [...signals]
    for (const [index, one] of sourceSignals.entries()) {
      if (one instanceof AbortSignal) continue
      throw createNodeArgumentTypeError(`signals[${index}]`, 'an instance of AbortSignal', one)
    }
    const any = new AbortSignal(constructorKey)
    const aborted = sourceSignals.find((one) => one.#aborted)
    if (aborted !== undefined) return AbortSignal.abort(aborted.#reason)
    any.#sources = [...new Set(sourceSignals.flatMap((one) => one.#sources ?? [one]))]
    for (const source of any.#sources) source.#dependents.push(any)
    return any
  }
}

export class AbortController {
  readonly signal = new AbortSignal(constructorKey)
  abort(reason?: unknown): void {
    abort(this.signal, reason)
  }
}

/** As in Node.js, any event target with an `aborted` property is accepted as a signal. */
export function isAbortSignal(value: unknown): value is AbortSignal {
  const signal = value as Partial<AbortSignal> | null | undefined
  return typeof signal?.aborted === 'boolean' && typeof signal.addEventListener === 'function'
}

/** Whether a signal was aborted by `AbortSignal.timeout` or with a similar reason. */
export const isTimeoutSignal = (signal: AbortSignal): boolean =>
  (signal.reason as Error | null | undefined)?.name === 'TimeoutError'
