/** Work that is done a piece at a time, so that whoever draws a window can do something between. */

/** Does all pieces at once. */
export function finished<Result>(work: Generator<undefined, Result>): Result {
  for (;;) {
    const step = work.next()
    if (step.done) return step.value
  }
}
