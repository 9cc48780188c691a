import { MessageChannel, Worker } from 'node:worker_threads'
import type { CompiledModule } from '../../app/model/protocol/compiled-module.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import {
  getServiceFileStem,
  getServiceOfInstance,
} from '../../app/model/trace/fault-target-names.ts'
import { decodeSourceLine, type ModuleLineRange } from '../../app/model/trace/source-lines.ts'
import type { ServiceMigration } from '../../app/simulation/postgres/prepared-database.ts'
import type { DatabasePlan } from '../../app/simulation/session/realm-api.ts'
import type {
  InstanceThreadHost,
  InstanceThreadSpec,
} from '../../app/simulation/threads/coordinator.ts'
import type { InstanceThreadProxy } from '../../app/simulation/threads/instance-thread-proxy.ts'
import type { SharedFaultFlags } from '../../app/simulation/threads/shared-fault-flags.ts'
import { maxRunThreads, type SharedTrace } from '../../app/simulation/threads/trace-memory.ts'
import { getDatabaseSeed } from '../postgres/database-seed.ts'
import type {
  DatabaseWorkerCommand,
  DatabaseWorkerData,
  DatabaseWorkerResult,
  ServiceWorkerData,
  SharedThreadData,
} from './worker-data-types.ts'

type Utilisation = ReturnType<typeof performance.eventLoopUtilization>

interface WorkerSlot {
  /** Null until the previous worker on the same lane has exited. */
  worker: Worker | null
  /** The messages that were sent before the worker started. */
  readonly pendingMessages: Uint8Array<ArrayBuffer>[]
  readonly instanceSpec: InstanceThreadSpec
  readonly connection: number
  lastUtilisation: Utilisation
}
interface DatabaseWorker {
  readonly worker: Worker
  readonly plan: DatabasePlan
  readonly thread: number
  readonly ready: Promise<void>
  result: Promise<DatabaseWorkerResult>
}

export interface ThreadManagerOptions {
  readonly shared: SharedThreadData
  readonly trace: SharedTrace
  readonly faultFlags: SharedFaultFlags
  readonly files: { readonly realm: string; readonly image: string }
  readonly modules: Readonly<Record<string, CompiledModule>>
  readonly moduleLines: readonly ModuleLineRange[] | undefined
  readonly seed: number
  readonly endMs: number
  readonly knobs: Readonly<Record<string, number | string>>
  readonly history: boolean
  /** Called after each batch of messages, which may have scheduled new events. */
  readonly onBatch: () => void
  /** Called when a worker itself fails, as opposed to an exception in service code. */
  readonly onWorkerError: (problem: RunProblem) => void
}

type Tables = Record<string, DatabaseWorkerResult['tables'][string]>
const emptyResult: DatabaseWorkerResult = {
  tables: {},
  displayTables: {},
  tableDefinitions: [],
  changes: [],
  warnings: [],
  copied: [],
}

/** Starts, monitors, and stops the worker threads of a `--host threads` run. */
export class ThreadManager implements InstanceThreadHost {
  readonly #options: ThreadManagerOptions
  readonly #slots = new Map<number, WorkerSlot>()
  readonly #postgres = new Map<string, DatabaseWorker>()
  /** The pending termination of each lane's worker. */
  readonly #terminations = new Map<number, Promise<unknown>>()
  #connections = 0

  constructor(options: ThreadManagerOptions) {
    this.#options = options
  }

