/** A service's module, ready to be called with the words it names. */
import type { Compiled, MakeFunction } from '../protocol/compiled-module.ts'
import { coroutineWords, guardNames, locatedWords } from '../protocol/compiled-module.ts'

/** Names every service is given besides what it imports. */
export const ambient: readonly string[] = [
  ...locatedWords.map((word) => `$${word}`),
  ...coroutineWords.map((word) => `$$${word}`),
  ...guardNames,
  'setTimeout',
  'setInterval',
  'setImmediate',
  'clearTimeout',
  'clearInterval',
  'clearImmediate',
  'console',
]

/** A service's module as a function, and the words it is called with. */
export interface Loaded {
  readonly run: (...words: unknown[]) => unknown
  readonly words: readonly string[]
}
const known = new WeakMap<Compiled, Loaded>()

/** A module's function, made once a realm; ambient words that its code never names are left out. */
export function loaded(module: Compiled, makeFunction: MakeFunction): Loaded {
  let found = known.get(module)
  if (found === undefined) {
    const { imports, code } = module
    // An escape in a name could hide it.
    const isNamed = (word: string) => code.includes(word) || code.includes('\\u')
    const around = ambient.filter(isNamed)
    const words = [...imports.map((one) => one.name), ...around]
    const run = makeFunction(module, [...imports.map((one) => one.as), ...around])
    found = { run, words }
    known.set(module, found)
  }
  return found
}
