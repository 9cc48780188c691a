/** Tests the overview of the whiteboard with the shipped kits. */
import { expect, test } from 'vitest'
import { drawingLimits } from '../../app/design/whiteboard/board-drawing.ts'
import type { Point } from '../../app/design/whiteboard/board-types.ts'
import { renameMachine } from '../../app/design/whiteboard/edit-machines.ts'
import { createEmptyBoard } from '../../app/design/whiteboard/empty-board.ts'
import { generateDesign } from '../../app/design/whiteboard/generate-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import type { BoardChanges } from '../../app/design/whiteboard/named-board-types.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import { removeTarget } from '../../renderer/screens/whiteboard/model/board-edits.ts'
import { analyzeBoard } from '../../renderer/screens/whiteboard/model/design.ts'
import { findBox } from '../../renderer/screens/whiteboard/model/design-graph.ts'
import { planDrop } from '../../renderer/screens/whiteboard/model/plan-drop.ts'
import { getTargetKey } from '../../renderer/screens/whiteboard/model/targets.ts'
import {
  applyPositions,
  arrangeBoxes,
} from '../../renderer/screens/whiteboard/overview/arrange-boxes.ts'
import {
  describeLeg,
  listSlots,
  readLeg,
} from '../../renderer/screens/whiteboard/overview/describe-legs.ts'
import { listSegments, overlaps } from '../../renderer/screens/whiteboard/overview/geometry.ts'
import { getOverviewKey } from '../../renderer/screens/whiteboard/overview/list-legs.ts'
import { numberLegs } from '../../renderer/screens/whiteboard/overview/number-legs.ts'
import {
  buildOverviewGraph,
  listFreeArrows,
  type OverviewGraph,
} from '../../renderer/screens/whiteboard/overview/overview-graph.ts'
import { placeBoxes } from '../../renderer/screens/whiteboard/overview/place-boxes.ts'
import { placeLabels } from '../../renderer/screens/whiteboard/overview/place-labels.ts'
import { routeArrows } from '../../renderer/screens/whiteboard/overview/route-arrows.ts'
import { readChallenges } from '../../workers/read-challenges.ts'
import { queue } from './board-changes.ts'

const challenges = readChallenges('patterns')
const shortener = challenges.find(({ id }) => id === 'url-shortener')!
const kit = getKit(shortener)
const board = getReferenceBoard(shortener, 1)
const arrange = (graph: OverviewGraph) =>
  arrangeBoxes(
    graph,
    new Map([...graph.boxes.keys()].map((key) => [key, { width: 130, height: 80 }])),
  )

test.each(challenges)('draws every machine, part, and slot of $id', (challenge) => {
  for (const stage of [1, 2, 3, 4]) {
    const design = analyzeBoard(getKit(challenge), getReferenceBoard(challenge, stage), stage)
    const { boxes, pools, arrows, localLegs } = buildOverviewGraph(design)
    const drawn = [...boxes].flatMap(([key, box]) => pools.get(key) ?? box).map(getOverviewKey)
    for (const { name } of design.machines)
      expect(drawn.filter((key) => key === getOverviewKey(findBox(design, name)!))).toHaveLength(1)
    const legs = [...localLegs, ...arrows.flatMap((arrow) => arrow.legs)]
    const hops = legs.flatMap((leg) => leg.hops.map(({ hop }) => hop))
    expect(new Set(hops)).toEqual(new Set(Object.values(design.board.routes).flat()))
    const slots = design.routes.flatMap(({ id }) =>
      [...(design.board.routes[id] ?? []), null].map((_, index) => `slot/${id}/${index}`),
    )
    expect(new Set(legs.flatMap(listSlots).map(getTargetKey))).toEqual(new Set(slots))
    for (const arrow of arrows) {
      const labels = arrow.legs.map((leg) =>
        [describeLeg(leg, design, arrow.legs), ...leg.hops.map(({ hop }) => hop.part)].join(),
      )
      expect(labels).toEqual([...new Set(labels)])
    }
  }
})

test.each(challenges)('no box covers another box or an arrow in $id', (challenge) => {
  const graph = buildOverviewGraph(
    analyzeBoard(getKit(challenge), getReferenceBoard(challenge, 4), 4),
  )
  const rects = arrange(graph)
  const boxes = [...rects.values()]
  const segments = [...routeArrows(graph.arrows, rects).values()].flatMap(listSegments)
  expect(segments.filter(({ width, height }) => width > 0 && height > 0)).toEqual([])
  for (const box of boxes)
    expect([...boxes, ...segments].filter((other) => overlaps(box, other, -1))).toEqual([box])
})

