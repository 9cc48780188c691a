// Preloaded into a utility process to replace Node's IPC channel with Electron's `parentPort`.
const { EventEmitter } = require('node:events')

const { isMainThread } = require('node:worker_threads')

// Worker threads inherit this preload, but they have no port.
if (isMainThread) {
  const send = process.send.bind(process)
  const port = new EventEmitter()
  port.postMessage = (message) => send(message)
  process.on('message', (data) => port.emit('message', { data }))
  process.on('disconnect', () => process.exit(0))
  process.parentPort = port
  process.send = undefined
}
