/** The base class of `http.OutgoingMessage`, which keeps its headers until they are sent. */
import { Headers } from '../../globals/headers.ts'
import { createCodedError, createNodeArgumentTypeError } from '../../globals/node-errors.ts'
import type { BuiltinModuleContext } from '../module-context.ts'
import { validateHeaderName, validateHeaderValue } from './http-errors.ts'
import type { Emitter } from './stream-types.ts'

type HeaderValue = string | number | readonly string[]

export function defineHeaderStream({ loadModule }: BuiltinModuleContext) {
  const Stream = loadModule('stream').Stream as new () => Emitter

  return class HeaderStream extends Stream {
    headersSent = false
    /** The keys are the lowercase names. */
    readonly #headers = new Map<string, { name: string; value: HeaderValue }>()

    setHeader(name: string, value: HeaderValue): this {
      this._assertNotSent('set')
      validateHeaderName(name)
      validateHeaderValue(name, value)
      this.#headers.set(name.toLowerCase(), { name, value })
      return this
    }
    setHeaders(headers: unknown): this {
      if (!(headers instanceof Headers || headers instanceof Map))
        throw createNodeArgumentTypeError('headers', 'an instance of Headers or Map', headers)
      for (const [name, value] of headers) {
        const isCookieList = name === 'set-cookie' && headers instanceof Headers
        this.setHeader(name, isCookieList ? headers.getSetCookie() : value)
      }
      return this
    }
    appendHeader(name: string, value: HeaderValue): this {
      const earlier = this.getHeader(name)
      return this.setHeader(
        name,
        earlier === undefined ? value : [earlier, value].flat().map(String),
      )
    }
    getHeader(name: string): HeaderValue | undefined {
      return this.#headers.get(name.toLowerCase())?.value
    }
    getHeaders(): object {
      return Object.fromEntries([...this.#headers].map(([name, { value }]) => [name, value]))
    }
    getHeaderNames(): string[] {
      return [...this.#headers.keys()]
    }
    getRawHeaderNames(): string[] {
      return [...this.#headers.values()].map(({ name }) => name)
    }
    hasHeader(name: string): boolean {
      return this.#headers.has(name.toLowerCase())
    }
    removeHeader(name: string): void {
      this._assertNotSent('remove')
      this.#headers.delete(name.toLowerCase())
    }

    _copyHeaders(): Headers {
      const headers = new Headers()
      for (const [name, { value }] of this.#headers) {
        const items = [value].flat().map(String)
        for (const item of name === 'cookie' ? [items.join('; ')] : items)
          headers.append(name, item)
      }
      return headers
    }

    /** Accepts an object, an array of pairs, or an array in which names and values alternate. */
    _addHeaders(headers: object): void {
      if (!Array.isArray(headers)) {
        for (const [name, value] of Object.entries(headers)) this.setHeader(name, value)
        return
      }
      const list = Array.isArray(headers[0]) ? headers.flat() : headers
      for (let i = 0; i < list.length; i += 2) this.removeHeader(list[i])
      for (let i = 0; i < list.length; i += 2) this.appendHeader(list[i], list[i + 1])
    }

    _assertNotSent(verb: string): void {
      if (!this.headersSent) return
      const message = `Cannot ${verb} headers after they are sent to the client`
      throw createCodedError(Error, 'ERR_HTTP_HEADERS_SENT', message)
    }
  }
}
