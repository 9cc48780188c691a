/**
 * Applies operations to an instance. A checkpoint costs more than most statements, and few
 * statements wait, so a request normally runs without one. If it then has to wait, the instance
 * returns to its latest snapshot, repeats the operations since, and runs the request again with a
 * checkpoint. Both ways lead to the same state.
 */
import type { BackendReply } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { Backends } from './backends.ts'
import { unpackPgExtension } from './install-extensions.ts'
import { MissingCheckpointError } from './latch-waits.ts'
import type { PgliteInstance } from './pglite-module.ts'
import { type PostgresSnapshot, PostgresSnapshotter } from './snapshots.ts'
import type { PgWireBuffers } from './wire-buffers.ts'

/** Everything that changes a database is one of these operations. */
export const operationKinds = [
  'connect',
  'send',
  'resume',
  'signal',
  'seed',
  'addExtension',
  'rewind',
] as const

export interface DatabaseOperation {
  readonly kind: (typeof operationKinds)[number]
  /** The ID of a process, or a seed. */
  readonly subject: number
  /** The time to which the clock is set first, or null. */
  readonly timeUs: number | null
  /** A startup packet, protocol messages, the number of a signal, or the name of a bundle. */
  readonly bytes: Uint8Array
}

/**
 * A snapshot replaces the log, so that an unexpected wait has less to repeat. Its time and memory
 * grow with the number of processes, so these lengths of the log are for each process.
 */
const maxLoggedOperations = 256
const maxRepeatedOperations = 32
/** After a statement has waited, it gets a checkpoint until it has run this often without. */
const cautiousExecutions = 8
const maxCautiousStatements = 256
/** A request begins with the text of its statement, or with its name. */
const statementKeyBytes = 120

export class OperationRunner {
  readonly backends: Backends
  readonly #instance: PgliteInstance
  readonly #snapshots: PostgresSnapshotter
  /** The state before the first operation of the log, or null if the log was not kept. */
  #base: PostgresSnapshot | null = null
  #log: { readonly operation: DatabaseOperation; readonly hasWaited: boolean }[] = []
  /** The remaining executions with a checkpoint, by the start of a request. */
  readonly #cautious = new Map<string, number>()

  constructor(instance: PgliteInstance, buffers: PgWireBuffers) {
    this.#instance = instance
    this.backends = new Backends(instance, buffers)
    this.#snapshots = new PostgresSnapshotter(instance, this.backends)
  }

  takeSnapshot(memory?: PostgresSnapshot['memory']): PostgresSnapshot {
    this.#base = this.#snapshots.take(memory)
    this.#log = []
    return this.#base
  }

  restoreSnapshot(snapshot: PostgresSnapshot): void {
    this.#snapshots.restore(snapshot)
    this.#base = snapshot
    this.#log = []
  }

  /** Returns null for an operation that runs no backend. It does not handle `rewind`. */
  run(operation: DatabaseOperation): BackendReply | null {
    const { count } = this.#instance.system.processes
    if (this.#log.length >= count * maxLoggedOperations) {
      this.#base = null
      this.#log = []
    }
    // The owner's backend never waits while it is alone.
    const isAlone = count === 1 && operation.kind !== 'connect'
    if (this.#base === null && !isAlone) this.takeSnapshot()
    const reply = this.#runOptimistically(operation)
    if (this.#base !== null) this.#log.push({ operation, hasWaited: reply?.state === 'waiting' })
    return reply
  }

  #runOptimistically(operation: DatabaseOperation): BackendReply | null {
    const cautious = this.#cautious
    const key = cautious.size === 0 ? '' : getStatementKey(operation)
    const remaining = cautious.get(key) ?? 0
    if (remaining > 0) {
      const reply = this.#apply(operation, true)
      if (reply?.state === 'waiting') cautious.set(key, cautiousExecutions)
      else if (remaining > 1) cautious.set(key, remaining - 1)
      else cautious.delete(key)
      return reply
    }
    try {
      return this.#apply(operation, false)
    } catch (thrown) {
      if (!(thrown instanceof MissingCheckpointError)) throw thrown
    }
    this.#snapshots.restore(this.#base!)
    for (const logged of this.#log) this.#apply(logged.operation, logged.hasWaited)
    if (this.#log.length > this.#instance.system.processes.count * maxRepeatedOperations)
      this.takeSnapshot()
    if (cautious.size === maxCautiousStatements) cautious.clear()
    if (operation.kind === 'send') cautious.set(getStatementKey(operation), cautiousExecutions)
    return this.#apply(operation, true)
  }

  #apply(operation: DatabaseOperation, takesCheckpoint: boolean): BackendReply | null {
    const { kind, subject, timeUs, bytes } = operation
    const { system, module } = this.#instance
    if (timeUs !== null) system.env.setClock(timeUs)
    if (kind === 'send') return this.backends.send(subject, bytes, takesCheckpoint)
    if (kind === 'resume') return this.backends.resume(subject, takesCheckpoint)
    if (kind === 'connect') return this.backends.connect(bytes, takesCheckpoint)
    if (kind === 'seed') system.env.seed(subject)
    else if (kind === 'addExtension') unpackPgExtension(module, Buffer.from(bytes).toString())
    else if (system.processes.has(subject)) system.signals.send(subject, bytes[0]!)
    return null
  }
}

/** The key covers the first message only, so that it excludes the values of parameters. */
function getStatementKey({ kind, bytes }: DatabaseOperation): string {
  if (kind !== 'send') return ''
  const buffer = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  const end = buffer.indexOf(0, 6)
  return `${end} ${buffer.toString('latin1', 5, Math.min(end, statementKeyBytes))}`
}
