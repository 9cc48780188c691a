import type {
  CallView,
  CopiesData,
  CopyChange,
  CopyRead,
  CopyStep,
  CopyUpdate,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { findStaleReads, getVersion, isOk, listRequests } from './lab.ts'

const formatKey = (id: unknown) => `#${id}`
const formatPrice = (cents: unknown) => `$${(Number(cents) / 100).toFixed(2)}`
const describeProduct = (product: CallView['result']) => ({
  value: product ? formatPrice(product.priceCents) : 'not found',
  version: Number(product?.version) || 0,
})
const listLruRecords = (run: ViewRun) =>
  run.events('state').filter(({ instance, name }) => instance === 'cache' && name === 'lru')
const listLookups = (run: ViewRun) =>
  run.visits('cache').filter(({ call }) => call.method === 'get' && isOk(call))

function listReads(run: ViewRun): CopyRead[] {
  const lookups = new Map(listLookups(run).map((visit) => [visit.call.request, visit]))
  const stale = new Set(findStaleReads(run).map(({ event }) => event))
  return listRequests(run, 'getProduct').map((call) => {
    const lookup = lookups.get(call.request)
    return {
      event: lookup?.endEvent ?? call.event,
      key: formatKey(call.payload.id),
      result: lookup && (lookup.call.result?.hit ? 'hit' : 'miss'),
      endEvent: call.outcome === 'pending' ? undefined : call.endEvent,
      ...(isOk(call) && describeProduct(call.result)),
      latencyMs: call.latencyMs,
      isStale: stale.has(call.endEvent),
      isFailure: call.failed,
    }
  })
}

/** Maps each cache key, such as `product:51`, to the product whose reads look it up. */
function mapKeysToIds(run: ViewRun): Map<unknown, unknown> {
  const ids = new Map(
    listRequests(run, 'getProduct').map((call) => [call.request, call.payload.id]),
  )
  const lookups = run.calls('cache', 'get').filter(({ request }) => ids.has(request))
  return new Map(lookups.map(({ payload, request }) => [payload?.key, ids.get(request)]))
}

/** Reads the entries from `state.lru`, which lib/lru.ts sets on each use and removal. */
function listStoredCopies(run: ViewRun): CopyChange[] {
  const restarts = run.events('restart').filter(({ instance }) => instance === 'cache')
  const ids = mapKeysToIds(run)
  const previous = new Map<string, string>()
  return listLruRecords(run).flatMap(({ event, atMs, payload }): CopyChange | [] => {
    // The cache's `performance.now()` counts from the start of its process.
    const originMs = restarts.findLast((restart) => restart.event < event)?.atMs ?? 0
    const key = formatKey(ids.get(payload.key) ?? payload.key)
    if (previous.get(key) === originMs + payload.entry) return []
    previous.set(key, originMs + payload.entry)
    const entry = JSON.parse(payload.entry)
    if (entry === null) return { event, key, removal: payload.change }
    const expiresMs = originMs + (entry.expiresAtMs ?? entry.createdAtMs + entry.ttlMs)
    const ttlMs = Math.max(0, entry.ttlMs ?? Math.round(expiresMs - atMs))
    return {
      event,
      key,
      ...(entry.value !== undefined && describeProduct(entry.value)),
      ...(Number.isFinite(expiresMs) && { expiresMs, ttlMs }),
    }
  })
}

/** A write-behind cache serves a write instead of its entry until a flush or a crash. */
function listCopies(run: ViewRun): CopyChange[] {
  const writes = run.calls('cache', 'write').filter(isOk)
  const pending = writes.map(({ endEvent: event, result, payload }) => {
    const flush = run
      .calls('catalog', 'setPrice')
      .find((call) => isOk(call) && call.payload.priceCents === payload.priceCents)
    const crash = run.outages('cache').find((outage) => outage.event > event)
    const copy = { event, key: formatKey(payload.id), ...describeProduct(result) }
    return { copy, untilEvent: flush?.endEvent ?? crash?.event ?? Number.POSITIVE_INFINITY }
  })
  const isHidden = ({ key, event }: CopyChange) =>
    pending.some(
      ({ copy, untilEvent }) => copy.key === key && copy.event < event && event < untilEvent,
    )
  const stored = listStoredCopies(run).filter((copy) => !isHidden(copy))
  return [...stored, ...pending.map(({ copy }) => copy)]
}

/** Returns the lifetimes with which the cache has stored products. */
function describeTtl(copies: readonly CopyChange[] = []): string | undefined {
  const seconds = copies.flatMap(({ version, ttlMs }) =>
    version && ttlMs ? Number((ttlMs / 1_000).toPrecision(2)) : [],
  )
  if (seconds.length === 0) return undefined
  return `TTL ${[...new Set([Math.min(...seconds), Math.max(...seconds)])].join(' to ')} s`
}

function describeEntries(run: ViewRun): CopiesData {
  const requests = listRequests(run, 'getProduct')
  const ids = [...new Set(requests.map(({ payload }) => payload.id))].sort((a, b) => a - b)
  const keys = ids.map(formatKey)

  const hasCache = run.calls('cache').length > 0
  const isRecorded = listLruRecords(run).length > 0
  const copies = isRecorded ? listCopies(run) : undefined
  const rows = run.hasTable('catalog', 'products') ? run.rowChanges('catalog', 'products') : []
  return {
    client: 'shop',
    source: { name: 'catalog', capacity: `${Math.round(1_000 / run.knobs.queryMs)} queries/s` },
    cache: hasCache ? { name: 'cache', note: describeTtl(copies) } : undefined,
    keys,
    originals: rows
      .filter(({ row }) => ids.includes(Number(row.id)))
      .map(({ event, row }) => ({
        event,
        key: formatKey(row.id),
        ...describeProduct({ priceCents: row.price_cents, version: row.version }),
      })),
    copies,
    reads: listReads(run),
    queries: run
      .visits('catalog')
      .filter(({ call }) => call.method === 'getProduct')
      .map(({ event, servedMs, endEvent }) => ({ event, servedMs, finishedEvent: endEvent })),
    latencyScaleMs: /hot-key|cold-cache/.test(run.scenario) ? 500 : 800,
    latencyLimitMs: 200,
    period: { fromMs: 0, toMs: (requests.at(-1)?.sentMs ?? run.endMs) + 100 },
    omissions:
      hasCache && !isRecorded ? ['This code does not set state.lru, so no entries are drawn.'] : [],
  }
}

/** Follows each result of the catalog to the call that took it to the cache. */
function listUpdates(run: ViewRun): CopyUpdate[] {
  const catalogVisits = run.visits('catalog')
  return run.visits('cache').flatMap(({ call, event, endEvent = event }) => {
    const origin = catalogVisits.findLast(
      (visit) => visit.call.request === call.request && visit.event < event,
    )
    if (call.method === 'get' || origin?.endEvent === undefined) return []
    return {
      event: endEvent,
      key: formatKey(origin.call.payload.id),
      fromEvent: origin.endEvent,
      version: getVersion(origin.call),
      method: origin.call.method === 'setPrice' ? call.method : undefined,
      isRejected: call.result?.stored === false,
    }
  })
}

/** Explains a fill that a write overtakes, if the run has one. */
function listSteps(updates: readonly CopyUpdate[], copies: readonly CopyChange[]): CopyStep[] {
  const write = updates.find(({ method }) => method !== undefined)
  const fill = write && updates.find((u) => u.fromEvent < write.fromEvent && u.event > write.event)
  if (!write || !fill) return []
  const [old, current] = [`v${fill.version}`, `v${write.version}`]
  const held = copies.findLast(({ event }) => event <= fill.event)
  const isStored = held?.version === fill.version
  const lateText = fill.isRejected ? `The late ${old} is rejected.` : `The late ${old} arrives.`
  const action = write.method === 'delete' ? 'deletes the entry' : 'updates the cache'
  return [
    { event: fill.fromEvent, place: 'margin', text: `A slow read gets ${old}.` },
    {
      event: write.event,
      place: 'source',
      text: `A merchant writes ${current}, and the shop ${action}.`,
    },
    {
      event: fill.event,
      place: 'cache',
      text: isStored ? `The cache stores the late ${old}.` : lateText,
      isFailure: isStored,
    },
  ]
}

function describeVersions(run: ViewRun): CopiesData {
  const data = describeEntries(run)
  const updates = listUpdates(run)
  const steps = data.copies && listSteps(updates, data.copies)
  return { ...data, layout: 'versions', updates, steps, period: { fromMs: 0, toMs: 1_750 } }
}

/** A cache that evicts an entry is full. */
function findCapacity(run: ViewRun): number | undefined {
  const eviction = listLruRecords(run).find(({ payload }) => payload.change === 'evicted')
  const next = eviction && listLruRecords(run).findLast(({ atMs }) => atMs === eviction.atMs)
  return next?.payload.order.length || run.setting('capacity', 'lib/lru.ts')
}

/** The narrow slots of this layout show the IDs without a prefix. */
function describeEviction(run: ViewRun): CopiesData {
  const data = describeEntries(run)
  const ids = mapKeysToIds(run)
  const shorten = <Item extends { key: string }>(item: Item) => ({
    ...item,
    key: item.key.slice(1),
  })
  return {
    ...data,
    layout: 'eviction',
    cache: data.cache && { ...data.cache, capacity: findCapacity(run) },
    // The scenario gives the lowest ID the highest popularity.
    keys: data.keys.map((key) => key.slice(1)),
    originals: data.originals?.map(shorten),
    copies: data.copies?.map(shorten),
    reads: data.reads.map(shorten),
    orders: listLruRecords(run).map(({ event, payload }) => ({
      event,
      keys: payload.order.map((key: unknown) => String(ids.get(key) ?? key)).reverse(),
    })),
    hitRatioLookups: 250,
  }
}

/** Returns a caption that appears at the cache's nth lookup. */
const atLookup = (run: ViewRun, nth: number, text: string) => ({
  event: listLookups(run)[nth - 1]!.endEvent!,
  text,
})
const atMs = (run: ViewRun, ms: number, text: string) => ({ event: run.eventAt(ms), text })
const atWrite = (run: ViewRun, text: string) => ({
  event: run.visits('catalog').find(({ call }) => call.method === 'setPrice')!.endEvent!,
  text,
})
const atCrash = (run: ViewRun, text: string) => ({ event: run.outages('cache')[0]!.event, text })
const atLateFill = (run: ViewRun, text: string) => ({
  event: describeVersions(run).steps![2]!.event,
  text,
})

const entries = { kind: 'copies', knob: 'ttlMs', data: describeEntries } as const

export default [
  {
    ...entries,
    title: 'Cache entries',
    scenarios: ['repeated-reads'],
    variants: { 'no-cache': 'No cache', 'ttl-only': 'Cache' },
    // Without a cache, the last read ends long after it was sent.
    data: (run) => ({ ...describeEntries(run), period: { fromMs: 0, toMs: 3_900 } }),
    captions: {
      'repeated-reads/no-cache': (run) => [
        atMs(run, 50, 'Every read becomes a query, and the catalog’s queue keeps growing.'),
        atMs(run, 3_030, 'Each read waits behind queries for the same five prices.'),
      ],
      'repeated-reads/ttl-only': (run) => [
        atLookup(run, 1, 'The first read of each product misses, so the shop queries the catalog.'),
        atLookup(run, 6, 'The next read finds the entry, so the catalog does no work.'),
        atMs(run, 1_150, 'Each entry lasts for 1 s, so each product costs one query per second.'),
      ],
    },
  },
  {
    ...entries,
    title: 'Price change',
    scenarios: ['price-change'],
    variants: { 'ttl-only': 'TTL only', 'without-leases': 'Delete on write' },
    captions: {
      'price-change/ttl-only': (run) => [
        {
          event: listRequests(run, 'setPrice')[0]!.event,
          text: 'A merchant is about to change the first product’s price.',
        },
        atWrite(run, 'The catalog has the new price, but nothing tells the cache.'),
        {
          event: findStaleReads(run)[0]!.event,
          text: 'The cache keeps serving the old price until its entry expires.',
        },
      ],
      'price-change/without-leases': (run) => [
        atWrite(run, 'The shop deletes the entry, so the next read loads the new price.'),
      ],
    },
  },
  {
    ...entries,
    title: 'Versions',
    scenarios: ['slow-reader'],
    variants: { naive: 'Update on write', 'without-leases': 'Delete on write', pattern: 'Leases' },
    data: describeVersions,
    captions: {
      'slow-reader/naive': (run) => [
        atWrite(run, 'A merchant changes the price while a query result is delayed.'),
        atLateFill(run, 'The slow reader restores the old price, and it stays for a whole TTL.'),
      ],
      'slow-reader/without-leases': (run) => [
        atLateFill(run, 'The old price arrives after the deletion, so the cache stores it.'),
      ],
      'slow-reader/pattern': (run) => [
        atWrite(run, 'The write deletes the entry, which revokes the slow reader’s lease.'),
        atLateFill(run, 'The lease is gone, so the old price never enters the cache.'),
      ],
    },
  },
  {
    kind: 'copies',
    title: 'Eviction',
    scenarios: ['zipf'],
    variants: { pattern: 'LRU cache' },
    knob: 'capacity',
    data: describeEviction,
    captions: {
      'zipf/pattern': (run) => [
        { event: 0, text: 'A hit moves its entry to the front, so popular products stay cached.' },
        atLookup(run, 189, 'The full cache evicts its least recently used entry for each new one.'),
      ],
    },
  },
  {
    ...entries,
    title: 'Hot key',
    scenarios: ['hot-key'],
    variants: { 'no-coalescing': 'A query per miss', pattern: 'Coalescing' },
    knob: 'queryMs',
    knobLabel: 'Query time',
    data: (run) => {
      const data = describeEntries(run)
      return { ...data, period: { fromMs: 50, toMs: data.period!.toMs } }
    },
    captions: {
      'hot-key/no-coalescing': (run) => [
        atLookup(run, 3, 'Every read misses until the first fill, and each miss sends a query.'),
      ],
      'hot-key/pattern': (run) => [
        atLookup(run, 3, 'The reads still miss, but each shop instance sends only one query.'),
      ],
    },
  },
  {
    ...entries,
    title: 'Price updates',
    scenarios: ['price-updates'],
    variants: {
      pattern: 'Delete',
      'write-through': 'Write-through',
      'write-behind': 'Write-behind',
    },
    knob: 'negativeTtlMs',
    captions: {
      'price-updates/write-behind': (run) => [
        atCrash(run, 'The crash loses the confirmed writes that the cache had not flushed.'),
      ],
    },
  },
  {
    ...entries,
    title: 'Cold cache',
    exceptions: {
      'exercise protect-catalog':
        'The limit applies to each instance of the shop, and the figure draws the shop as one box.',
    },

    scenarios: ['cold-cache'],
    variants: { pattern: 'Cache' },
    knob: 'queryMs',
    knobLabel: 'Query time',
    captions: {
      'cold-cache/pattern': (run) => [
        atMs(run, 950, 'The warm cache serves most reads, so the catalog keeps up.'),
        atCrash(run, 'The crash empties the cache, so misses for many products reach the catalog.'),
      ],
    },
  },
] satisfies ViewSpec[]
