/** Extends the run that checks receive with what figures need. */

import { patternVariantId } from '../../../model/lab/lab-files.ts'
import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import type { RowChange, Run, ViewRun } from '../../../model/sdk/orrery.d.ts'
import { getServiceOfInstance } from '../../../model/trace/fault-target-names.ts'
import type { TableDefinition, TableRowChange } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'
import type { PageHistoryApi } from '../../engine/database-interface.ts'
import { listVisits } from './list-visits.ts'

export interface TableHistoryInput {
  readonly tableDefinitions: readonly TableDefinition[]
  readonly changes: readonly TableRowChange[]
}

interface ViewRunInput {
  readonly history: TableHistoryInput
  readonly pages?: PageHistoryApi | undefined
  readonly checks: readonly CheckResult[]
  readonly reader: TraceReader
  readonly isLive?: boolean
  readonly variant?: string | undefined
}

export function createViewRun(run: Run, input: ViewRunInput): ViewRun {
  const { history, pages, checks, reader } = input
  const isEvent = (event: number) => event >= 1 && event <= reader.count
  const failures = []
  for (const check of checks) {
    if (!isCheckViolated(check)) continue
    const { id = check.name, witness, missing = [] } = check
    failures.push({ check: id, event: witness?.event ?? reader.count, missing })
  }
  return {
    ...run,
    failures,
    variant: input.variant ?? patternVariantId,
    isLive: input.isLive ?? false,
    isEdited: () => false,
    setting: (id) => run.knobs[id],
    stateChanges: (field) => run.events('state').filter(({ name }) => name === field),
    tableNames(service) {
      const names = new Set<string>()
      for (const definition of history.tableDefinitions)
        if (isTable(definition, service, definition.table)) names.add(definition.table)
      return [...names]
    },
    requestOf: (event) => (isEvent(event) ? reader.request(event) || event : 0),
    rowChanges: (service, table) => listRowChanges(history, service, table),
    hasTable(service, table) {
      for (const definition of history.tableDefinitions)
        if (isTable(definition, service, table)) return true
      return false
    },
    pageAccesses: (service) => pages?.listAccesses(service) ?? [],
    rowPages: (service, table, where, params = []) =>
      pages?.listRowPages(service, table, where, [...params]) ?? [],
    eventAt: (ms) => reader.rowAt(Math.round(ms * 1_000)),
    timeOf: (event) => (isEvent(event) ? reader.time(event) / 1_000 : 0),
    parentOf: (event) => (isEvent(event) ? reader.parent(event) : 0),
    visits: (service) => listVisits(reader, run.calls(service)),
  }
}

const isTable = (
  { service: owner, table: name }: TableDefinition,
  service: string,
  table: string,
) => name === table && (owner === service || getServiceOfInstance(owner) === service)

/**
 * The history can consist of host objects, and lab code can replace the realm's built-in functions.
 * This function therefore passes only primitive values from the history to built-in functions.
 */
function listRowChanges(history: TableHistoryInput, service: string, table: string): RowChange[] {
  const found: RowChange[] = []
  let hasTable = false
  for (const definition of history.tableDefinitions) {
    const { service: owner, columns } = definition
    if (!isTable(definition, service, table)) continue
    hasTable = true
    for (const cells of definition.rows)
      found.push({ event: 0, owner, op: 'insert', row: nameCells(columns, cells) })
    for (const change of history.changes) {
      if (change.service !== owner || change.table !== table) continue
      const row = nameCells(columns, change.after ?? change.before ?? [])
      found.push({ event: change.event, owner, op: change.op, row })
    }
  }
  if (hasTable) return found.sort((a, b) => a.event - b.event)
  const message = `Service '${service}' has no table '${table}', or creates it after its first query.`
  throw Object.assign(new TypeError(message), { isMissing: true })
}

export function nameCells(columns: readonly string[], cells: readonly (string | null)[]) {
  const row: Record<string, string | null> = {}
  for (let i = 0; i < columns.length; i++) row[columns[i]!] = cells[i] ?? null
  return row
}
