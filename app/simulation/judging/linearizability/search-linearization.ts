/**
 * Searches for a sequential order of one object's operations. This is the depth-first search of
 * Wing and Gong with Lowe's cache of visited configurations. An operation with an unknown outcome
 * is optional, so a configuration is also skipped if an equal one used a subset of them.
 */
import type { HistoryOperation, SequentialModel } from '../../../model/sdk/orrery.d.ts'
import { encodeState } from './encode-state.ts'

export interface IndexedOperation extends HistoryOperation {
  /** The position in the caller's array. */
  readonly index: number
}

/** The number of calls to the model that remain. The searches of all keys share it. */
export interface StepBudget {
  remaining: number
}

export type SearchResult =
  | { readonly linearizable: true | undefined }
  | {
      readonly linearizable: false
      readonly index: number
      readonly placed: number[]
      readonly state: unknown
    }

/** A valid order of some of the operations. */
interface Configuration {
  /** No completed operation at or after this position has been placed. */
  readonly next: number
  /** The positions before `next` that have not been placed, in ascending order. */
  readonly skipped: readonly number[]
  /** One bit for each operation with an unknown outcome that has been placed. */
  readonly usedUnknown: bigint
  readonly state: unknown
  readonly encodedState: string
  readonly previous: Configuration | null
  /** The index of the operation that was placed last. */
  readonly lastIndex: number
}

class LinearizationSearch {
  readonly #model: SequentialModel
  readonly #budget: StepBudget
  readonly #completed: readonly IndexedOperation[]
  readonly #unknown: readonly IndexedOperation[]
  /** For each position, the position of the operation that ends first among it and later ones. */
  readonly #firstToEnd: number[]
  readonly #visited = new Map<string, bigint[]>()

  constructor(operations: readonly IndexedOperation[], model: SequentialModel, budget: StepBudget) {
    this.#model = model
    this.#budget = budget
    const sorted = [...operations].sort((a, b) => a.startMs - b.startMs)
    this.#completed = sorted.filter(({ endMs }) => endMs !== undefined)
    this.#unknown = sorted.filter(({ endMs }) => endMs === undefined)
    this.#firstToEnd = this.#completed.map((_, position) => position)
    for (let position = this.#completed.length - 2; position >= 0; position--) {
      const later = this.#firstToEnd[position + 1]!
      if (this.#getEndMs(later) < this.#getEndMs(position)) this.#firstToEnd[position] = later
    }
  }

  run(): SearchResult {
    const { initial } = this.#model
    const start = { next: 0, skipped: [], usedUnknown: 0n, previous: null, lastIndex: -1 }
    const stack: Configuration[] = [
      { ...start, state: initial, encodedState: encodeState(initial) },
    ]
    let furthest = { configuration: stack[0]!, due: -1 }
    for (let current = stack.pop(); current !== undefined; current = stack.pop()) {
      const due = this.#findDueOperation(current)
      if (due === undefined) return { linearizable: true }
      if (this.#budget.remaining <= 0) return { linearizable: undefined }
      if (furthest.due === -1 || this.#getEndMs(due) > this.#getEndMs(furthest.due))
        furthest = { configuration: current, due }
      // Marking all siblings now lets them rule out the longer ways to reach the same states.
      for (const successor of this.#listSuccessors(current, this.#getEndMs(due)).reverse())
        if (this.#markVisited(successor)) stack.push(successor)
    }
    const { configuration, due } = furthest
    const { index } = this.#completed[due]!
    const placed = listPlacedOperations(configuration)
    return { linearizable: false, index, placed, state: configuration.state }
  }

  #getEndMs(position: number): number {
    return this.#completed[position]!.endMs!
  }

  /** Returns the position of the unplaced operation that ends first. */
  #findDueOperation({ next, skipped }: Configuration): number | undefined {
    let due = this.#firstToEnd[next]
    for (const position of skipped)
      if (due === undefined || this.#getEndMs(position) < this.#getEndMs(due)) due = position
    return due
  }

  /** Returns false if a configuration with at least the same options has been visited. */
  #markVisited({ next, skipped, encodedState, usedUnknown }: Configuration): boolean {
    const key = `${next} ${skipped.join()} ${encodedState}`
    const seen = this.#visited.get(key) ?? []
    if (seen.some((used) => (used & usedUnknown) === used)) return false
    const incomparable = seen.filter((used) => (used & usedUnknown) !== usedUnknown)
    this.#visited.set(key, [...incomparable, usedUnknown])
    return true
  }

  /** An operation can be placed next if it starts no later than every unplaced operation ends. */
  #listSuccessors(current: Configuration, deadlineMs: number): Configuration[] {
    const { next, skipped, usedUnknown } = current
    const successors: Configuration[] = []
    const tryToPlace = (
      operation: IndexedOperation,
      getChanges: () => Partial<Configuration>,
    ): void => {
      const { valid, state } = this.#applyOperation(current, operation)
      if (!valid) return
      const history = { previous: current, lastIndex: operation.index }
      const encodedState = encodeState(state)
      successors.push({ ...current, ...getChanges(), ...history, state, encodedState })
    }
    for (const position of skipped) {
      tryToPlace(this.#completed[position]!, () => ({
        skipped: skipped.filter((other) => other !== position),
      }))
    }
    const passed = [...skipped]
    for (let position = next; position < this.#completed.length; position++) {
      const operation = this.#completed[position]!
      if (operation.startMs > deadlineMs) break
      tryToPlace(operation, () => ({ next: position + 1, skipped: [...passed] }))
      passed.push(position)
    }
    for (const [position, operation] of this.#unknown.entries()) {
      if (operation.startMs > deadlineMs) break
      const used = usedUnknown | (1n << BigInt(position))
      if (used !== usedUnknown) tryToPlace(operation, () => ({ usedUnknown: used }))
    }
    if (encodeState(current.state) !== current.encodedState) {
      throw new TypeError(
        'checkLinearizability: model.step modified its state argument. Return a copy instead.',
      )
    }
    return successors
  }

  #applyOperation({ state }: Configuration, { input, output, endMs }: IndexedOperation) {
    this.#budget.remaining--
    const result = this.#model.step(state, input, endMs === undefined ? undefined : output)
    if (typeof result?.valid !== 'boolean') {
      throw new TypeError(
        'checkLinearizability: model.step must return { valid, state }, where valid is a boolean.',
      )
    }
    return result
  }
}

function listPlacedOperations(configuration: Configuration): number[] {
  const indexes: number[] = []
  for (let at = configuration; at.previous !== null; at = at.previous) indexes.push(at.lastIndex)
  return indexes.reverse()
}

export function searchLinearization(
  operations: readonly IndexedOperation[],
  model: SequentialModel,
  budget: StepBudget,
): SearchResult {
  return new LinearizationSearch(operations, model, budget).run()
}
