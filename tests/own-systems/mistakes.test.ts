/** An honest mistake in an example breaks its promise, and the history leads to that decision. */
import { expect, test } from 'vitest'
import { designFailureSchema } from '../../app/design/diagnosis/failure-types.ts'
import { changeModel } from '../../app/design/model/edit-model.ts'
import { readExample } from '../../app/design/model/examples.ts'
import { prepareModelTest } from '../../app/design/model/prepare-test.ts'
import { changeBoard } from '../../app/design/whiteboard/named-boards.ts'
import { library, testBoard } from './board-tester.ts'
import { changeStep, createConservativeBoard } from './conservative-boards.ts'

const timeout = 300_000

const queue = { part: 'queue', service: 'sender', concurrency: 5, onDuplicate: 'apply' }
const outbox = { part: 'outbox', intervalMs: 800, limit: 50, leaseMs: 1000 }
const shared = { part: 'cache', store: 'cache', key: 'post', ttlMs: 1500, onOutage: 'skip' }
const local = { part: 'cache', store: '(memory)', key: 'post', ttlMs: 1500, maxEntries: 50 }
const long = { ...shared, ttlMs: 60_000 }

/** The mistake, its example and changes, and the trial, promise, place, and finding of it. */
const cases: [string, string, Record<string, unknown>, string][] = [
  [
    'a dual write',
    'notifications',
    { 'routes.addNoticesRow': [], 'routes.forEachSubscriptionsRow': [queue] },
    'crashes-o1 s3-done forEachSubscriptionsRow skips',
  ],
  [
    'a call before the commit',
    'notifications',
    { 'routes.forEachSubscriptionsRow': [] },
    'crashes-o1 s3-done callEmailProvider',
  ],
  [
    'no unique key',
    'notifications',
    { 'tables.subscriptions.unique': [] },
    'races s5-once subscriptions sameRow',
  ],
  [
    'a unique user behind an outbox',
    'notifications',
    { 'tables.subscriptions.unique': [['user_id']], 'routes.addSubscriptionsRow': [outbox] },
    'races s5-done subscriptions insertsNothing',
  ],
  ['a long TTL', 'likes', { 'routes.getTotalsRow': [long] }, 'normal s5-fresh getTotalsRow fills'],
  [
    'an eviction that a crash skips',
    'likes',
    {
      'routes.getTotalsRow': [long],
      'routes.addLikesRow': [{ part: 'evict', read: 'getTotalsRow' }, { part: 'transaction' }],
    },
    'crashes-o1 s5-fresh getTotalsRow fills',
  ],
  [
    'two TTLs that add up',
    'likes',
    { 'routes.getTotalsRow': [local, shared] },
    'caches-s5-s2 s5-fresh getTotalsRow',
  ],
  [
    'a long TTL for popular keys',
    'likes',
    { 'routes.getTotalsRow': [{ part: 'fork', class: 'hot' }], 'routes.getTotalsRow:hot': [long] },
    'hot-o1 s5-fresh getTotalsRow',
  ],
  [
    'a counter behind an outbox',
    'likes',
    { 'routes.incrementTotalsRow': [outbox] },
    'crashes-o1 s2-once incrementTotalsRow',
  ],
  [
    'half of a cache key',
    'file-sync',
    { 'routes.getEntriesRow': [{ ...local, key: 'path' }] },
    'normal s5-fresh getEntriesRow',
  ],
  [
    'a push without pub/sub',
    'file-sync',
    { 'routes.pushToOwnerDevices': [outbox] },
    'normal s3-done pushToOwnerDevices',
  ],
]

test.for(cases)('%s', { timeout }, async ([, example, changes, expected]) => {
  const [trial, id, place, finding] = expected.split(' ')
  const { promises } = await testBoard(changeBoard(readExample(library, example), changes), [
    trial!,
  ])
  const broken = promises.filter(({ status }) => status === 'broken')
  expect(broken.map((promise) => promise.id)).toEqual([id])
  const { places, findings } = designFailureSchema.parse(broken[0]!.breach!.failure)
  expect(JSON.stringify(places[0])).toContain(place)
  if (finding) expect(findings[0]!.kind).toBe(finding)
})

