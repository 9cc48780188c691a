/**
 * Delays the messages about an unfinished run. Drawing a partial run can take more CPU time than
 * the run itself, so a short run is drawn only once, and a longer one at intervals.
 */
import type { RunUpdateMessage } from './subscribe-to-run-updates.ts'

const firstDelayMs = 1_000
const intervalMs = 500

export class UpdateThrottle {
  readonly #deliver: (messages: RunUpdateMessage[]) => void
  #held: RunUpdateMessage[] = []
  #timer: ReturnType<typeof setTimeout> | undefined
  #isHolding = false

  constructor(deliver: (messages: RunUpdateMessage[]) => void) {
    this.#deliver = deliver
  }

  /** Holds the messages of a run that has just been requested. */
  begin(): void {
    this.reset()
    this.#isHolding = true
    this.#timer = setTimeout(() => this.#release(), firstDelayMs)
  }

  /** Discards the held messages, and passes on any further ones at once. */
  reset(): void {
    clearTimeout(this.#timer)
    this.#held = []
    this.#isHolding = false
  }

  /** `run` is the ID of the requested run, or null if it is not known yet. */
  add(message: RunUpdateMessage, run: number | null): void {
    this.#held.push(message)
    if (this.#isHolding && !(message.type === 'done' && (run ?? message.run) === message.run))
      return
    this.#deliver(this.#held.splice(0))
  }

  #release(): void {
    if (this.#held.length > 0) this.#deliver(this.#held.splice(0))
    this.#timer = setTimeout(() => this.#release(), intervalMs)
  }
}
