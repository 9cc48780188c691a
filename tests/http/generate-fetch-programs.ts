/** Generates short `fetch` programs from a seed, for comparison with Node.js. */
import { SeededRandom } from '../../app/simulation/engine/random.ts'

/** The source of the handler that the programs call. */
export const generatedProgramHandler = `async (request) => {
  const { pathname, searchParams } = new URL(request.url)
  const body = await request.text()
  const status = Number(searchParams.get('status'))
  if (pathname === '/redirect') return new Response(null, { status, headers: { location: '/echo' } })
  if (pathname === '/throw') throw new DOMException('failed', searchParams.get('name'))
  const names = ['content-length', 'transfer-encoding', 'content-type', 'x-id']
  const seen = [request.method, names.map((name) => request.headers.get(name)), body]
  return Response.json(seen, { status: status || 200 })
}`

const paths = [
  ...['/echo', '/echo', '/echo?status=404', '/echo?status=503'],
  ...[301, 302, 303, 307, 308].map((status) => `/redirect?status=${status}`),
  ...['/throw?name=TimeoutError', '/throw?name=AbortError'],
]
const methods = ['GET', 'POST', 'POST', 'PUT', 'PATCH', 'DELETE', 'post', 'PURGE']
/** Each body has 5 bytes. */
const bodies = [
  'undefined',
  "'hello'",
  "'ä€'",
  'new Uint8Array([1, 2, 3, 4, 5])',
  "new Request(base, { method: 'PUT', body: 'hello' }).body",
]
const acceptedHeaders = ["'x-id': '7'", "'content-length': '5'", "'content-type': 'a/b'"]
const riskyHeaders = [
  ...["'content-length': '9'", "'content-length': 'many'", "connection: 'close'"],
  ...["'transfer-encoding': 'chunked'", "upgrade: 'h2c'", "'keep-alive': 'timeout=5'"],
  ...["expect: '100-continue'", "'x-id': '\\x01'"],
]
const abortPoints = ['never', 'never', 'never', 'before', 'sent', 'received', 'reading'] as const
const readers = [
  'response.text()',
  'response.clone().text()',
  'new Response(response.body).text()',
  'response.arrayBuffer().then(({ byteLength }) => byteLength)',
]

function generateProgram(random: SeededRandom): string {
  const pick = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!
  const headers = acceptedHeaders.filter(() => random.chance(0.3))
  if (random.chance(0.3)) headers.push(pick(riskyHeaders))
  const abortPoint = pick(abortPoints)
  const abortAt = (point: typeof abortPoint) =>
    point === abortPoint ? "controller.abort(new RangeError('canceled'))" : ''
  // Node.js rejects an invalid header in a later microtask, so an abort could overtake it.
  const sentHeaders = abortPoint === 'sent' ? [] : headers
  const reader = abortPoint === 'reading' ? readers[0] : pick(readers)
  const [method, path] = [pick(methods), pick(paths)]
  return `(async () => {
  const controller = new AbortController()
  ${abortAt('before')}
  const pending = get('${path}', {
    method: '${method}', body: ${method === 'GET' ? 'undefined' : pick(bodies)}, duplex: 'half',
    headers: { ${sentHeaders.join(', ')} }, signal: controller.signal,
    redirect: '${pick(['follow', 'follow', 'follow', 'manual', 'error'])}',
  })
  ${abortAt('sent')}
  const response = await pending
  ${abortAt('received')}
  const reading = (async () => ${reader})()
  ${abortAt('reading')}
  // The error of an aborted body depends on the version of Node.js.
  return [response.status, response.redirected, await reading.catch(() => 'rejected')]
})()`
}

/** Returns expressions for `createClientProgram`. */
export function generateFetchPrograms(seed: number, count: number): string[] {
  const random = new SeededRandom(seed, 0)
  return Array.from({ length: count }, () => generateProgram(random))
}
