/** The input, the output, and the progress of one request to a backend. */
import type {
  BackendReply,
  StatementPause,
  TableLock,
} from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { ComputationTimer } from './computation-timer.ts'
import { LatchWaits } from './latch-waits.ts'
import type { Suspendable } from './native-stacks.ts'
import type { OperatingSystem } from './operating-system.ts'
import { UndoneChanges } from './undone-changes.ts'

/** A request changes whenever it continues, so a snapshot cannot preserve it. */
export class BackendRequest {
  /** The remaining work, which yields whenever the backend must wait. */
  steps!: Suspendable<BackendReply>
  readonly waits: LatchWaits
  readonly timer: ComputationTimer
  readonly undone = new UndoneChanges()
  /** The response so far is `output[0..outputBytes)`. */
  output: Buffer
  outputBytes = 0
  tableStatements = 0
  rowOperations = 0
  readonly tableLocks: TableLock[] = []
  pause: StatementPause | undefined
  /** The number of transactions with an ID that it has committed. */
  writeCommits = 0
  /** Whether it has stopped before its Sync message. */
  isCommitPending = false
  /** How often the request has continued. Abandoning it counts too. */
  resumptions = 0
  /** The messages that the backend has not read yet. */
  input: Uint8Array = new Uint8Array(0)

  /** The request writes to the shared `output` until it first waits. */
  constructor(system: OperatingSystem, output: Buffer) {
    this.waits = new LatchWaits(system)
    this.timer = new ComputationTimer(system)
    this.output = output
  }

  takeInput(maxBytes: number): Uint8Array {
    const bytes = this.input.subarray(0, maxBytes)
    this.input = this.input.subarray(bytes.length)
    return bytes
  }

  writeOutput(memory: Buffer, at: number, length: number): void {
    const end = this.outputBytes + length
    if (end > this.output.length) this.moveOutput(Math.max(end, 2 * this.output.length))
    memory.copy(this.output, this.outputBytes, at, at + length)
    this.outputBytes = end
  }

  /** Moves the response to a new buffer. */
  moveOutput(capacityBytes: number): void {
    const output = Buffer.allocUnsafe(capacityBytes)
    this.output.copy(output, 0, 0, this.outputBytes)
    this.output = output
  }
}
