/**
 * Serves the embedded backends on a Unix socket, with the real clock and any role that a client
 * names. Only tests have this listener, because a service must never log in as a superuser.
 */
import { createServer, type Server, type Socket } from 'node:net'
import type { BackendReply } from '../../app/simulation/postgres/wire/cluster-interface.ts'
import type { PgliteTransport } from '../../workers/postgres/embedded/pglite-transport.ts'

const cancelRequestCode = 80_877_102

interface Client {
  readonly socket: Socket
  /** Complete requests, each of which ends with a Query or a Sync message. */
  readonly requests: Buffer[]
  timer?: NodeJS.Timeout | undefined
  isWaiting: boolean
  /** The part of the current response that was sent before a wait. */
  sentBytes: number
}

export function listenForBackends(port: PgliteTransport, socketPath: string): Server {
  const clients = new Map<number, Client>()
  const startMs = performance.now()
  const getNowUs = (): number => Math.round(1000 * (performance.now() - startMs))

  function handle(reply: BackendReply): void {
    const client = clients.get(reply.processId)!
    clearTimeout(client.timer)
    client.isWaiting = reply.state === 'waiting'
    client.socket.write(Buffer.from(port.responseBuffer.subarray(client.sentBytes, reply.length)))
    client.sentBytes = client.isWaiting ? reply.length : 0
    if (reply.state !== 'waiting') {
      if (reply.state === 'ready') return
      clients.delete(reply.processId)
      client.socket.end()
    } else if (Number.isFinite(reply.wakeUs)) {
      const delayMs = Math.ceil((reply.wakeUs - getNowUs()) / 1000)
      client.timer = setTimeout(() => proceed(reply.processId), delayMs)
    }
  }

  /** Runs every backend that can run, starting with one whose timer has expired. */
  function proceed(expiredId?: number): void {
    for (let id = expiredId; ; id = undefined) {
      port.clock(getNowUs())
      id ??= port.listWoken()[0]
      const ready = [...clients].find(([, it]) => !it.isWaiting && it.requests.length > 0)
      if (id !== undefined) handle(port.resume(id))
      else if (ready === undefined) return
      else handle(port.submit('send', ready[0], ready[1].requests.shift())!)
    }
  }

  /** Returns the ID of the new backend, or null for a cancel request. */
  function start(socket: Socket, packet: Buffer): number | null {
    if (packet.readInt32BE(4) === cancelRequestCode) {
      port.signal(packet.readInt32BE(8), 'cancel')
      socket.end()
      return null
    }
    const words = packet.toString('utf8', 8).split('\0')
    const pairs = words.flatMap((name, i) =>
      i % 2 || !name ? [] : [[name, words[i + 1]!] as const],
    )
    const settings = pairs.filter(([name]) => name !== 'user' && name !== 'database')
    port.clock(getNowUs())
    const reply = port.connect(new Map(pairs).get('user')!, settings)
    clients.set(reply.processId, { socket, requests: [], isWaiting: false, sentBytes: 0 })
    handle(reply)
    return reply.processId
  }

  return createServer((socket) => {
    let id: number | null = null
    let unread = Buffer.alloc(0)
    let messages: Buffer[] = []
    socket.on('error', () => {})
    socket.on('close', () => {
      if (id === null || !clients.has(id)) return
      port.signal(id, 'terminate')
      proceed()
    })
    socket.on('data', (data: Buffer) => {
      unread = Buffer.concat([unread, data])
      if (id === null) {
        id = start(socket, unread)
        unread = Buffer.alloc(0)
      }
      while (unread.length >= 5 && unread.length > unread.readInt32BE(1)) {
        const message = unread.subarray(0, 1 + unread.readInt32BE(1))
        const type = String.fromCharCode(message[0]!)
        unread = unread.subarray(message.length)
        messages.push(message)
        if (type !== 'Q' && type !== 'S') continue
        clients.get(id!)?.requests.push(Buffer.concat(messages))
        messages = []
      }
      proceed()
    })
  }).listen(socketPath)
}
