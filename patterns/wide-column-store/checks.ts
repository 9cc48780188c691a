import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  formatMs,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const maxPeriodMs = 30 * 86_400_000
const hasText = (...values: unknown[]): boolean => values.every((it) => typeof it === 'string')
/** The checks compare times as text, so they need the format that the services store. */
const isUtc = (time: string): boolean => new Date(time).toISOString() === time

export const requestRules: RequestRules = {
  record: {
    isValid: ({ body }) => hasText(body.sensor) && isUtc(body.at),
    identify: ({ body }) => [body.sensor, body.at],
  },
  getHistory: {
    isValid: ({ body: { sensor, from, to } }) =>
      hasText(sensor) &&
      isUtc(from) &&
      isUtc(to) &&
      from <= to &&
      Date.parse(to) - Date.parse(from) <= maxPeriodMs,
  },
  search: { isValid: ({ body }) => hasText(...Object.values(body)) },
  saveProfile: { isValid: ({ body }) => hasText(body.id, body.username, body.bio) },
  postStory: {
    isValid: ({ body }) => hasText(body.userId, body.storyId) && isUtc(body.postedAt),
    identify: ({ body }) => [body.userId, body.postedAt, body.storyId],
  },
  getPage: { isValid: ({ body }) => hasText(body.username) },
}

export const nodes = [1, 2, 3, 4, 5, 6].map((n) => `node#${n}`)
export const maxWriteMs = 80
export const maxRows = 12
/** A duplicate of a request writes its story again, which restarts the TTL. */
const expiryToleranceMs = 50

export type Columns = Record<string, string | number>

interface Result {
  row: Columns
  problem?: 'missing' | 'wrong'
}

export const getTime = (row: Columns): string => String(row.at ?? row.postedAt)

const nameRow = (row: Columns): string =>
  row.storyId ? `story ${row.storyId}` : `the reading of ${row.sensor} at ${row.at}`

const contains = (row: Columns, part: Columns): boolean =>
  Object.entries(part).every(([column, value]) => row[column] === value)

export const isWrite = ({ method }: CallView): boolean => ['record', 'postStory'].includes(method)

export const listReads = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => ['getHistory', 'search', 'getPage'].includes(method))

function isRequested({ method, payload, result }: CallView, row: Columns): boolean {
  const at = getTime(row)
  if (method === 'getPage') return row.userId === result.profile?.id
  if (method === 'search') return contains({ ...row, date: at.slice(0, 10) }, payload)
  return row.sensor === payload.sensor && payload.from <= at && at <= payload.to
}

/** Returns the rows of a response, followed by those that it lacks. */
export function judgeRows(run: Run, read: CallView): Result[] {
  if (read.failed || read.result?.rejection) return []
  const ttlMs = read.method === 'getPage' ? run.knobs.storyTtlMs : Infinity
  const writes = run.requests().filter((call) => isWrite(call) && isRequested(read, call.payload))
  // A write that failed or is in progress may be visible, but it need not be.
  const allowed = writes.filter(
    ({ failed, endMs }) => failed || read.sentMs < endMs! + ttlMs + expiryToleranceMs,
  )
  const required = writes.filter(
    ({ failed, sentMs, endMs }) => !failed && endMs! < read.sentMs && read.endMs! < sentMs + ttlMs,
  )
  const rows: Columns[] = Array.isArray(read.result?.rows) ? read.result.rows.map(Object) : []
  const results = rows.map((row, i): Result => {
    const precedes = (other: Columns) => getTime(other) <= getTime(row) && !contains(row, other)
    const isTrue = allowed.some(({ payload }) => contains(row, payload))
    return { row, problem: isTrue && rows.slice(0, i).every(precedes) ? undefined : 'wrong' }
  })
  for (const { payload } of required) {
    if (!rows.some((row) => contains(row, payload)))
      results.push({ row: payload, problem: 'missing' })
  }
  return results
}

const listReplicaWrites = (run: Run, row: Columns): CallView[] =>
  run.calls('node', 'writeRow').filter(({ payload }) => contains(payload.columns ?? {}, row))

function explainAbsence(run: Run, row: Columns): string {
  const getKeys = ({ payload }: CallView) => `${payload.partition} ${payload.clustering}`
  const own = listReplicaWrites(run, row)
  const keys = own.map(getKeys)
  const other = run
    .calls('node', 'writeRow')
    .find(
      (call) =>
        keys.includes(getKeys(call)) &&
        call.event > own[0]!.event &&
        !contains(call.payload.columns ?? {}, row),
    )
  return other
    ? `and ${nameRow(other.payload.columns ?? {})} was written later with the same keys`
    : 'although its write was confirmed'
}

export const findWrongRows = (run: Run): Witness[] =>
  listReads(run).flatMap((read) =>
    judgeRows(run, read)
      .filter(({ problem }) => problem)
      .map(({ row, problem }) => ({
        event: read.endEvent,
        subject: String(row.storyId ?? row.sensor),
        because:
          problem === 'missing'
            ? `the response lacks ${nameRow(row)}, ${explainAbsence(run, row)}`
            : `the response has ${nameRow(row)} out of place; expected each matching, unexpired row once, oldest first`,
        highlights: [row.at && String(row.at)],
      })),
  )

