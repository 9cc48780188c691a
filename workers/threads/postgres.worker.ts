/**
 * The thread of one database. It runs an in-memory PostgreSQL that serves the instances of its
 * services.
 */
import { readFileSync } from 'node:fs'
import { parentPort, workerData } from 'node:worker_threads'
import type { PreparedDatabase } from '../../app/simulation/postgres/prepared-database.ts'
import { prepareDatabase } from '../../app/simulation/session/realm-api.ts'
import { DatabaseThreadRuntime } from '../../app/simulation/threads/database-runtime.ts'
import { RealTimeScheduler } from '../../app/simulation/threads/real-time-simulation.ts'
import { SharedFaultFlags } from '../../app/simulation/threads/shared-fault-flags.ts'
import { SharedTraceRecorder } from '../../app/simulation/threads/shared-recorder.ts'
import { SharedTrace } from '../../app/simulation/threads/trace-memory.ts'
import { copyFinalTables } from '../postgres/copy-tables.ts'
import { bootPostgres } from '../postgres/embedded/database.ts'
import { createRunWallClock } from './shared-wall-clock.ts'
import type { DatabaseWorkerCommand, DatabaseWorkerData } from './worker-data-types.ts'

const port = parentPort!
const data = workerData as DatabaseWorkerData
const { thread, memory, faultFlags: flagMemory, origin, plan, migrations, history } = data
const database = await bootPostgres(readFileSync(data.image))
for (const bundle of plan.extensions) database.addExtension(bundle)
const prepared = prepareDatabase(plan, database.port, { migrations })
if ('code' in prepared) {
  port.postMessage({ type: 'refused', problem: prepared })
  // The run has failed, so wait until this thread is terminated.
  await new Promise(() => {})
}
database.snapshot()
database.reseed(data.seed)
const trace = new SharedTrace(memory, thread)
const owners = new Map<string, string>()
const runtime = new DatabaseThreadRuntime({
  prepared: prepared as PreparedDatabase,
  history,
  seed: data.seed,
  maxConnections: plan.maxConnections,
  owners,
  owns: (service, table) => port.postMessage({ type: 'owns', service, table }),
  recorder: new SharedTraceRecorder(trace, thread, []),
  scheduler: new RealTimeScheduler(createRunWallClock(origin)),
  faultFlags: new SharedFaultFlags(flagMemory),
  header: trace.header(thread),
  scheduleTimeout: (ms, task) => {
    if (ms > 0) setTimeout(task, ms)
    else setImmediate(task)
  },
  markTurnBoundary: () => trace.markTurnBoundary(thread),
  ended: (message, service, line) => port.postMessage({ type: 'ended', message, service, line }),
})

/**
 * The crash row of each connection. A connection closes only after its remaining messages have been
 * processed.
 */
const crashes = new Map<number, number>()
const closed = new Set<number>()
function close(connection: number): void {
  const row = crashes.get(connection)
  if (row !== undefined && closed.has(connection)) runtime.close(connection, row)
}

port.on('message', (command: DatabaseWorkerCommand) => {
  switch (command.type) {
    case 'open': {
      const { port: clientPort, connection } = command
      runtime.open(command, (bytes) => clientPort.postMessage(bytes, [bytes.buffer]))
      clientPort.on('message', (bytes: Uint8Array) => runtime.receive(connection, bytes))
      clientPort.on('close', () => {
        closed.add(connection)
        close(connection)
      })
      break
    }
    case 'close':
      crashes.set(command.connection, command.row)
      close(command.connection)
      break
    case 'owns':
      if (!owners.has(command.table)) owners.set(command.table, command.service)
      break
    case 'finish': {
      const result = runtime.result()
      const copied = copyFinalTables(database, plan, command.names)
      port.postMessage({ type: 'result', result: { ...result, copied } })
      break
    }
  }
})
port.postMessage({ type: 'ready' })
