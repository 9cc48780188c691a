/** Helpers for probes, which run unchanged in the simulation and on Node.js. */

export const wait = (ms: number): Promise<void> => new Promise((resolve) => setTimeout(resolve, ms))

export const fail = (): Promise<never> => Promise.reject(new Error('unavailable'))

/** Returns the value of a promise, or the name and message of its error. */
export const settle = (promise: Promise<unknown>): Promise<unknown> =>
  promise.catch((error) => `${error.name}: ${error.message}`)

/** Returns the name and code of the error that `task` throws, for errors whose messages differ. */
export function catchCode(task: () => unknown): string {
  try {
    task()
    return 'no error'
  } catch (error) {
    const { name, code } = error as { name: string; code?: string }
    return `${name} ${code}`
  }
}

/** Returns a signal that aborts after `ms`. Fake timers do not control `AbortSignal.timeout`. */
export function abortAfter(ms: number): AbortSignal {
  const controller = new AbortController()
  setTimeout(() => controller.abort(new Error('canceled')), ms)
  return controller.signal
}
