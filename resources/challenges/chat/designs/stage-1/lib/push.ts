import { type WebSocket, WebSocketServer } from 'ws'

const connections = new Map<number, Set<WebSocket>>()

// In production, take the user from a verified token, and close
// connections that do not answer pings.
new WebSocketServer({ port: 8080 }).on('connection', (socket, request) => {
  const user = Number(new URL(request.url!, 'ws://host').searchParams.get('user'))
  const sockets = connections.get(user) ?? new Set()
  connections.set(user, sockets.add(socket))
  socket.on('error', console.error)
  socket.on('close', () => {
    sockets.delete(socket)
    if (sockets.size === 0) connections.delete(user)
  })
  socket.send(JSON.stringify({ type: 'sync' }))
})

/** Reaches only the devices that are connected to this instance. */
export async function push(users: number[], frame: object): Promise<void> {
  const text = JSON.stringify(frame)
  for (const user of users) {
    for (const socket of connections.get(user) ?? []) socket.send(text)
  }
}
