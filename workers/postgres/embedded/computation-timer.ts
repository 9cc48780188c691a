/**
 * Lets a timeout cancel a statement that only computes, although computation does not advance the
 * clock. PostgreSQL resets a memory context a few times for each row and each expression, so the
 * number of resets is a measure of its work that repeats exactly.
 */
import { readTimeouts } from './backend-state.ts'
import type { OperatingSystem } from './operating-system.ts'
import { addresses } from './pglite-internals.ts'

/** A server makes this many in its fastest loops, so it would cancel the statement too. */
const resetsPerMs = 20_000

/** Measures one request. */
export class ComputationTimer {
  readonly #system: OperatingSystem
  #elapsedMs = 0

  constructor(system: OperatingSystem) {
    this.#system = system
  }

  /** Call this whenever the request begins or continues, because all backends share the counter. */
  startCountdown(): void {
    this.#system.memory.writeInt32(addresses.resetCountdown, resetsPerMs)
  }

  /** Handles the end of the countdown. PostgreSQL's own signal handler cancels the statement. */
  onCountdownEnded(): void {
    const { env, exports, memory, processes, signals } = this.#system
    const { statement, transaction } = readTimeouts(memory)
    const id = processes.currentId
    this.startCountdown()
    if (statement === 0 && transaction === 0) return
    const alarmUs = signals.getAlarmUs(id)
    const limitMs = Math.min(statement || transaction, transaction || statement)
    if (++this.#elapsedMs < limitMs || !Number.isFinite(alarmUs)) return
    // If the alarm belongs to an earlier statement, the handler sets the next one.
    env.waitedUs += Math.max(0, alarmUs - env.timeUs)
    signals.ringAlarm(id, env.timeUs)
    for (const signal of signals.take(id)) exports.raise(signal)
  }
}
