import { log, random } from 'orrery'
import { createClient } from 'redis'
import { type WebSocket, WebSocketServer } from 'ws'

const logError = (error: Error) => log(error.message)
const syncFrame = JSON.stringify({ type: 'sync' })
/** The open sockets of this instance, by the channel of their user. */
const connections = new Map<string, Set<WebSocket>>()

// During an outage, a command waits for the next connection.
const publisher = createClient({
  url: 'redis://cache',
  socket: { reconnectStrategy: () => random.integer(50, 200) },
  commandOptions: { timeout: 800, rejectInFlight: true },
})
const subscriber = publisher.duplicate()
for (const client of [publisher, subscriber]) {
  client.on('error', logError)
  client.connect().catch(logError)
}

function forward(text: string, channel: string): void {
  for (const socket of connections.get(channel) ?? []) socket.send(text)
}

// In production, take the user from a verified token, and close
// connections that do not answer pings.
new WebSocketServer({ port: 8080 }).on('connection', async (socket, request) => {
  const channel = `user:${new URL(request.url!, 'ws://host').searchParams.get('user')}`
  const sockets = connections.get(channel) ?? new Set()
  connections.set(channel, sockets.add(socket))
  socket.on('error', logError)
  socket.on('close', () => {
    sockets.delete(socket)
    if (sockets.size > 0) return
    connections.delete(channel)
    subscriber.unsubscribe(channel).catch(logError)
  })
  try {
    // The subscription comes first, so that nothing is lost
    // between catching up and the first push.
    await subscriber.subscribe(channel, forward)
    socket.send(syncFrame)
  } catch {
    socket.close(1013, 'Try again later')
  }
})

export async function push(users: number[], frame: object): Promise<void> {
  const text = JSON.stringify(frame)
  await Promise.all(users.map((user) => publisher.publish(`user:${user}`, text)))
}
