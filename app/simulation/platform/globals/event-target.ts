/** Implements the standard `EventTarget`, `Event`, `CustomEvent`, and `DOMException` classes. */

/** The error names that have a numeric code. The code is the index plus 1. */
const legacyErrors: readonly (readonly [name: string, constant: string])[] = [
  ['IndexSizeError', 'INDEX_SIZE_ERR'],
  ['DOMStringSizeError', 'DOMSTRING_SIZE_ERR'],
  ['HierarchyRequestError', 'HIERARCHY_REQUEST_ERR'],
  ['WrongDocumentError', 'WRONG_DOCUMENT_ERR'],
  ['InvalidCharacterError', 'INVALID_CHARACTER_ERR'],
  ['NoDataAllowedError', 'NO_DATA_ALLOWED_ERR'],
  ['NoModificationAllowedError', 'NO_MODIFICATION_ALLOWED_ERR'],
  ['NotFoundError', 'NOT_FOUND_ERR'],
  ['NotSupportedError', 'NOT_SUPPORTED_ERR'],
  ['InUseAttributeError', 'INUSE_ATTRIBUTE_ERR'],
  ['InvalidStateError', 'INVALID_STATE_ERR'],
  ['SyntaxError', 'SYNTAX_ERR'],
  ['InvalidModificationError', 'INVALID_MODIFICATION_ERR'],
  ['NamespaceError', 'NAMESPACE_ERR'],
  ['InvalidAccessError', 'INVALID_ACCESS_ERR'],
  ['ValidationError', 'VALIDATION_ERR'],
  ['TypeMismatchError', 'TYPE_MISMATCH_ERR'],
  ['SecurityError', 'SECURITY_ERR'],
  ['NetworkError', 'NETWORK_ERR'],
  ['AbortError', 'ABORT_ERR'],
  ['URLMismatchError', 'URL_MISMATCH_ERR'],
  ['QuotaExceededError', 'QUOTA_EXCEEDED_ERR'],
  ['TimeoutError', 'TIMEOUT_ERR'],
  ['InvalidNodeTypeError', 'INVALID_NODE_TYPE_ERR'],
  ['DataCloneError', 'DATA_CLONE_ERR'],
]

/** An error with a standard web error name, such as `AbortError`. */
export class DOMException extends Error {
  constructor(message = '', options: string | { name?: string; cause?: unknown } = 'Error') {
    const { name = 'Error', ...rest } = typeof options === 'string' ? { name: options } : options
    super(message, rest)
    Object.defineProperty(this, 'name', { value: name, configurable: true })
  }
  static {
    for (const [index, [, constant]] of legacyErrors.entries()) {
      for (const owner of [DOMException, DOMException.prototype]) {
        Object.defineProperty(owner, constant, { value: index + 1 })
      }
    }
  }
  get code(): number {
    return legacyErrors.findIndex(([name]) => name === this.name) + 1
  }
}

interface EventOptions {
  readonly bubbles?: boolean
  readonly cancelable?: boolean
  readonly detail?: unknown
}
/** The mutable state of an event during dispatch. */
interface DispatchState {
  target: EventTarget | null
  isStopped: boolean
  isPrevented: boolean
}
const dispatchStates = new WeakMap<Event, DispatchState>()

export class Event {
  readonly type: string
  readonly bubbles: boolean
  readonly cancelable: boolean

  constructor(type: unknown, { bubbles = false, cancelable = false }: EventOptions = {}) {
    this.type = String(type)
    this.bubbles = bubbles
    this.cancelable = cancelable
    dispatchStates.set(this, { target: null, isStopped: false, isPrevented: false })
  }
  get target(): EventTarget | null {
    return dispatchStates.get(this)!.target
  }
  get currentTarget(): EventTarget | null {
    return this.target
  }
  get defaultPrevented(): boolean {
    return dispatchStates.get(this)!.isPrevented
  }
  preventDefault(): void {
    if (this.cancelable) dispatchStates.get(this)!.isPrevented = true
  }
  /** Does nothing, because targets have no parents. */
  stopPropagation(): void {}
  stopImmediatePropagation(): void {
    dispatchStates.get(this)!.isStopped = true
  }
}

export class CustomEvent extends Event {
  readonly detail: unknown
  constructor(type: unknown, options: EventOptions = {}) {
    super(type, options)
    this.detail = options.detail ?? null
  }
}

type Listener = ((event: Event) => unknown) | { handleEvent(event: Event): unknown }
interface ListenerEntry {
  readonly type: string
  readonly listener: Listener
  readonly isOnce: boolean
}
interface ListenerOptions {
  readonly once?: boolean
  readonly signal?: EventTarget & { readonly aborted: boolean }
}

export let hasEventListener: (target: EventTarget, type: string) => boolean

export class EventTarget {
  #listening: ListenerEntry[] = []

  static {
    hasEventListener = (target, type) => target.#listening.some((entry) => entry.type === type)
  }

  addEventListener(type: string, listener: Listener | null, options?: ListenerOptions | boolean) {
    const { once = false, signal } = typeof options === 'object' ? (options ?? {}) : {}
    if (listener === null || signal?.aborted) return
    if (this.#listening.some((entry) => entry.type === type && entry.listener === listener)) return
    this.#listening = [...this.#listening, { type, listener, isOnce: once }]
    signal?.addEventListener('abort', () => this.removeEventListener(type, listener))
  }
  removeEventListener(type: string, listener: Listener | null): void {
    this.#listening = this.#listening.filter(
      (entry) => entry.type !== type || entry.listener !== listener,
    )
  }
  /** Calls the listeners synchronously, in order. An exception becomes an unhandled rejection. */
  dispatchEvent(event: Event): boolean {
    const dispatchState = dispatchStates.get(event)!
    dispatchState.target = this
    const listening = this.#listening.filter(({ type }) => type === event.type)
    for (const entry of listening) {
      if (dispatchState.isStopped) break
      // An earlier listener may have removed this one.
      if (!this.#listening.includes(entry)) continue
      const { type, listener, isOnce } = entry
      if (isOnce) this.removeEventListener(type, listener)
      try {
        if (typeof listener === 'function') listener.call(this, event)
        else listener.handleEvent(event)
      } catch (error) {
        void Promise.reject(error)
      }
    }
    return !dispatchState.isPrevented
  }
}
