/** Compares `Headers`, `Request`, `Response`, and HMAC in Orrery with those of Node.js. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runServicesAndCollectLogs } from './run-services.ts'

const helpers = `
const url = 'http://shop/a?b#c'
const post = (body, more) => new Request(url, { method: 'POST', body, ...more })
const bytes = (text) => new TextEncoder().encode(text)
const list = (buffer) => [...new Uint8Array(buffer)]
const show = async (it) => [
  it.method, it.url, it.redirect, it.status, it.statusText, it.ok, it.type, it.redirected,
  [...it.headers], it.body === null, it.bodyUsed, await it.text(), it.bodyUsed,
]
const { subtle } = crypto
const hmac = (hash = 'SHA-256') => ({ name: 'HMAC', hash })
const importRaw = (secret, hash, usages = ['sign', 'verify']) =>
  subtle.importKey('raw', bytes(secret), hmac(hash), true, usages)
const importJwk = (jwk) => subtle.importKey('jwk', jwk, hmac(), true, ['sign'])
`

const expressions: readonly string[] = [
  // Headers
  "[...new Headers({ B: ' 1 ', a: 2, 'Set-Cookie': 'x' })]",
  "[...new Headers([['a', '1'], ['A', '2'], ['set-cookie', 'x'], ['set-cookie', 'y']])]",
  "(() => { const h = new Headers(new Map([['b', '1']])); h.append('cookie', 'a=1'); h.append('Cookie', 'b=2'); h.append('set-cookie', 'x'); h.append('set-cookie', 'y'); h.set('c', 3); h.delete('B'); return [h.get('cookie'), h.get('set-cookie'), h.getSetCookie(), h.get('b'), h.has('C'), [...h.keys()], [...h.values()], [...new Headers(h)]] })()",
  '(() => { const all = []; new Headers({ b: 1, a: 2 }).forEach((value, name) => all.push(name + value)); return all })()',
  "new Headers({ 'a b': '1' })",
  "new Headers({ a: '1\\n2' })",
  "new Headers({ a: '€' })",
  "new Headers([['a']])",
  "new Headers('a')",
  'new Headers(null)',
  "new Headers().get('')",
  '[new Headers(), post(), new Response(), post("a").body].map((it) => Object.prototype.toString.call(it))',
  // Request
  'show(new Request(url))',
  "show(new Request(new URL('HTTP://Shop:80'), { method: 'delete', redirect: 'manual' }))",
  "show(post('ä\\ud800'))",
  "show(post(new URLSearchParams({ a: 'x y' })))",
  "show(post({ a: 1 }, { headers: { 'content-type': 'application/json' } }))",
  "show(post(bytes('abc').subarray(1)))",
  "(async (first) => [await show(new Request(first, { headers: { a: '1' } })), first.bodyUsed])(post('a'))",
  "(async (first) => [await show(new Request('http://b/', first)), first.bodyUsed])(post('a'))",
  "(async (first) => [await show(first.clone()), await show(first)])(post('a'))",
  "(async (first) => { await first.text(); return first.clone() })(post('a'))",
  "(async (first) => { await first.text(); return new Request(first) })(post('a'))",
  "post(post('a').body)",
  "show(post(post('a').body, { duplex: 'half' }))",
  "new Request('/relative')",
  "new Request('http://user:secret@shop/')",
  "new Request(url, { body: 'a' })",
  "new Request(url, { method: 'a b' })",
  "new Request(url, { method: 'CONNECT' })",
  "new Request(url, { redirect: 'never' })",
  'new Request(url, { signal: {} })',
  "[post().signal.aborted, post(null, { signal: AbortSignal.abort('why') }).clone().signal.reason]",
  "['cache', 'credentials', 'integrity', 'keepalive', 'mode', 'referrer', 'referrerPolicy', 'duplex'].map((name) => post(null, { cache: 'no-store' }).clone()[name])",
  "[...(await post(new URLSearchParams('a=1&a=2')).formData())]",
  "post('a').formData()",
  // Response
  'show(new Response())',
  "show(new Response('', { status: 404, statusText: 'Gone', headers: [['a', 'b']] }))",
  'show(Response.json({ a: [1] }, { status: 201 }))',
  "show(Response.redirect('http://shop/b', 308))",
  'show(Response.error().clone())',
  "((first) => show(new Response(first.body, first)))(new Response('a', { status: 503 }))",
  "Response.redirect('http://shop/b').clone().headers.set('a', 'b')",
  "Response.redirect('/b')",
  'Response.redirect(url, 200)',
  'Response.json(undefined)',
  "new Response('a', { status: 204 })",
  "new Response('a', { status: 199 })",
  "new Response('a', 404)",
  "new Response('a', { statusText: '\\n' })",
  "new Response('{').json()",
  "new Response('\\ufeff[1]').json()",
  'new Response(new Uint8Array([97, 255])).text()',
  "(async (data) => { const it = new Response(data); data[0] = 0; return list(await it.arrayBuffer()) })(bytes('ä'))",
  "(async (it) => [await it.text(), await it.text()])(new Response('a'))",
  '(async (it) => [await it.text(), await it.text()])(new Response())',
  "(async (it) => { await it.body.cancel(); return it.bodyUsed })(new Response('a'))",
  "(async (it) => { const reader = it.body.getReader(); return [list((await reader.read()).value), (await reader.read()).done, it.body.locked, it.bodyUsed] })(new Response('ä'))",
  "(async (it) => { const all = []; for await (const chunk of it.body) all.push(...chunk); return all })(new Response('ab'))",
  // HMAC
  "Promise.all(['SHA-1', 'SHA-256', 'sha-384', { name: 'SHA-512' }].flatMap((hash) => [1, 64, 65, 128, 129].map(async (size) => list(await subtle.sign('HMAC', await importRaw('k'.repeat(size), hash), bytes('data'))))))",
  "(async (key) => { const mac = await subtle.sign({ name: 'hmac' }, key, bytes('a')); return Promise.all([[mac, 'a'], [mac, 'b'], [mac.slice(1), 'a']].map(([signature, text]) => subtle.verify('HMAC', key, signature, bytes(text)))) })(await importRaw('k'))",
  "((key) => [key instanceof CryptoKey, String(key), key.type, key.extractable, key.usages, key.algorithm.name, key.algorithm.hash, key.algorithm.length])(await importRaw('key'))",
  "Object.entries(await subtle.exportKey('jwk', await importRaw('???>>>a', 'SHA-384'))).sort()",
  "list(await subtle.exportKey('raw', await importJwk({ kty: 'oct', k: 'Pz8_Pj4-YQ', alg: 'HS256' })))",
  "(await subtle.exportKey('raw', await subtle.generateKey(hmac(), true, ['sign']))).byteLength",
  "(await subtle.generateKey({ ...hmac(), length: 128 }, false, ['sign'])).algorithm.length",
  "importJwk({ kty: 'oct', k: 'YQ', alg: 'HS512' })",
  "importJwk({ kty: 'RSA' })",
  "importRaw('')",
  "importRaw('k', 'MD5')",
  "importRaw('k', 'SHA-256', [])",
  "importRaw('k', 'SHA-256', ['encrypt'])",
  "subtle.importKey('raw', 'text', hmac(), false, ['sign'])",
  "subtle.sign('HMAC', await importRaw('k', 'SHA-256', ['verify']), bytes('a'))",
  "subtle.sign('HMAC', {}, bytes('a'))",
  "subtle.sign('HMAC', await importRaw('k'), 'text')",
  'new CryptoKey()',
]

/** Messages of errors are not compared, because they differ between versions of Node.js. */
const createProgram = (sources: readonly string[], describeError = 'error.name') => `${helpers}
const tell = async (evaluate) => {
  try { log(JSON.stringify(await evaluate()) ?? 'undefined') }
  catch (error) { log('throws ' + ${describeError}) }
}
${sources.map((source) => `await tell(async () => (${source}))`).join('\n')}
`

