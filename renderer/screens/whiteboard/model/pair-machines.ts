/** Finds the machines of two boards that correspond to each other. */
import type { SystemPart } from '../../../../app/design/challenge/edit-system.ts'
import { findHandler, findStore } from '../../../../app/design/whiteboard/board-lookup.ts'
import { usesMachine } from '../../../../app/design/whiteboard/edit-machines.ts'
import { type BoardDesign, isSameData } from './design.ts'
import { getBoxKey, isSameBox, listSystemParts, toService } from './design-graph.ts'

/** A machine that only one of the boards has is paired with undefined. */
export type MachinePair = readonly [SystemPart | undefined, SystemPart | undefined]

function listRoles({ kit, board, system }: BoardDesign, machine: SystemPart): string[] {
  const isService = (name?: string) => name !== undefined && isSameBox(toService(name), machine)
  const operations = kit.operations.filter(({ name }) => isService(findHandler(board, name)))
  const tables = Object.entries(board.tables).filter(
    ([, { at }]) => isService(at) || isSameBox(machine, findStore(system, at) ?? undefined),
  )
  const routes = Object.entries(board.routes).filter(([, hops]) =>
    hops.some((hop) => usesMachine(hop, machine)),
  )
  return [
    ...(isService(system.entry) ? ['entry'] : []),
    ...operations.map(({ name }) => `operation/${name}`),
    ...Object.entries(board.steps ?? {}).flatMap(([step, id]) =>
      isService(id) ? `step/${step}` : [],
    ),
    ...tables.map(([name]) => `table/${name}`),
    ...routes.map(([id]) => `route/${id}`),
  ]
}

function hasSamePosition(a: BoardDesign, x: SystemPart, b: BoardDesign, y: SystemPart): boolean {
  const before = a.board.drawing?.positions?.[getBoxKey(x)]
  return before !== undefined && isSameData(before, b.board.drawing?.positions?.[getBoxKey(y)])
}

/** Returns false if `y`, in a later version of a board, has only taken over some work of `x`. */
export function isSameMachine(
  a: BoardDesign,
  x: SystemPart,
  b: BoardDesign,
  y: SystemPart,
): boolean {
  const hasSameWork = isSameData(listRoles(a, x).sort(), listRoles(b, y).sort())
  return x.name === y.name || hasSamePosition(a, x, b, y) || hasSameWork
}

/**
 * Pairs the machines that share the most work. In two `versions` of one board, a machine that has
 * kept its ID or its position is the same machine, whatever work it does.
 */
export function pairMachines(a: BoardDesign, b: BoardDesign, relation?: 'versions'): MachinePair[] {
  const [first, second] = [listSystemParts(a), listSystemParts(b)]
  const rate = (x: SystemPart, y: SystemPart): number => {
    if (x.kind !== y.kind) return 0
    if (relation && x.name === y.name) return 2000
    if (relation && hasSamePosition(a, x, b, y)) return 1000
    const roles = listRoles(b, y)
    const shared = listRoles(a, x).filter((role) => roles.includes(role))
    return shared.length + (x.name === y.name ? 0.5 : 0)
  }
  const candidates = first
    .flatMap((x) => second.map((y) => ({ x, y, score: rate(x, y) })))
    .filter(({ score }) => score > 0)
    .sort((p, q) => q.score - p.score)
  const partners = new Map<SystemPart, SystemPart>()
  const isTaken = (y: SystemPart) => [...partners.values()].includes(y)
  for (const { x, y } of candidates) if (!partners.has(x) && !isTaken(y)) partners.set(x, y)
  return [
    ...first.map((x): MachinePair => [x, partners.get(x)]),
    ...second.filter((y) => !isTaken(y)).map((y): MachinePair => [undefined, y]),
  ]
}
