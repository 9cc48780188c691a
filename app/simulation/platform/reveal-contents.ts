/** Gives the stepper the data that Orrery's own objects keep private, without running lab code. */
import { AbortSignal } from './globals/abort.ts'
import { getHeaderValues, Headers } from './globals/headers.ts'
import { HttpBodyOwner, peekBody } from './globals/http-body.ts'
import { Request } from './globals/request.ts'
import { Response } from './globals/response.ts'
import { getUrlHref } from './globals/url.ts'
import { getSearchPairs, URLSearchParams } from './globals/url-search-params.ts'
import { stateProxies } from './sdk/traced-state.ts'

// The getters are captured before lab code can replace them.
const bindGetter = (owner: { prototype: object }, name: string): ((value: object) => unknown) =>
  Function.prototype.call.bind(Object.getOwnPropertyDescriptor(owner.prototype, name)!.get!)
const getStatus = bindGetter(Response, 'status')
const getMethod = bindGetter(Request, 'method')
const getUrl = bindGetter(Request, 'url')
const getHeaders = bindGetter(HttpBodyOwner, 'headers')
const isAborted = bindGetter(AbortSignal, 'aborted')
const { create } = Object

export function trackStateProxies(isEnabled: boolean): void {
  stateProxies.targets = isEnabled ? new WeakMap() : null
}

/** `prototype` is null for a proxy. Returns undefined for an object that hides nothing. */
export function revealContents(value: object, prototype: object | null): object | undefined {
  if (prototype === null) return stateProxies.targets?.get(value)
  try {
    if (prototype === Response.prototype) {
      const body = peekBody(value as Response)
      return { ...(body && { body }), status: getStatus(value), headers: getHeaders(value) }
    }
    if (prototype === Request.prototype)
      return { method: getMethod(value), url: getUrl(value), headers: getHeaders(value) }
    if (prototype === AbortSignal.prototype) return { aborted: isAborted(value) }
    if (prototype === URLSearchParams.prototype)
      return { pairs: getSearchPairs(value as URLSearchParams) }
    const href = getUrlHref(value)
    if (href !== undefined) return { href }
    if (prototype !== Headers.prototype) return undefined
    const headers: Record<string, string> = create(null)
    getHeaderValues(value as Headers).forEach((values, name) => {
      headers[name] = values.join(', ')
    })
    return headers
  } catch {
    // The object has the prototype, but the constructor did not create it.
    return undefined
  }
}
