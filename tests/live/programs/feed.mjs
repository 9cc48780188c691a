/** A service that streams, reads streams, and shuts down gracefully. */
import { createServer } from 'node:http'
import { setTimeout as sleep } from 'node:timers/promises'

let subscribers = 0
let isTerminating = false
let tickedAt = Date.now()
let longestGapMs = 0
setInterval(() => {
  longestGapMs = Math.max(longestGapMs, Date.now() - tickedAt)
  tickedAt = Date.now()
}, 20)

const routes = {
  '/events'(response) {
    subscribers++
    response.on('close', () => subscribers--)
    response.writeHead(200, { 'content-type': 'text/event-stream' }).write('data: first\n\n')
  },
  async '/unsubscribed'(response) {
    while (subscribers > 0) await sleep(10)
    response.end('unsubscribed')
  },
  '/echo': (response) => response.req.pipe(response),
  '/upload'(response) {
    subscribers++
    response.req.resume().on('error', () => subscribers--)
  },
  '/large': (response) => response.end('é'.repeat(50_000)),
  '/cut': (response) => response.write('half', () => response.destroy()),
  async '/relay'(response) {
    let bytes = 0
    for await (const chunk of (await fetch(`${process.env.READER_URL}/endless`)).body) {
      bytes += chunk.length
      if (bytes > 8_000_000) break
    }
    response.end('relayed')
  },
  async '/gap'(response) {
    await sleep(50)
    response.end(longestGapMs > 1_000 ? 'paused' : 'not paused')
  },
  async '/shutdown'(response) {
    while (!isTerminating) await sleep(10)
    response.end('drained')
  },
}

const server = createServer((request, response) => routes[request.url](response))
server.listen(Number(process.env.PORT), '127.0.0.1')
process.on('SIGTERM', () => {
  isTerminating = true
  server.close(() => process.exit(0))
})
