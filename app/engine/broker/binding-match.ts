/** Does a binding want a message? As RabbitMQ answers it, for each type of exchange. */
import { toText } from '../../trace/text/safe-to-string.ts'

/** What a header or a condition on it may be. */
export type HeaderValue = string | number | boolean | null
/** A message's headers; `CC` and `BCC` hold further keys. */
export type Headers = Readonly<Record<string, HeaderValue | readonly string[]>>

/** Words of a key: the empty key has none, and `a..b` has three. */
const wordsOf = (key: string): string[] => (key === '' ? [] : key.split('.'))

/** Does a pattern fit a key? `*` is exactly one word, `#` any number of them, also none. */
export function fitsTopic(pattern: string, key: string): boolean {
  const [wanted, words] = [wordsOf(toText(pattern)), wordsOf(toText(key))]
  let at = 0
  let word = 0
  // Where the last `#` stood, and how many words it has swallowed: only that one is tried again.
  let hash = -1
  let swallowed = 0
  while (word < words.length) {
    if (wanted[at] === '#') {
      hash = at++
      swallowed = word
    } else if (at < wanted.length && (wanted[at] === '*' || wanted[at] === words[word])) {
      at++
      word++
    } else if (hash >= 0) {
      at = hash + 1
      word = ++swallowed
    } else return false
  }
  while (wanted[at] === '#') at++
  return at === wanted.length
}

/**
 * Do headers fulfil the conditions of a binding? `x-match` says whether all must hold (the usual)
 * or any; conditions beginning with `x-` count only for its forms `…-with-x`. One without a value
 * asks only that the header is there.
 */
export function fitsHeaders(conditions: Headers, headers: Headers): boolean {
  const match = toText(conditions['x-match'] ?? 'all')
  const counts = (name: string) =>
    match.endsWith('-with-x') ? name !== 'x-match' : !name.startsWith('x-')
  const asked = Object.entries(conditions).filter(([name]) => counts(name))
  const holds = ([name, value]: (typeof asked)[number]) =>
    Object.hasOwn(headers, name) && (value === null || headers[name] === value)
  return match.startsWith('any') ? asked.some(holds) : asked.every(holds)
}

/** All keys a message goes by: its own, and those its headers `CC` and `BCC` add. */
export function keysOf(key: string, headers: Headers): readonly string[] {
  const more = ['CC', 'BCC'].flatMap((name) => headers[name] ?? [])
  return more.length === 0 ? [key] : [key, ...more.map(toText)]
}
