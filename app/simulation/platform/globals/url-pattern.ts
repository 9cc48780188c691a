/** Implements the standard `URLPattern` class with that of the host. */
import { type HostFunctions, urlPatternPartNames } from './host-functions.ts'
import { createCodedError } from './node-errors.ts'

type Part = (typeof urlPatternPartNames)[number]
type Description = Readonly<Record<Part, string> & { hasRegExpGroups: boolean }>
/** A group that did not take part in the match is null, because JSON has no `undefined`. */
type HostMatch = Record<Part, { input: string; groups: Record<string, string | null> }>

const inputNames = [...urlPatternPartNames, 'baseURL', 'ignoreCase']

/** A URL is read like any other object with these properties. */
function serializeArguments(args: readonly unknown[]): string {
  const copy = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value
    return Object.fromEntries(inputNames.map((name) => [name, Reflect.get(value, name)]))
  }
  const count = args.findLastIndex((value) => value !== undefined) + 1
  return JSON.stringify(args.slice(0, count).map((value) => copy(value === undefined ? {} : value)))
}

/** The host's order depends on its C++ library, so the groups get the order of the standard. */
function orderGroups(pattern: string, groups: HostMatch[Part]['groups']): object {
  const names: string[] = pattern.match(/(?<=:)[\p{ID_Continue}$]+/gu) ?? []
  const entries = Object.entries(groups).map(([name, text]) => [name, text ?? undefined] as const)
  return Object.fromEntries(entries.sort(([a], [b]) => names.indexOf(a) - names.indexOf(b)))
}

export function createUrlPatternClass(platform: HostFunctions): unknown {
  const askHost = <Result>(pattern: string, input?: string): Result => {
    const { value, error } = JSON.parse(platform.urlPattern(pattern, input))
    if (error !== undefined) throw createCodedError(TypeError, error.code, error.message)
    return value
  }

  class URLPattern {
    readonly #arguments: string
    readonly #description: Description

    constructor(...args: unknown[]) {
      this.#arguments = serializeArguments(args)
      this.#description = askHost(this.#arguments)
    }
    static {
      for (const name of [...urlPatternPartNames, 'hasRegExpGroups'] as const) {
        const get = function (this: URLPattern): unknown {
          return this.#description[name]
        }
        Object.defineProperty(URLPattern.prototype, name, { get, configurable: true })
      }
    }
    test(...args: unknown[]): boolean {
      return askHost(this.#arguments, serializeArguments(args)) !== null
    }
    exec(...args: unknown[]): object | null {
      const input = serializeArguments(args)
      const match = askHost<HostMatch | null>(this.#arguments, input)
      if (match === null) return null
      const parts = urlPatternPartNames.map((name) => {
        const groups = orderGroups(this.#description[name], match[name].groups)
        return [name, { groups, input: match[name].input }] as const
      })
      const inputs = ['inputs', args.length === 0 ? [{}] : JSON.parse(input)] as const
      // Node.js returns the keys in alphabetical order.
      const entries = [inputs, ...parts].sort(([a], [b]) => (a < b ? -1 : 1))
      return Object.setPrototypeOf(Object.fromEntries(entries), null)
    }
  }
  return URLPattern
}
