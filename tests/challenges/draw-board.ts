/** Draws on an empty board with the functions that the editor's controls call. */

import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import type { SystemPart } from '../../app/design/challenge/edit-system.ts'
import { findStore, getOwn, listShardKeys } from '../../app/design/whiteboard/board-lookup.ts'
import type { Board } from '../../app/design/whiteboard/board-types.ts'
import {
  editMachines,
  findFreeName,
  renameMachine,
  setBoardValue,
} from '../../app/design/whiteboard/edit-machines.ts'
import { changeHop } from '../../app/design/whiteboard/edit-routes.ts'
import { createEmptyBoard } from '../../app/design/whiteboard/empty-board.ts'
import { getKit, getStartingBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { Kit, KitItem } from '../../app/design/whiteboard/kit-types.ts'
import { listDecisions, partKinds } from '../../app/design/whiteboard/part-catalog.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import {
  listIndexes,
  removeTarget,
  setIndex,
  setShards,
} from '../../renderer/screens/whiteboard/model/board-edits.ts'
import { analyzeBoard, type BoardDesign } from '../../renderer/screens/whiteboard/model/design.ts'
import { listSystemParts } from '../../renderer/screens/whiteboard/model/design-graph.ts'
import {
  type Item,
  listDestinations,
  placeItem,
  placeMissingItems,
} from '../../renderer/screens/whiteboard/model/place-items.ts'
import { type Held, planDrop } from '../../renderer/screens/whiteboard/model/plan-drop.ts'
import {
  type Drop,
  type Target,
  toMachinePlace,
} from '../../renderer/screens/whiteboard/model/targets.ts'

export class Sketch {
  board: Board
  /** The explanation of the last drop, if it had one. */
  notice: string | undefined
  readonly #kit: Kit
  readonly #stage: number

  constructor(challenge: Challenge, stage: number) {
    this.board = createEmptyBoard(getStartingBoard(challenge))
    this.#kit = getKit(challenge)
    this.#stage = stage
  }