function analyzeFinal(id: string, changes: BoardChanges = {}) {
  const challenge = challenges.find((item) => item.id === id)!
  return analyzeBoard(getKit(challenge), changeBoard(getReferenceBoard(challenge, 4), changes), 4)
}

/** Lists the numbered arrows of an operation. An asynchronous one is written as `~>`. */
function describeRoute(id: string, operation: string, changes?: BoardChanges): string[] {
  const design = analyzeFinal(id, changes)
  const graph = buildOverviewGraph(design)
  const { calls } = design.operations.find(({ name }) => name === operation)!
  const numbers = numberLegs(design, graph, calls)
  return graph.arrows
    .flatMap(({ legs }) => legs)
    .flatMap((leg) =>
      (numbers.get(leg.key) ?? []).map(({ position, branch, isAsync }) => {
        const to = leg.to.kind === 'replicas' ? 'replicas' : leg.to.name
        return `${position}${branch} ${leg.from.name} ${isAsync ? '~>' : '->'} ${to}: ${describeLeg(leg)}`
      }),
    )
    .sort()
}

test('a read passes the cache, a replica, and then the primary', () => {
  expect(describeRoute('url-shortener', 'resolve').slice(0, 3)).toEqual([
    '1 api -> cache: Find link',
    '2 api -> replicas: Find link on a miss',
    '3 api -> main: Read if the replica fails, lags, or has no row',
  ])
  const changes = {
    'routes.findLink': [{ part: 'replica', onMiss: 'trust', maxLagMs: 'unlimited' }],
  }
  expect(describeRoute('url-shortener', 'resolve', changes)[1]).toBe(
    '2 api -> main: Read if the replica fails',
  )
})

test('the steps before the response come first, and a worker can share a database', () => {
  const changes = {
    'routes.fanOut': [queue('worker', 4)],
    'system.services.worker.database': 'main',
  }
  expect(describeRoute('news-feed', 'post', changes)).toEqual([
    '1 api -> main: Save post',
    '2 api -> broker: Fan out',
    "3 api -> cache: Write own or followers' feeds",
    '4 broker ~> worker: Fan out',
    '5 worker ~> main: List followers',
    "6 worker ~> cache: Write own or followers' feeds",
  ])
})

test('a step that runs both before the response and in the background has two numbers', () => {
  const route = describeRoute('news-feed', 'post', { 'routes.fanOut': [{ part: 'background' }] })
  expect(route.filter((line) => line.includes('cache'))).toEqual([
    "2 api -> cache: Write own or followers' feeds",
    "5 api ~> cache: Write own or followers' feeds",
  ])
})

test('an outbox is written before the response, and its relay calls another shard', () => {
  expect(describeRoute('bank', 'transfer')).toEqual([
    '1 api -> ledger: Debit',
    '2 ledger -> main: Debit',
    '3 ledger -> main: Credit',
    '4 ledger ~> ledger: Credit from the outbox to its shard',
    '5 ledger ~> main: Credit',
  ])
})

test('the branches of a fork share their numbers until they meet', () => {
  expect(describeRoute('video-processing', 'upload').slice(1, 7)).toEqual([
    '2a api -> broker: Process chunks (not long)',
    '2b api -> broker: Process chunks (long)',
    '3a broker ~> worker: Process chunks (not long)',
    '3b broker ~> bulk: Process chunks (long)',
    '4 worker ~> media: Process chunks',
    '5 worker ~> objectStore: Save segments',
  ])
})

test('an arrow omits a rate that includes the calls of another service', () => {
  const design = analyzeFinal('news-feed')
  const routes = ['writeFeeds', 'listFollowers'].map((step) => ({ step, perSecond: [10] }))
  const readings = { routes, machines: [], links: [], operations: [] }
  const measured = buildOverviewGraph(design)
    .arrows.flatMap(({ legs }) => legs)
    .filter((leg) => readLeg({ design, readings, lit: new Set() }, leg) === 10)
  expect(new Set(measured.map(({ route }) => route.id))).toEqual(new Set(['listFollowers']))
})

const point = { x: 0, y: 0 }
const note = { ...point, text: 'Reads dominate' }

