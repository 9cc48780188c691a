import { expect, test } from 'vitest'
import type { TraceLane } from '../../../../app/model/trace/format.ts'
import { IndexedTrace } from '../../../../app/model/trace/indexes/indexed-trace.ts'
import { parseTestTraceToWriter } from '../../../../tests/fixtures/trace.ts'
import { locateFaults } from '../../../workspace/current-run/locate-failed-checks.ts'
import { buildSystemTopology, groupLanesByNode } from './build-topology.ts'
import { formatCondition } from './health/format-condition.ts'
import { getPartitionEffects } from './health/partitions.ts'
import { computeMapLayout } from './layout/layout.ts'
import { findMapCuts, listLinkFaultMarkers } from './link-faults.ts'
import { resolveLoadScale, scaleRate } from './load-scale.ts'
import { createHealthContext, measureMapHealth } from './map-health.ts'

/** Lays out a trace. `laneFields` adds fields such as the region to the named lanes. */
function createMap(text: string, laneFields: Record<string, Partial<TraceLane>> = {}) {
  const indexes = new IndexedTrace()
  const { trace } = indexes
  for (const part of parseTestTraceToWriter(text).parts()) trace.append(part)
  for (const [i, lane] of trace.lanes.entries())
    trace.lanes[i] = { ...lane, ...laneFields[lane.name] }
  indexes.indexRows(() => false)
  const lanes = groupLanesByNode(indexes)
  const topology = buildSystemTopology(indexes, { shapes: [], changes: [] })
  const map = computeMapLayout(topology, { width: 880, height: 320 })
  const measure = (row: number) =>
    measureMapHealth(createHealthContext(indexes, row), map.cards, lanes)
  const listBadges = (row = trace.count) =>
    measure(row)
      .flatMap(({ conditions }, i) => {
        const { name, replica } = map.cards[i]!
        const label = replica > 1 ? `${name} ${replica}` : name
        return conditions.map((condition) => `${label}: ${formatCondition(condition)}`)
      })
      .sort()
  const listMarkers = (row = trace.count) => {
    const cuts = findMapCuts(map, indexes, lanes, getPartitionEffects(indexes, row))
    return listLinkFaultMarkers(map, indexes, lanes, row, cuts)
  }
  return { indexes, map, measure, listBadges, listMarkers }
}

const repeat = (count: number, createLine: (i: number) => string) =>
  Array.from({ length: count }, (_, i) => createLine(i)).join('\n')
const response = (status: number) => `{"protocol":"HTTP/1.1","headers":{},"status":${status}}`

test('counts errors and timeouts once, separately from rejections, for one second', () => {
  const { listBadges, indexes } = createMap(`
    load users · service api
    0 users arrive →api "GET /a"
    0 api reply →users "GET /a" <1 #1 =1 ${response(200)}
    1 users arrive →api "GET /a"
    1 api reply →users "GET /a" <3 #3 =3 ${response(429)}
    2 users arrive →api "GET /a"
    2 api fail →users "GET /a" <5 #5 =5 {"response":${response(503)}}
    3 users arrive →api "GET /a"
    4 users reject →api "GET /a" <7 #7 =7 {"code":"timeout"}
    5 api reply →users "GET /a" <7 #7 =7 ${response(200)}
    1000005 api log
  `)
  expect(listBadges(2)).toEqual([])
  expect(listBadges(9)).toEqual([
    'api: 25% rejected (429)',
    'api: 50% errors',
    'users: 25% rejected (429)',
    'users: 50% errors',
  ])
  expect(listBadges(10)).toEqual([])
  expect(locateFaults(indexes)).toEqual([{ row: 4 }])
})

test('measures utilization and the queue per core, and clears both on a crash', () => {
  const { measure, listBadges } = createMap(
    `
    service api
    0 api work =500000
    500000 api worked <1
    ${repeat(8, () => '1000000 api work =9000000')}
    2000000 api log
    2000000 api crash
    2100000 api restart
    3100000 api log
  `,
    { api: { cores: 2 } },
  )
  expect(measure(10)[0]).toMatchObject({ utilization: 0.25, queued: 6, conditions: [] })
  expect(measure(11)[0]).toMatchObject({ utilization: 1 })
  expect(listBadges(11)).toEqual(['api: saturated, 6 queued'])
  expect(listBadges(12)).toEqual(['api: crashed'])
  expect(measure(14)[0]).toMatchObject({ utilization: 0, queued: 0, conditions: [] })
})

