import { expect, test } from 'vitest'
import { TableHistory } from '../../../app/model/trace/indexes/table-history.ts'
import { createRunTimeScale } from '../../../app/model/trace/timeline-scale.ts'
import { computeFirstVisibleRow } from '../../base/controls/virtual-scroll.ts'
import {
  detectNumericColumns,
  formatTableCell,
  selectVisibleTableRows,
} from './data/visible-rows.ts'
import {
  countLaneHeaderRows,
  formatLaneHeader,
  getLifelineX,
  layOutSequenceColumns,
  truncateLabelToWidth,
} from './sequence/columns.ts'
import { spreadOverlappingMarkers } from './timeline/dimensions.ts'
import { buildDensityStripPath, smoothDensityCounts } from './timeline/event-density-strips.ts'
import { computeTimelineTicks } from './timeline/ticks.ts'

test('spaces five lanes comfortably, and narrows many lanes until they overflow', () => {
  const five = layOutSequenceColumns(866, 5)
  expect(five.pitch).toBeGreaterThanOrEqual(104)
  expect(866 - five.descriptionX).toBeGreaterThan(180)
  expect(layOutSequenceColumns(1_600, 5).pitch).toBe(150)
  const many = layOutSequenceColumns(866, 14)
  expect(many.pitch).toBe(52)
  expect(many.totalWidth).toBeGreaterThan(866)
  expect(getLifelineX(five, 1) - getLifelineX(five, 0)).toBeCloseTo(five.pitch, 0)
})

test('keeps the cursor 42% down the list except at either end', () => {
  expect(computeFirstVisibleRow(0, 10, 100)).toBe(0)
  expect(computeFirstVisibleRow(50, 10, 100)).toBe(46)
  expect(computeFirstVisibleRow(99, 10, 100)).toBe(90)
  expect(computeFirstVisibleRow(2, 10, 3)).toBe(0)
})

test('removes the UTC offset from timestamp cells and leaves other cells unchanged', () => {
  expect(formatTableCell('2026-01-01 00:00:00.505454+00')).toBe('2026-01-01 00:00:00.505454')
  for (const cell of ['2026-01-01 00:00:00+02', '1+00', 'at 2026-01-01 00:00:00+00', '']) {
    expect(formatTableCell(cell)).toBe(cell)
  }
})

test('truncates labels at the next lifeline', () => {
  expect(truncateLabelToWidth('placeOrder', 80)).toBe('placeOrder')
  expect(truncateLabelToWidth('placeOrder', 40)).toBe('place…')
  expect([
    formatLaneHeader('server#2', 104),
    formatLaneHeader('server#2', 60),
    formatLaneHeader('balancer', 60),
  ]).toEqual(['server#2', '#2', 'balancer'])
})

test('alternates lane headers between rows if their names are wider than a column', () => {
  const names = ['buyers', 'support', 'gateway']
  expect([104, 52].map((pitchPx) => countLaneHeaderRows(names, pitchPx))).toEqual([1, 2])
  expect(countLaneHeaderRows([...names, 'recommendations'], 52)).toBe(3)
})

test('places round ticks at a readable spacing and none in collapsed time', () => {
  const even = createRunTimeScale(() => true, 1_000, 4_200_000)
  const labels = (map: typeof even, width: number) =>
    computeTimelineTicks(map, width)
      .map(({ label }) => label)
      .filter((label) => label !== '')
  expect(labels(even, 500)).toEqual(['0 s', '1 s', '2 s', '3 s', '4 s'])
  expect(labels(even, 1_400).slice(0, 4)).toEqual(['0 s', '500 ms', '1 s', '1.5 s'])
  const folded = createRunTimeScale((bin) => bin < 100 || bin >= 5_900, 10_000, 60_000_000)
  for (const label of labels(folded, 1_000)) {
    const seconds = Number.parseFloat(label)
    expect(seconds <= 1 || seconds >= 59).toBe(true)
  }
})

test('draws an activity strip as one path in which a single event is visible next to a burst', () => {
  const counts = new Float64Array([0, 1, 0, 100])
  expect(buildDensityStripPath(counts, 10, 40, 20, 10)).toBe(
    'M10 20H20.0V19.0H30.0V20.0H40.0V12.0H50.0V20Z',
  )
  expect(buildDensityStripPath(new Float64Array(3), 0, 30, 20, 6)).toBe('M0 20H30.0V20Z')
  expect([...smoothDensityCounts(new Float64Array([0, 4, 0, 0]))]).toEqual([1, 2, 1, 0])
})

test('spreads out timeline markers that would overlap', () => {
  expect(spreadOverlappingMarkers([100, 101, 300], [100])).toEqual([109, 119, 300])
})

test('shows the table rows around a change with their previous values', () => {
  const rows = Array.from({ length: 20 }, (_, i) => [`o-${i}`, '0'])
  const shape = { service: 'order', table: 'orders', columns: ['id', 'n'], key: [0], rows }
  const change = { event: 5, service: 'order', table: 'orders' }
  const tables = new TableHistory(
    [shape],
    [
      { ...change, op: 'update', before: ['o-10', '0'], after: ['o-10', '7'] },
      { ...change, op: 'delete', before: ['o-11', '0'], after: null },
    ],
  )
  tables.extend(10)
  const before = selectVisibleTableRows(tables.seek(1)[0]!, 6)
  expect(before.rows.map(({ cells }) => cells[0])).toEqual([
    'o-14',
    'o-15',
    'o-16',
    'o-17',
    'o-18',
    'o-19',
  ])
  expect([before.above, before.below]).toEqual([14, 0])
  const after = selectVisibleTableRows(tables.seek(5)[0]!, 6)
  const changed = after.rows.filter(({ change }) => change !== 'none')
  expect(changed.map(({ cells, change }) => `${change} ${cells[0]}`)).toEqual([
    'changed o-10',
    'removed o-11',
  ])
  expect([...changed[0]!.before]).toEqual([[1, '0']])
  expect(after.above + after.rows.length + after.below).toBe(20)
  expect(detectNumericColumns(after.rows, 2)).toEqual([false, true])
})
