import { expect, test } from 'vitest'
import { AmbiguousJsonParam } from './encode-params.ts'
import { PgMessageWriter } from './message-writer.ts'
import type { PostgresTransport } from './transport-interface.ts'

/** Creates a port that records each request as text, with nonprintable bytes in hex. */
function createRecordingPort(bytes: number): PostgresTransport & { sent: string[] } {
  return {
    sent: [],
    requestBuffer: new Uint8Array(bytes),
    responseBuffer: new Uint8Array(0),
    waitedUs: 0,
    exec(length) {
      const characters = Array.from(this.requestBuffer.subarray(0, length), (byte) =>
        byte > 32 && byte < 127 ? String.fromCharCode(byte) : `\\${byte.toString(16)}`,
      )
      this.sent.push(characters.join(''))
      return 0
    },
    grow(minBytes) {
      if (this.requestBuffer.length >= minBytes) return
      const larger = new Uint8Array(minBytes)
      larger.set(this.requestBuffer)
      this.requestBuffer = larger
    },
    text: () => '',
    write(text, at) {
      return new TextEncoder().encodeInto(text, this.requestBuffer.subarray(at)).written
    },
    clock() {},
  }
}

test('writes the exact bytes of each message', () => {
  const port = createRecordingPort(1024)
  const wire = new PgMessageWriter(port)
  wire.parse('s1', 'select $1')
  wire.describe('s1')
  wire.sync()
  wire.send()
  wire.bind(
    's1',
    ['é', null, new AmbiguousJsonParam('{1}', '[1]'), new AmbiguousJsonParam('{1}', '[1]'), ''],
    [25, 23, 1007, 3802, 25],
  )
  wire.execute()
  wire.sync()
  wire.send()
  wire.query('begin')
  wire.send()
  expect(port.sent).toMatchInlineSnapshot(`
    [
      "P\\0\\0\\0\\13s1\\0select\\20$1\\0\\0\\0D\\0\\0\\0\\8Ss1\\0S\\0\\0\\0\\4",
      "B\\0\\0\\0*\\0s1\\0\\0\\0\\0\\5\\0\\0\\0\\2\\c3\\a9\\ff\\ff\\ff\\ff\\0\\0\\0\\3{1}\\0\\0\\0\\3[1]\\0\\0\\0\\0\\0\\0E\\0\\0\\0\\9\\0\\0\\0\\0\\0S\\0\\0\\0\\4",
      "Q\\0\\0\\0\\abegin\\0",
    ]
  `)
})

test('grows the buffer to fit long strings, including multibyte text', () => {
  const port = createRecordingPort(16)
  const wire = new PgMessageWriter(port)
  const long = '日本'.repeat(5_000)
  wire.parse('s1', long)
  wire.bind('s1', [long, 'x'.repeat(70_000)], [25, 25])
  wire.send()
  const hex = Array.from(new TextEncoder().encode(long), (byte) => `\\${byte.toString(16)}`).join(
    '',
  )
  const formatInt32 = (n: number) =>
    [24, 16, 8, 0]
      .map((bits) => {
        const byte = (n >>> bits) & 255
        return byte > 32 && byte < 127 ? String.fromCharCode(byte) : `\\${byte.toString(16)}`
      })
      .join('')
  expect(port.sent[0]).toBe(
    `P${formatInt32(4 + 3 + 30_000 + 1 + 2)}s1\\0${hex}\\0\\0\\0` +
      `B${formatInt32(4 + 1 + 3 + 2 + 2 + 4 + 30_000 + 4 + 70_000 + 2)}\\0s1\\0\\0\\0\\0\\2` +
      `${formatInt32(30_000)}${hex}${formatInt32(70_000)}${'x'.repeat(70_000)}\\0\\0`,
  )
})
