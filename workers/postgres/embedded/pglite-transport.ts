/**
 * A synchronous byte channel to PGlite's module, which is five to ten times as fast as PGlite's
 * API.
 */
import type {
  PostgresTransport,
  RelationCounterReader,
  RelationFile,
} from '../../../app/simulation/postgres/wire/transport-interface.ts'
import type { DeterministicEnv } from './deterministic-env.ts'
import { readCatalogInvalidationCount, readNextTransactionId } from './memory-layout.ts'
import type { PostgresModule } from './pglite-types.ts'
import { readPostgresSetting } from './read-setting.ts'
import { createRelationCounterReader } from './relation-counters.ts'
import { PgWireBuffers } from './wire-buffers.ts'

/**
 * The backend terminated, for the reason in `message`. It must be restored from a snapshot or
 * started again.
 */
class BackendEnded extends Error {}

/**
 * The status of the exception that PGlite's build throws to leave its main loop and handle an
 * error.
 */
const longJumpStatus = 100
const initialBufferBytes = 1 << 20

/** A port to one instance. The instance can be replaced without affecting users of the port. */
export class PgliteTransport extends PgWireBuffers implements PostgresTransport {
  /** The reason the backend terminated, or null while it is running. */
  ended: string | null = null
  /**
   * Called with every request before it is executed. `isTimed` is true for the first request after
   * the clock was set.
   */
  watch: ((timeUs: number, bytes: Uint8Array, isTimed: boolean) => void) | null = null
  /** Set by the owner of the snapshot from which runs start. */
  rewind: (timeUs: number) => boolean = () => false
  readonly env: DeterministicEnv
  #module: PostgresModule | null = null
  #isTimed = false
  #length = 0
  #read = 0
  #written = 0
  /** The function pointer of the hook that counts statements, once it is needed. */
  #countingHook: number | null = null
  #tableStatements = 0

  constructor(module: PostgresModule, env: DeterministicEnv) {
    super(initialBufferBytes, initialBufferBytes)
    this.env = env
    this.attach(module)
  }

  /** Connects the port to an instance. */
  attach(module: PostgresModule): void {
    this.#module = module
    this.ended = null
    this.#countingHook = null
    const read = module.addFunction((at, capacity) => this.#toPostgres(at, capacity), 'ipi')
    const write = module.addFunction((at, length) => this.#fromPostgres(at, length), 'ipi')
    module._pgl_set_rw_cbs(read, write)
  }

  /** Releases the instance so that its memory can be freed. */
  detach(): void {
    this.#module = null
  }

  /**
   * Replays a request that {@link watch} recorded, at its original time, and returns the length of
   * the response.
   */
  repeat(timeUs: number, bytes: Uint8Array, isTimed = true): number {
    if (isTimed) this.clock(timeUs)
    this.grow(bytes.length)
    this.requestBuffer.set(bytes)
    return this.exec(bytes.length)
  }

  get waitedUs(): number {
    return this.env.waitedUs
  }

  get catalogVersion(): number {
    return readCatalogInvalidationCount(this.#module!)
  }

  get nextTransactionId(): number {
    return this.#module === null ? 0 : readNextTransactionId(this.#module)
  }

  countTableStatements(): number {
    const module = this.#module
    if (module === null) return this.#tableStatements
    // The list is null if a plan reads no table, as in the triggers that report changed rows.
    this.#countingHook ??= module.addFunction((_rangeTable, tablePermissions) => {
      if (tablePermissions !== 0) this.#tableStatements++
      return 1
    }, 'ippi')
    // Restoring a snapshot removes the hook.
    const memory = new DataView(module.HEAPU8.buffer)
    memory.setUint32(module._ExecutorCheckPerms_hook, this.#countingHook, true)
    return this.#tableStatements
  }

  readSetting(name: string): string | null {
    return this.#module === null ? null : readPostgresSetting(this.#module, name)
  }

  createCounterReader(relations: readonly RelationFile[]): RelationCounterReader {
    return createRelationCounterReader(this.#module!, relations)
  }

  clock(timeUs: number): void {
    this.#isTimed = true
    this.env.setClock(timeUs)
  }

  exec(length: number): number {
    const module = this.#module
    if (this.ended !== null || module === null) throw new BackendEnded(this.ended ?? 'closed')
    this.watch?.(this.env.timeUs, this.requestBuffer.subarray(0, length), this.#isTimed)
    this.#isTimed = false
    this.#length = length
    this.#read = 0
    this.#written = 0
    try {
      // A buffer may contain several messages, and the main loop returns after each one.
      while (this.#read < length || module._pq_buffer_remaining_data() > 0) runMainLoopOnce(module)
      module._PostgresSendReadyForQueryIfNecessary()
      module._pgl_pq_flush()
    } catch (thrown) {
      // Emscripten's exceptions are not `Error` objects, but they have a message.
      this.ended = String((thrown as { message?: unknown } | null)?.message ?? thrown)
      throw new BackendEnded(this.ended)
    }
    return this.#written
  }

  #toPostgres(at: number, capacity: number): number {
    const count = Math.min(this.#length - this.#read, capacity)
    this.#module!.HEAPU8.set(this.requestBuffer.subarray(this.#read, this.#read + count), at)
    this.#read += count
    return count
  }

  #fromPostgres(at: number, length: number): number {
    const end = this.#written + length
    if (end > this.responseBuffer.length) {
      const larger = Buffer.allocUnsafe(Math.max(end, 2 * this.responseBuffer.length))
      larger.set(this.responseBuffer.subarray(0, this.#written))
      this.responseBuffer = larger
    }
    this.responseBuffer.set(this.#module!.HEAPU8.subarray(at, at + length), this.#written)
    this.#written = end
    return length
  }
}

/**
 * Processes one message. A PostgreSQL error leaves the main loop as an exception and is handled
 * separately.
 */
function runMainLoopOnce(module: PostgresModule): void {
  const stack = module.stackSave()
  try {
    module._PostgresMainLoopOnce()
  } catch (thrown) {
    module.stackRestore(stack)
    if ((thrown as { status?: number } | null)?.status !== longJumpStatus) throw thrown
    module._PostgresMainLongJmp()
  }
}
