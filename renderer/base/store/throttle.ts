/** Limits how often frequent events reach a store. */

const intervalMs = 50

/**
 * Passes the first value immediately, and then only the latest of each interval. Every change of a
 * store renders synchronously, and React throws an error if 50 of them postpone another update.
 */
export function throttle<Value>(
  listener: (value: Value) => void,
): ((value: Value) => void) & { cancel(): void } {
  let timer: ReturnType<typeof setTimeout> | undefined
  let waiting: { value: Value } | undefined
  const pass = (value: Value): void => {
    waiting = timer === undefined ? undefined : { value }
    if (waiting) return
    listener(value)
    timer = setTimeout(() => {
      timer = undefined
      if (waiting) pass(waiting.value)
    }, intervalMs)
  }
  return Object.assign(pass, { cancel: () => clearTimeout(timer) })
}
