/** Enforces the limits on the size, the rate, and the number of the inputs of one live run. */
import { userInputLimits } from '../../app/model/protocol/input-limits.ts'
import { liveLimits, type UntimedInput } from '../../app/model/protocol/live-types.ts'

export interface Refusal {
  /** The status that an HTTP client gets. */
  readonly status: number
  readonly message: string
}

const { inputs, sqlCharacters, inputsAtOnce, inputsPerSecond } = liveLimits
/** The lab process adds the time to an input. */
const timeCharacters = 20

export const sizeRefusal: Refusal = {
  status: 413,
  message: `An input of a live run can have at most ${userInputLimits.characters} characters as JSON. Send a smaller one.`,
}
export const sqlSizeRefusal: Refusal = {
  status: 413,
  message:
    'A SQL script, or a statement with its parameters, is too large. A live run accepts 1 MB at a time. Send it in parts.',
}
const rateRefusal: Refusal = {
  status: 429,
  message: `A live run accepts ${inputsPerSecond} inputs per second. Send them more slowly.`,
}

function findSizeRefusal(input: UntimedInput, characters: number): Refusal | null {
  // Kafka's own limit on the size of a batch applies instead.
  if ('kafkaRequest' in input) return null
  if (input.kind === 'data' && input.sql !== undefined)
    return characters > sqlCharacters ? sqlSizeRefusal : null
  return characters > userInputLimits.characters ? sizeRefusal : null
}

export class InputBudget {
  /** The refusal that ends the run. */
  readonly totalRefusal: Refusal
  readonly #totalCharacters: number
  #lastClient = 0
  #count = 0
  #characters = 0
  #allowance: number = inputsAtOnce
  #refilledMs = performance.now()

  constructor(totalCharacters: number = liveLimits.totalCharacters) {
    this.#totalCharacters = totalCharacters
    this.totalRefusal = {
      status: 503,
      message: `The live run ended because it can record only ${inputs} inputs with ${totalCharacters} characters in all.`,
    }
  }

  createClientId(): number {
    return ++this.#lastClient
  }

  /** Returns null if the input is accepted. */
  admit(input: UntimedInput): Refusal | null {
    const characters = JSON.stringify(input).length + timeCharacters
    const refusal = findSizeRefusal(input, characters)
    if (refusal !== null) return refusal
    const nowMs = performance.now()
    this.#allowance = Math.min(
      inputsAtOnce,
      this.#allowance + ((nowMs - this.#refilledMs) * inputsPerSecond) / 1000,
    )
    this.#refilledMs = nowMs
    if (this.#allowance < 1) return rateRefusal
    this.#allowance--
    this.#characters += characters
    const fits = ++this.#count <= inputs && this.#characters <= this.#totalCharacters
    return fits ? null : this.totalRefusal
  }
}
