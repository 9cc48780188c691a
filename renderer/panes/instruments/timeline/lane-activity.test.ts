import { expect, test } from 'vitest'
import { indexTrace } from '../../../../tests/fixtures/indexed-trace.ts'
import { getTimelineActivityInRange, scanTimelineActivity } from './lane-activity.ts'
import { findTimeRangeAroundRow, panTimeRange, zoomTimeRange } from './time-window.ts'

test('ends work when its instance crashes, and marks calls to a crashed instance as refused', () => {
  const indexes = indexTrace(`
    load shop · service order · service stock
    100  shop   arrive  →order place
    110  order  send    →stock take <1 #1
    150  stock  receive →order take <2 #1
    160  stock  reply   →order take <3 #1 =2
    170  order  crash   <2 #1 'at 170'
    300  shop   arrive  →order place
    300  shop   reject  →order place =6 {"code":"refused","message":"order is down"}
    500  order  restart <5
  `)
  const { bars, hops, refusals } = scanTimelineActivity(indexes, 1, 8, (lane) => lane - 1)
  expect(bars.filter(({ track }) => track === 1)[0]).toEqual({ track: 1, fromUs: 100, toUs: 170 })
  expect(bars.find(({ track }) => track === 2)).toEqual({ track: 2, fromUs: 150, toUs: 160 })
  expect(hops).toContainEqual({ from: 1, to: 2, fromUs: 110, toUs: 150 })
  expect(refusals).toEqual([{ atUs: 300, from: 0, to: 1 }])
})

test('shows no work for a handler that crashed before the range, even if it logs after the restart', () => {
  const indexes = indexTrace(`
    load shop · service order
    100  shop   arrive   →order place
    170  order  crash    <1 #1 'at 170'
    500  order  restart  <2
    510  order  log      <1 #1 'undone'
  `)
  expect(scanTimelineActivity(indexes, 3, 4, (lane) => lane - 1).bars).toEqual([])
})

test('includes work that starts before the range and ends after it', () => {
  const indexes = indexTrace(`
    load shop · service order · service stock
    100  shop   arrive  →order place
    110  order  work    <1 #1 4000
    200  shop   arrive  →stock look
    210  stock  reply   →shop look <3 #3 =3
    4110 order  worked  <2 #1
    4110 order  reply   →shop place <5 #1 =1
  `)
  const { bars, hops } = getTimelineActivityInRange(
    indexes,
    { fromUs: 1_000, toUs: 2_000 },
    6,
    (lane) => lane - 1,
  )!
  expect(bars).toEqual([{ track: 1, fromUs: 100, toUs: 4_110 }])
  expect(hops).toEqual([])
})

test('includes the current outage in the range, and shows a short run in full', () => {
  const createLogRows = (from: number, count: number) =>
    Array.from({ length: count }, (_, i) => `${from + i * 1_000}  order  log  'x'`).join('\n')
  const long = indexTrace(`
    service order
    ${createLogRows(0, 100)}
    100000  order  crash
    180000  order  restart
    ${createLogRows(181_000, 200)}
  `)
  const range = findTimeRangeAroundRow(long, 101, 400_000)!
  expect(range.fromUs).toBeLessThan(100_000)
  expect(range.toUs).toBeGreaterThan(180_000)
  expect(range.toUs).toBeLessThan(300_000)
  expect(
    findTimeRangeAroundRow(indexTrace(`service order\n${createLogRows(0, 20)}`), 5, 20_000),
  ).toBeNull()
})

test('keeps the time under the pointer fixed when zooming, up to the whole run', () => {
  const span = { fromUs: 40_000, toUs: 60_000 }
  expect(zoomTimeRange(span, 45_000, 0.5, 100_000)).toEqual({ fromUs: 42_500, toUs: 52_500 })
  expect(zoomTimeRange(span, 50_000, 10, 100_000)).toBeNull()
  expect(panTimeRange(span, 90_000, 100_000)).toEqual({ fromUs: 80_000, toUs: 100_000 })
})
