/**
 * Gives a client of HTTP, Redis, or SMTP the least that lets it continue. Its run has no verdict
 * anymore, but the program then goes on to its other servers, so one message can name them all.
 */
import type { Socket } from 'node:net'

/** A client that is silent for this long waits for the greeting of a mail server. */
const greetingDelayMs = 200
const httpResponse =
  'HTTP/1.1 200 OK\r\ncontent-type: application/json\r\ncontent-length: 2\r\nconnection: close\r\n\r\n{}'

function answerRedisCommand(name: string): string {
  if (name === 'PING') return '+PONG\r\n'
  if (name === 'HELLO') return '-ERR unknown command\r\n'
  // A blocking read would otherwise become a busy loop.
  if (/^(B[LRZ]|XREAD)/.test(name)) return ''
  return /^(AUTH|SELECT|CLIENT|INFO|SET|QUIT)/.test(name) ? '+OK\r\n' : '$-1\r\n'
}

function answerRedis(text: string): string {
  const commands = text.matchAll(/^(?:\*\d+\r\n\$\d+\r\n(\w+)|(?<!\$\d+\r\n)([A-Z]+)\b.*)\r\n/gm)
  return [...commands]
    .map(([, name, inline]) => answerRedisCommand((name ?? inline!).toUpperCase()))
    .join('')
}

function serveMail(socket: Socket): void {
  let isInMessage = false
  socket.write('220 localhost\r\n')
  socket.on('data', (text: string) => {
    if (isInMessage && !/(^|\n)\.\r\n$/.test(text)) return
    const command = isInMessage ? '' : text.slice(0, 4).toUpperCase()
    isInMessage = command === 'DATA'
    const replies: Record<string, string> = {
      EHLO: '250-localhost\r\n250 AUTH PLAIN',
      AUTH: '235 OK',
      DATA: '354 OK',
      QUIT: '221 OK',
    }
    socket.write(`${replies[command] ?? '250 OK'}\r\n`)
  })
}

export function answerAnyClient(socket: Socket): void {
  const greeting = setTimeout(() => {
    socket.off('data', answerFirst)
    serveMail(socket)
  }, greetingDelayMs)
  function answerFirst(text: string): void {
    clearTimeout(greeting)
    if (/^[A-Z]+ \S+ HTTP\/1/.test(text)) socket.end(httpResponse)
    else if (!/^(\*\d|[A-Z]{3})/.test(text)) socket.end()
    else {
      socket.write(answerRedis(text))
      socket.on('data', (more: string) => socket.write(answerRedis(more)))
    }
  }
  socket.setEncoding('latin1').once('data', answerFirst)
  socket.on('close', () => clearTimeout(greeting))
}
