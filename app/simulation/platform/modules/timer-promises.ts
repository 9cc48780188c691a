/** Implements `node:timers/promises` on the timers of the instance. */
import { createNodeArgumentTypeError } from '../globals/node-errors.ts'
import type { BuiltinModuleContext } from './module-context.ts'

interface Signal {
  readonly aborted: boolean
  readonly reason: unknown
  addEventListener(type: 'abort', listener: () => void): void
  removeEventListener(type: 'abort', listener: () => void): void
}
interface TimerOptions {
  readonly signal?: Signal
  readonly ref?: boolean
}
type StartTimer = (task: () => void, ms?: number) => { close(): unknown; unref(): unknown }

function createAbortError({ reason }: Signal): Error {
  const error = new Error('The operation was aborted', { cause: reason })
  return Object.assign(error, { code: 'ABORT_ERR', name: 'AbortError' })
}

export function createTimerPromisesModule({ getBinding }: BuiltinModuleContext): object {
  const wait = (name: string, delay: [ms?: number], value: unknown, options: TimerOptions = {}) =>
    new Promise((resolve, reject) => {
      if (typeof options !== 'object' || options === null) {
        throw createNodeArgumentTypeError('options', 'of type object', options)
      }
      const { signal } = options
      if (signal !== undefined && typeof signal?.aborted !== 'boolean') {
        throw createNodeArgumentTypeError('options.signal', 'an instance of AbortSignal', signal)
      }
      if (signal?.aborted) throw createAbortError(signal)
      const abort = (): void => {
        timer.close()
        signal!.removeEventListener('abort', abort)
        reject(createAbortError(signal!))
      }
      const finish = (): void => {
        signal?.removeEventListener('abort', abort)
        resolve(value)
      }
      const timer = (getBinding(name) as StartTimer)(finish, ...delay)
      if (options.ref === false) timer.unref()
      signal?.addEventListener('abort', abort)
    })

  const setTimeout = (ms?: number, value?: unknown, options?: TimerOptions): Promise<unknown> =>
    wait('setTimeout', [ms], value, options)
  const setImmediate = (value?: unknown, options?: TimerOptions): Promise<unknown> =>
    wait('setImmediate', [], value, options)
  /** As in Node.js, the ticks that pass while the body of the loop runs are not lost. */
  async function* listTicks(ms?: number, value?: unknown, { signal, ref }: TimerOptions = {}) {
    let dueCount = 0
    let wake = (): void => {}
    const notify = (): void => wake()
    if (signal?.aborted) throw createAbortError(signal)
    const timer = (getBinding('setInterval') as StartTimer)(() => {
      dueCount++
      notify()
    }, ms)
    if (ref === false) timer.unref()
    signal?.addEventListener('abort', notify)
    try {
      while (!signal?.aborted) {
        if (dueCount === 0)
          await new Promise<void>((resolve) => {
            wake = resolve
          })
        for (; dueCount > 0; dueCount--) yield value
      }
      throw createAbortError(signal)
    } finally {
      timer.close()
      signal?.removeEventListener('abort', notify)
    }
  }
  // Exporting the generator function itself would expose prototypes that all instances share.
  const setInterval = (ms?: number, value?: unknown, options?: TimerOptions): unknown =>
    listTicks(ms, value, options)
  return {
    setInterval,
    setTimeout,
    setImmediate,
    scheduler: {
      wait: (ms: number, options?: TimerOptions) => setTimeout(ms, undefined, options),
      yield: () => setImmediate(),
    },
  }
}