async function runInOrrery(program: string): Promise<readonly string[]> {
  const source = `import { handle, log } from 'orrery'\nhandle('go', () => 1)\n${program}`
  const { first, error } = await runServicesAndCollectLogs(supervisor, source)
  expect(error).toBeNull()
  return first
}

test('returns the same results as Node.js', async () => {
  const program = createProgram(expressions)
  const inNode: string[] = []
  const AsyncFunction = (async () => {}).constructor as FunctionConstructor
  await new AsyncFunction('log', `'use strict';${program}`)((line: string) => inNode.push(line))
  const pairs = (lines: readonly string[]) =>
    lines.map((line, index) => `${expressions[index]}\n  ${line}`)
  expect(pairs(await runInOrrery(program))).toEqual(pairs(inNode))
  expect(inNode).toHaveLength(expressions.length)
})

test('logs headers, requests, and responses', async () => {
  const program = "log(new Headers({ A: '1' }), new Request('http://a'), new Response())"
  expect(await runInOrrery(program)).toEqual([
    'Headers {"a":"1"} Request GET http://a/ Response 200',
  ])
})

test('explains what is not supported', async () => {
  const unsupported = [
    "new Response('a').body.getReader({ mode: 'byob' })",
    "subtle.generateKey({ name: 'RSA-PSS' }, true, ['sign'])",
  ]
  expect(await runInOrrery(createProgram(unsupported, 'error.message'))).toEqual([
    expect.stringMatching(/^throws A BYOB reader is not available in the simulation/),
    'throws RSA-PSS is not available in the simulation. Use HMAC (HS256, HS384, or HS512).',
  ])
})

test.each([
  "import { call as fetch, handle as serve, log } from 'orrery'",
  `import { call, handle, log, Request, type Headers } from 'orrery'
const fetch = (to: string, method: string, _?: Request | Headers) => call(to, method)
const serve = handle`,
  `import { call, handle, log } from 'orrery'
class Request {}
const Headers = [new Request()], Response = Headers
function fetch(to, method) { return call(to, method, Response.length) }
function serve(method, run) { handle(method, run) }`,
])('runs a service that has its own fetch and serve: %#', async (head) => {
  const source = `${head}\nserve('go', async () => log(await fetch('second', 'go')))`
  const { first, error } = await runServicesAndCollectLogs(supervisor, source)
  expect([error, first]).toEqual([null, ['1', '1']])
})

test.each(['$fetch', '$serve'])('reserves the name %s', async (name) => {
  const { error } = await runServicesAndCollectLogs(supervisor, `const ${name} = 1`)
  expect(JSON.stringify(error)).toContain(`\`${name}\` is reserved`)
})
