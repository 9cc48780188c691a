/** Numbers the legs of an operation: first those that its response waits for, then the others. */
import type { ResolvedRoute } from '../../../../app/design/whiteboard/route-types.ts'
import type { BoardDesign } from '../model/design.ts'
import { detaches, type Leg, listLegs } from './list-legs.ts'
import type { OverviewGraph } from './overview-graph.ts'

export interface LegNumber {
  readonly position: number
  /** The alternatives of a fork have the same positions, with the letters `a` and `b`. */
  readonly branch: string
  /** Whether the operation responds without waiting for the leg. */
  readonly isAsync: boolean
}

/** A leg has two numbers if both the request and its asynchronous work use it. */
export type LegNumbers = ReadonlyMap<string, readonly LegNumber[]>

/** The legs that share a position. */
type Group = readonly (Omit<LegNumber, 'position'> & { readonly key: string })[]

const selectPhase = (groups: readonly Group[], isAsync: boolean): Group[] =>
  groups.filter(([first]) => first!.isAsync === isAsync)

/** Pairs the legs of two alternatives. The legs that both of them use follow without a letter. */
function mergeBranches(a: readonly Group[], b: readonly Group[]): Group[] {
  const isShared = ([first]: Group) =>
    [a, b].every((groups) => groups.flat().some(({ key }) => key === first!.key))
  const merged: Group[] = []
  for (const [letter, groups] of Object.entries({ a, b })) {
    for (const [index, group] of groups.filter((item) => !isShared(item)).entries()) {
      const lettered = group.map((item) => ({ ...item, branch: letter + item.branch }))
      merged[index] = [...(merged[index] ?? []), ...lettered]
    }
  }
  return [...merged, ...a.filter(isShared)]
}

export function numberLegs(
  design: BoardDesign,
  { sharedLegs }: OverviewGraph,
  routes: readonly ResolvedRoute[],
): LegNumbers {
  const follow = (route: ResolvedRoute, startsAsync: boolean): Group[] => {
    const legs = listLegs(design, route)
    const hops = legs.flatMap((leg) => leg.hops)
    const isAsyncAt = (index: number) => startsAsync || hops.slice(0, index).some(detaches)
    const toGroup = ({ key, role, firstIndex, hops: own, endsAtHop }: Leg): Group => {
      // The caller still waits for a broker or an outbox to accept the work. Users transfer a file
      // only once the response has given them its URL.
      const isAsync =
        isAsyncAt(firstIndex + own.length - (endsAtHop ? 1 : 0)) ||
        role === 'upload' ||
        route.step.kind === 'download'
      return [{ key: sharedLegs.get(key) ?? key, branch: '', isAsync }]
    }
    const groups = [
      ...legs.map(toGroup),
      ...route.calls.flatMap((call) => follow(call, isAsyncAt(hops.length))),
    ]
    for (const fork of hops.toReversed()) {
      if (!fork.branch) continue
      const rest = groups.splice(legs.findIndex((leg) => leg.hops.includes(fork)))
      const branch = follow(fork.branch, isAsyncAt(fork.index))
      for (const isAsync of [false, true])
        groups.push(...mergeBranches(selectPhase(rest, isAsync), selectPhase(branch, isAsync)))
    }
    return groups
  }
  const groups = routes.flatMap((route) => follow(route, false))
  const numbers = new Map<string, LegNumber[]>()
  let position = 0
  for (const group of [...selectPhase(groups, false), ...selectPhase(groups, true)]) {
    const added = group.filter(
      ({ key, isAsync }) => !numbers.get(key)?.some((number) => number.isAsync === isAsync),
    )
    if (added.length > 0) position++
    for (const { key, ...number } of added)
      numbers.set(key, [...(numbers.get(key) ?? []), { ...number, position }])
  }
  return numbers
}
