/** A live lab follows what its HTTP and gRPC clients read, and notices when they leave. */
import { once } from 'node:events'
import { get, type IncomingMessage } from 'node:http'
import { type ClientHttp2Stream, connect, type IncomingHttpHeaders } from 'node:http2'
import { gzipSync } from 'node:zlib'
import { expect, onTestFinished, test } from 'vitest'
import { createSuiteFolder, writeFiles } from '../support/temporary-files.ts'
import { serveLab } from './serve-lab.ts'

const blockBytes = 1 << 20
const blockCount = 30
const patience = { timeout: 60_000, interval: 200 }
const folder = createSuiteFolder('orrery-live-responses-')
writeFiles(folder, {
  'lab.ts': `import { lab, scenario } from 'orrery'
export default lab({
  services: { files: {} },
  scenarios: { idle: scenario({ title: 'Idle', about: 'No traffic.', endMs: 1000, load: [] }) },
})`,
  'services/proto/files.proto': `syntax = "proto3";
message Text { string value = 1; }
service Files {
  rpc Repeat(Text) returns (Text);
  rpc Wait(Text) returns (Text);
  rpc Watch(Text) returns (stream Text);
  rpc Download(Text) returns (stream Text);
}`,
  'services/files.ts': `import { createServer } from 'node:http'
import { Readable } from 'node:stream'
import { pipeline } from 'node:stream/promises'
import { connectNodeAdapter } from '@connectrpc/connect-node'
import { Files } from './proto/files_pb.ts'

const status = { blocks: 0, waiting: 0 }
function* createBlocks() {
  for (status.blocks = 0; status.blocks < ${blockCount}; status.blocks++) yield 'x'.repeat(${blockBytes})
}
const serveRpc = connectNodeAdapter({
  routes: (router) =>
    router.service(Files, {
      repeat: (text) => text,
      async wait(text, { signal }) {
        status.waiting++
        await new Promise((resolve) => signal.addEventListener('abort', resolve))
        status.waiting--
        return text
      },
      async *watch(text, { signal }) {
        status.waiting++
        try {
          await new Promise((resolve) => signal.addEventListener('abort', resolve))
          for (;;) yield text
        } finally {
          status.waiting--
        }
      },
      async *download() {
        for (const value of createBlocks()) yield { value }
      },
    }),
})
createServer((request, response) => {
  if (request.url === '/status') response.end(JSON.stringify(status))
  else if (request.url === '/download')
    pipeline(Readable.from(createBlocks(), { highWaterMark: 1 }), response).catch(() => {})
  else if (request.url === '/wait') {
    status.waiting++
    response.on('close', () => status.waiting--)
  } else serveRpc(request, response)
}).listen(3000)`,
})

function encodeEnvelope(bytes: Buffer, flags = 0): Buffer {
  const header = Buffer.of(flags, 0, 0, 0, 0)
  header.writeUInt32BE(bytes.length, 1)
  return Buffer.concat([header, bytes])
}
const hello = Buffer.from('\n\x05hello')

async function serveFiles() {
  const lab = await serveLab(folder)
  const url = lab.http.files!
  const session = connect(url).on('error', () => {})
  onTestFinished(() => void session.destroy())
  return {
    ...lab,
    url,
    readStatus: async () =>
      (await (await fetch(`${url}/status`)).json()) as { blocks: number; waiting: number },
    call(method: string, body = encodeEnvelope(hello), metadata = {}): ClientHttp2Stream {
      const headers = { ':method': 'POST', ':path': `/Files/${method}`, ...metadata }
      const stream = session.request({ ...headers, 'content-type': 'application/grpc' })
      return stream.on('error', () => {}).end(body)
    },
  }
}

const readHeaders = async (stream: ClientHttp2Stream): Promise<IncomingHttpHeaders> =>
  (await once(stream, 'response'))[0]

test('a service notices a client that leaves before the headers', async () => {
  const lab = await serveFiles()
  const request = get(`${lab.url}/wait`).on('error', () => {})
  const calls = [lab.call('Wait'), lab.call('Watch')]
  await expect.poll(lab.readStatus, patience).toMatchObject({ waiting: 3 })
  request.destroy()
  await expect.poll(lab.readStatus, patience).toMatchObject({ waiting: 2 })
  // The request has reached its service, so it was not lost.
  await lab.waitFor(/"title":"GET \/wait ?"[^}]*"status":"aborted"/)
  for (const call of calls) call.destroy()
  await expect.poll(lab.readStatus, patience).toMatchObject({ waiting: 0 })
  await lab.stop()
})

test.for(['HTTP', 'gRPC'])('a download over %s waits for its reader', async (protocol) => {
  const lab = await serveFiles()
  const body: IncomingMessage | ClientHttp2Stream =
    protocol === 'gRPC'
      ? lab.call('Download')
      : (await once(get(`${lab.url}/download`), 'response'))[0]
  let sent = 0
  const hasStopped = async (): Promise<boolean> => {
    const previous = sent
    sent = (await lab.readStatus()).blocks
    return sent > 0 && sent === previous
  }
  await expect.poll(hasStopped, patience).toBe(true)
  expect(sent).toBeLessThan(blockCount)
  let received = 0
  for await (const chunk of body) received += chunk.length
  expect(Math.floor(received / blockBytes)).toBe(blockCount)
  if (protocol === 'HTTP') await lab.stop()
})

test('a gRPC call can be compressed, and can be retried while its service is down', async () => {
  const lab = await serveFiles()
  const gzip = { 'grpc-encoding': 'gzip' }
  const compress = (bytes: Buffer): Buffer => encodeEnvelope(gzipSync(bytes), 1)
  for (const body of [compress(hello), encodeEnvelope(hello)]) {
    const chunks = await lab.call('Repeat', body, gzip).toArray()
    expect(Buffer.concat(chunks)).toEqual(encodeEnvelope(hello))
  }
  // The status is in the headers, so each of these responses has only trailers.
  const huge = compress(Buffer.alloc(10_000_000))
  expect(await readHeaders(lab.call('Repeat', huge, gzip))).toMatchObject({ 'grpc-status': '8' })
  const damaged = lab.call('Repeat', encodeEnvelope(hello, 1), gzip)
  expect(await readHeaders(damaged)).toMatchObject({ 'grpc-status': '13' })
  const unknown = lab.call('Repeat', compress(hello), { 'grpc-encoding': 'snappy' })
  expect(await readHeaders(unknown)).toMatchObject({
    'grpc-status': '12',
    'grpc-accept-encoding': 'gzip,br',
  })
  await lab.type('crash files')
  expect(await readHeaders(lab.call('Repeat'))).toMatchObject({ 'grpc-status': '14' })
  await lab.stop()
})