/** Finds the confirmed writes that fewer than `limit` nodes store at the end. */
export function findMissingCopies(run: Run, limit: number): Witness[] {
  const tables = nodes.map((node) => run.table(node, 'rows'))
  const confirmed = run.requests().filter((call) => isWrite(call) && !call.failed)
  return confirmed.flatMap(({ payload, endEvent }) => {
    const value = tables.filter((rows) => rows.some((row) => contains(row.columns, payload))).length
    const because = `the store has ${nameRow(payload)} on ${value} of its nodes; expected ${limit}`
    if (value >= limit) return []
    const lastAttempt = listReplicaWrites(run, payload).findLast(({ failed }) => failed)
    return { event: lastAttempt?.lastEvent ?? endEvent, because, value, limit, unit: 'copies' }
  })
}

/** Returns the first write of each row in the partition that has the most rows. */
function findLargestPartition(run: Run): CallView[] {
  const partitions = new Map<string, Map<string, CallView>>()
  for (const write of run.calls('node', 'writeRow').filter(({ failed }) => !failed)) {
    const { partition, clustering } = write.payload
    const rows = partitions.get(partition) ?? new Map<string, CallView>()
    if (!rows.has(String(clustering)))
      partitions.set(partition, rows.set(String(clustering), write))
  }
  return [...([...partitions.values()].sort((a, b) => b.size - a.size)[0]?.values() ?? [])]
}

function checkPartitionSize(run: Run): Witness | undefined {
  const rows = findLargestPartition(run)
  if (rows.length <= maxRows) return undefined
  return {
    event: rows[maxRows]!.lastEvent,
    because: `the partition \`${rows[0]!.payload.partition}\` grew to ${rows.length} rows; expected at most ${maxRows}`,
    ...evidence.count('Rows in the largest partition', rows, { atMost: maxRows }),
  }
}

const findSlowestWrite = (run: Run): CallView | undefined =>
  run
    .requests()
    .filter(isWrite)
    .sort((a, b) => b.waitedMs - a.waitedMs)[0]

function checkWriteLatency(run: Run): Witness | undefined {
  const slowest = findSlowestWrite(run)
  if (!slowest || slowest.waitedMs <= maxWriteMs) return undefined
  return {
    event: slowest.lastEvent,
    because: `a write took ${formatMs(slowest.waitedMs)}; expected at most ${maxWriteMs} ms`,
    ...evidence.latency('Write latency', run.requests().filter(isWrite), { atMost: maxWriteMs }),
  }
}

function checkFailures(run: Run): Witness | undefined {
  const failed = run.requests().filter((call) => call.failed)
  if (failed.length === 0) return undefined
  return {
    event: failed[0]!.lastEvent,
    because: `${failed.length} of the requests failed; expected 0. The first error was: ${failed[0]!.error ?? 'no response'}`,
    ...evidence.count('Failed requests', failed, { atMost: 0 }),
  }
}

const findRejections = (run: Run, method: string): Witness[] =>
  run
    .requests(method)
    .filter(({ result }) => result?.rejection)
    .map(({ endEvent, result }) => ({ event: endEvent, because: String(result.rejection) }))

export default [
  always('A read returns every confirmed, unexpired row in order', findWrongRows, {
    id: 'complete-reads',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  eventually('Every confirmed write is stored', (run) => findMissingCopies(run, 1), {
    id: 'durable-writes',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always(`A write takes at most ${maxWriteMs} ms`, checkWriteLatency, {
    id: 'fast-writes',
    role: 'performance',
    when: (run) => !run.hasFaults(),
  }),
  always(`A partition has at most ${maxRows} rows`, checkPartitionSize, {
    id: 'bounded-partitions',
    role: 'performance',
  }),
  always('No request fails', checkFailures, { id: 'no-failures', role: 'demonstration' }),
  eventually('Three nodes store every confirmed write', (run) => findMissingCopies(run, 3), {
    id: 'three-copies',
    role: 'demonstration',
    cannotJudge: ['repeats'],
    scenarios: ['node-outage'],
  }),
  sometimes(
    'The store rejects a query that lacks part of the partition key',
    (run) => findRejections(run, 'search'),
    {
      id: 'rejected-query',
      scenarios: ['one-day'],
      never: 'The store never rejected a query for an incomplete partition key',
    },
  ),
  sometimes(
    'PostgreSQL rejects a username that is taken',
    (run) => findRejections(run, 'saveProfile'),
    {
      id: 'unique-username',
      scenarios: ['stories'],
      never: 'PostgreSQL never rejected a username',
    },
  ),
  compare('Adding the sensor to the partition key at least halves the slowest write', {
    id: 'sensor-spreads-writes',
    runs: {
      date: { scenario: 'one-day', variant: 'naive' },
      both: { scenario: 'one-day', variant: 'pattern' },
    },
    measure: (run) => findSlowestWrite(run)?.waitedMs ?? 0,
    unit: 'ms',
    holds: ({ date, both }) => both * 2 <= date,
  }),
  compare('Adding the date to the partition key limits a partition to one of six days', {
    id: 'date-bounds-partitions',
    runs: {
      sensor: { scenario: 'six-days', variant: 'by-sensor' },
      both: { scenario: 'six-days', variant: 'pattern' },
    },
    measure: (run) => findLargestPartition(run).length,
    unit: 'rows',
    holds: ({ sensor, both }) => both > 0 && both * 6 === sensor,
  }),
]
