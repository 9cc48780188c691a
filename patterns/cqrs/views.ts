import type {
  CallView,
  ReplicaRequest,
  ReplicaRow,
  ReplicaSummary,
  ReplicasData,
  TierPool,
  TiersData,
  TierVisit,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { findStalePages, listCommands } from './checks.ts'
import { firstNewOrder, products } from './lab.ts'

const getGroup = ({ method }: CallView) => (method.endsWith('Review') ? 'commands' : 'queries')
const hasReadModel = (run: ViewRun) => run.tableNames('products').length > 0
const listChanges = (run: ViewRun, service: string, table: string) =>
  run.hasTable(service, table) ? run.rowChanges(service, table) : []

/** Follows each event from the commit of its command to the commit of its projection. */
function listEvents(run: ViewRun) {
  const applied = listChanges(run, 'products', 'product_reviews')
  const stored = listChanges(run, 'reviews', 'reviews').filter(({ event }) => event > 0)
  return stored.flatMap(({ event, row }) => {
    const [order, version] = [Number(row.order_id), Number(row.version)]
    const isSame = (payload: { order?: number; version?: number } | undefined) =>
      payload?.order === order && payload.version === version
    if (!run.published('review.changed').some(({ payload }) => isSame(payload))) return []
    const endEvent =
      applied.find((it) => it.row.order_id === row.order_id && it.row.version === row.version)
        ?.event ?? run.deliveries('review.changed').find(({ payload }) => isSame(payload))?.event
    return { event, endEvent, from: 'reviews', to: 'products', text: `#${order} v${version}` }
  })
}

/** A statement of the relay or the projection is background work, so it has no group. */
function listStatements(run: ViewRun, isShared: boolean): (TierVisit & { isPage: boolean })[] {
  const requests = new Map(run.requests().map((request) => [request.request, request]))
  const starts = new Map(run.events('execute').map((it) => [run.parentOf(it.event), it]))
  const results = [...run.events('rows'), ...run.events('refuse')]
  const ends = new Map(results.map(({ event, atMs }) => [run.parentOf(event), atMs]))
  return run.events('query').flatMap(({ event, instance, request: id, atMs }) => {
    const [request, start] = [requests.get(id), starts.get(event)]
    const isOwn = request !== undefined && (request.endEvent < 0 || event < request.endEvent)
    if (start === undefined && !isOwn) return []
    const endMs = ends.get(start?.event ?? event) ?? ends.get(event)
    return {
      event,
      pool: isShared || instance === 'reviews' ? 'database/reviews' : 'database/products',
      group: isOwn ? getGroup(request) : undefined,
      startMs: start?.atMs,
      endMs: endMs ?? start?.atMs ?? request?.endMs ?? atMs,
      isPage: isOwn && request.method === 'page',
    }
  })
}

function listDatabases(run: ViewRun, isShared: boolean): TierPool[] {
  const write = { name: 'database/reviews', tier: 0, contents: ['users', 'orders', 'reviews'] }
  const read = {
    name: 'database/products',
    tier: 0,
    contents: run.tableNames('products').toReversed().slice(0, 3),
  }
  if (!hasReadModel(run))
    return [
      { ...write, title: 'One model', detail: 'joins and averages for each page' },
      { ...read, title: 'no read model', isMissing: true },
    ]
  if (isShared)
    return [
      { ...write, title: 'Both models', contents: ['orders', 'reviews', 'ratings', '…'] },
      { ...read, title: 'no second database', isMissing: true },
    ]
  return [
    { ...write, title: 'Write model', detail: 'checks rules and stores changes' },
    { ...read, title: 'Read model', detail: 'holds precomputed totals' },
  ]
}

function describeLoad(run: ViewRun): TiersData {
  const isShared = run.knobs.databases === 'shared'
  const statements = listStatements(run, isShared)
  const pages = statements.filter(({ isPage, startMs }) => isPage && startMs !== undefined)
  return {
    layout: 'lines',
    groups: [
      { name: 'commands', color: 'subject' },
      { name: 'queries', color: 'other' },
    ],
    pools: listDatabases(run, isShared),
    requests: run.requests().flatMap((request) => {
      const { event, endEvent, failed, method } = request
      // This query waits for an event on purpose, so its latency says nothing about the load.
      const end = endEvent > 0 && method !== 'review' && { endEvent, isFailure: failed }
      return { event, group: getGroup(request), ...end }
    }),
    visits: statements.map(({ isPage: _, ...visit }) => visit),
    messages: isShared ? [] : listEvents(run).map((it) => ({ ...it, to: 'database/products' })),
    notes: pages.map(({ pool, startMs = 0, endMs = 0 }) => ({
      event: run.eventAt(endMs),
      pool,
      text: `${Math.max(1, Math.round(endMs - startMs))} ms per page query`,
    })),
    scale: 100,
    latency: { maxMs: 600, limitMs: 80 },
    period: { fromMs: 400, toMs: 2_100 },
  }
}

/** Lists the reviews that change during the run. A row is wrong if its version has decreased. */
function listRows(run: ViewRun, holder: string, table: string): ReplicaRow[] {
  const highest = new Map<string, number>()
  return listChanges(run, holder, table).flatMap(({ event, row }): ReplicaRow[] => {
    if (event === 0) return []
    const [key, version] = [`#${row.order_id}`, Number(row.version)]
    highest.set(key, Math.max(version, highest.get(key) ?? 0))
    const text = `v${version} · ${row.rating === null ? 'withdrawn' : `rating ${row.rating}`}`
    return [{ event, holder, key, text, state: version < highest.get(key)! ? 'wrong' : undefined }]
  })
}

/** Counts the reviews of the product that the first command is about, in both models. */
function listCounts(run: ViewRun): ReplicaSummary[] {
  const product = products[(listCommands(run)[0]?.payload.order ?? firstNewOrder) % 3]
  const visible = new Set<string>()
  const counts = new Map([[0, 0]])
  for (const { event, row } of listChanges(run, 'reviews', 'reviews')) {
    if (products[Number(row.order_id) % 3] !== product) continue
    if (row.rating === null) visible.delete(String(row.order_id))
    else visible.add(String(row.order_id))
    counts.set(event, visible.size)
  }
  const summarize = (holder: string, event: number, count: unknown) => ({
    event,
    holder,
    text: `${product}: ${count} reviews`,
  })
  return [
    ...[...counts].map(([event, count]) => summarize('reviews', event, count)),
    ...listChanges(run, 'products', 'ratings')
      .filter(({ row }) => row.product === product)
      .map(({ event, row }) => summarize('products', event, row.reviews)),
  ]
}

function describePage({ result }: CallView, isStale: boolean, isViolation: boolean): string {
  if (isViolation) return 'wrong page'
  return `${result?.reviews} reviews${isStale ? ', outdated' : ''}`
}

/** Lists the buyers' commands and one kind of their queries, and the other responses that fail. */
function listRequests(run: ViewRun, query: string): ReplicaRequest[] {
  const wrong = new Set([...findStalePages(run, 0), ...run.failures].map(({ event }) => event))
  return run.requests().flatMap((call): ReplicaRequest[] => {
    const { event, endEvent, method, payload, result, from, failed } = call
    const isWrong = wrong.has(endEvent)
    const isCommand = getGroup(call) === 'commands'
    const isViolation = run.failures.some((failure) => failure.event === endEvent)
    if (!isCommand && !isViolation && (from !== 'writers' || method !== query)) return []
    const request = {
      event,
      ...(endEvent > 0 && { endEvent }),
      client: isCommand ? 'Commands' : 'Queries',
      holder: isCommand || !hasReadModel(run) ? 'reviews' : 'products',
      tone: isCommand ? ('subject' as const) : ('other' as const),
      text: `${method.replace('Review', '')} ${payload.product ?? `#${payload.order}`}`,
    }
    if (failed) return [{ ...request, reply: 'failed', outcome: 'failed' }]
    const reply =
      method === 'page'
        ? describePage(call, isWrong, isViolation)
        : String(result?.rejected ?? (result?.version ? `version ${result.version}` : 'pending'))
    const outcome = isWrong ? 'wrong' : result?.rejected ? 'rejected' : undefined
    return [{ ...request, reply, outcome }]
  })
}

const describeModels = (run: ViewRun, query: string): ReplicasData => ({
  oneWayLabel: 'events',
  holders: [
    { name: 'reviews', title: 'Write model', emptyText: 'no new review' },
    {
      name: 'products',
      title: 'Read model',
      emptyText: run.hasTable('products', 'product_reviews') ? 'no new review' : '',
      isMissing: !hasReadModel(run),
    },
  ],
  clients: ['Commands', 'Queries'],
  rows: [...listRows(run, 'reviews', 'reviews'), ...listRows(run, 'products', 'product_reviews')],
  summaries: listCounts(run),
  transfers: listEvents(run),
  requests: listRequests(run, query),
  period: { fromMs: 480, toMs: run.scenario === 'sale' ? 920 : run.endMs },
})

const findFirst = (run: ViewRun, method: string) => run.requests(method)[0]!.endEvent

export default [
  {
    kind: 'tiers',
    title: 'Load',
    scenarios: ['sale'],
    knob: 'readRate',
    knobLabel: 'Pages per second',
    variants: { naive: 'One model', pattern: 'CQRS' },
    data: describeLoad,
    captions: {
      'sale/naive': (run) => [
        { event: 0, text: 'Commands and queries use the same tables.' },
        {
          event: run.eventAt(750),
          text: 'Each page recomputes the average, so commands wait behind a growing queue of queries.',
        },
      ],
      'sale/pattern': (run) => [
        { event: 0, text: 'Commands change the write model, and events update the read model.' },
        {
          event: run.eventAt(750),
          text: 'Queries read precomputed totals from the read model, so no queue builds up.',
        },
      ],
    },
  },
  {
    kind: 'replicas',
    title: 'Models',
    knob: 'pollMs',
    knobLabel: 'Polling interval',
    variants: { unversioned: 'No version check', pattern: 'CQRS' },
    data: (run) => describeModels(run, 'page'),
    captions: {
      'sale/pattern': (run) => [
        { event: 0, text: 'A buyer posts a review, and the write model stores it.' },
        {
          event: findFirst(run, 'page'),
          text: 'The event has not arrived, so the page still counts 200 reviews.',
        },
        {
          event: listEvents(run)[0]!.endEvent!,
          text: 'The read model follows each change as soon as its event arrives.',
        },
      ],
      'copies/unversioned': (run) => [
        { event: 0, text: 'The event for the first version of a review is delayed.' },
        {
          event: listEvents(run)[0]!.endEvent!,
          text: 'The late event has overwritten a newer version in the read model.',
        },
      ],
      'copies/pattern': (run) => [
        { event: 0, text: 'The event for the first version of a review is delayed.' },
        {
          event: listEvents(run)[0]!.endEvent!,
          text: 'The projection has ignored the late event, so the models agree.',
        },
      ],
    },
  },
  {
    kind: 'replicas',
    title: 'Own review',
    scenarios: ['sale'],
    knob: 'pollMs',
    knobLabel: 'Polling interval',
    variants: { pattern: 'CQRS' },
    data: (run) => describeModels(run, 'review'),
    captions: {
      'sale/pattern': () => [
        { event: 0, text: 'The author’s query waits until the read model has the new version.' },
      ],
    },
  },
] satisfies ViewSpec[]