  get design(): BoardDesign {
    return analyzeBoard(this.#kit, this.board, this.#stage)
  }

  /** Returns what the drop created or moved. Throws if it is refused. */
  drop(held: Held, target: Target = { type: 'board' }): Target {
    const plan = planDrop(this.design, held, target)
    if ('refusal' in plan) throw new Error(plan.refusal)
    this.board = plan.board
    this.notice = plan.notice
    return plan.place
  }

  add(kind: 'service' | 'database' | 'cache' | 'objectStore', name: string, on?: Target): void {
    const place = this.drop(
      kind === 'cache' ? { type: 'part', kind } : { type: 'machine', kind },
      on,
    )
    if (place.type === 'machine') this.board = renameMachine(this.board, place.machine, name)
  }

  assign(operation: string, service: string): void {
    this.drop(
      { type: 'operation', kind: 'operation', operation },
      toMachinePlace('service', service),
    )
  }

  store(table: string, machine: SystemPart): void {
    this.drop({ type: 'table', kind: 'table', table }, { type: 'machine', machine })
  }
}

/** Draws a board again from nothing. `findService` can move operations away from the entry. */
export function redrawBoard(
  challenge: Challenge,
  stage: number,
  model: Board,
  findService: (operation: string) => string = () => model.system.entry,
): Sketch {
  const sketch = new Sketch(challenge, stage)
  for (const [name, { database }] of Object.entries(model.system.services)) {
    sketch.add('service', name)
    if (database) sketch.add('database', database, toMachinePlace('service', name))
  }
  for (const { name, stage: first } of getKit(challenge).operations)
    if (first <= stage) sketch.assign(name, findService(name))
  for (const [table, { at }] of Object.entries(model.tables)) {
    const machine = findStore(model.system, at)!
    if (machine.kind !== 'database') sketch.add(machine.kind, machine.name)
    sketch.store(table, machine)
    for (const { kind, columns } of listIndexes(model, table))
      sketch.board = setIndex(sketch.board, table, columns, kind)
  }
  for (const [name, option] of Object.entries(model.choices))
    sketch.board = setBoardValue(sketch.board, ['choices', name], option)
  addParts(sketch, model)
  copySettings(sketch, model)
  return sketch
}

function addParts(sketch: Sketch, { routes }: Board): void {
  for (const [route, hops] of Object.entries(routes)) {
    for (const [index, { part, ...decisions }] of hops.entries()) {
      sketch.drop({ type: 'part', kind: part }, { type: 'slot', route, index })
      const { log } = sketch.board.routes[route]![index]!
      if (log)
        sketch.board = renameMachine(sketch.board, { kind: 'log', name: log }, decisions.log!)
      sketch.board = changeHop(sketch.board, { route, index }, decisions)
    }
  }
}

/** Sets only the fields that the form of each machine has. */
function copySettings(sketch: Sketch, { system, shardKeys }: Board): void {
  const copy = (path: string[], settings: object, keys: string[]) => {
    const values = settings as Record<string, unknown>
    sketch.board = editMachines(
      sketch.board,
      keys.map((key) => [[...path, key], values[key]]),
    )
  }
  const fields = {
    services: ['replicas', 'size', 'zones'],
    databases: ['zone', 'standby', 'readReplicas'],
    caches: ['zone', 'size', 'shards', 'standby'],
    logs: ['partitions'],
  }
  for (const [group, keys] of Object.entries(fields)) {
    for (const [name, settings] of Object.entries<object>(system[group as 'services'] ?? {}))
      copy([group, name], settings, keys)
  }
  if (system.broker) copy(['broker'], system.broker, ['zone', 'zones'])
  for (const [service, key] of Object.entries(shardKeys))
    sketch.board = setShards(sketch.board, service, getOwn(system.services, service)!.shards!, key)
}

type Choose = <Value>(values: readonly Value[]) => Value
type Gesture = (design: BoardDesign, choose: Choose) => Board | Drop | null

const listItems = ({ kit }: BoardDesign): Item[] => [
  ...kit.operations.map(({ name }) => ({ type: 'operation', operation: name }) as const),
  ...kit.tables.map(({ name }) => ({ type: 'table', table: name }) as const),
]

function chooseTarget(design: BoardDesign, choose: Choose): Target {
  const groups: Target[][] = [
    [{ type: 'board' }],
    listItems(design),
    listSystemParts(design).map((machine) => ({ type: 'machine', machine })),
    design.routes.map(({ id }) => ({ type: 'slot', route: id, index: 0 })),
    Object.entries(design.board.routes).flatMap(([route, hops]) =>
      hops.map((_, index) => ({ type: 'hop', route, index }) as const),
    ),
  ]
  return choose(choose(groups.filter((group) => group.length > 0)))
}

const dropAnything: Gesture = (design, choose) => {
  const held = choose<Held>([
    { type: 'machine', kind: choose(['service', 'database', 'objectStore'] as const) },
    { type: 'part', kind: choose(partKinds) },
    { type: 'part', kind: choose(['cache', 'replica', 'queue'] as const) },
    { type: 'note', kind: choose(['note', 'box', 'arrow'] as const) },
    { type: 'operation', kind: 'operation', operation: choose(design.kit.operations).name },
    { type: 'table', kind: 'table', table: choose(design.kit.tables).name },
  ])
  return planDrop(design, held, choose([{ type: 'board' }, chooseTarget(design, choose)]))
}

const chooseDestination: Gesture = (design, choose) => {
  const item = choose(listItems(design))
  return placeItem(design, item, choose(listDestinations(design, item)).machine)
}

const removeAnything: Gesture = (design, choose) =>
  removeTarget(design, chooseTarget(design, choose))

const editMachine: Gesture = (design, choose) => {
  const { kit, board, system } = design
  const machine = choose(listSystemParts(design))
  if (machine === undefined) return null
  const keys = listShardKeys(kit, board, machine.name)
  if (machine.kind === 'service' && keys.length > 0 && choose([true, false]))
    return setShards(board, machine.name, choose([1, 2]), choose([undefined, ...keys]))
  const renamed = renameMachine(board, machine, findFreeName(system, 'constructor'))
  return choose([renamed, placeMissingItems(design, machine)])
}

const decide: Gesture = ({ kit, board, problems }, choose) => {
  const place = choose(problems.filter(({ isBlank }) => isBlank))?.place
  if (place?.type === 'choice') {
    const { options } = kit.choices.find(({ name }) => name === place.choice)!
    return setBoardValue(board, ['choices', place.choice], choose(options).name)
  }
  if (place?.type !== 'hop') return null
  const hop = board.routes[place.route]![place.index]!
  const decision = choose(listDecisions(kit, board, place.route, hop))
  const value = decision.type === 'number' ? decision.min : choose(decision.options)
  return changeHop(board, place, { [decision.name]: value })
}

const gestures = [
  dropAnything,
  dropAnything,
  chooseDestination,
  removeAnything,
  editMachine,
  decide,
]

/** Returns every board that some random sessions pass through, starting with the empty one. */
export function sampleSketches(challenge: Challenge, stage: number, sessions: number): Board[] {
  return Array.from({ length: sessions }, (_, index) => new SeededRandom(stage, index)).flatMap(
    (random) => {
      const choose: Choose = (values) => values[random.below(values.length)]!
      const sketch = new Sketch(challenge, stage)
      const boards = new Set([sketch.board])
      for (let step = 0; step < 40; step++) {
        const result = choose(gestures)(sketch.design, choose)
        if (result === null || 'refusal' in result) continue
        sketch.board = 'board' in result ? result.board : result
        boards.add(sketch.board)
      }
      return [...boards]
    },
  )
}

/** Returns whether an operation or a table of a stage has no place, without asking the resolver. */
export function isPartial(kit: Kit, board: Board, stage: number): boolean {
  const lacks = (items: readonly KitItem[], placed: object = {}) =>
    items.some((item) => item.stage <= stage && !Object.hasOwn(placed, item.name))
  return lacks(kit.operations, board.operations) || lacks(kit.tables, board.tables)
}

/** Returns the empty board and other partial boards, spread over some random sessions. */
export function samplePartialBoards(challenge: Challenge, stage: number, count: number): Board[] {
  const boards = sampleSketches(challenge, stage, 3).filter((board) =>
    isPartial(getKit(challenge), board, stage),
  )
  return Array.from({ length: count }, (_, i) => boards[Math.floor((i * boards.length) / count)]!)
}
