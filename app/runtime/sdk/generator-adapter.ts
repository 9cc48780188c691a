/** Handlers that were compiled to generators, where no engine has them go on: with promises. */

type Word = (line: number, ...args: unknown[]) => unknown
type Coroutine = (payload: unknown, about: unknown) => Generator

const asynchronous = (run: Coroutine) => async (payload: unknown, about: unknown) => {
  const body = run(payload, about)
  let turn = body.next()
  while (!turn.done) {
    let given: unknown
    try {
      given = await turn.value
    } catch (error) {
      turn = body.throw(error)
      continue
    }
    turn = body.next(given)
  }
  return turn.value
}

/** The `$$` twins, made of those with one `$`. */
export function promisedWords(words: Readonly<Record<string, unknown>>): Record<string, Word> {
  const { $handle, $call, $sleep, $work } = words as Record<string, Word>
  const $$handle: Word = (line, method, run, options) =>
    $handle!(line, method, asynchronous(run as Coroutine), options)
  return { $$handle, $$call: $call!, $$sleep: $sleep!, $$work: $work! }
}
