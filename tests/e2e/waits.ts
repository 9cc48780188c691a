/** Waits that end. */

/** What `work` answers; rejects with a sentence about what did not happen if that takes longer. */
export function within<T>(seconds: number, missing: string, work: Promise<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    const late = new Error(`Within ${seconds} s ${missing}.`)
    const timer = setTimeout(() => reject(late), seconds * 1_000)
    work.then(resolve, reject).finally(() => clearTimeout(timer))
  })
}