test('a read before a claim is found by the race tests', {
  timeout,
}, async () => {
  const board = changeStep(readExample(library, 'file-sync'), 's2', { readsFirst: true })
  const { promises } = await testBoard(board, ['races', 'overlaps'])
  const { status } = promises.find(({ id }) => id === 's2-winner')!
  expect(status).toBe('broken')
})

test('a limit that allows the TTL holds, and a promise can be turned off', {
  timeout,
}, async () => {
  const changes = { 'routes.getTotalsRow': [long], 'tables.likes.unique': [] }
  const board = changeBoard(readExample(library, 'likes'), changes)
  const settings = { 's5-fresh': { withinMs: 60_000 }, 's1-once': { isOff: true } }
  const relaxed = changeModel(board, { ...board.model!, promises: settings })
  const { promises } = await testBoard(relaxed, ['crashes-o1'])
  expect(Object.fromEntries(promises.map(({ id, status }) => [id, status]))).toMatchObject({
    's1-once': 'untested',
    's2-once': 'broken',
    's5-fresh': 'held',
  })
})

test('the probes also find their rows in shards', { timeout }, async () => {
  const board = changeBoard(readExample(library, 'likes'), {
    'system.services.store': { replicas: 2, zones: ['a', 'b'], shards: 2, database: 'main' },
    'system.services.api.database': undefined,
    'tables.likes.at': 'store',
    'tables.totals.at': 'store',
    'shardKeys.store': 'post',
  })
  const { promises, passed } = await testBoard(board, ['crashes-o1'])
  expect([passed, promises.filter(({ status }) => status === 'held').length]).toEqual([true, 5])
})

test.for([[[queue]], [[outbox, queue]]])(
  'a consumer in one zone breaks only the promise about zones',
  { timeout },
  async ([hops]) => {
    const board = changeBoard(readExample(library, 'notifications'), {
      'routes.forEachSubscriptionsRow': hops,
      'system.services.sender.zones': ['a'],
    })
    const broken = (await testBoard(board, ['zone'])).promises.filter(({ breach }) => breach)
    expect(broken.map(({ id }) => id)).toEqual(['zone'])
    expect(broken[0]!.breach!.failure!.places[0]).toMatchObject({ machine: { name: 'sender' } })
  },
)

test('an eviction behind an outbox is repeated until it succeeds', { timeout }, async () => {
  const board = changeBoard(readExample(library, 'notifications'), {
    'routes.listNoticesRows': [{ ...long, key: 'topic' }],
    'routes.addNoticesRow': [outbox, { part: 'evict', read: 'listNoticesRows' }],
    'routes.forEachSubscriptionsRow': [],
    'model.promises': { 's4-fresh': { withinMs: 5000 } },
  })
  const { promises } = await testBoard(board, ['crashes-o1'])
  expect(promises.find(({ id }) => id === 's4-fresh')!.status).toBe('held')
})

test('a status is written after its call, also behind an outbox', { timeout }, async () => {
  const { tables } = readExample(library, 'notifications').model!
  const steps = [
    { id: 's1', verb: 'add', table: 't1' },
    { id: 's2', verb: 'call', provider: 'payments' },
    { id: 's3', verb: 'replace', table: 't1', by: ['c1'] },
  ] as const
  const operations = [{ id: 'o1', name: 'pay', rate: 1, steps }]
  const board = createConservativeBoard({ name: 'Payments', tables, operations })
  const { routes } = prepareModelTest(library, board).drawn!.resolved
  expect(routes.find(({ step }) => step.external)!.calls[0]!.id).toBe('replaceNoticesRow')
  const { promises } = await testBoard(board, ['crashes-o1'])
  expect(promises.filter(({ status }) => status === 'held')).toHaveLength(5)
})

test('a latency limit does not hold on a machine that is fully busy', { timeout }, async () => {
  const changes = { 'routes.getTotalsRow': [], 'model.promises': { peak: { withinMs: 3000 } } }
  const { promises } = await testBoard(changeBoard(readExample(library, 'likes'), changes), [
    'peak',
  ])
  expect(promises.find(({ id }) => id === 'peak')!.reason).toContain('was fully busy')
})
