/**
 * Names HTTP calls after their method and route, such as `GET /orders/:id`. The number of names
 * must be bounded, because each one takes an entry in the trace's name table and has its own
 * metrics.
 */

/** The number of distinct names for one service, after which new routes are shortened. */
const maxRoutes = 50
const maxSegments = 8
const maxSegmentLength = 32
/** Matches a short path in which no segment can be an ID. */
const plainPathPattern = new RegExp(`^(?:/[a-z-]{1,${maxSegmentLength}}){1,${maxSegments}}$`)
/** Matches the path of an RPC, such as `/bank.v1.Bank/Transfer`. */
const rpcPathPattern = /^\/(?:[a-z]\w{0,30}\.){1,6}[A-Z]\w{0,60}\/[A-Z]\w{0,60}$/
const commonMethods = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS)$/

/** Any segment with a digit is an ID, except for versions such as `v2` and a few common words. */
function isIdentifier(segment: string): boolean {
  if (segment.length > maxSegmentLength || /[%@]/.test(segment)) return true
  return /\d/.test(segment) && !/^(v\d{1,2}(\.\d)?|oauth2|2fa|s3)$/.test(segment)
}

/** Replaces the segments of a path that look like IDs with `:id`. */
function deriveRoute(pathname: string): string {
  if (plainPathPattern.test(pathname) || rpcPathPattern.test(pathname)) return pathname
  const segments = pathname.slice(1).split('/')
  const kept = segments.slice(0, maxSegments).map((part) => (isIdentifier(part) ? ':id' : part))
  return `/${kept.join('/')}${segments.length > maxSegments ? '/*' : ''}`
}

/** `:name` matches one segment, and a final `*` matches the rest of the path. */
export function matchesRoute(route: string, pathname: string): boolean {
  const expected = route.split('/')
  const actual = pathname.split('/')
  const isPrefix = expected.at(-1) === '*'
  if (isPrefix) expected.pop()
  if (isPrefix ? actual.length < expected.length : actual.length !== expected.length) return false
  return expected.every((part, i) => (part.startsWith(':') ? actual[i] !== '' : part === actual[i]))
}

/** Assigns the names of the HTTP calls to one service. */
export class RouteNamer {
  readonly #declared: readonly string[]
  readonly #names = new Set<string>()

  constructor(declared: readonly string[]) {
    this.#declared = declared
  }

  /** Falls back to `GET /first-segment/*` when there are too many routes, and then to `GET /*`. */
  getName(method: string, pathname: string): string {
    const declared = this.#declared.find((route) => matchesRoute(route, pathname))
    if (declared !== undefined && commonMethods.test(method)) return `${method} ${declared}`
    const route = declared ?? deriveRoute(pathname)
    const name = `${method} ${route}`
    if (this.#admit(name, maxRoutes)) return name
    const prefix = `${method} /${route.split('/')[1]}/*`
    if (route.lastIndexOf('/') > 0 && this.#admit(prefix, 2 * maxRoutes)) return prefix
    return `${commonMethods.test(method) ? method : 'OTHER'} /*`
  }

  #admit(name: string, limit: number): boolean {
    if (this.#names.size < limit) this.#names.add(name)
    return this.#names.has(name)
  }
}
