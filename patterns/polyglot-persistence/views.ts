import type { CopiesData, CopyStores, RowChange, ViewRun, ViewSpec } from 'orrery'

const formatPrice = (price: unknown) => (typeof price === 'number' ? `$${price}` : undefined)
const queryNames: Record<string, string> = {
  page: 'Product page',
  average: 'Average price',
  session: 'Session',
  visits: 'Last 20 visits',
  near: 'Friends, 4 hops',
}

const listChanges = (run: ViewRun, service: string, table: string): readonly RowChange[] =>
  run.hasTable(service, table) ? run.rowChanges(service, table) : []

/** Reads the price of the drawn products from a table of rows or of documents. */
function listPrices(changes: readonly RowChange[], keys: readonly string[]) {
  return changes.flatMap(({ event, op, row }) => {
    if (op === 'delete' || !keys.includes(row.id!)) return []
    const { price, version } = row.body ? JSON.parse(row.body) : row
    return { event, key: row.id!, value: `$${price}`, version: Number(version) }
  })
}

function listOutbox(run: ViewRun): CopyStores['outbox'] {
  if (!run.hasTable('catalogue', 'outbox')) return undefined
  const changes = run.rowChanges('catalogue', 'outbox')
  return changes
    .filter(({ op }) => op === 'insert')
    .map(({ event, row }) => ({
      event,
      key: row.product_id ?? '?',
      endEvent: changes.find((it) => it.op === 'delete' && it.event > event && it.row.id === row.id)
        ?.event,
    }))
}

/** Adds up the blocks that the statements of each query accessed. */
function listCosts(run: ViewRun): CopyStores['costs'] {
  const statements = run.events('execute')
  const queries = run.requests().filter(({ method, failed }) => queryNames[method] && !failed)
  const firstQueries = queries.filter(
    (query) => queries.find(({ method }) => method === query.method) === query,
  )
  return firstQueries.map(({ endEvent, method, request }) => {
    const own = statements.filter((statement) => statement.request === request)
    return {
      event: endEvent,
      query: queryNames[method]!,
      store: own[0]?.instance.replace(/^database\/|#.*/g, '') ?? '',
      blocks: own.reduce((sum, { payload }) => sum + (payload?.pages ?? 0), 0),
    }
  })
}

function describeStores(run: ViewRun, hasCosts: boolean): CopiesData {
  const checkouts = run.requests('checkout')
  const keys = [...new Set<number>(checkouts.map(({ payload }) => payload.product))]
    .sort((a, b) => a - b)
    .map(String)
  const products = listChanges(run, 'catalogue', 'products')
  const documents = listPrices(listChanges(run, 'documents', 'documents'), keys)
  const arrivals = new Map(run.visits('documents').map(({ call, event }) => [call.event, event]))
  const usesDocuments = run.calls('catalogue', 'page').length === 0
  return {
    layout: 'stores',
    client: 'shop',
    source: { name: 'catalogue' },
    cache: usesDocuments ? { name: 'documents' } : undefined,
    keys,
    originals: listPrices(products, keys),
    copies: documents,
    updates: run.calls('documents', 'put').map(({ event, lastEvent, payload }) => ({
      event: arrivals.get(event) ?? lastEvent,
      fromEvent: event,
      key: String(payload?.id),
      version: payload?.version,
      isRejected: !arrivals.has(event),
    })),
    reads: checkouts.map(({ event, endEvent, payload, result, failed }) => ({
      event,
      endEvent: endEvent > 0 ? endEvent : undefined,
      key: String(payload.product),
      value: formatPrice(result?.page?.price),
      sourceValue: formatPrice(result?.price),
      isStale: !failed && result?.page?.price !== result?.price,
      isFailure: failed,
    })),
    queries: [],
    stores: {
      field: 'price',
      hasSourceDocuments: products[0]?.row.body !== undefined,
      sourceUse: 'Checkout charges',
      copyUse: 'Product page shows',
      outbox: listOutbox(run),
      costs: hasCosts ? listCosts(run) : undefined,
    },
    period: hasCosts ? { fromMs: 200, toMs: 2_100 } : { fromMs: 200, toMs: 2_400 },
  }
}

const at = (run: ViewRun, kind: string, text: string) => ({
  event: run.events(kind)[0]!.event,
  text,
})

const prices = { kind: 'copies', data: (run: ViewRun) => describeStores(run, false) } as const
const costs = { kind: 'copies', data: (run: ViewRun) => describeStores(run, true) } as const
const inSync = { event: 0, text: 'Each price is stored twice, as a row and in a document.' }

export default [
  {
    ...prices,
    title: 'Two stores',
    scenarios: ['store-outage'],
    variants: { naive: 'Dual write', pattern: 'Outbox' },
    knob: 'pollMs',
    knobLabel: 'Polling interval',
    captions: {
      'store-outage/naive': (run) => [
        inSync,
        at(run, 'crash', 'The document store is down, so price changes reach only the rows.'),
        at(run, 'restart', 'The document store is back, but it never receives the missed prices.'),
      ],
      'store-outage/pattern': (run) => [
        { event: 0, text: 'Each price change also adds a row to the outbox.' },
        at(run, 'crash', 'The document store is down, so the changes wait in the outbox.'),
        at(run, 'restart', 'The document store is back with the data that it had before.'),
        {
          event: run.rowChanges('catalogue', 'outbox').at(-1)!.event,
          text: 'The relay has emptied the outbox, and the two stores agree again.',
        },
      ],
    },
  },
  {
    ...prices,
    title: 'Late write',
    scenarios: ['late-write'],
    variants: { naive: 'Dual write', unversioned: 'Last write wins', pattern: 'Compare versions' },
    knob: 'pollMs',
    knobLabel: 'Polling interval',
    captions: {
      'late-write/naive': () => [inSync],
      'late-write/unversioned': (run) => [
        at(run, 'delay', 'One write is delayed in the network, and newer writes overtake it.'),
        {
          event: run.rowChanges('documents', 'documents').at(-1)!.event,
          text: 'The delayed write arrives last and replaces a newer price.',
        },
      ],
      'late-write/pattern': (run) => [
        at(run, 'delay', 'A document is out of date from each change until the relay delivers it.'),
      ],
    },
  },
  {
    ...costs,
    title: 'Query costs',
    scenarios: ['tables', 'documents'],
    variants: {
      tables: 'Only tables',
      pattern: 'A store for each query',
      documents: 'Catalogue as documents',
    },
    captions: {
      'documents/documents': (run) => [
        { event: 0, text: 'The catalogue now stores each product as one document too.' },
        {
          event: run.requests('average')[0]!.endEvent,
          text: 'The average reads every document to obtain one number from each.',
        },
      ],
      'tables/tables': () => [
        { event: 0, text: 'With only tables, most queries collect rows from many blocks.' },
      ],
      'tables/pattern': () => [
        { event: 0, text: 'Each store keeps together the data that one query needs.' },
      ],
    },
  },
] satisfies ViewSpec[]
