/** The steps of one request or timer in the order of execution, and the moves between them. */
import { resultOperand, StepPhase } from '../../model/protocol/step-recording.ts'
import { appendTo, countLeading } from '../../model/trace/collections.ts'
import type { Interference } from './find-interference.ts'
import type { RouteMembers } from './route-members.ts'
import { orderByTask } from './route-order.ts'
import { listRouteStops, type RouteStop } from './route-stops.ts'
import type { StepTree } from './step-tree.ts'

/** Iterations of a loop, or calls of an array's callback, that stepping skips. */
export interface StepFold {
  readonly kind: 'iterations' | 'calls'
  readonly count: number
  readonly first: number
  readonly last: number
}

export type StepMove = 'next' | 'back' | 'over' | 'out'

/** Fewer repetitions are not worth a fold. */
const minFoldedBlocks = 2

export class Route {
  readonly origin: number
  /** All steps, including folded ones and excluding those of interfering work. */
  readonly allSteps: readonly number[]
  /** The steps that are worth showing, in the order of execution. */
  readonly steps: readonly number[]
  readonly stops: readonly RouteStop[]
  readonly interferences: ReadonlyMap<number, Interference>
  /** The outermost folds, in order. Stepping from a step inside a fold visits all of its steps. */
  readonly folds: StepFold[] = []
  readonly #tree: StepTree
  readonly #members: RouteMembers
  /** All steps, including those of interfering work. */
  readonly #ascending: readonly number[]
  /** The order of stepping, and the position of each step in it. */
  #order: { readonly steps: number[]; readonly ranks: Int32Array } | undefined
  readonly #paths = new Map<string, number[]>()

  constructor(
    tree: StepTree,
    origin: number,
    members: RouteMembers,
    ordered: readonly number[],
    interferences: readonly Interference[],
  ) {
    this.#tree = tree
    this.#members = members
    this.origin = origin
    this.allSteps = ordered
    this.interferences = new Map(interferences.map((found) => [found.step, found]))
    this.stops = listRouteStops(tree, ordered, members, interferences)
    this.#ascending = [...ordered, ...this.interferences.keys()].sort((a, b) => a - b)
    this.#findFolds()
    this.steps = this.#condense(this.#ascending.filter((step) => !this.findFold(step)))
  }

  has(step: number): boolean {
    return this.#members.steps.has(step) || this.interferences.has(step)
  }

  findFold(step: number): StepFold | undefined {
    const fold = this.folds[countLeading(this.folds.length, (at) => this.folds[at]!.last < step)]
    return fold !== undefined && fold.first <= step ? fold : undefined
  }

  findStop(step: number): RouteStop | undefined {
    return this.stops.findLast((stop) =>
      stop.kind === 'code'
        ? stop.step <= step && step <= stop.steps.at(-1)!
        : stop.kind !== 'fault' && stop.step === step,
    )
  }

  /**
   * Returns the step that a move leads to, or undefined at an end of the route. It skips folds and
   * shared modules unless it starts in one.
   */
  move(from: number, move: StepMove): number | undefined {
    const { steps, causes } = this.#tree
    const list = this.#getPath(this.findFold(from) !== undefined, steps.site(from).isShared)
    const { ranks } = this.#order!
    const countUpTo = (rank: number): number =>
      countLeading(list.length, (at) => ranks[list[at]!]! <= rank)
    const findNext = (after: number, accepts: (step: number) => boolean): number | undefined => {
      let at = countUpTo(Math.max(ranks[from]!, ranks[after]!))
      while (at < list.length && !accepts(list[at]!)) at++
      return list[at]
    }
    if (move === 'next') return findNext(from, () => true)
    if (move === 'back') return list[countUpTo(ranks[from]! - 1) - 1]
    const frame = steps.frame(from)
    const isInFrame = (step: number): boolean => steps.frame(step) === frame
    const inFrame = move === 'over' ? findNext(from, isInFrame) : undefined
    if (inFrame !== undefined) return inFrame
    // The caller continues after this function's last step, also if it is in another service.
    const end = list.findLast(isInFrame) ?? from
    const outer = new Set<number>()
    for (let at = causes[frame]!; at >= 0; at = causes[steps.frame(at)]!) outer.add(steps.frame(at))
    return findNext(end, (step) => outer.has(steps.frame(step))) ?? findNext(end, () => true)
  }

  /** Returns the first step after a step, in the order of stepping, that is in no shared module. */
  leaveSharedModules(from: number): number | undefined {
    const list = this.#getPath(this.findFold(from) !== undefined, false)
    const { ranks } = this.#order!
    return list[countLeading(list.length, (at) => ranks[list[at]!]! <= ranks[from]!)]
  }

  #getPath(showsFolds: boolean, showsShared: boolean): number[] {
    const { steps } = this.#tree
    if (this.#order === undefined) {
      const ordered = orderByTask(this.#tree, this.#ascending, this.#members)
      const ranks = new Int32Array(steps.count).fill(-1)
      for (const [rank, step] of ordered.entries()) ranks[step] = rank
      this.#order = { steps: ordered, ranks }
    }
    const key = `${showsFolds} ${showsShared}`
    const isShown = (step: number): boolean =>
      (showsFolds || this.findFold(step) === undefined) &&
      (showsShared || !steps.site(step).isShared || this.interferences.has(step))
    if (!this.#paths.has(key))
      this.#paths.set(key, this.#condense(this.#order.steps.filter(isShown)))
    return this.#paths.get(key)!
  }

  #condense(list: readonly number[]): number[] {
    const { steps } = this.#tree
    // Returning the promise of a call that is still running would only interrupt that call's steps.
    const informative = list.filter(
      (step) =>
        steps.phase(step) !== StepPhase.finish ||
        steps.values(step).get(resultOperand) !== 'Promise' ||
        this.interferences.has(step),
    )
    // A statement is one stop if nothing in the list happens between its start and its finish.
    return informative.filter(
      (step, at) =>
        steps.phase(step) !== StepPhase.start || steps.finish(step) !== informative[at + 1],
    )
  }

  /** Keeps the first and the last repetition, and every one during which an event occurs. */
  #findFolds(): void {
    const tree = this.#tree
    const { steps, blocks, outerBlocks, causes } = tree
    const groups = new Map<string, number[]>()
    for (const block of this.allSteps) {
      if (blocks[block] !== block) continue
      const { id, owner } = steps.site(block)
      const cause = causes[steps.frame(block)]!
      if (tree.isIteration(block)) appendTo(groups, `${id} ${outerBlocks[block]}`, block)
      else if (cause >= 0 || owner.isArrayCallback) appendTo(groups, `${id} ${cause}`, block)
    }
    const folds: StepFold[] = []
    for (const group of groups.values()) {
      const kind = tree.isIteration(group[0]!) ? 'iterations' : 'calls'
      let count = 0
      for (let at = 1; at < group.length; at++) {
        const next = group[at + 1]
        if (next !== undefined && steps.row(next - 1) === steps.row(group[at]! - 1)) count++
        else {
          if (count >= minFoldedBlocks)
            folds.push({ kind, count, first: group[at - count]!, last: group[at]! - 1 })
          count = 0
        }
      }
    }
    for (const fold of folds.sort((a, b) => a.first - b.first))
      if (fold.first > (this.folds.at(-1)?.last ?? -1)) this.folds.push(fold)
  }
}
