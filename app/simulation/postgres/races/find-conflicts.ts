/**
 * Finds the conflicts of a run. A guard is a read that a write follows, such as the check before an
 * insert. A commit conflicts with a later guard that reads what it wrote, because the guard would
 * have seen the old state if the commit had been slower.
 */
import {
  type CommitConflict,
  harmlessHoldMs,
  type TransactionOverlap,
} from '../../../model/protocol/race-types.ts'
import {
  getRowsId,
  listKeys,
  listWrittenRowsIds,
  type TableAccess,
  type TableAccessAnalyzer,
} from '../../../model/trace/table-access.ts'
import type { DatabaseJob } from '../session-types.ts'

export interface ExecutedStatement
  extends Pick<DatabaseJob, 'sql' | 'params' | 'transaction' | 'hasCommitted' | 'request'> {
  readonly instance: string
  /** The method of its call, '' outside a call, or null if it is unknown. */
  readonly handler: string | null
  readonly rowCount: number
  readonly atUs: number
  /** Whether it was sent before the previous statement was executed. */
  readonly isConcurrent: boolean
}

interface Commit {
  readonly statement: ExecutedStatement
  /** The reads that preceded it in its request. */
  readonly guards: readonly Read[]
  /** Its position among the commits that wrote the same rows, by the ID of the rows. */
  readonly positions: Map<string, number>
}

interface Read {
  readonly statement: ExecutedStatement
  readonly access: TableAccess
  readonly table: string
  readonly keys: readonly string[]
  /** The latest commit that wrote the rarest of the keys, or else the table. */
  readonly source: Commit | undefined
  readonly key: string | undefined
  /** The share of its keys that this commit wrote. */
  readonly match: number
  /** Whether its request went on to write the table. */
  hasWritten: boolean
  /** How its handler wrote the table after any execution of the statement. */
  guardedWrite?: 'insert' | 'update' | undefined
}

const maxHoldMs = 5_000
/** The timing on a server differs slightly, and the second request may need further reads. */
const marginMs = 20
const maxHolds = 5
const maxGuardsPerRequest = 16

export type FoundConflicts = Pick<TransactionOverlap, 'conflicts' | 'handlerConflicts'>

export function findConflicts(
  statements: readonly ExecutedStatement[],
  analyzer: TableAccessAnalyzer,
  endUs: number,
): FoundConflicts {
  const found = listGuards(statements, analyzer)
    .flatMap((read) => describeConflict(read, analyzer) ?? [])
    // The system needs time to catch up before the run ends.
    .filter(({ atMs, hold }) => hold.forMs <= maxHoldMs && atMs + hold.forMs < (0.9 * endUs) / 1000)
    .sort((a, b) => b.weight - a.weight)
  const byHandlers = new Map<string, CommitConflict>()
  for (const conflict of found.toReversed())
    if (conflict.handlers) byHandlers.set(conflict.guard + conflict.handlers, conflict)
  return {
    conflicts: selectCompatible(found),
    ...(byHandlers.size > 0 && { handlerConflicts: [...byHandlers.values()] }),
  }
}

/** Returns conflicts that one run can test together, with the most promising one first. */
function selectCompatible(found: readonly CommitConflict[]): CommitConflict[] {
  const selected: CommitConflict[] = []
  const precedes = (a: CommitConflict, b: CommitConflict) => a.atMs + 2 * a.hold.forMs < b.atMs
  // Each guard gets one hold before any gets a second.
  for (const allowsRepeats of [false, true]) {
    for (const next of found) {
      if (selected.length === maxHolds) return selected
      const fits = (other: CommitConflict) =>
        (allowsRepeats || other.guard !== next.guard) &&
        (precedes(other, next) || (precedes(next, other) && next.hold.forMs <= harmlessHoldMs))
      if (selected.every(fits)) selected.push(next)
    }
  }
  return selected
}

