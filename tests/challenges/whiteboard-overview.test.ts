/** Tests the overview of the whiteboard with the shipped kits. */
import { expect, test } from 'vitest'
import { drawingLimits } from '../../app/design/whiteboard/board-drawing.ts'
import { renameMachine } from '../../app/design/whiteboard/edit-machines.ts'
import { generateDesign } from '../../app/design/whiteboard/generate-design.ts'
import { getKit, getReferenceBoard } from '../../app/design/whiteboard/kit-library.ts'
import { formatBoard, parseBoard } from '../../app/design/whiteboard/parse-board.ts'
import { analyzeBoard } from '../../renderer/screens/whiteboard/model/design.ts'
import { findBox } from '../../renderer/screens/whiteboard/model/design-graph.ts'
import { planDrop } from '../../renderer/screens/whiteboard/model/plan-drop.ts'
import { getTargetKey } from '../../renderer/screens/whiteboard/model/targets.ts'
import {
  applyPositions,
  arrangeBoxes,
} from '../../renderer/screens/whiteboard/overview/arrange-boxes.ts'
import { describeLeg, listSlots } from '../../renderer/screens/whiteboard/overview/describe-legs.ts'
import { listSegments, overlaps } from '../../renderer/screens/whiteboard/overview/geometry.ts'
import { getOverviewKey } from '../../renderer/screens/whiteboard/overview/list-legs.ts'
import {
  buildOverviewGraph,
  numberLegs,
  type OverviewGraph,
} from '../../renderer/screens/whiteboard/overview/overview-graph.ts'
import { routeArrows } from '../../renderer/screens/whiteboard/overview/route-arrows.ts'
import { readChallenges } from '../../workers/read-challenges.ts'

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

test('numbers a cached read before its miss', () => {
  const design = analyzeBoard(
    kit,
    {
      ...board,
      system: { ...board.system, caches: { hot: { zone: 'a' } } },
      routes: { findLink: [{ part: 'cache', store: 'hot' }] },
    },
    1,
  )
  const graph = buildOverviewGraph(design)
  const { calls } = design.operations.find(({ name }) => name === 'resolve')!
  const numbers = numberLegs(design, graph, calls)
  const route = graph.arrows
    .flatMap(({ legs }) => legs.filter(({ key }) => numbers.has(key)))
    .map((leg) => `${numbers.get(leg.key)} ${leg.to.name}: ${describeLeg(leg)}`)
  expect(route.sort()).toEqual(['1 hot: Find link', '2 main: Find link on a miss'])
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

test('refuses a note that the file could not store', () => {
  const notes = Array.from({ length: drawingLimits.notes }, () => note)
  const design = analyzeBoard(kit, { ...board, drawing: { notes } }, 1)
  expect(planDrop(design, { type: 'note', kind: 'note' }, { type: 'board' })).toEqual({
    refusal: 'A board can have at most 20 notes. Remove one.',
  })
})
