/** Only a failing test waits this long. It allows for a whole run or check on a busy machine. */
export const waitTimeoutMs = 240_000

/**
 * Returns the result of `work`. If it takes too long, rejects with an error that includes
 * `missing`, a description of what did not happen.
 */
export function awaitWithinSeconds<T>(
  seconds: number,
  missing: string,
  work: Promise<T>,
): Promise<T> {
  return new Promise((resolve, reject) => {
    const timeoutError = new Error(`Within ${seconds} s ${missing}.`)
    const timer = setTimeout(() => reject(timeoutError), seconds * 1_000)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