test('positions and notes are stored, follow a renamed machine, and change no code', () => {
  const positions = { 'database/main': point, 'database/main/standby': point }
  const drawn = { ...board, drawing: { positions, notes: [note] } }
  expect(parseBoard(formatBoard(drawn), kit)).toEqual(drawn)
  expect(generateDesign(kit, drawn, 1)).toEqual(generateDesign(kit, board, 1))
  const { drawing } = renameMachine(drawn, { kind: 'database', name: 'main' }, 'urls')
  expect(drawing!.positions).toEqual({ 'database/urls': point, 'database/urls/standby': point })
})

test('a box makes room for one that the learner has placed', () => {
  const arranged = arrange(buildOverviewGraph(analyzeBoard(kit, board, 1)))
  const rects = applyPositions(arranged, { 'database/main': point })
  expect(rects.get('database/main')).toMatchObject(point)
  expect(overlaps(rects.get('database/main')!, rects.get('service/api')!)).toBe(false)
})

test('a box that is placed on another one does not hide it', () => {
  const arranged = arrange(buildOverviewGraph(analyzeBoard(kit, board, 1)))
  const rects = applyPositions(arranged, { 'database/main': point, 'service/api': point })
  expect(overlaps(rects.get('database/main')!, rects.get('service/api')!)).toBe(false)
})

test('a free arrow follows a renamed machine, and it leaves with its free box', () => {
  let drawn = board
  for (const kind of ['box', 'arrow'] as const) {
    const plan = planDrop(analyzeBoard(kit, drawn, 1), { type: 'note', kind }, { type: 'board' })
    if ('board' in plan) drawn = plan.board
  }
  drawn = renameMachine(drawn, { kind: 'service', name: 'api' }, 'web')
  expect(parseBoard(formatBoard(drawn), kit)).toEqual(drawn)
  const design = analyzeBoard(kit, drawn, 1)
  const arrows = listFreeArrows(buildOverviewGraph(design), drawn.drawing!)
  expect(arrows).toMatchObject([{ from: 'service/web', to: 'note/0' }])
  expect(removeTarget(design, { type: 'note', index: 0 })!.drawing).toEqual({
    notes: [],
    arrows: [],
  })
})

test('refuses a note that the file could not store', () => {
  const notes = Array.from({ length: drawingLimits.notes }, () => note)
  const design = analyzeBoard(kit, { ...board, drawing: { notes } }, 1)
  expect(planDrop(design, { type: 'note', kind: 'note' }, { type: 'board' })).toEqual({
    refusal: 'A board can have at most 20 notes and free boxes. Remove one.',
  })
})

test.each(challenges)('the boxes of $id stay while later stages add others', (challenge) => {
  let positions: Record<string, Point> = {}
  for (const stage of [1, 2, 3, 4]) {
    const design = analyzeBoard(getKit(challenge), getReferenceBoard(challenge, stage), stage)
    const graph = buildOverviewGraph(design)
    const sizes = new Map([...graph.boxes.keys()].map((key) => [key, { width: 130, height: 80 }]))
    const rects = stage === 1 ? arrange(graph) : placeBoxes(graph, sizes, positions)
    const boxes = [...rects.values()]
    for (const [key, rect] of rects) {
      expect(rect).toMatchObject(positions[key] ?? {})
      expect(boxes.filter((other) => overlaps(rect, other))).toEqual([rect])
    }
    positions = Object.fromEntries([...rects].map(([key, { x, y }]) => [key, { x, y }]))
  }
})

test('a machine that is dropped on an empty board gets the position of the pointer', () => {
  const design = analyzeBoard(kit, createEmptyBoard(board), 1)
  const plan = planDrop(
    design,
    { type: 'machine', kind: 'service' },
    { type: 'board' },
    { x: 40, y: 90 },
  )
  expect(plan).toMatchObject({
    board: { drawing: { positions: { 'service/api': { x: 40, y: 90 } } } },
  })
})

test('a label does not lie along an arrow that is not its own', () => {
  const paths = new Map([
    [
      'own',
      [
        { x: 0, y: -120 },
        { x: 0, y: 60 },
      ],
    ],
    [
      'other',
      [
        { x: -200, y: -4 },
        { x: 200, y: -4 },
      ],
    ],
  ])
  const sizes = new Map([['own', [{ width: 80, height: 16 }]]])
  const label = placeLabels(paths, [], sizes, [], { ...point, width: 900, height: 900 }).get('own')!
  expect(Math.abs(label.y + 4)).toBeGreaterThan(34)
})
