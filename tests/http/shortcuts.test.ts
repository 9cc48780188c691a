/** The shortcuts that make HTTP fast must not be observable. */

import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { Headers as SimulatedHeaders } from '../../app/simulation/platform/globals/headers.ts'
import {
  type HostFunctions,
  urlPartNames,
} from '../../app/simulation/platform/globals/host-functions.ts'
import { createUrlClass } from '../../app/simulation/platform/globals/url.ts'
import { nodeHostFunctions } from '../../workers/simulation/host-functions.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { runHttpLab } from './run-http-lab.ts'

const join = (...pieces: string[]) =>
  fc.array(fc.constantFrom(...pieces), { maxLength: 4 }).map((it) => it.join(''))
const attempt = (read: () => unknown) => {
  try {
    return read()
  } catch {
    return 'throws'
  }
}

test('a URL has the parts that it has in Node.js', async () => {
  const SimulatedUrl = createUrlClass(nodeHostFunctions as HostFunctions) as typeof URL
  const url = fc.tuple(
    join('a', 'xn--', '-', '0x', '7', 'B', '.'),
    fc.constantFrom('', '', ':80', ':080', ':443', ':3000', ':99999'),
    join('/', '/', 'a', '_', '..', ' '),
    join('?', 'a', '=', '&', '#', "'"),
  )
  const read = (Class: typeof URL, text: string) =>
    attempt(() => urlPartNames.map((name) => new Class(text)[name]))
  await fc.assert(
    fc.property(url, ([host, port, path, query]) => {
      const text = `http://${host}${port}/${path}${query}`
      expect(read(SimulatedUrl, text)).toEqual(read(URL, text))
    }),
    { seed: 1, numRuns: 3_000 },
  )
})

test('a copy of headers has the entries that it has in Node.js', async () => {
  const name = fc.constantFrom('a', 'B', 'b', 'cookie', 'Set-Cookie', 'x y')
  const pairs = fc.array(fc.tuple(name, join('v', ' ', '\t', 'é', ',')), { maxLength: 5 })
  await fc.assert(
    fc.property(pairs, (init) => {
      const copied = attempt(() => [...new SimulatedHeaders(new SimulatedHeaders(init))])
      expect(copied).toEqual(attempt(() => [...new Headers([...new Headers(init)])]))
    }),
    { seed: 1, numRuns: 500 },
  )
})

test('a service that replaces a member of URL or Headers sees its replacement used', async () => {
  const { logs, result } = await runHttpLab(supervisor, {
    server: `import { serve } from 'orrery'
const { append } = Headers.prototype
Headers.prototype.append = function (name, value) {
  append.call(this, name, name === 'x-id' ? 'replaced' : value)
}
serve((request) => new Response(request.url + ' ' + request.headers.get('x-id')))`,
    client: `Object.defineProperty(URL.prototype, 'pathname', { get: () => '/new' })
const response = await fetch('http://server/old', { headers: { 'x-id': '7' } })
log(await response.text())`,
  })
  expect(result.error).toBeNull()
  expect(logs).toEqual(['http://server/new replaced'])
})

test('changing a copy of unread headers leaves the original alone', async () => {
  const { logs } = await runHttpLab(supervisor, {
    server: `import { serve } from 'orrery'
serve((request) => {
  const copy = new Headers(request.headers)
  copy.set('x-id', '8')
  request.headers.delete('accept')
  return Response.json([request.headers, copy].flatMap((it) => [it.get('x-id'), it.get('accept')]))
})`,
    client: `for (let i = 0; i < 2; i++)
  log(await (await fetch('http://server/', { headers: { 'x-id': '7' } })).text())`,
  })
  expect(logs).toEqual(Array(2).fill('["7",null,"8","*/*"]'))
})

test('the error of an expired timeout is the same for every reader', async () => {
  const { logs } = await runHttpLab(supervisor, {
    server: '',
    client: `const signal = AbortSignal.timeout(5)
const any = AbortSignal.any([signal])
await sleep(10)
log(JSON.stringify([signal.reason.name, any.reason === signal.reason, /\\.ts/.test(signal.reason.stack)]))`,
  })
  expect(logs).toEqual(['["TimeoutError",true,false]'])
})
