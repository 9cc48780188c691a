/**
 * Lets a backend wait although WebAssembly cannot suspend a call stack. A backend that must wait
 * is abandoned. To continue, it repeats its request from a checkpoint with its recorded effects,
 * which rebuilds the stack. At the wait, it receives the current shared memory. Nothing that other
 * backends can see is undone.
 */
import type { WaitingReply } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { readNextTransactionId } from './backend-state.ts'
import type { RecordedEffect } from './effect-log.ts'
import type { OperatingSystem } from './operating-system.ts'
import { addresses, firstProcessId } from './pglite-internals.ts'
import { createPatch, type MemoryImage, type MemoryPatch } from './tracked-memory.ts'

interface Resumption {
  readonly suspension: Suspension
  /** The shared memory at the end of the wait. */
  readonly sharedMemory: MemoryImage
}

/** All that is needed to continue a request. */
export interface Suspension {
  readonly checkpoint: MemoryImage
  readonly effects: readonly RecordedEffect[]
  /** What other backends changed in the shared memory during each earlier wait. */
  readonly earlierWaits: readonly MemoryPatch[]
  readonly privateMemory: MemoryImage
  readonly sharedMemory: MemoryImage
  /** The address of the latch that another backend sets to end the wait. */
  readonly latch: number
  readonly cause: WaitingReply['cause']
  readonly wakeUs: number
}

/** Thrown through PostgreSQL's stack when a backend begins to wait. */
export class SuspendedError extends Error {
  readonly suspension: Suspension

  constructor(suspension: Suspension) {
    super('The backend waits.')
    this.suspension = suspension
  }
}

/** The database is left in an inconsistent state, so the caller must restore it. */
export class MissingCheckpointError extends Error {}

export class DivergedBackendError extends Error {
  constructor() {
    super('A PostgreSQL backend did not return to the state in which it had begun to wait.')
  }
}

const wakeEvents = { latch: 1, timeout: 8 } as const
/** The high byte of a wait event is its class. */
const causesByClass: Readonly<Record<number, WaitingReply['cause']>> = { 3: 'lock', 9: 'sleep' }
/**
 * Each wait repeats all earlier ones of its request. After this many, a sleep only advances the
 * clock, so that a loop of thousands of short sleeps ends in time.
 */
const maxSleepingWaits = 50

/** The waits of one execution of a request. */
export class LatchWaits {
  readonly #system: OperatingSystem
  readonly #checkpoint: MemoryImage | null
  readonly #resumed: Resumption | null
  /** The number of waits that the request has finished before this execution. */
  readonly #finishedWaits: number
  #passedWaits = 0
  #nextTransactionId: number
  #hasWritten = false

  /** Begins a request in the current process. Without a checkpoint, it cannot be suspended. */
  static start(system: OperatingSystem, takesCheckpoint: boolean): LatchWaits {
    if (!takesCheckpoint) return new LatchWaits(system, null, null)
    system.effects.start([])
    return new LatchWaits(system, system.memory.save(system.touchWritableRanges()), null)
  }

  /** Returns the current process to its checkpoint. The caller then repeats its request. */
  static resume(system: OperatingSystem, suspension: Suspension): LatchWaits {
    const { memory, shared, effects } = system
    const ranges = system.touchWritableRanges()
    const sharedMemory = memory.save([shared.usedRange])
    memory.restore(suspension.checkpoint, ranges)
    effects.start(suspension.effects)
    return new LatchWaits(system, suspension.checkpoint, { suspension, sharedMemory })
  }

  private constructor(
    system: OperatingSystem,
    checkpoint: MemoryImage | null,
    resumed: Resumption | null,
  ) {
    this.#system = system
    this.#checkpoint = checkpoint
    this.#resumed = resumed
    this.#finishedWaits = resumed === null ? 0 : resumed.suspension.earlierWaits.length + 1
    this.#nextTransactionId = readNextTransactionId(system.memory)
  }

