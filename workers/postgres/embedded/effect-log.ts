/**
 * Records what a backend does outside its memory, so that its request can be repeated without
 * doing it again.
 */
import type { TrackedMemory } from './tracked-memory.ts'

/** The address and the length of bytes that an effect writes. */
export type EffectOutput = readonly [address: number, length: number]

export interface RecordedEffect {
  readonly result: unknown
  readonly outputs: readonly (readonly [address: number, bytes: Uint8Array])[]
}

const noOutputs: RecordedEffect['outputs'] = []

export class EffectLog {
  readonly #memory: TrackedMemory
  #effects: RecordedEffect[] | null = null
  #position = 0

  constructor(memory: TrackedMemory) {
    this.#memory = memory
  }

  get isActive(): boolean {
    return this.#effects !== null
  }

  /** Whether recorded effects remain to be repeated. */
  get isRepeating(): boolean {
    return this.#effects !== null && this.#position < this.#effects.length
  }

  /** Repeats these effects, and records the ones that follow them. */
  start(effects: readonly RecordedEffect[]): void {
    this.#effects = [...effects]
    this.#position = 0
  }

  /** Returns all effects since the start of the request. */
  stop(): readonly RecordedEffect[] {
    const effects = this.#effects ?? []
    this.#effects = null
    return effects
  }

  /** Performs an effect, unless it is recorded. The effect must not call into PostgreSQL. */
  perform<T>(effect: () => T, listOutputs?: () => readonly EffectOutput[]): T {
    const effects = this.#effects
    if (effects === null) return effect()
    const recorded = effects[this.#position++]
    if (recorded !== undefined) {
      for (const [address, bytes] of recorded.outputs) this.#memory.bytes.set(bytes, address)
      return recorded.result as T
    }
    const result = effect()
    const outputs = listOutputs?.().map(([address, length]) => {
      const bytes = new Uint8Array(this.#memory.bytes.subarray(address, address + length))
      return [address, bytes] as const
    })
    effects.push({ result, outputs: outputs ?? noOutputs })
    return result
  }
}
