/** Runs the Connect libraries in the simulation, and reads their messages in the trace. */

import { expect, test } from 'vitest'
import { listExampleInputs } from '../../app/analysis/inputs/recorded-inputs.ts'
import { ServedRequestIndex } from '../../app/analysis/overview/served-requests.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import { IndexedTrace } from '../../app/model/trace/indexes/indexed-trace.ts'
import { describeEventDetail } from '../../app/model/trace/text/describe-event.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

const lab = readLabFiles(labsFolder, 'rpc-and-rest')

async function run(settings: Partial<RunSpec>) {
  const spec = { lab, variant: 'pattern', scenario: 'revenue', seed: 1, knobs: {}, ...settings }
  const { result, trace } = await runProgram(supervisor, spec)
  const rows = Array.from({ length: trace.count }, (_, index) => index + 1)
  const describe = (kind: string, method: string): string[] =>
    rows
      .filter((row) => trace.kindName(row) === kind && trace.name(row).endsWith(method))
      .map((row) => describeEventDetail(trace, row, 500))
  return { result, trace, describe }
}

function edit(file: string, text: string, replacement: string): Pick<RunSpec, 'code'> {
  const source = lab.files[`services/${file}`]!
  expect(source).toContain(text)
  return { code: { [file]: source.replace(text, replacement) } }
}

test('decodes the same bytes with the file of each side', async () => {
  const { result, describe } = await run({ variant: 'naive', scenario: 'release' })
  expect(result.remarks).toEqual([])
  const [sent, received] = ['send', 'receive'].map((kind) =>
    describe(kind, '/Transfer').map((text) => JSON.parse(text)),
  )
  expect(received![0]).toEqual(sent![0])
  expect(received!.at(-1)).toEqual({ ...sent!.at(-1), from: 1, to: sent!.at(-1).from })
})

test('decodes each chunk of a server stream', async () => {
  const { describe } = await run({})
  const counts = describe('read', '/ListCredits').map((text) => text.split('"cents"').length - 1)
  expect(counts).toEqual([0, 3, 3, 2, 0])
})