  /** Starts the databases and resolves when they are ready for queries. */
  openDatabases(
    plans: readonly DatabasePlan[],
    migrations: readonly ServiceMigration[],
  ): Promise<unknown> {
    for (const [index, plan] of plans.entries()) {
      const seed = getDatabaseSeed(this.#options.seed, plan, plans)
      this.#postgres.set(
        plan.name,
        this.#startPostgres(plan, migrations, maxRunThreads - 1 - index, seed),
      )
    }
    return Promise.all([...this.#postgres.values()].map(({ ready }) => ready))
  }

  #startPostgres(
    plan: DatabasePlan,
    migrations: readonly ServiceMigration[],
    thread: number,
    seed: number,
  ): DatabaseWorker {
    const { shared, files, history, onWorkerError } = this.#options
    const data: DatabaseWorkerData = {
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
    let finished: (result: DatabaseWorkerResult) => void = () => {}
    const ready = new Promise<void>((resolve) => {
      isReady = resolve
    })
    const result = new Promise<DatabaseWorkerResult>((resolve) => {
      finished = resolve
    })
    worker.on('message', (message) => {
      if (message.type === 'ready') isReady()
      else if (message.type === 'result') finished(message.result)
      else if (message.type === 'owns')
        for (const other of this.#postgres.values()) other.worker.postMessage(message)
      else if (message.type === 'refused') {
        onWorkerError(message.problem)
        isReady()
      } else {
        const { message: reason } = message
        const service = getServiceOfInstance(message.service)
        const { file, line } = decodeSourceLine(this.#options.moduleLines, service, message.line)
        const text = `The database of ${message.service} terminated while executing the statement at ${file}:${line}: ${reason}.`
        onWorkerError({ code: 'database', message: text, file, line, service })
      }
    })
    worker.on('error', (error: Error) => {
      onWorkerError({
        code: 'database',
        message: `The database of ${plan.name} failed: ${error.message}`,
      })
    })
    worker.on('exit', () => {
      isReady()
      finished(emptyResult)
    })
    return { worker, plan, thread, ready, result }
  }

  start(spec: InstanceThreadSpec, proxy: InstanceThreadProxy) {
    const { lane } = spec
    const slot: WorkerSlot = {
      worker: null,
      pendingMessages: [],
      instanceSpec: spec,
      connection: ++this.#connections,
      lastUtilisation: { idle: 0, active: 0, utilization: 0 },
    }
    this.#slots.set(lane, slot)
    const before = this.#terminations.get(lane)
    // Two incarnations must not overlap, because they use the same slots in shared memory.
    if (before === undefined) this.#spawn(slot, proxy)
    else {
      void before.then(() => {
        if (this.#slots.get(lane) === slot) this.#spawn(slot, proxy)
      })
    }
    return (bytes: Uint8Array<ArrayBuffer>) => {
      if (slot.worker === null) slot.pendingMessages.push(bytes)
      else slot.worker.postMessage(bytes, [bytes.buffer])
    }
  }

  #spawn(slot: WorkerSlot, proxy: InstanceThreadProxy): void {
    const { shared, files, seed, endMs, knobs, modules, onBatch, onWorkerError } = this.#options
    const { instanceSpec: spec, connection } = slot
    const { service, instance, lane, version } = spec
    const database = this.#connect(spec, connection)
    const module = modules[getServiceFileStem(service, version)]!
    const rest = { realm: files.realm, instanceSpec: spec, seed, endMs, knobs, module, database }
    const data: ServiceWorkerData = { ...shared, ...rest }
    const worker = new Worker(new URL('./service.worker.js', import.meta.url), {
      workerData: data,
      transferList: database === null ? [] : [database],
      env: { TZ: 'UTC' },
    })
    worker.on('message', (bytes: Uint8Array) => {
      if (this.#slots.get(lane) !== slot) return
      proxy.receive(bytes)
      onBatch()
    })
    worker.on('error', (error: Error) => {
      if (this.#slots.get(lane) !== slot) return
      onWorkerError(createThreadProblem(service, instance, error))
    })
    slot.worker = worker
    for (const bytes of slot.pendingMessages.splice(0)) worker.postMessage(bytes, [bytes.buffer])
  }

  #connect({ database, service, instance, lane }: InstanceThreadSpec, connection: number) {
    if (database === null) return null
    const { port1, port2 } = new MessageChannel()
    const postgres = this.#postgres.get(database)!
    const command: DatabaseWorkerCommand = {
      type: 'open',
      connection,
      // A database that is dedicated to one instance uses the instance's name.
      service: database === instance ? instance : service,
      instance,
      lane,
      port: port2,
    }
    postgres.worker.postMessage(command, [port2])
    return port1
  }

  end(lane: number, row: number): void {
    const slot = this.#slots.get(lane)
    if (slot === undefined) return
    this.#slots.delete(lane)
    const { trace } = this.#options
    const termination = Promise.resolve(slot.worker?.terminate()).then(() => {
      trace.releaseThread(lane)
      this.#terminations.delete(lane)
      const { database } = slot.instanceSpec
      const command: DatabaseWorkerCommand = { type: 'close', connection: slot.connection, row }
      if (database !== null) this.#postgres.get(database)?.worker.postMessage(command)
    })
    this.#terminations.set(lane, termination)
  }

  utilisation(lane: number): number {
    const slot = this.#slots.get(lane)
    if (slot === undefined || slot.worker === null) return 0
    const { performance: workerPerformance } = slot.worker
    const now = workerPerformance.eventLoopUtilization()
    const since = workerPerformance.eventLoopUtilization(now, slot.lastUtilisation)
    slot.lastUtilisation = now
    // The value is computed from two sequential clock reads, so it can be slightly negative for an
    // idle thread.
    return Math.max(0, since.utilization)
  }

  header(lane: number): Float64Array {
    return this.#options.trace.header(lane)
  }

  /** Returns the instances that currently have a thread. */
  runningInstances(): readonly InstanceThreadSpec[] {
    return [...this.#slots.values()].map(({ instanceSpec: spec }) => spec)
  }
  /** Returns the thread number and name of each database. */
  databases(): readonly { thread: number; name: string }[] {
    return [...this.#postgres.values()].map(({ thread, plan }) => ({ thread, name: plan.name }))
  }

  /** Terminates all instances and resolves when their threads have exited. */
  async endInstances(): Promise<void> {
    for (const lane of [...this.#slots.keys()]) this.end(lane, 0)
    await Promise.all(this.#terminations.values())
  }

  /**
   * Collects the final tables after all instances have exited. A database that times out
   * contributes nothing.
   */
  async results(timeoutMs: number, names: ReadonlySet<string>): Promise<DatabaseWorkerResult> {
    const tables: Tables = {}
    const displayTables: Tables = {}
    const tableDefinitions: DatabaseWorkerResult['tableDefinitions'][number][] = []
    const changes: DatabaseWorkerResult['changes'][number][] = []
    const warnings: DatabaseWorkerResult['warnings'][number][] = []
    const copied: DatabaseWorkerResult['copied'][number][] = []
    for (const { worker, result } of this.#postgres.values()) {
      worker.postMessage({ type: 'finish', names } satisfies DatabaseWorkerCommand)
      const timeout = new Promise<DatabaseWorkerResult>((resolve) => {
        setTimeout(() => resolve(emptyResult), timeoutMs).unref()
      })
      const databaseResult = await Promise.race([result, timeout])
      for (const [service, serviceTables] of Object.entries(databaseResult.tables))
        tables[service] = serviceTables
      for (const [service, serviceTables] of Object.entries(databaseResult.displayTables))
        displayTables[service] = serviceTables
      tableDefinitions.push(...databaseResult.tableDefinitions)
      changes.push(...databaseResult.changes)
      warnings.push(...databaseResult.warnings)
      copied.push(...databaseResult.copied)
    }
    changes.sort((a, b) => a.event - b.event)
    return { tables, displayTables, tableDefinitions, changes, warnings, copied }
  }

  /** Terminates all instance and database threads. */
  async close(): Promise<void> {
    await this.endInstances()
    await Promise.all([...this.#postgres.values()].map(({ worker }) => worker.terminate()))
  }
}

function createThreadProblem(service: string, instance: string, error: Error): RunProblem {
  const isMemory = /memory|ERR_WORKER_OUT_OF_MEMORY/i.test(`${error.message}`)
  if (!isMemory) {
    const message = `The thread of ${instance} exited unexpectedly: ${error.message}`
    return { code: 'died', message, service }
  }
  const message = `${instance} ran out of memory. Check for an array, map, or string that grows without bound.`
  return { code: 'memory', message, service }
}
