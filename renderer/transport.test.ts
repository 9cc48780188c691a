import { expect, test } from 'vitest'
import { createApiClient } from '../app/contract/client.ts'
import { decodeMessageFrame, encodeMessageFrame } from '../app/contract/message-codec.ts'
import { createSocketTransport } from './transport.ts'

/** A fake WebSocket that the test controls. */
class FakeSocket {
  readonly OPEN = 1
  readyState = 0
  binaryType = ''
  onopen = () => {}
  onclose = () => {}
  onmessage = (_: { data: ArrayBuffer }) => {}
  readonly sent: { id: number; method: string; params: unknown }[] = []

  send(frame: Uint8Array): void {
    this.sent.push(decodeMessageFrame(frame) as FakeSocket['sent'][number])
  }
  close(): void {
    this.readyState = 3
    this.onclose()
  }
  open(): void {
    this.readyState = 1
    this.onopen()
  }
  receive(message: unknown): void {
    this.onmessage({ data: encodeMessageFrame(message).slice().buffer as ArrayBuffer })
  }
}

function start() {
  const sockets: FakeSocket[] = []
  const timers: (() => void)[] = []
  const transport = createSocketTransport(
    () => {
      sockets.push(new FakeSocket())
      return sockets.at(-1) as unknown as WebSocket
    },
    (task) => timers.push(task),
  )
  const client = createApiClient(transport)
  const states: string[] = []
  client.on('connection', ({ state }) => states.push(state))
  return { client, transport, sockets, due: timers, states }
}

test('sends queued calls in order when the socket opens', async () => {
  const { client, sockets, states } = start()
  const about = client.about()
  const preferences = client.readPreferences()
  expect(sockets[0]!.sent).toEqual([])
  sockets[0]!.open()
  expect(sockets[0]!.sent.map(({ method }) => method)).toEqual(['about', 'readPreferences'])
  sockets[0]!.receive({ id: 2, answer: { result: { zoom: 2 } } })
  sockets[0]!.receive({
    id: 1,
    answer: { failure: { code: 'storage', message: 'No.', detail: '' } },
  })
  expect(await preferences).toEqual({ zoom: 2 })
  await expect(about).rejects.toMatchObject({
    name: 'OrreryError',
    code: 'storage',
    message: 'No.',
  })
  expect(states).toEqual(['open'])
})

test('fails in-flight calls and reconnects when the socket closes', async () => {
  const { client, sockets, due: timers, states } = start()
  sockets[0]!.open()
  const save = client.saveNote({ lab: 'outbox', text: 'x' })
  sockets[0]!.close()
  await expect(save).rejects.toMatchObject({ code: 'lost' })
  const later = client.about()
  timers.shift()?.()
  sockets[1]!.open()
  // The note is not sent again, because the client cannot know whether it arrived.
  expect(sockets[1]!.sent.map(({ method }) => method)).toEqual(['about'])
  sockets[1]!.receive({ id: sockets[1]!.sent[0]!.id, answer: { result: 1 } })
  expect(await later).toBe(1)
  expect(states).toEqual(['open', 'lost', 'open'])
})

test('fails every call instead of hanging when the main process stays down', async () => {
  const { client, sockets, due: timers } = start()
  for (let attempt = 0; attempt < 3; attempt++) {
    const call = client.about()
    sockets.at(-1)!.close()
    await expect(call).rejects.toMatchObject({ code: 'lost' })
    timers.shift()?.()
  }
  expect(sockets).toHaveLength(4)
})

test('delivers events to listeners until they unsubscribe', () => {
  const { client, sockets } = start()
  const received: unknown[] = []
  const off = client.on('notice', (notice) => received.push(notice))
  sockets[0]!.open()
  sockets[0]!.receive({ event: 'notice', payload: { message: 'a', detail: '' } })
  off()
  sockets[0]!.receive({ event: 'notice', payload: { message: 'b', detail: '' } })
  expect(received).toEqual([{ message: 'a', detail: '' }])
})

test('does not reconnect after an explicit close', () => {
  const { transport, sockets, due: timers, states } = start()
  sockets[0]!.open()
  transport.close()
  expect([timers, states]).toEqual([[], ['open']])
})

test('rejects a call that would make the server close the connection', async () => {
  const { client, sockets } = start()
  sockets[0]!.open()
  const text = 'x'.repeat(500_000)
  const save = client.saveFile({ lab: 'retry', file: 'shop.ts', text: text.repeat(10) })
  await expect(save).rejects.toThrow('shop.ts was not saved because it is longer than the limit')
  const code = Object.fromEntries([...'abcdefghi'].map((name) => [`lib/${name}.ts`, text]))
  await expect(client.reviewCode({ lab: 'retry', code })).rejects.toThrow('exceed 4 MiB in total')
  expect(sockets[0]!.sent).toEqual([])
})
