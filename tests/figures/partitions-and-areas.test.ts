import { expect, test } from 'vitest'
import type { AreasData, PartitionsData } from '../../app/model/sdk/orrery.d.ts'
import { viewKinds } from '../../app/simulation/judging/views/view-kinds.ts'
import { drawSample, listTexts, readSample } from './view-samples.ts'

const never = 1e9

/** The stored run supplies only the times of the events. */
function draw(kind: 'areas' | 'partitions', input: AreasData | PartitionsData): string {
  const { view, run } = readSample('steps')
  const data = viewKinds[kind].parse(input, 'data', { focusEvent: 0, dropped: [], omittedCount: 0 })
  const markup = drawSample({ view: { ...view, kind, data } as typeof view, run }, 1)
  expect(markup).not.toMatch(/NaN|Infinity|undefined/)
  return listTexts(markup).join(' | ')
}

/** The second node lacks a row until a read of the last partition repairs it at `endEvent`. */
function createCluster(endEvent: number, partitionCount = 1): PartitionsData {
  const ids = Array.from({ length: partitionCount }, (_, i) => `s${i + 1}`)
  const partition = ids.at(-1)!
  const row = { event: 1, node: 'node#2', partition, key: 'a', text: '06:00' }
  return {
    nodes: [{ name: 'node#1', position: 0.5 }, { name: 'node#2' }],
    partitions: ids.map((id) => ({ id, columns: 'sensor', text: id })),
    rows: [
      ...ids.map((id) => ({ ...row, node: 'node#1', partition: id })),
      { ...row, state: 'missing' },
      { ...row, event: endEvent, state: 'repaired' },
    ],
    pending: [{ event: 1, endEvent, node: 'node#1', kind: 'hint' }],
    requests: [
      {
        event: 2,
        endEvent,
        text: 'Read',
        reply: 'answered',
        calls: [{ event: 3, coordinator: 'node#1', replica: 'node#2', partition, keys: ['a'] }],
        results: [{ text: '21 °C' }],
      },
    ],
    maxRows: 12,
    maxWriteMs: 80,
  }
}

test('partitions shows a repair and a response only after they happen', () => {
  const [before, after] = [never, 4].map((event) => draw('partitions', createCluster(event)))
  expect(before).toMatch(/1\W*of 2 nodes store rows.*1 hint.*missing/)
  expect(before).not.toMatch(/answered|21 °C|repaired/)
  expect(after).toMatch(/2\W*of 2 nodes store rows.*answered.*21 °C.*repaired/)
  expect(after).not.toMatch(/hint|missing/)
})

test('a full node keeps the requested partition and counts those that it omits', () => {
  const [, lines, omitted] = /node 1(.*?)(\d+) more/.exec(draw('partitions', createCluster(4, 30)))!
  expect(lines).toContain('s30')
  expect(lines!.match(/s\d+/g)!.length + Number(omitted)).toBe(30)
})

test('areas counts the calls that each shard has received and not yet answered', () => {
  const calls = [
    { event: 2, endEvent: 4, shard: 'shard#1' },
    { event: 3, shard: 'shard#2' },
    { event: never, shard: 'shard#3' },
  ]
  const data: AreasData = {
    shards: calls.map(({ shard }) => shard),
    noun: 'restaurants',
    cells: [{ shard: 'shard#1', x: 0, y: 0, width: 50, height: 50 }],
    points: [],
    searches: [{ event: 1, x: 45, y: 5, radiusM: 20, calls }],
    maxLatencyMs: 100,
  }
  const text = draw('areas', data)
  expect(text).toMatch(/2\W*shards asked/)
  expect(text).toContain('shard 1 | 1 cell | 1 search | 0 waiting')
  expect(text).toContain('shard 2 | 0 cells | 1 search | 1 waiting')
  expect(text).toContain('shard 3 | 0 cells | 0 searches')
  expect(draw('areas', { ...data, cells: [], searches: [] })).not.toContain('cell')
})
