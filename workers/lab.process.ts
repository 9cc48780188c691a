/**
 * The process a run lives in. Its main thread evaluates nothing: it passes commands to the
 * simulation thread, forwards the trace out of shared memory and tells that it is alive, also
 * while that thread hangs.
 */
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import type { Command, Report } from '../app/protocol/messages.ts'
import { machineIn } from '../app/supervisor/machine-info.ts'
import { requireNoCodeGeneration } from './code-generation.ts'
import type { ThreadData, ThreadMessage } from './simulation/messages.ts'
import { Forwarder } from './simulation/trace-forwarder.ts'
import { SqlDesk } from './sql/query-service.ts'
import { SharedForwarder } from './threads/forwarder.ts'

/** Local time and language of the machine must not reach a run. */
process.env.TZ = 'UTC'
requireNoCodeGeneration()

const heartbeatMs = 50

interface ParentPort {
  postMessage(message: unknown): void
  on(event: 'message', listener: (event: { data: unknown }) => void): void
}
/** Electron's utility processes talk through a port, Node's forks through the process. */
const electron = (process as unknown as { parentPort?: ParentPort }).parentPort

function send(report: Report): void {
  if (electron !== undefined) electron.postMessage(report)
  else process.send?.(report)
}

const files: ThreadData = {
  realm: fileURLToPath(new URL('./realm.js', import.meta.url)),
  image: fileURLToPath(new URL('../postgres/image.bin', import.meta.url)),
  servers: {
    program: new URL('./server.worker.js', import.meta.url).href,
    machine: machineIn(process.argv),
  },
  // A process started for one command only is not warmed up for what it may never be asked.
  isWarm: !process.argv.includes('--cold'),
}
const forwarder = new Forwarder(send)
const desk = new SqlDesk(new URL('./sql.worker.js', import.meta.url), files.image)
/** Of a run on threads, while there is one. */
let shared: SharedForwarder | null = null
const worker = new Worker(new URL('./simulation.worker.js', import.meta.url), {
  workerData: files,
  // The young grow only where many survive: large runs then copy their open calls half as often.
  resourceLimits: { maxOldGenerationSizeMb: 4_096, maxYoungGenerationSizeMb: 96 },
  env: { TZ: 'UTC' },
})

worker.on('message', (message: ThreadMessage) => {
  if (message.type === 'seal') desk.keep({ ...message, trace: forwarder.sealed() })
  else if (message.type === 'share') shared = new SharedForwarder(send, message.run, message.memory)
  else if (message.type === 'lane' && shared !== null) shared.joined(message.lane)
  else if (message.type !== 'report') forwarder.hear(message)
  else {
    if (message.report.type === 'done') (shared ?? forwarder).flush(true)
    send(message.report)
    if (!/^(done|sweep-done|judged)$/.test(message.report.type)) return
    forwarder.end()
    shared = null
  }
})
worker.on('error', (error) => {
  process.stderr.write(`${error.stack ?? error.message}\n`)
  process.exit(70)
})
worker.on('exit', (code) => process.exit(code === 0 ? 71 : code))

// Ctrl-C in a terminal reaches the whole group; whoever started us decides what becomes of us.
process.on('SIGINT', () => {})

const beat = setInterval(() => {
  const following = shared ?? forwarder
  following.flush()
  const memoryMb = process.memoryUsage.rss() / (1 << 20)
  desk.look(memoryMb)
  const { user, system } = process.cpuUsage()
  const cpuMs = (user + system) / 1000
  send({ type: 'alive', memoryMb, cpuMs, at: following.position() })
}, heartbeatMs)
beat.unref()

function obey(command: Command): void {
  if (command.type !== 'query') worker.postMessage(command)
  else {
    const { run, of, question } = command
    void desk.ask(of, question).then((answer) => send({ type: 'answered', run, answer }))
  }
}
if (electron !== undefined) electron.on('message', ({ data }) => obey(data as Command))
else {
  process.on('message', (command) => obey(command as Command))
  process.on('disconnect', () => process.exit(0))
}
