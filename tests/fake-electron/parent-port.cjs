// Before a utility process's own program: its line to main is a port, not Node's.
const { EventEmitter } = require('node:events')

const { isMainThread } = require('node:worker_threads')

// Threads are given the same options, and have no port.
if (isMainThread) {
  const send = process.send.bind(process)
  const port = new EventEmitter()
  port.postMessage = (message) => send(message)
  process.on('message', (data) => port.emit('message', { data }))
  process.on('disconnect', () => process.exit(0))
  process.parentPort = port
  process.send = undefined
}
