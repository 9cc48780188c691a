import { once } from 'node:events'
import { type AddressInfo, connect, createServer } from 'node:net'
import { expect, onTestFinished, test } from 'vitest'
import { requiresLinux } from '../../../../tests/support/prerequisites.ts'
import { chooseProgramPort } from '../program-port.ts'
import { AddressTraps } from './address-traps.ts'

function createTraps(): AddressTraps {
  const traps = new AddressTraps(() => {})
  onTestFinished(() => traps.close())
  return traps
}

/** Sends each text, unless it is empty, and returns the reply to each. */
async function converse(
  port: number,
  texts: readonly string[],
  host = '127.0.0.1',
): Promise<string[]> {
  const socket = connect(port, host).setEncoding('utf8')
  const replies: string[] = []
  for (const text of texts) {
    if (text !== '') socket.write(text)
    replies.push((await once(socket, 'data'))[0])
  }
  socket.destroy()
  return replies
}

test.for([
  ['HTTP', ['GET / HTTP/1.1\r\n\r\n'], [/^HTTP\/1.1 200/]],
  [
    'Redis',
    ['*1\r\n$4\r\nPING\r\n*2\r\n$3\r\nGET\r\n$1\r\nA\r\n', 'PING\r\n'],
    [/^\+PONG\r\n\$-1\r\n$/, /^\+PONG/],
  ],
  ['SMTP', ['', 'DATA\r\n', 'Hello\r\n.\r\n', 'QUIT\r\n'], [/^220/, /^354/, /^250/, /^221/]],
] as const)('notices a client of %s and lets it continue', async ([, texts, replies]) => {
  const traps = createTraps()
  await traps.openTrap(['UNUSED'])
  const port = await traps.openTrap(['A_HOST', 'A_PORT'])
  expect(await traps.openTrap(['A_HOST', 'A_PORT'])).toBe(port)
  expect(await converse(port, texts)).toEqual(replies.map((it) => expect.stringMatching(it)))
  expect([...traps.reached]).toEqual(['A_HOST', 'A_PORT'])
})

test.runIf(requiresLinux())('an alias also takes the default port', async () => {
  const traps = createTraps()
  const own = createServer((socket) => socket.end('The server of the user'))
  await once(own.listen(await chooseProgramPort(), '127.0.0.1'), 'listening')
  onTestFinished(() => void own.close())
  const { port: defaultPort } = own.address() as AddressInfo
  const port = await traps.openTrap(['REDIS_HOST'])
  const host = await traps.openAlias(port, [defaultPort])
  for (const it of [port, defaultPort])
    expect(await converse(it, ['PING\r\n'], host)).toEqual(['+PONG\r\n'])
})
