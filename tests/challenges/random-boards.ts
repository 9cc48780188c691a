/** Builds boards by applying random edits, as a learner could, to the reference boards. */

import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import { listShardKeys } from '../../app/design/whiteboard/board-lookup.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import {
  addMachine,
  findFreeName,
  placeTable,
  removeMachine,
  setBoardValue,
} from '../../app/design/whiteboard/edit-machines.ts'
import { addHop, changeHop, removeHop } from '../../app/design/whiteboard/edit-routes.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { Kit } from '../../app/design/whiteboard/kit-types.ts'
import { listDecisions, partCatalog, partKinds } from '../../app/design/whiteboard/part-catalog.ts'
import { resolveBoard } from '../../app/design/whiteboard/resolve-board.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'

type Choose = <Item>(items: readonly Item[]) => Item
type Edit = (kit: Kit, board: Board, choose: Choose) => Board

const dropPart: Edit = (kit, board, choose) => {
  const { id: route, step } = choose(resolveBoard(kit, board, 1).routes)
  const slot = { route, index: choose([...Array((board.routes[route]?.length ?? 0) + 1).keys()]) }
  const fitting = partKinds.filter((part) => partCatalog[part].accepts.includes(step.kind))
  let result = addHop(kit, board, slot, choose([...fitting, choose(partKinds)]))
  // An earlier decision can change the later ones.
  for (const position of [0, 1, 2, 3]) {
    const decision = listDecisions(kit, result, route, result.routes[route]![slot.index]!)[position]
    if (decision === undefined) break
    const values = decision.type === 'number' ? [decision.min, decision.max] : decision.options
    result = changeHop(result, slot, { [decision.name]: choose(values) })
  }
  return result
}

const moveTables: Edit = (kit, board, choose) => {
  const services = Object.keys(board.system.services)
  const name = choose([...services, findFreeName(board.system, 'store')])
  const machine = { kind: 'service', name } as const
  const moved = choose(kit.steps).tables.reduce(
    (result, table) => placeTable(result, table, machine),
    addMachine(board, machine),
  )
  const keyed = setBoardValue(moved, ['shardKeys', name], choose(listShardKeys(kit, moved, name)))
  return setBoardValue(keyed, ['system', 'services', name, 'shards'], choose([undefined, 2]))
}

const addIndex: Edit = (kit, board, choose) => {
  const { name, columns } = choose(kit.tables.filter((table) => board.tables[table.name]))
  const index = choose([[0], [0, 1]]).map(() => choose([...Object.keys(columns), 'unknown']))
  return setBoardValue(board, ['tables', name, choose(['unique', 'indexes'])], [index])
}

const changeChoices: Edit = (kit, board, choose) => {
  const choices = kit.choices.map(({ name, options }) => [name, choose(options).name])
  return { ...board, choices: Object.fromEntries(choices) }
}

const removePart: Edit = (kit, board, choose) => {
  const route = choose(Object.keys(board.routes))
  return route === undefined ? board : removeHop(kit, board, { route, index: 0 })
}

const removeService: Edit = (_kit, board, choose) =>
  removeMachine(board, { kind: 'service', name: choose(Object.keys(board.system.services)) })

const otherEdits = [moveTables, moveTables, addIndex, changeChoices, removePart, removeService]

/** An edit that makes the board meaningless is undone, except the last of every second board. */
export function sampleBoards(
  challenge: Challenge,
  count: number,
  seed = 1,
  start?: Board,
): Board[] {
  const kit = getKit(challenge)
  return Array.from({ length: count }, (_, index) => {
    const random = new SeededRandom(seed, index)
    const choose: Choose = (items) => items[random.below(items.length)]!
    const edit = (board: Board) =>
      choose([dropPart, dropPart, choose(otherEdits)])(kit, board, choose)
    let board = start ?? getReferenceBoard(challenge, choose([1, 2, 3, 4]))
    for (let step = 0; step < 20; step++) {
      const edited = edit(board)
      if (resolveBoard(kit, edited, 1).problems.length === 0) board = edited
    }
    return index % 2 === 0 ? board : edit(board)
  })
}
