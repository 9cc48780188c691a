/**
 * Compares what outside clients receive with what they received live. A recorded client cannot
 * react, so after a different answer, its inputs no longer describe a real client.
 */
import type { LiveResult } from '../../../model/protocol/live-types.ts'

export type AnswerPlace = NonNullable<LiveResult['divergence']>

/** Extends an FNV-1a hash. */
export function extendHash(hash: number, text: string): number {
  let next = hash ^ 0x811c9dc5
  for (let index = 0; index < text.length; index++)
    next = Math.imul(next ^ text.charCodeAt(index), 0x01000193)
  return next >>> 0
}

export class AnswerLog {
  readonly #answers = new Map<number, { hash: number; place: AnswerPlace }>()

  set(input: number, hash: number, place: AnswerPlace): void {
    this.#answers.set(input, { hash, place })
  }

  listHashes(inputCount: number): number[] {
    return Array.from({ length: inputCount }, (_, input) => this.#answers.get(input)?.hash ?? 0)
  }

  findDivergence(recorded: readonly number[]): AnswerPlace | undefined {
    const places = [...this.#answers].flatMap(([input, { hash, place }]) =>
      hash === (recorded[input] ?? 0) ? [] : place,
    )
    return places.sort((a, b) => a.atMs - b.atMs)[0]
  }
}
