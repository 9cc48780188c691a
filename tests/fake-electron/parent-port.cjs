// Preloaded into a utility process to replace Node's IPC channel with Electron's `parentPort`.
const { EventEmitter } = require('node:events')

const { isMainThread } = require('node:worker_threads')

// Worker threads inherit this preload, but they have no port.
if (isMainThread) {
  if (process.send === undefined) throw new Error('The utility process has no IPC channel.')
  const send = process.send.bind(process)
  const port = Object.assign(new EventEmitter(), {
    postMessage: (/** @type {unknown} */ message) => send(message),
  })
  process.on('message', (data) => port.emit('message', { data }))
  process.on('disconnect', () => process.exit(0))
  process.parentPort = port
  process.send = undefined
}
