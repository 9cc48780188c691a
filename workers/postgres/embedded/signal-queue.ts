/** The signals that processes have not handled yet, and their timers. */
import { signalNumbers } from './pglite-internals.ts'

export interface SignalQueueState {
  readonly pending: readonly (readonly [id: number, signals: readonly number[]])[]
  readonly alarmsUs: readonly (readonly [id: number, dueUs: number])[]
}

const noSignals: readonly number[] = []

export class SignalQueue {
  #pending = new Map<number, readonly number[]>()
  #alarmsUs = new Map<number, number>()

  get state(): SignalQueueState {
    return { pending: [...this.#pending], alarmsUs: [...this.#alarmsUs] }
  }

  set state({ pending, alarmsUs }: SignalQueueState) {
    this.#pending = new Map(pending)
    this.#alarmsUs = new Map(alarmsUs)
  }

  /** As in Unix, a signal that is already pending is not queued again. */
  send(id: number, signal: number): void {
    const signals = this.#pending.get(id) ?? noSignals
    if (!signals.includes(signal)) this.#pending.set(id, [...signals, signal])
  }

  setAlarm(id: number, dueUs: number | null): void {
    if (dueUs === null) this.#alarmsUs.delete(id)
    else this.#alarmsUs.set(id, dueUs)
  }

  getAlarmUs(id: number): number {
    return this.#alarmsUs.get(id) ?? Number.POSITIVE_INFINITY
  }

  /** Turns the timer of a process into a signal if it has expired. */
  ringAlarm(id: number, nowUs: number): void {
    if (this.getAlarmUs(id) > nowUs) return
    this.#alarmsUs.delete(id)
    this.send(id, signalNumbers.SIGALRM)
  }

  take(id: number): readonly number[] {
    const signals = this.#pending.get(id) ?? noSignals
    this.#pending.delete(id)
    return signals
  }

  listSignaled(): Iterable<number> {
    return this.#pending.keys()
  }

  forget(id: number): void {
    this.#pending.delete(id)
    this.#alarmsUs.delete(id)
  }
}