  /** Whether this request, and not another that ran during a wait, took a transaction ID. */
  get hasWritten(): boolean {
    return (
      this.#hasWritten || readNextTransactionId(this.#system.memory) !== this.#nextTransactionId
    )
  }

  /** Call this when the request has ended. */
  assertAllRepeated(): void {
    if (this.#passedWaits < this.#finishedWaits) throw new DivergedBackendError()
  }

  /** Implements `WaitLatch`. */
  wait(latch: number, events: number, timeoutMs: number, reason: number): number {
    const { effects, env, memory, processes, signals, exports } = this.#system
    const id = processes.currentId
    const untilUs =
      events & wakeEvents.timeout
        ? effects.perform(() => env.timeUs) + 1000 * timeoutMs
        : Number.POSITIVE_INFINITY
    const cause = causesByClass[reason >>> 24] ?? 'other'
    const reasonAt = memory.readInt32(addresses.my_wait_event_info)
    memory.writeInt32(reasonAt, reason)
    let result = 0
    while (result === 0) {
      const due = effects.perform(() => {
        signals.ringAlarm(id, env.timeUs)
        return signals.take(id)
      })
      for (const signal of due) exports.raise(signal)
      if (events & wakeEvents.latch && memory.readInt32(latch) !== 0) result = wakeEvents.latch
      else if (effects.perform(() => env.timeUs) >= untilUs) result = wakeEvents.timeout
      else this.#pause(latch, cause, () => Math.min(untilUs, signals.getAlarmUs(id)))
    }
    memory.writeInt32(reasonAt, 0)
    return result
  }

  #pause(latch: number, cause: Suspension['cause'], getWakeUs: () => number): void {
    const { effects, env, processes } = this.#system
    const isOwner = processes.currentId === firstProcessId
    if (cause === 'sleep' && (isOwner || this.#passedWaits >= maxSleepingWaits)) {
      effects.perform(() => {
        env.waitedUs += getWakeUs() - env.timeUs
      })
    } else if (this.#passedWaits < this.#finishedWaits) this.#passRepeatedWait()
    else this.#suspend(latch, cause, getWakeUs())
  }

  #passRepeatedWait(): void {
    const { memory, shared } = this.#system
    const { suspension, sharedMemory } = this.#resumed!
    const patch = suspension.earlierWaits[this.#passedWaits++]
    this.#hasWritten = this.hasWritten
    if (patch !== undefined) memory.applyPatch(patch)
    else {
      this.#assertRebuilt()
      memory.assume(suspension.sharedMemory)
      memory.restore(sharedMemory, [shared.usedRange])
    }
    this.#nextTransactionId = readNextTransactionId(memory)
  }

  #assertRebuilt(): void {
    const { memory, effects } = this.#system
    const { privateMemory, sharedMemory } = this.#resumed!.suspension
    const isRebuilt =
      !effects.isRepeating &&
      [privateMemory, sharedMemory].every((image) =>
        [...image].every(([index, chunk]) => memory.equals(index, chunk)),
      )
    if (!isRebuilt) throw new DivergedBackendError()
  }

  /** A request for a contended row can wait hundreds of times, so it keeps only the changes. */
  #listFinishedWaits(): readonly MemoryPatch[] {
    if (this.#resumed === null) return []
    const { suspension, sharedMemory } = this.#resumed
    return [...suspension.earlierWaits, createPatch(suspension.sharedMemory, sharedMemory)]
  }

  #suspend(latch: number, cause: Suspension['cause'], wakeUs: number): never {
    if (this.#checkpoint === null) throw new MissingCheckpointError()
    const { memory, effects, processes, shared } = this.#system
    this.#system.touchWritableRanges()
    throw new SuspendedError({
      checkpoint: this.#checkpoint,
      effects: effects.stop(),
      earlierWaits: this.#listFinishedWaits(),
      privateMemory: memory.save(processes.listPrivateRanges()),
      sharedMemory: memory.save([shared.usedRange]),
      latch,
      cause,
      wakeUs,
    })
  }
}
