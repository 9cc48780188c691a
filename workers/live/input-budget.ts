/** Enforces the limits on the size, the rate, and the number of the inputs of one live run. */
import { userInputLimits } from '../../app/model/protocol/input-limits.ts'
import { liveLimits } from '../../app/model/protocol/live-types.ts'

export interface Refusal {
  /** The status that an HTTP client gets. */
  readonly status: number
  readonly message: string
}

const { inputs, totalCharacters, inputsAtOnce, inputsPerSecond } = liveLimits

export const sizeRefusal: Refusal = {
  status: 413,
  message: `An input of a live run can have at most ${userInputLimits.characters} characters as JSON. Send a smaller one.`,
}
const rateRefusal: Refusal = {
  status: 429,
  message: `A live run accepts ${inputsPerSecond} inputs per second. Send them more slowly.`,
}
export const totalRefusal: Refusal = {
  status: 503,
  message: `The live run ended because it can record only ${inputs} inputs with ${totalCharacters} characters in all.`,
}

export class InputBudget {
  #lastClient = 0
  #count = 0
  #characters = 0
  #allowance: number = inputsAtOnce
  #refilledMs = performance.now()

  createClientId(): number {
    return ++this.#lastClient
  }

  /** Returns null if the input is accepted. */
  admit(characters: number, maxCharacters: number = userInputLimits.characters): Refusal | null {
    if (characters > maxCharacters) return sizeRefusal
    const nowMs = performance.now()
    this.#allowance = Math.min(
      inputsAtOnce,
      this.#allowance + ((nowMs - this.#refilledMs) * inputsPerSecond) / 1000,
    )
    this.#refilledMs = nowMs
    if (this.#allowance < 1) return rateRefusal
    this.#allowance--
    this.#characters += characters
    return ++this.#count <= inputs && this.#characters <= totalCharacters ? null : totalRefusal
  }
}
