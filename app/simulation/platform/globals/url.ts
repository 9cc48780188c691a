/** Implements the standard `URL` class with the host's parser. */
import { type HostFunctions, urlPartNames } from './host-functions.ts'
import { createLinkedSearchParams, type URLSearchParams } from './url-search-params.ts'

/** Lets the stepper read a URL without calling a getter that lab code can replace. */
export let getUrlHref: (value: object) => string | undefined = () => undefined

type Part = (typeof urlPartNames)[number]

/** Matches only URLs that the standard leaves unchanged, as most URLs of services are. */
const plainUrlPattern =
  /^http:\/\/((?!xn--)([a-z][a-z\d-]*)(?::([1-9]\d{2,3}))?)(\/[\w/-]*)(\?[\w=&-]+)?$/

/** Returns the parts of a plain URL, which is much faster than asking the host. */
function splitPlainUrl(href: string): string[] | undefined {
  const match = plainUrlPattern.exec(href)
  if (match === null) return undefined
  const [, host = '', hostname = '', port = '', pathname = '', search = ''] = match
  return [href, `http://${host}`, 'http:', '', '', host, hostname, port, pathname, search, '']
}

export function createUrlClass(platform: HostFunctions): unknown {
  /** A request parses its URL several times. */
  let latest: readonly string[] | undefined
  const parseParts = (given: unknown, base?: unknown) => {
    const text = String(given)
    if (base !== undefined) return platform.url(text, String(base))?.split('\n')
    if (latest?.[0] !== text) latest = splitPlainUrl(text)
    return latest ?? platform.url(text)?.split('\n')
  }

  class URL {
    #parts: readonly string[]
    #query: ReturnType<typeof createLinkedSearchParams> | null = null

    constructor(text: unknown, base?: unknown) {
      const parts = parseParts(text, base)
      if (parts === undefined) {
        const error = new TypeError('Invalid URL')
        throw Object.assign(error, { code: 'ERR_INVALID_URL', input: String(text) })
      }
      this.#parts = parts
    }
    static {
      getUrlHref = (value) => (#parts in value ? value.#parts[0] : undefined)
    }
    static canParse(text: unknown, base?: unknown): boolean {
      return parseParts(text, base) !== undefined
    }
    static parse(text: unknown, base?: unknown): URL | null {
      return URL.canParse(text, base) ? new URL(text, base) : null
    }
    static {
      for (const [index, part] of urlPartNames.entries()) {
        const get = function (this: URL) {
          return this.#parts[index]
        }
        const set = function (this: URL, value: unknown) {
          this.#change(part, String(value))
        }
        const descriptor = { get, enumerable: true, configurable: true }
        Object.defineProperty(
          URL.prototype,
          part,
          part === 'origin' ? descriptor : { ...descriptor, set },
        )
      }
    }

    #part(part: Part): string {
      return this.#parts[urlPartNames.indexOf(part)]!
    }
    /** An invalid value for a component is ignored, but an invalid `href` throws. */
    #change(part: Part, value: string): void {
      if (part === 'href') this.#parts = new URL(value).#parts
      else this.#parts = platform.url(this.#part('href'), undefined, [part, value])!.split('\n')
      if (part === 'href' || part === 'search') this.#query?.refill(this.#part('search'))
    }

    get searchParams(): URLSearchParams {
      this.#query ??= createLinkedSearchParams(this.#part('search'), (text) => {
        const href = this.#part('href')
        this.#parts = platform.url(href, undefined, ['search', text])!.split('\n')
      })
      return this.#query.query
    }
    toString(): string {
      return this.#part('href')
    }
    toJSON(): string {
      return this.#part('href')
    }
  }
  return URL
}
