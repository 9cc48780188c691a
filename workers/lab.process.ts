/**
 * The process that executes runs. Its main thread evaluates no lab code. It passes commands to the
 * simulation thread, forwards the trace from shared memory, and sends heartbeats even if that
 * thread hangs.
 */
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import type {
  LabProcessCommand,
  LabProcessReport,
} from '../app/model/protocol/lab-process-messages.ts'
import { parseMachineInfoArg } from '../app/simulation/supervisor/machine-info.ts'
import { requireEvalDisabled } from './forbid-eval.ts'
import type { SimulationThreadData, SimulationThreadMessage } from './simulation/messages.ts'
import { TraceForwarder } from './simulation/trace-forwarder.ts'
import { SqlQueryService } from './sql/query-service.ts'
import { SharedTraceForwarder } from './threads/trace-forwarder.ts'

/** The machine's time zone must not affect a run. */
process.env.TZ = 'UTC'
requireEvalDisabled()

const heartbeatMs = 50
/**
 * A live run without a viewer needs no steady stream of trace rows. The watchdog charges a whole
 * interval at once, so this must stay well below the grace period of a stop.
 */
const unwatchedHeartbeatMs = 150
/** The supervisor still needs the memory of an idle process, and its SQL thread must expire. */
const idleHeartbeatMs = 20_000

interface ParentPort {
  postMessage(message: unknown): void
  on(event: 'message', listener: (event: { data: unknown }) => void): void
}
/** Electron utility processes communicate through a port, and Node forks through `process`. */
const electronPort = (process as unknown as { parentPort?: ParentPort }).parentPort

function send(report: LabProcessReport): void {
  if (electronPort !== undefined) electronPort.postMessage(report)
  else process.send?.(report)
}

const files: SimulationThreadData = {
  realm: fileURLToPath(new URL('./realm.js', import.meta.url)),
  image: fileURLToPath(new URL('../postgres/image.bin', import.meta.url)),
  machine: parseMachineInfoArg(process.argv),
  // A process that is started for a single command skips the warm-up, which it might not need.
  isWarm: !process.argv.includes('--cold'),
}
const forwarder = new TraceForwarder(send)
const sqlService = new SqlQueryService(new URL('./sql.worker.js', import.meta.url), files.image)
/** The forwarder of the current run on real threads, if there is one. */
let sharedForwarder: SharedTraceForwarder | null = null
const worker = new Worker(new URL('./simulation.worker.js', import.meta.url), {
  workerData: files,
  // A large young generation halves how often large runs copy their open calls. It stays resident,
  // so only the process of a single command gets one.
  resourceLimits: {
    maxOldGenerationSizeMb: 4_096,
    maxYoungGenerationSizeMb: files.isWarm ? 24 : 96,
  },
  env: { TZ: 'UTC' },
})

worker.on('message', (message: SimulationThreadMessage) => {
  if (message.type === 'seal') sqlService.addRun({ ...message, trace: forwarder.archive() })
  else if (message.type === 'share')
    sharedForwarder = new SharedTraceForwarder(send, message.run, message.memory)
  else if (message.type === 'lane' && sharedForwarder !== null)
    sharedForwarder.addLane(message.lane)
  else if (message.type !== 'report') forwarder.handleMessage(message)
  else {
    if (message.report.type === 'done') (sharedForwarder ?? forwarder).flush(true)
    // A snapshot refers to rows, which must arrive first.
    else if ('snapshot' in message.report) forwarder.flush(true)
    send(message.report)
    if (/^(done|sweep-done|task-done|described)$/.test(message.report.type)) openCommandCount--
    if (!/^(done|sweep-done|task-done)$/.test(message.report.type)) return
    forwarder.end()
    sharedForwarder = null
  }
})
worker.on('error', (error: Error) => {
  process.stderr.write(`${error.stack ?? error.message}\n`)
  process.exit(70)
})
worker.on('exit', (code) => process.exit(code === 0 ? 71 : code))

// Ctrl-C in a terminal signals the whole process group. The parent decides when this process ends.
process.on('SIGINT', () => {})

let openCommandCount = 0
let isIdle = true
let busyHeartbeatMs = heartbeatMs
let heartbeat: NodeJS.Timeout | undefined

/** An idle process sends few heartbeats, because each one also wakes the main process. */
function scheduleHeartbeat(): void {
  clearTimeout(heartbeat)
  isIdle = openCommandCount === 0
  heartbeat = setTimeout(sendHeartbeat, isIdle ? idleHeartbeatMs : busyHeartbeatMs).unref()
}

function sendHeartbeat(): void {
  scheduleHeartbeat()
  const activeForwarder = sharedForwarder ?? forwarder
  activeForwarder.flush()
  const memoryMb = process.memoryUsage.rss() / (1 << 20)
  sqlService.enforceLimits(memoryMb)
  const { user, system } = process.cpuUsage()
  const cpuMs = (user + system) / 1000
  send({ type: 'alive', memoryMb, cpuMs, at: activeForwarder.position() })
}
scheduleHeartbeat()

function handleCommand(command: LabProcessCommand): void {
  const needsAnswer = !['stop', 'live'].includes(command.type)
  if (command.type !== 'live') {
    const isUnwatched = command.type === 'run' && command.spec.live && !command.spec.history
    busyHeartbeatMs = isUnwatched ? unwatchedHeartbeatMs : heartbeatMs
  }
  // A series of short jobs must not postpone the heartbeat.
  if (needsAnswer && openCommandCount++ === 0 && isIdle) scheduleHeartbeat()
  if (command.type !== 'query') worker.postMessage(command)
  else {
    const { run, of, question } = command
    void sqlService.query(of, question).then((answer) => {
      openCommandCount--
      send({ type: 'answered', run, answer })
    })
  }
}
if (electronPort !== undefined)
  electronPort.on('message', ({ data }) => handleCommand(data as LabProcessCommand))
else {
  process.on('message', (command) => handleCommand(command as LabProcessCommand))
  process.on('disconnect', () => process.exit(0))
}