test('sends a recorded call again as JSON, and decodes the response', async () => {
  const drafts = listExampleInputs((await run({})).trace).filter(({ to }) => to === 'bank')
  const [transfer, stream] = drafts
  const otherAmount = { ...transfer!, body: transfer!.body!.replace(/"cents":\d+/, '"cents":1') }
  const unknownAccount = { ...stream!, body: '{"account":4294967295}' }
  const inputs = [transfer!, otherAmount, stream!, unknownAccount].map(
    (draft) => ({ kind: 'send', atMs: 1_200, ...draft }) as const,
  )
  const { result, trace, describe } = await run({ inputs })
  expect(result.inputs!.map(({ response }) => `${response.status} ${response.body}`)).toEqual([
    '200 {}',
    expect.stringMatching(/^409 .*"already_exists"/),
    expect.stringMatching(/^200 (\{"id":"order-\w+","cents":\d+\}\n){8}\(end of the stream\)$/),
    expect.stringMatching(/^200 \(end of the stream: .*"not_found"/),
  ])

  // The error at the end of a stream counts like the same error of a single response.
  const { response } = result.inputs!.at(-1)!
  expect(response.rpcStatus).toBe('NOT_FOUND')
  expect(describe('reply', '/ListCredits')).toContainEqual(expect.stringMatching(/^NOT_FOUND /))
  const requests = new ServedRequestIndex(trace)
  requests.extend(trace.count)
  expect(requests.ended.find(({ row }) => row === response.event)?.outcome).toBe('declined')
  const indexes = new IndexedTrace(trace)
  indexes.indexRows(() => false)
  const counts = indexes.activity.countOutcomes(trace.instance(response.event), 0, trace.count)
  expect(counts).toEqual({ total: 4, errors: 0, rejections: 2 })
})

test('the bank books nothing after the deadline', async () => {
  const { describe, result } = await run({
    ...edit('shop.ts', 'defaultTimeoutMs: 300', 'defaultTimeoutMs: 50'),
    faults: [{ kind: 'pause', target: 'database/bank', fromMs: 180, untilMs: 270 }],
  })
  expect(result.error).toBeNull()
  expect(describe('fail', '/checkout')).toEqual([expect.stringContaining('504')])
  expect(describe('read', '/ListCredits').join().split('"cents"')).toHaveLength(7 + 1)
})

test('reports a mistake in a .proto file with its line', async () => {
  const { result } = await run(edit('proto/bank.proto', 'string id = 4', 'string id = 5'))
  expect(result.error).toMatchObject({
    code: 'syntax',
    file: 'proto/bank.proto',
    line: 16,
    message: expect.stringContaining('the number 5 is reserved'),
  })
})

const echoProto = `syntax = "proto3";
package echo.v1;
enum Tone { TONE_UNSPECIFIED = 0; TONE_LOUD = 1; }
message Text { string full_text = 1; Tone tone = 2; int64 count = 3; }
service Echo { rpc Say(Text) returns (Text); rpc Count(stream Text) returns (Text); }`

const runEcho = (transport: string) =>
  runProgram(
    supervisor,
    createProgramSpec(
      {
        'proto/echo.proto': echoProto,
        'echo.ts': `import { createServer } from 'node:http'
import { connectNodeAdapter } from '@connectrpc/connect-node'
import { Echo } from './proto/echo_pb.js'
async function count(texts) { let count = 0n; for await (const _ of texts) count++; return { count } }
const routes = (router) => router.service(Echo, { say: (text) => text, count })
createServer(connectNodeAdapter({ routes })).listen(3000)`,
        'app.ts': `import { createClient } from '@connectrpc/connect'
import { ${transport} } from '@connectrpc/connect-node'
import { handle, log, sleep } from 'orrery'
import { Echo, Tone } from './proto/echo_pb'
const echo = createClient(Echo, ${transport}({ baseUrl: 'http://echo:3000', httpVersion: '1.1' }))
async function* texts() { yield {}; await sleep(5); yield {} }
handle('go', async (n) => {
  if (n > 1) return
  const { fullText, tone } = await echo.say({ fullText: 'a'.repeat(5000), tone: Tone.LOUD })
  log([fullText.length, tone, (await echo.count(texts())).count].join())
})`,
      },
      '{ app: {}, echo: {} }',
    ),
  )

test.each(['createConnectTransport', 'createGrpcWebTransport'])(
  '%s carries a large message and a client stream',
  async (transport) => {
    const { result, texts, trace } = await runEcho(transport)
    expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
    expect(texts).toEqual(['5000,1,2'])
    expect(trace.names).toContain('POST /echo.v1.Echo/Say')
  },
)

const feedProto = `syntax = "proto3";
enum Plan { PLAN_UNSPECIFIED = 0; PLAN_FREE = 4; PLAN_CLOSED = -1; }
message Item { string text = 1; int32 code = 2; int32 bytes = 3; }
service Feed { rpc Get(Item) returns (Item); rpc List(Item) returns (stream Item); }`

function runFeed(transport: string, client: string, checks = '') {
  const spec = createProgramSpec(
    {
      'proto/feed.proto': feedProto,
      'feed.ts': `import { createServer } from 'node:http'
import { ConnectError } from '@connectrpc/connect'
import { connectNodeAdapter } from '@connectrpc/connect-node'
import { log, sleep } from 'orrery'
import { Feed } from './proto/feed_pb.js'
function get({ code }) { if (code) throw new ConnectError('no', code); return {} }
async function* list(item) {
  try {
    for (let n = 0; n < 3; n++) { yield { text: 'a'.repeat(item.bytes) }; await sleep(20) }
    get(item)
  } finally { log('released') }
}
createServer(connectNodeAdapter({ routes: (router) => router.service(Feed, { get, list }) })).listen(3000)`,
      'app.ts': `import { Code, createClient } from '@connectrpc/connect'
import { ${transport} } from '@connectrpc/connect-node'
import { handle, log } from 'orrery'
import { Feed, Plan } from './proto/feed_pb'
const feed = createClient(Feed, ${transport}({ baseUrl: 'http://feed:3000', httpVersion: '1.1' }))
const read = async (item) => { for await (const _ of feed.list(item)); }
handle('go', async (n) => { if (n === 1) { ${client} } })`,
    },
    '{ app: {}, feed: {} }',
  )
  const files = {
    ...spec.lab.files,
    'checks.ts': `import { always, sql } from 'orrery'\nexport default [${checks}]`,
  }
  return runProgram(supervisor, { ...spec, lab: { ...spec.lab, files } })
}

test.each([
  ['createGrpcWebTransport', 'feed.get', 0],
  ['createGrpcWebTransport', 'read', 10],
  ['createGrpcWebTransport', 'read', 400_000],
  ['createConnectTransport', 'read', 10],
  ['createConnectTransport', 'read', 400_000],
])('the status decides the outcome with %s and %s of %i bytes', async (transport, send, bytes) => {
  const { result, texts } = await runFeed(
    transport,
    `for (const code of [Code.Unavailable, Code.NotFound, 0])
      log(await ${send}({ code, bytes: ${bytes} }).then(() => 'OK', (error) => Code[error.code]))`,
    `always('outcomes', (run) => {
      const calls = run.calls('feed').map(({ outcome, http }) => outcome + ' ' + (http.rpcStatus ?? 'OK'))
      const counts = ['failed', 503, 404, 200].map((name) => run.metric('feed.HTTP.' + name).count)
      return [{ because: [...calls, ...counts].join(), event: 1 }]
    })`,
  )
  expect(texts.filter((text) => text !== 'released')).toEqual(['Unavailable', 'NotFound', 'OK'])
  expect(JSON.stringify(result.checks)).toContain('failed UNAVAILABLE,ok NOT_FOUND,ok OK,1,1,1,1')
})

test('a canceled stream runs the finally block of its handler', async () => {
  const { texts } = await runFeed(
    'createConnectTransport',
    `const controller = new AbortController()
    try { for await (const _ of feed.list({}, { signal: controller.signal })) controller.abort() }
    catch (error) { log(Code[error.code]) }`,
  )
  expect(texts).toEqual(['Canceled', 'released'])
})

test('a generated enum has the members of a TypeScript enum', async () => {
  const { texts } = await runFeed(
    'createConnectTransport',
    `enum Declared { UNSPECIFIED = 0, FREE = 4, CLOSED = -1 }
    for (const text of [JSON.stringify(Plan), JSON.stringify(Declared), Plan[Plan.CLOSED]]) log(text)`,
  )
  expect(texts).toEqual([texts[1], expect.stringContaining('"4":"FREE"'), 'CLOSED'])
})

test('refuses the transport of gRPC, and names the alternative', async () => {
  const { result } = await runEcho('createGrpcTransport')
  expect(result.error?.message).toMatch(/HTTP\/2.*not available.*createConnectTransport/)
})
