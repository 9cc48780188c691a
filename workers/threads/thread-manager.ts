/** The threads of one run: started, listened to, watched, ended. */

import { MessageChannel, Worker } from 'node:worker_threads'
import type { Migration } from '../../app/postgres/prepared-database.ts'
import type { Compiled } from '../../app/protocol/compiled-module.ts'
import type { Problem } from '../../app/protocol/run.ts'
import type { DatabasePlan } from '../../app/runtime/realm-api.ts'
import type { Levers } from '../../app/threads/control-flags.ts'
import type { LifeSpec, Threads } from '../../app/threads/coordinator.ts'
import type { Remote } from '../../app/threads/instance-proxy.ts'
import { maxThreads, type SharedTrace } from '../../app/threads/trace-memory.ts'
import { programOf, serviceOf } from '../../app/trace/target-names.ts'
import type {
  DatabaseCommand,
  DatabaseData,
  DatabaseResult,
  ServiceData,
  SharedData,
} from './thread-data.ts'

type Utilisation = ReturnType<typeof performance.eventLoopUtilization>

interface Seat {
  /** Null until the thread before it on its lane has ended. */
  worker: Worker | null
  /** Sent before there was a thread. */
  readonly early: Uint8Array<ArrayBuffer>[]
  readonly life: LifeSpec
  readonly connection: number
  seen: Utilisation
}
interface Postgres {
  readonly worker: Worker
  readonly plan: DatabasePlan
  readonly thread: number
  readonly ready: Promise<void>
  result: Promise<DatabaseResult>
}

/** What a park is made of. */
export interface ParkOptions {
  readonly shared: SharedData
  readonly trace: SharedTrace
  readonly levers: Levers
  readonly files: { readonly realm: string; readonly image: string }
  readonly modules: Readonly<Record<string, Compiled>>
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly history: boolean
  /** After a batch was heard: something may be due. */
  readonly heard: () => void
  /** A thread failed in a way its code cannot. */
  readonly broken: (problem: Problem) => void
}

type Tables = Record<string, DatabaseResult['tables'][string]>
const nothing: DatabaseResult = {
  tables: {},
  shown: {},
  shapes: [],
  changes: [],
  remarks: [],
  copied: [],
}

/** Starts and ends the threads that a hub asks for. */
export class Park implements Threads {
  readonly #options: ParkOptions
  readonly #seats = new Map<number, Seat>()
  readonly #postgres = new Map<string, Postgres>()
  /** By lane. */
  readonly #ending = new Map<number, Promise<unknown>>()
  #connections = 0

  constructor(options: ParkOptions) {
    this.#options = options
  }

