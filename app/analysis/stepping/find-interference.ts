/** Finds where other work changed something between a route's read of it and its next use. */

import { countLeading } from '../../model/trace/collections.ts'
import { EventKind } from '../../model/trace/format.ts'
import { type RowLinks, toCellText } from './row-links.ts'
import type { StepTree } from './step-tree.ts'

export interface Interference {
  /** The step of the other work. */
  readonly step: number
  readonly kind: 'row' | 'variable' | 'key'
  /** The table, the variable, or the key in the shared cache. */
  readonly name: string
}

const readCommandPattern =
  /^(GET|MGET|EXISTS|HGET|HMGET|HGETALL|LRANGE|LLEN|SMEMBERS|SISMEMBER|ZRANGE|ZSCORE|ZCARD|XLEN|X(REV)?RANGE|XREAD|XPENDING|XINFO|P?TTL|WATCH)$/i

/** `steps` is in ascending order. Each read has at most one interference, which is the last. */
export function findInterference(
  tree: StepTree,
  rows: RowLinks,
  steps: readonly number[],
  members: ReadonlySet<number>,
): Interference[] {
  const recorded = tree.steps
  const { trace } = recorded
  const found = new Map<number, Interference>()
  const isOther = (writer: number, reader: number): boolean =>
    writer >= 0 && !members.has(writer) && tree.origins[writer] !== tree.origins[reader]
  const add = (writer: number, kind: Interference['kind'], name: string): void => {
    found.set(writer, { step: recorded.last(writer), kind, name })
  }
  for (const { step, writer, name } of recorded.flow.conflicts) {
    // The variables of a shared module, such as the flags of a relay, coordinate its own work.
    if (members.has(step) && isOther(writer, step) && !recorded.site(step).isShared)
      add(writer, 'variable', name)
  }

  const acting = steps.filter((step) => tree.eventsByStep.has(step))
  /** The last event at which each origin of the route acts on what it has read. */
  const lastActions = new Map<number, number>()
  for (const step of acting) {
    const executed = rows.queriesByStep.get(step)?.map((query) => query.executed) ?? []
    const origin = tree.origins[step]!
    lastActions.set(
      origin,
      Math.max(lastActions.get(origin) ?? 0, ...tree.listActions(step), ...executed),
    )
  }
  const { commits } = rows
  const countCommits = (row: number): number =>
    countLeading(commits.length, (at) => commits[at]!.commit <= row)
  const cacheReads = new Map<string, number>()
  for (const step of acting) {
    for (const query of rows.queriesByStep.get(step) ?? []) {
      if (query.executed === 0 || query.writes.length > 0) continue
      const params = [trace.payload(query.event)].flat().flatMap((param) => toCellText(param) ?? [])
      const later = commits.slice(
        countCommits(query.executed),
        countCommits(lastActions.get(tree.origins[step]!)!),
      )
      const write = later.findLast(({ step: writer, row, after, before }) => {
        if (!isOther(writer, step) || !query.tables.includes(row.table)) return false
        if (query.reads.length > 0) return query.reads.some((read) => read.row === row)
        // An empty result or a total depends on the rows that have the statement's parameters.
        return params.length > 0 && params.every((param) => (after ?? before)!.includes(param))
      })
      if (write !== undefined) add(write.step, 'row', write.table)
    }
    for (const row of tree.listActions(step)) {
      const key = readCacheKey(tree, row)
      if (key === undefined) continue
      const readAt = cacheReads.get(key) ?? row
      if (readCommandPattern.test(trace.name(row))) cacheReads.set(key, row)
      for (let other = row - 1; other > readAt; other--) {
        if (readCacheKey(tree, other) !== key || readCommandPattern.test(trace.name(other)))
          continue
        const writer = tree.stepsByEvent.get(other) ?? -1
        if (isOther(writer, step)) add(writer, 'key', key)
        break
      }
    }
  }
  return [...found.values()]
}

/** A command of the shared cache is traced as a call with its name and its arguments. */
function readCacheKey({ steps: { trace } }: StepTree, row: number): string | undefined {
  if (trace.kind(row) !== EventKind.send || !/^[A-Z]+$/.test(trace.name(row))) return undefined
  const payload = trace.payload(row)
  return Array.isArray(payload) && typeof payload[0] === 'string' ? payload[0] : undefined
}