test('marks every instance of a partitioned region, and cuts only the link into it', () => {
  const { listBadges, listMarkers } = createMap(
    `
    service client · service gate · service server
    0 client send →gate get
    0 gate send →server get
    0 server ready
    1 gate partition 'place:eu – *'
    2 gate heal 'place:eu – *'
  `,
    { gate: { place: 'eu' }, server: { place: 'eu' } },
  )
  expect(listBadges(4)).toEqual([
    'client: unreachable',
    'gate eu: region unreachable',
    'server eu: region unreachable',
  ])
  expect(listMarkers(4)).toMatchObject([{ kind: 'partition', ends: ['client', 'gate'] }])
  expect([...listBadges(5), ...listMarkers(5)]).toEqual([])
})

test('cuts the branch of the one replica that is separated from the others', () => {
  const { map, listBadges, listMarkers } = createMap(`
    load users · service node#1 · service node#2 · service node#3
    ${repeat(3, (i) => `0 users send →node#${i + 1} put`)}
    ${repeat(3, (i) => `0 node#${i + 1} send →node#${((i + 1) % 3) + 1} copy`)}
    1 node#3 partition →node#1 'node#3 – node'
  `)
  expect(listBadges()).toEqual(['node 3: partitioned'])
  const { y, h } = map.cards.find(({ replica }) => replica === 3)!
  expect(listMarkers().map((marker) => marker.y)).toEqual([expect.closeTo(y + h / 2, 0)])
})

test('reports a growing backlog, a broker crash, and database and message faults', () => {
  const { listBadges, listMarkers } = createMap(
    `
    service order · broker broker · database database/order
    0 order publish →broker jobs
    ${repeat(20, (i) => `${i} broker accept →order jobs =1`)}
    20 broker crash
    21 database/order pause
    22 order drop →broker jobs
  `,
    { order: { database: 'order' } },
  )
  expect(listBadges(10)).toEqual([])
  expect(listBadges(21)).toEqual(['jobs: backlog growing'])
  expect(listBadges()).toEqual([
    'jobs: backlog growing',
    'jobs: broker down',
    'order: database paused',
  ])
  expect(listMarkers()).toMatchObject([{ kind: 'drop', count: 1 }])
})

test('counts a timeout among the requests that were sent at the same time', () => {
  // One of two requests fails in the first second, and one of five after that.
  const { listBadges } = createMap(`
    load users · service api
    0        users send   →api get
    100000   users send   →api get
    110000   users resume →api get =2
    1200000  users send   →api get
    1300000  users send   →api get
    1400000  users send   →api get
    1500000  users send   →api get
    1600000  users send   →api get
    1610000  users resume →api get =5
    1620000  users resume →api get =6
    1630000  users resume →api get =7
    1640000  users resume →api get =8
    2000000  users reject →api get =1 {"code":"timeout"}
    3200000  users reject →api get =4 {"code":"timeout"}
  `)
  expect(listBadges(13)).toContain('users: 20% errors')
  expect(listBadges(14)).toContain('users: 20% errors')
})

test("resolves a load's scale from the run, the scenario, or the parameter's default", () => {
  const lab = {
    loadScale: { customers: 'batch', bots: 10 },
    scenarios: [{ id: 'peak', knobs: { batch: 50 } }],
    knobs: [{ id: 'batch', default: 100 }],
  } as unknown as Parameters<typeof resolveLoadScale>[0]
  expect(resolveLoadScale(lab, { scenario: 'calm' }, 'customers')).toBe(100)
  expect(resolveLoadScale(lab, { scenario: 'peak' }, 'customers')).toBe(50)
  expect(resolveLoadScale(lab, { scenario: 'peak', knobs: { batch: 2 } }, 'customers')).toBe(2)
  expect(resolveLoadScale(lab, { scenario: 'peak' }, 'bots')).toBe(10)
  expect(resolveLoadScale(lab, { scenario: 'peak' }, 'admin')).toBe(1)
  expect(scaleRate(3_008, 100)).toBe(300_000)
})

test('names a status only if every rejection has it', () => {
  const { listBadges } = createMap(`
    load users · service api
    0 users arrive →api "GET /a"
    0 api reply →users "GET /a" <1 #1 =1 ${response(404)}
    1 users arrive →api "GET /a"
    1 api reply →users "GET /a" <3 #3 =3 ${response(401)}
  `)
  expect(listBadges(2)).toContain('api: 100% rejected (404)')
  expect(listBadges(4)).toContain('api: 100% rejected (4xx)')
})
