import { handle } from 'orrery'
import { WebSocketServer } from 'ws'

// To use the database, import `db`, create your tables with
// `await db.migrate('create table …')`, and call `db.query`.

interface NewMessage {
  key: string
  conversation: number
  sender: number
  text: string
}

new WebSocketServer({ port: 8080 }).on('connection', (socket, request) => {
  const _user = Number(new URL(request.url!, 'ws://host').searchParams.get('user'))
  socket.on('error', console.error)
  // Remember the socket here, so that you can push to this user.
  socket.send(JSON.stringify({ type: 'sync' }))
})

handle('create', async (_request: { conversation: number; members: number[] }) => {
  throw new Error('Write the handler for create.')
})

handle('send', async (_message: NewMessage) => {
  throw new Error('Write the handler for send.')
})

handle('history', async (_request: { conversation: number; after: number }) => {
  throw new Error('Write the handler for history.')
})
