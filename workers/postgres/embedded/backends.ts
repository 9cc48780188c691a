/** Starts PostgreSQL's backends, and executes one request at a time in any of them. */
import { fixedEpochMs } from '../../../app/model/protocol/run-epoch.ts'
import {
  type BackendReply,
  maxConnectionsSetting,
} from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { pgMessageTypes } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { PgTransactionStatus } from '../../../app/simulation/postgres/wire/response-parser.ts'
import { readPendingRelationCounters, readTimeouts } from './backend-state.ts'
import { LatchWaits, SuspendedError, type Suspension } from './latch-waits.ts'
import type { OperatingSystem } from './operating-system.ts'
import {
  addresses,
  errorExitStatus,
  firstProcessId,
  offsets,
  terminateExitStatus,
} from './pglite-internals.ts'
import type { PgliteInstance } from './pglite-module.ts'
import type { PostgresModule } from './pglite-types.ts'
import { UndoneChanges } from './undone-changes.ts'
import type { PgWireBuffers } from './wire-buffers.ts'

interface BackendRequest {
  /** Protocol messages, or the startup packet of a new backend. */
  readonly input: Uint8Array
  readonly isLogin: boolean
}

type Callback = 'read' | 'write' | 'count' | 'transaction' | 'subtransaction'

export interface BackendsState {
  readonly waiting: ReadonlyMap<number, BackendRequest & { readonly suspension: Suspension }>
  /** The backends whose last response left a transaction open. */
  readonly inTransaction: ReadonlySet<number>
}

const noBytes = new Uint8Array(0)
const flushMessage = Uint8Array.of(72, 0, 0, 0, 4)
const terminateMessage = Uint8Array.of(88, 0, 0, 0, 4)
/** `DestRemote`, with which output goes to the client. */
const remoteDestination = 2
/** `WAIT_EVENT_CLIENT_READ`. */
const clientReadEvent = 0x0600_0000
const postgresEpochMs = Date.UTC(2000, 0, 1)

/** Returns the status with which the module has called `exit`, if that is what it threw. */
const getExitStatus = (thrown: unknown): number | undefined =>
  (thrown as { status?: number } | null)?.status

export class Backends {
  readonly #module: PostgresModule
  readonly #system: OperatingSystem
  readonly #buffers: PgWireBuffers
  /** Every request starts with an empty stack. */
  readonly #stack: number
  /** Pointers to the functions through which PostgreSQL calls back. */
  readonly #pointers: Readonly<Record<Callback, number>>
  #waiting = new Map<number, BackendRequest & { readonly suspension: Suspension }>()
  #inTransaction = new Set<number>()
  #input: Uint8Array = noBytes
  #readBytes = 0
  #writtenBytes = 0
  #tableStatements = 0
  #undone = new UndoneChanges()