  /** Starts the databases; resolves when they can be asked. */
  openDatabases(
    plans: readonly DatabasePlan[],
    migrations: readonly Migration[],
  ): Promise<unknown> {
    for (const [index, plan] of plans.entries()) {
      this.#postgres.set(plan.name, this.#startPostgres(plan, migrations, maxThreads - 1 - index))
    }
    return Promise.all([...this.#postgres.values()].map(({ ready }) => ready))
  }

  #startPostgres(plan: DatabasePlan, migrations: readonly Migration[], thread: number): Postgres {
    const { shared, files, history, seed, broken } = this.#options
    const data: DatabaseData = {
      ...shared,
      plan,
      migrations,
      image: files.image,
      thread,
      history,
      seed,
    }
    const worker = new Worker(new URL('./postgres.worker.js', import.meta.url), {
      workerData: data,
      env: { TZ: 'UTC' },
    })
    let isReady: () => void = () => {}
    let finished: (result: DatabaseResult) => void = () => {}
    const ready = new Promise<void>((resolve) => {
      isReady = resolve
    })
    const result = new Promise<DatabaseResult>((resolve) => {
      finished = resolve
    })
    worker.on('message', (message) => {
      if (message.type === 'ready') isReady()
      else if (message.type === 'result') finished(message.result)
      else if (message.type === 'owns')
        for (const other of this.#postgres.values()) other.worker.postMessage(message)
      else if (message.type === 'refused') {
        broken(message.problem)
        isReady()
      } else {
        const { line, message: why } = message
        const service = serviceOf(message.service)
        const file = `${service}.ts`
        const text = `The database of ${message.service} has ended: ${why}. It was executing ${file}:${line}.`
        broken({ code: 'database', message: text, file, line, service })
      }
    })
    worker.on('error', (error) => {
      broken({ code: 'database', message: `The database of ${plan.name} failed: ${error.message}` })
    })
    worker.on('exit', () => {
      isReady()
      finished(nothing)
    })
    return { worker, plan, thread, ready, result }
  }

  start(life: LifeSpec, remote: Remote) {
    const { lane } = life
    const seat: Seat = {
      worker: null,
      early: [],
      life,
      connection: ++this.#connections,
      seen: { idle: 0, active: 0, utilization: 0 },
    }
    this.#seats.set(lane, seat)
    const before = this.#ending.get(lane)
    // Two lives at once would write over each other's place.
    if (before === undefined) this.#begin(seat, remote)
    else {
      void before.then(() => {
        if (this.#seats.get(lane) === seat) this.#begin(seat, remote)
      })
    }
    return (bytes: Uint8Array<ArrayBuffer>) => {
      if (seat.worker === null) seat.early.push(bytes)
      else seat.worker.postMessage(bytes, [bytes.buffer])
    }
  }

  #begin(seat: Seat, remote: Remote): void {
    const { shared, files, seed, endMs, knobs, modules, heard, broken } = this.#options
    const { life, connection } = seat
    const { service, instance, lane, version } = life
    const database = this.#connect(life, connection)
    const module = modules[programOf(service, version)]!
    const rest = { realm: files.realm, life, seed, endMs, knobs, module, database }
    const data: ServiceData = { ...shared, ...rest }
    const worker = new Worker(new URL('./service.worker.js', import.meta.url), {
      workerData: data,
      transferList: database === null ? [] : [database],
      env: { TZ: 'UTC' },
    })
    worker.on('message', (bytes: Uint8Array) => {
      if (this.#seats.get(lane) !== seat) return
      remote.hear(bytes)
      heard()
    })
    worker.on('error', (error) => {
      if (this.#seats.get(lane) !== seat) return
      broken(threadProblem(service, instance, error))
    })
    seat.worker = worker
    for (const bytes of seat.early.splice(0)) worker.postMessage(bytes, [bytes.buffer])
  }

  #connect({ database, service, instance, lane }: LifeSpec, connection: number) {
    if (database === null) return null
    const { port1, port2 } = new MessageChannel()
    const postgres = this.#postgres.get(database)!
    const command: DatabaseCommand = {
      type: 'open',
      connection,
      // One of its own bears the instance's name.
      service: database === instance ? instance : service,
      instance,
      lane,
      port: port2,
    }
    postgres.worker.postMessage(command, [port2])
    return port1
  }

  end(lane: number, row: number): void {
    const seat = this.#seats.get(lane)
    if (seat === undefined) return
    this.#seats.delete(lane)
    const { trace } = this.#options
    const ending = Promise.resolve(seat.worker?.terminate()).then(() => {
      trace.forget(lane)
      this.#ending.delete(lane)
      const { database } = seat.life
      const command: DatabaseCommand = { type: 'close', connection: seat.connection, row }
      if (database !== null) this.#postgres.get(database)?.worker.postMessage(command)
    })
    this.#ending.set(lane, ending)
  }

  utilisation(lane: number): number {
    const seat = this.#seats.get(lane)
    if (seat === undefined || seat.worker === null) return 0
    const { performance: of } = seat.worker
    const now = of.eventLoopUtilization()
    const since = of.eventLoopUtilization(now, seat.seen)
    seat.seen = now
    // Two clocks are read one after the other: a thread that only waits may seem to give time back.
    return Math.max(0, since.utilization)
  }

  header(lane: number): Float64Array {
    return this.#options.trace.header(lane)
  }

  /** Lanes of the instances that have a thread now. */
  lives(): readonly LifeSpec[] {
    return [...this.#seats.values()].map(({ life }) => life)
  }
  /** Numbers and services of the databases' threads. */
  databases(): readonly { thread: number; name: string }[] {
    return [...this.#postgres.values()].map(({ thread, plan }) => ({ thread, name: plan.name }))
  }

  /** Ends all instances; resolves when none of their code runs any more. */
  async endInstances(): Promise<void> {
    for (const lane of [...this.#seats.keys()]) this.end(lane, 0)
    await Promise.all(this.#ending.values())
  }

  /** What the databases hold, when no instance is left; a database that hangs tells nothing. */
  async results(patienceMs: number, names: ReadonlySet<string>): Promise<DatabaseResult> {
    const tables: Tables = {}
    const shown: Tables = {}
    const shapes: DatabaseResult['shapes'][number][] = []
    const changes: DatabaseResult['changes'][number][] = []
    const remarks: DatabaseResult['remarks'][number][] = []
    const copied: DatabaseResult['copied'][number][] = []
    for (const { worker, result } of this.#postgres.values()) {
      worker.postMessage({ type: 'finish', names } satisfies DatabaseCommand)
      const late = new Promise<DatabaseResult>((resolve) => {
        setTimeout(() => resolve(nothing), patienceMs).unref()
      })
      const one = await Promise.race([result, late])
      for (const [service, own] of Object.entries(one.tables)) tables[service] = own
      for (const [service, own] of Object.entries(one.shown)) shown[service] = own
      shapes.push(...one.shapes)
      changes.push(...one.changes)
      remarks.push(...one.remarks)
      copied.push(...one.copied)
    }
    changes.sort((a, b) => a.event - b.event)
    return { tables, shown, shapes, changes, remarks, copied }
  }

  /** Ends everything. */
  async close(): Promise<void> {
    await this.endInstances()
    await Promise.all([...this.#postgres.values()].map(({ worker }) => worker.terminate()))
  }
}

function threadProblem(service: string, instance: string, error: Error): Problem {
  const isMemory = /memory|ERR_WORKER_OUT_OF_MEMORY/i.test(`${error.message}`)
  if (!isMemory) {
    const message = `The thread of ${instance} ended: ${error.message}`
    return { code: 'died', message, service }
  }
  const message = `${instance} ran out of memory: look for an array, a map or a text that grows without end.`
  return { code: 'memory', message, service }
}
