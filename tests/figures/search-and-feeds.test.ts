import { expect, test } from 'vitest'
import type { ViewDataByKind } from '../../app/model/sdk/orrery.d.ts'
import { viewKinds } from '../../app/simulation/judging/views/view-kinds.ts'
import { drawSample, listTexts, readSample } from './view-samples.ts'

const kinds = ['feeds', 'postings', 'nearby'] as const
type Kind = (typeof kinds)[number]

/** Each response lacks one item, and it arrives at `endEvent`. */
const createData = (endEvent: number): Pick<ViewDataByKind, Kind> => ({
  feeds: {
    authors: [
      { event: 0, name: 'Ada', followers: 1 },
      { event: 1, name: 'Ada', followers: 2 },
    ],
    worker: 'worker',
    feedCount: 2,
    lateMs: 500,
    posts: [{ event: 1, id: '101', author: 'Ada' }],
    jobs: [{ event: 1, post: '101', startEvent: 2 }],
    copies: [{ event: 3, post: '101', feed: 0 }],
    pages: [
      {
        event: endEvent,
        reader: 'Eve',
        queries: 2,
        pulled: [],
        items: [{ post: '101', problem: 'missing' }],
      },
    ],
  },
  postings: {
    server: 'catalog',
    maxPages: 10,
    searches: [
      {
        event: 1,
        endEvent,
        query: 'Boots',
        statement: '',
        lists: [{ event: 2, term: 'boot', ids: [12] }],
        relations: [{ name: 'products', pages: 9, accesses: 2 }],
        results: [
          { id: 12, text: 'Boots' },
          { id: 14, text: 'Boot', problem: 'missing' },
        ],
      },
    ],
  },
  nearby: {
    server: 'locator',
    noun: 'drivers',
    extentM: 100,
    points: [{ event: 0, id: 'd1', x: -5, y: 0 }],
    searches: [
      {
        event: 1,
        endEvent,
        x: 5,
        y: 0,
        radiusM: 40,
        cells: [{ event: 2, name: 'u4', x: 0, y: 0, width: 50, height: 50, ids: [] }],
        results: [{ id: 'd1', distanceM: 10, problem: 'missing' }],
      },
    ],
  },
})

/** The stored run supplies only the times of the events. */
function draw(kind: Kind, endEvent: number): string {
  const { view, run } = readSample('steps')
  const context = { focusEvent: 0, dropped: [], omittedCount: 0 }
  const data = viewKinds[kind].parse(createData(endEvent)[kind], 'data', context)
  const markup = drawSample({ view: { ...view, kind, data } as typeof view, run }, 1)
  expect(markup).not.toMatch(/NaN|Infinity|undefined/)
  return listTexts(markup).join(' | ')
}

test.for(kinds)('%s draws a response with a missing item', (kind) => {
  expect(draw(kind, 4).split(' | ')).toContain('missing')
  expect(draw(kind, 4)).toMatchSnapshot()
})

test.for(kinds)('%s does not reveal a response before it arrives', (kind) => {
  expect(draw(kind, 1e9).split(' | ')).not.toContain('missing')
})