  /** Responses are written to `buffers`. */
  constructor({ module, system }: PgliteInstance, buffers: PgWireBuffers) {
    this.#module = module
    this.#system = system
    this.#buffers = buffers
    this.#stack = module.stackSave()
    // The list is null if a plan reads no table, as in the triggers that report changed rows.
    const countStatement = (_rangeTable: number, tablePermissions: number): number => {
      if (tablePermissions !== 0) this.#tableStatements++
      return 1
    }
    const onTransaction = (event: number): void =>
      this.#undone.recordTransaction(event, this.#writtenBytes)
    const onSubtransaction = (event: number): void =>
      this.#undone.recordSubtransaction(event, this.#writtenBytes)
    this.#pointers = {
      read: module.addFunction((at, capacity) => this.#readInput(at, capacity), 'ipi'),
      write: module.addFunction((at, length) => this.#writeOutput(at, length), 'ipi'),
      count: module.addFunction(countStatement, 'ippi'),
      transaction: module.addFunction(onTransaction, 'vip'),
      subtransaction: module.addFunction(onSubtransaction, 'viiip'),
    }
  }

  get state(): BackendsState {
    return { waiting: new Map(this.#waiting), inTransaction: new Set(this.#inTransaction) }
  }

  set state({ waiting, inTransaction }: BackendsState) {
    this.#waiting = new Map(waiting)
    this.#inTransaction = new Set(inTransaction)
  }

  /** Returns the backends other than the owner's that wait or have an open transaction. */
  listBusy(): number[] {
    const ids = new Set([...this.#waiting.keys(), ...this.#inTransaction])
    return [...ids].filter((id) => id !== firstProcessId)
  }

  listWoken(): number[] {
    const { memory, signals } = this.#system
    const ids = [...signals.listSignaled()]
    for (const [id, { suspension }] of this.#waiting)
      if (memory.readInt32(suspension.latch) !== 0 && !ids.includes(id)) ids.push(id)
    return ids
  }

  /** Throws `MissingCheckpointError` if the backend must wait and `takesCheckpoint` is false. */
  connect(startupPacket: Uint8Array, takesCheckpoint: boolean): BackendReply {
    const { memory, processes, env } = this.#system
    const processId = processes.fork()
    memory.writeInt32(addresses.MyProcPid, processId)
    memory.writeInt32(memory.readInt32(addresses.MyLatch) + offsets.Latch.owner_pid, processId)
    const startUs = (fixedEpochMs - postgresEpochMs) * 1000 + Math.floor(env.timeUs)
    memory.bytes.writeBigInt64LE(BigInt(startUs), addresses.MyStartTimestamp)
    // The exit handlers that it inherited would remove the shared memory and the lock file.
    memory.writeInt32(addresses.before_shmem_exit_index, 0)
    memory.writeInt32(addresses.on_shmem_exit_index, 0)
    memory.writeInt32(addresses.on_proc_exit_index, 0)
    const request = { input: startupPacket, isLogin: true }
    return this.#execute(request, LatchWaits.start(this.#system, takesCheckpoint))
  }

  /** Throws as {@link connect} does. A backend that has exited responds with no bytes. */
  send(processId: number, input: Uint8Array, takesCheckpoint: boolean): BackendReply {
    const { processes } = this.#system
    if (!processes.has(processId)) return { state: 'ended', processId, length: 0 }
    if (this.#waiting.has(processId)) throw new Error('A backend that waits received a request.')
    processes.switchTo(processId)
    return this.#execute({ input, isLogin: false }, LatchWaits.start(this.#system, takesCheckpoint))
  }

  resume(processId: number, takesCheckpoint: boolean): BackendReply {
    const request = this.#waiting.get(processId)
    if (request === undefined) return this.send(processId, noBytes, takesCheckpoint)
    this.#waiting.delete(processId)
    this.#system.processes.switchTo(processId)
    return this.#execute(request, LatchWaits.resume(this.#system, request.suspension))
  }

  #execute({ input, isLogin }: BackendRequest, waits: LatchWaits): BackendReply {
    const system = this.#system
    const processId = system.processes.currentId
    system.waitForLatch = (latch, events, timeoutMs, reason) =>
      waits.wait(latch, events, timeoutMs, reason)
    try {
      return this.#respond(input, isLogin, waits)
    } catch (thrown) {
      if (thrown instanceof SuspendedError) {
        const { suspension } = thrown
        this.#waiting.set(processId, { input, isLogin, suspension })
        const { cause, wakeUs } = suspension
        return { state: 'waiting', processId, ...this.#measureIncompleteResponse(), cause, wakeUs }
      }
      if (getExitStatus(thrown) === undefined || processId === firstProcessId) throw thrown
      waits.assertAllRepeated()
      this.#inTransaction.delete(processId)
      system.signals.forget(processId)
      system.processes.exit()
      return { state: 'ended', processId, ...this.#measureIncompleteResponse() }
    } finally {
      system.effects.stop()
      this.#module.stackRestore(this.#stack)
    }
  }

  #measureIncompleteResponse(): { length: number; committedLength: number } {
    const response = this.#buffers.responseBuffer
    this.#undone.mark(response)
    return { length: this.#writtenBytes, committedLength: this.#undone.measureCommitted(response) }
  }

  #respond(input: Uint8Array, isLogin: boolean, waits: LatchWaits): BackendReply {
    const { memory, exports, effects, signals, processes } = this.#system
    const processId = processes.currentId
    this.#writtenBytes = 0
    this.#tableStatements = 0
    this.#undone = new UndoneChanges()
    exports.pgl_set_rw_cbs(this.#pointers.read, this.#pointers.write)
    memory.writeInt32(addresses.ExecutorCheckPerms_hook, this.#pointers.count)
    // Timers are not delivered here. The simulation times a session that does not wait.
    for (const signal of effects.perform(() => signals.take(processId))) exports.raise(signal)
    this.#reportWaitEvent(0)
    if (isLogin) this.#logIn(input)
    else this.#processMessages(input)
    const relations = readPendingRelationCounters(memory)
    // The next turn of the main loop responds and becomes idle. It publishes the statistics at
    // once, because an idle backend has no timer that would do so later.
    memory.bytes[addresses.pgStatForceNextFlush] = 1
    this.#processMessages(flushMessage)
    this.#reportWaitEvent(clientReadEvent)
    waits.assertAllRepeated()
    this.#undone.mark(this.#buffers.responseBuffer)
    this.#recordTransactionStatus(processId)
    return {
      state: 'ready',
      processId,
      length: this.#writtenBytes,
      hasWritten: waits.hasWritten,
      tableStatements: this.#tableStatements,
      relations,
      timeouts: readTimeouts(memory),
    }
  }

  /** Sets what `pg_stat_activity` shows. A backend never really waits for its client here. */
  #reportWaitEvent(event: number): void {
    const { memory } = this.#system
    memory.writeInt32(memory.readInt32(addresses.my_wait_event_info), event)
  }

  #recordTransactionStatus(processId: number): void {
    const response = this.#buffers.responseBuffer
    const readyAt = this.#writtenBytes - 6
    if (response[readyAt] !== pgMessageTypes.ready || response.readInt32BE(readyAt + 1) !== 5)
      return
    if (response[readyAt + 5] === PgTransactionStatus.idle) this.#inTransaction.delete(processId)
    else this.#inTransaction.add(processId)
  }

  #logIn(startupPacket: Uint8Array): void {
    const { memory, exports } = this.#system
    // PostgresMain never returns, except that this message makes it exit without any cleanup.
    this.#input = Buffer.concat([startupPacket, terminateMessage])
    this.#readBytes = 0
    exports.pgl_startPGlite()
    const port = memory.readInt32(addresses.MyProcPort)
    // Only a cancel request uses the second argument, and the packet is never one.
    if (exports.ProcessStartupPacket(port, 0) !== 0) throw new Error('invalid startup packet')
    memory.bytes[addresses.IsUnderPostmaster] = 0
    exports.InitProcess()
    try {
      const { database_name, user_name } = offsets.Port
      exports.PostgresMain(
        memory.readInt32(port + database_name),
        memory.readInt32(port + user_name),
      )
    } catch (thrown) {
      if (getExitStatus(thrown) !== terminateExitStatus) throw thrown
    }
    this.#module.stackRestore(this.#stack)
    memory.writeInt32(addresses.whereToSendOutput, remoteDestination)
    memory.bytes[addresses.send_ready_for_query] = 1
    exports.RegisterXactCallback(this.#pointers.transaction, 0)
    exports.RegisterSubXactCallback(this.#pointers.subtransaction, 0)
    this.#showConnectionLimit(startupPacket)
  }

  /** The real variable sizes the shared memory, so the setting gets another one to show. */
  #showConnectionLimit(startupPacket: Uint8Array): void {
    const { memory } = this.#system
    const fields = Buffer.from(startupPacket).toString('latin1').split('\0')
    const index = fields.lastIndexOf(maxConnectionsSetting)
    if (index < 0) return
    const { variable, reset_val } = offsets.config_generic
    const setting = addresses.maxConnectionsConfig
    memory.writeInt32(setting + reset_val, Number(fields[index + 1]))
    memory.writeInt32(setting + variable, setting + reset_val)
  }

  /** The main loop returns after each message. An error leaves it as an exception. */
  #processMessages(input: Uint8Array): void {
    const { exports } = this.#system
    this.#input = input
    this.#readBytes = 0
    while (this.#readBytes < input.length || exports.pq_buffer_remaining_data() > 0) {
      try {
        exports.PostgresMainLoopOnce()
      } catch (thrown) {
        if (getExitStatus(thrown) !== errorExitStatus) throw thrown
        this.#module.stackRestore(this.#stack)
        exports.PostgresMainLongJmp()
      }
    }
  }

  #readInput(at: number, capacity: number): number {
    const bytes = this.#input.subarray(this.#readBytes, this.#readBytes + capacity)
    this.#system.memory.bytes.set(bytes, at)
    this.#readBytes += bytes.length
    return bytes.length
  }

  #writeOutput(at: number, length: number): number {
    const buffers = this.#buffers
    const end = this.#writtenBytes + length
    if (end > buffers.responseBuffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(end, 2 * buffers.responseBuffer.length))
      buffers.responseBuffer.copy(larger, 0, 0, this.#writtenBytes)
      buffers.responseBuffer = larger
    }
    this.#system.memory.bytes.copy(buffers.responseBuffer, this.#writtenBytes, at, at + length)
    this.#writtenBytes = end
    return length
  }
}
