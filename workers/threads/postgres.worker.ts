/** The thread of one database: a Postgres in memory, asked by the instances of its services. */
import { readFileSync } from 'node:fs'
import { parentPort, workerData } from 'node:worker_threads'
import type { PreparedDatabase } from '../../app/postgres/prepared-database.ts'
import { prepareDatabase } from '../../app/runtime/realm-api.ts'
import { Levers } from '../../app/threads/control-flags.ts'
import { DatabaseDesk } from '../../app/threads/database-runtime.ts'
import { WallAgenda } from '../../app/threads/real-time-simulation.ts'
import { SharedRecorder } from '../../app/threads/shared-recorder.ts'
import { SharedTrace } from '../../app/threads/trace-memory.ts'
import { copyEnded } from '../postgres/copy-tables.ts'
import { bootPostgres } from '../postgres/embedded/database.ts'
import { wallClock } from './clock.ts'
import type { DatabaseCommand, DatabaseData } from './thread-data.ts'

const port = parentPort!
const data = workerData as DatabaseData
const { thread, memory, levers, origin, plan, migrations, history } = data
const database = await bootPostgres(readFileSync(data.image))
for (const bundle of plan.extensions) database.addExtension(bundle)
const prepared = prepareDatabase(plan, database.port, { migrations })
if ('code' in prepared) {
  port.postMessage({ type: 'refused', problem: prepared })
  // Nobody will ask; the run is over.
  await new Promise(() => {})
}
database.snapshot()
database.reseed(data.seed)
const trace = new SharedTrace(memory, thread)
const owners = new Map<string, string>()
const desk = new DatabaseDesk({
  prepared: prepared as PreparedDatabase,
  history,
  owners,
  owns: (service, table) => port.postMessage({ type: 'owns', service, table }),
  recorder: new SharedRecorder(trace, thread, []),
  agenda: new WallAgenda(wallClock(origin)),
  levers: new Levers(levers),
  header: trace.header(thread),
  later: (ms, task) => {
    if (ms > 0) setTimeout(task, ms)
    else setImmediate(task)
  },
  turn: () => trace.turn(thread),
  ended: (message, service, line) => port.postMessage({ type: 'ended', message, service, line }),
})

/** Rows of the crashes that broke off connections; a connection ends behind what came over it. */
const crashes = new Map<number, number>()
const closed = new Set<number>()
function close(connection: number): void {
  const row = crashes.get(connection)
  if (row !== undefined && closed.has(connection)) desk.close(connection, row)
}

port.on('message', (command: DatabaseCommand) => {
  switch (command.type) {
    case 'open': {
      const { port: own, connection } = command
      desk.open(command, (bytes) => own.postMessage(bytes, [bytes.buffer]))
      own.on('message', (bytes: Uint8Array) => desk.hear(connection, bytes))
      own.on('close', () => {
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
      const result = desk.result()
      const copied = copyEnded(database, plan, command.names)
      port.postMessage({ type: 'result', result: { ...result, copied } })
      break
    }
  }
})
port.postMessage({ type: 'ready' })
