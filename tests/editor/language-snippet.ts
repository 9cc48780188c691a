/** A service with the newest features of Node.js 26, for the editor's compiler and for `tsc`. */
export const languageSnippet = String.raw`import { AsyncLocalStorage } from 'node:async_hooks'
import { randomUUIDv7 } from 'node:crypto'
import { addAbortListener } from 'node:events'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'

const tenant = new AsyncLocalStorage({ defaultValue: 'none', name: 'tenant' })
using scope = tenant.withScope(randomUUIDv7())
using timer = setTimeout(() => {}, 1)
using listener = addAbortListener(AbortSignal.timeout(1), () => {})
using stack = new DisposableStack()
await using server = createServer()
// @ts-expect-error
using plain = { close() {} }

const expiry: Temporal.Instant = Temporal.Now.instant().add({ seconds: 30 })
const left: number = new Date().toTemporalInstant().until(expiry).total('seconds')
// @ts-expect-error
expiry.add({ second: 30 })

const id = new URLPattern({ pathname: '/orders/:id' }).exec('http://a/orders/7')?.pathname.groups.id
export const texts: (string | undefined)[] = [
  id,
  await text(new Blob(['a']).stream()),
  Uint8Array.fromHex('ff').toBase64({ alphabet: 'base64url' }),
  RegExp.escape('a.b'),
  new Map<string, string>().getOrInsert('a', 'b'),
  JSON.stringify(JSON.rawJSON('1')),
  /(?i:bearer) (?:(?<id>\d+)|#(?<id>\w+))/.source,
  ...(await Array.fromAsync(['a'])),
  ...Iterator.concat(['a'], new Set(['b'])),
]
export const flags: boolean[] = [Error.isError(left), Math.f16round(1) > 0]
// @ts-expect-error
Math.sumPrecise([1])
`
