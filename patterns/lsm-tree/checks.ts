import { always, type CallView, compare, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  put: { isValid: ({ body }) => typeof body.key === 'string' && Number.isFinite(body.value) },
  delete: { isValid: ({ body }) => typeof body.key === 'string' && body.value === undefined },
  get: { isValid: ({ body }) => typeof body.key === 'string' },
  scan: { isValid: ({ body }) => typeof body.from === 'string' && typeof body.to === 'string' },
}

export type Entry = [key: string, value: number | null]

export const listWrites = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => method === 'put' || method === 'delete')

export const listReads = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => method === 'get' || method === 'scan')

export const listOpened = (run: Run, read: CallView): CallView[] =>
  run
    .calls('disk', 'GetObject')
    .filter(({ request, payload }) => request === read.request && payload.endsWith('.sst'))

export const listTables = (run: Run): { event: number; name: string; entries: Entry[] }[] =>
  run
    .calls('disk', 'PutObject')
    .filter(({ payload }) => payload.key.endsWith('.sst'))
    .map(({ event, payload }) => ({ event, name: payload.key, entries: JSON.parse(payload.body) }))

/** A write that failed, or that overlaps the read, may or may not have taken effect. */
function listValidValues(writes: CallView[], read: CallView, key: string): (number | null)[] {
  const sent = writes.filter(({ event, payload }) => payload.key === key && event < read.endEvent)
  const last = sent.findLast(({ failed, endEvent }) => !failed && endEvent < read.event)
  const values = sent
    .filter(({ failed, endEvent }) => !last || failed || endEvent > last.event)
    .map(({ payload }) => payload.value ?? null)
  return last ? values : [null, ...values]
}

export function findWrongReads(run: Run): Witness[] {
  const writes = listWrites(run)
  const written = [...new Set<string>(writes.map(({ payload }) => payload.key))].sort()
  return listReads(run).flatMap((read) => {
    const { method, payload, result, failed, endEvent: event } = read
    if (failed) return []
    const isScan = method === 'scan'
    const { from = payload.key, to = payload.key } = payload
    const keys = isScan ? written.filter((key) => from <= key && key <= to) : [payload.key]
    const values = new Map(isScan ? result : [[payload.key, result]])
    for (const key of keys) {
      const valid: unknown[] = listValidValues(writes, read, key)
      const value = values.get(key) ?? null
      if (valid.includes(value)) continue
      const expected = valid.map((it) => it ?? 'no value').join(' or ')
      const because = `a ${method} returned ${value ?? 'no value'} for ${key}; expected ${expected}`
      return { event, subject: key, because, highlights: [String(value)] }
    }
    if (!isScan) return []
    const actual = result.map(([key]: Entry) => key).join(', ')
    const expected = keys.filter((key) => (values.get(key) ?? null) !== null).join(', ')
    const because = `a scan returned the keys ${actual}; expected ${expected}`
    return actual === expected ? [] : { event, because }
  })
}

function findCostlyReads(run: Run): Witness[] {
  return run.requests('get').flatMap((read) => {
    const { length } = listOpened(run, read)
    const because = `a read of ${read.payload.key} opened ${length} files; expected at most 4`
    return length > 4 ? { event: read.lastEvent, because, subject: read.payload.key } : []
  })
}

const countOpened = (run: Run): number =>
  listReads(run).flatMap((read) => listOpened(run, read)).length

const runs = {
  unmerged: { scenario: 'stock-updates', variant: 'naive' },
  merged: { scenario: 'stock-updates', variant: 'pattern' },
}

export default [
  always('Every read returns the latest confirmed write', findWrongReads, {
    id: 'latest-value',
    role: 'invariant',
  }),
  always('A read opens at most 4 files', findCostlyReads, {
    id: 'few-files',
    role: 'performance',
    when: (run) => !run.hasFaults() && run.knobs.filesPerMerge <= 4,
  }),
  compare('Compaction reduces the files that reads open', {
    id: 'cheaper-reads',
    runs,
    measure: countOpened,
    unit: 'files',
    holds: ({ unmerged, merged }) => merged * 2 < unmerged,
  }),
  compare('Compaction increases the entries that the store writes', {
    id: 'more-writes',
    runs,
    measure: (run) => listTables(run).flatMap(({ entries }) => entries).length,
    unit: 'entries',
    holds: ({ unmerged, merged }) => merged > unmerged,
  }),
  compare('Bloom filters let reads of absent keys skip most files', {
    id: 'filters-skip',
    runs: {
      unfiltered: { scenario: 'absent-keys', variant: 'pattern', knobs: { bitsPerKey: 0 } },
      filtered: { scenario: 'absent-keys', variant: 'pattern' },
    },
    measure: countOpened,
    unit: 'files',
    holds: ({ unfiltered, filtered }) => filtered * 5 < unfiltered,
  }),
]