/** Returns every execution of the statements that acted as a guard at least once. */
function listGuards(
  statements: readonly ExecutedStatement[],
  analyzer: TableAccessAnalyzer,
): Read[] {
  const tables = new Set(statements.flatMap(({ sql }) => analyzer.analyze(sql).writes))
  const latestCommits = new Map<string, Commit>()
  const readsByRequest = new Map<string, Read[]>()
  const uncommitted = new Map<object, string[]>()
  const guardShapes = new Set<string>()
  const guardedWrites = new Map<string, Read['guardedWrite']>()
  const reads: Read[] = []
  for (const statement of statements) {
    const { sql, params, transaction, hasCommitted, rowCount, instance, request } = statement
    const access = analyzer.analyze(sql)
    const requestId = `${instance} ${request}`
    let guards = readsByRequest.get(requestId) ?? []
    for (const table of tables) {
      if (!access.reads.includes(table) && !access.searches.includes(table)) continue
      const read = createRead(statement, access, table, latestCommits)
      reads.push(read)
      // An UPDATE or a DELETE locks the rows that it finds, so it is a guard only if it finds none.
      if (rowCount > 0 && !access.reads.includes(table)) continue
      const others = guards.filter((other) => other.access !== access || other.table !== table)
      guards = [...others.slice(-maxGuardsPerRequest), read]
      readsByRequest.set(requestId, guards)
    }
    const written = transaction || hasCommitted ? analyzer.listWrittenTables(sql, rowCount) : []
    for (const guard of written.length > 0 ? guards : []) {
      const writesTable = written.includes(guard.table)
      guard.hasWritten ||= writesTable
      const isUpsert = writesTable && !access.searches.includes(guard.table)
      if (writesTable && guardedWrites.get(getGuardId(guard)) !== 'insert')
        guardedWrites.set(getGuardId(guard), isUpsert ? 'insert' : 'update')
      if (isUpsert || guard.access.reads.includes(guard.table)) guardShapes.add(guard.access.shape)
    }
    const ids = (transaction && uncommitted.get(transaction)) ?? []
    ids.push(...listWrittenRowsIds(written, params))
    if (transaction !== null) uncommitted.set(transaction, ids)
    if (!hasCommitted) continue
    const commit: Commit = { statement, guards, positions: new Map() }
    for (const id of new Set(ids)) {
      commit.positions.set(id, countCommits(latestCommits, id) + 1)
      latestCommits.set(id, commit)
    }
  }
  const guarding = reads.filter(({ access }) => guardShapes.has(access.shape))
  for (const read of guarding) read.guardedWrite = guardedWrites.get(getGuardId(read))
  return guarding
}

const getGuardId = ({ statement, table, access }: Read): string =>
  `${statement.handler} ${table} ${access.shape}`

const countCommits = (latestCommits: ReadonlyMap<string, Commit>, id: string): number =>
  latestCommits.get(id)?.positions.get(id) ?? 0

function createRead(
  statement: ExecutedStatement,
  access: TableAccess,
  table: string,
  latestCommits: ReadonlyMap<string, Commit>,
): Read {
  const keys = listKeys(statement.params, access.keyParams)
  const count = (key: string) => countCommits(latestCommits, getRowsId(table, key))
  const [key] = keys.filter((one) => count(one) > 0).sort((a, b) => count(a) - count(b))
  const source = latestCommits.get(getRowsId(table, key))
  const shared = keys.filter((one) => source?.positions.has(getRowsId(table, one)))
  const match = keys.length === 0 ? 0 : shared.length / keys.length
  return { statement, access, table, keys, source, key, match, hasWritten: false }
}

function describeConflict(read: Read, { drawsUuids }: TableAccessAnalyzer): CommitConflict | null {
  const { statement: second, source, access, table, keys } = read
  if (source === undefined) return null
  const first = source.statement
  const twin = source.guards.find((one) => one.access.shape === access.shape && one.table === table)
  const isRepeat = twin?.keys.join() === keys.join()
  if (read.key === undefined && access.keyParams.length > 0 && !isRepeat) return null
  if (first.instance === second.instance && first.request === second.request) {
    // Neither a handler nor a polling loop races with itself. A retry has the number of its first
    // attempt, but it repeats the guard.
    const isOtherTask = second.request ? twin : !twin || second.isConcurrent || read.key
    if (!isOtherTask) return null
  }
  const gapMs = (second.atUs - first.atUs) / 1000
  const factors = [
    isRepeat ? 2 : Math.max(0.25, read.match * read.match),
    // Both requests ran the same code, and the commit may be why the second did not write.
    twin?.hasWritten ? (read.hasWritten ? 2 : 8) : 1,
    access.locksRows && twin?.statement.rowCount !== 0 ? 0.25 : 1,
    // One instance may handle the requests in turn, in which case a hold delays both.
    first.instance !== second.instance || second.isConcurrent ? 2 : 1,
    1 / Math.log10(10 + Math.round(gapMs / 5)),
  ]
  const key = drawsUuids && /^[\da-f-]{36}$/.test(read.key ?? '') ? undefined : read.key
  const nth = source.positions.get(getRowsId(table, key))!
  // Both ran the same check before a write, or the second would have created the row itself.
  const isFirstWrite = source.positions.get(getRowsId(table, read.key)) === 1
  const competes =
    read.match === 1 &&
    read.guardedWrite !== undefined &&
    !read.hasWritten &&
    ((isRepeat && twin?.hasWritten) || (isFirstWrite && read.guardedWrite === 'insert'))
  const differs =
    first.handler !== null && second.handler !== null && first.handler !== second.handler
  return {
    ...(competes && differs && { handlers: `${first.handler},${second.handler}` }),
    hold: { table, ...(key !== undefined && { key }), nth, forMs: Math.ceil(gapMs) + marginMs },
    atMs: first.atUs / 1000,
    guard: access.shape,
    isInStatement: second.transaction === null && access.writes.length > 0,
    weight: factors.reduce((product, factor) => product * factor),
  }
}
