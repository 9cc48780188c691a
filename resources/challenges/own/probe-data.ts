/** Gives a probe its own rows, and works out which of them each step of a request will reach. */
import type { Domain, PlannedOperation, PlannedStep } from '../../../app/design/model/plan-types.ts'
import type { Session } from '../judge/session.ts'
import { createRequest, findTable, matches, resolve, sampleFile, type Values } from './protocol.ts'

/** One execution of a step. Within a loop, `values.request_id` also names the loop's row. */
export interface Target {
  readonly values: Values
  /** The row before the step, or the row that it adds. */
  readonly row?: Values | undefined
}

export interface PreparedRequest {
  readonly args: Values
  readonly targets: ReadonlyMap<PlannedStep, readonly Target[]>
}

const rowsPerLoop = 3
/** The traffic never reaches these numbers. */
let lastKey = 100_001
let lastRow = 0

export class ProbeData {
  readonly #session: Session
  readonly #rows: { table: string; row: Values; isLoaded: boolean }[] = []

  constructor(session: Session) {
    this.#session = session
  }

  /** `given` fixes some variables. Only the first `count` steps get their rows. */
  prepare(operation: PlannedOperation, given: Values = {}, count?: number): PreparedRequest {
    const args = createRequest(operation, (item) => given[item.name] ?? this.#createValue(item))
    const targets = new Map<PlannedStep, Target[]>()
    let executions = [args]
    for (const step of operation.steps.slice(0, count)) {
      const own = executions.flatMap((values) => this.#follow(step, values, given))
      targets.set(step, own)
      executions = own.map(({ values }) => values)
    }
    return { args, targets }
  }

  /** Adds an older row that shares some values with `row`. */
  addNeighbor(table: string, row: Values, columns: readonly string[]): void {
    const shared = Object.fromEntries(columns.map((column) => [column, row[column]!]))
    this.#createRow(table, { ...shared, created_ms: Date.now() - 1000 })
  }

  /** Returns false if that fails. A retry could load a row twice, so there is none. */
  async load(): Promise<boolean> {
    const session = this.#session
    const loaded = this.#rows.filter(({ isLoaded }) => isLoaded)
    session.isSingleAttempt = true
    const loads = [...new Set(loaded.map(({ table }) => table))].map((table) => {
      const rows = loaded.filter((item) => item.table === table).map(({ row }) => row)
      return session.write('loadRows', { table, rows })
    })
    session.isSingleAttempt = false
    return (await Promise.all(loads)).every(Boolean)
  }

  #follow(step: PlannedStep, values: Values, given: Values): Target[] {
    const { table, verb, outputs } = step
    const isUnused = step.isRead && verb !== 'forEach' && Object.keys(outputs).length === 0
    if (table === undefined || isUnused) return [{ values }]
    const [by, set] = [resolve(step.by, values), resolve(step.set, values)]
    if (verb === 'add') {
      const row = { ...set, request_id: values.request_id! }
      this.#rows.push({ table, row, isLoaded: false })
      return [{ values, row }]
    }
    const { columns, primaryKey } = findTable(table)
    // The old row is in the same lists as the new one, so that their caches hold it.
    const kept = columns.filter(({ name, type }) => name in set && /^(id|reference)$/.test(type))
    const fixed = Object.entries(outputs).filter(([, name]) => name in given)
    const cells = {
      ...Object.fromEntries(kept.map(({ name }) => [name, set[name]!])),
      ...resolve(Object.fromEntries(fixed), given),
      ...by,
    }
    const hasOneRow =
      verb !== 'forEach' ||
      fixed.length > 0 ||
      primaryKey?.every((name) => name in by) ||
      columns.some(({ name, type }) => type === 'id' && name in by)
    const existing = this.#rows.find((item) => item.table === table && matches(item.row, by))?.row
    const rows = hasOneRow
      ? [existing ?? this.#createRow(table, cells)]
      : Array.from({ length: rowsPerLoop }, () => this.#createRow(table, cells))
    return rows.map((row) => {
      const extended = { ...values }
      for (const [column, name] of Object.entries(outputs)) extended[name] = row[column]!
      if (verb === 'forEach') extended.request_id = `${values.request_id}:${row.request_id}`
      return { values: extended, row }
    })
  }

  #createRow(table: string, cells: Values): Values {
    const row: Values = { request_id: `row-${++lastRow}` }
    for (const column of findTable(table).columns)
      row[column.name] = column.isCounter ? 0 : this.#createValue(column)
    Object.assign(row, { created_ms: Date.now() }, cells)
    this.#rows.push({ table, row, isLoaded: true })
    return row
  }

  /** A key that ends in 001 takes the branch of a fork. */
  #createValue({ type }: Domain): Values[string] {
    if (type === 'file') return sampleFile
    lastKey += lastKey % 1000 === 0 ? 2 : 1
    if (type === 'text') return `text-${lastKey}`
    if (type === 'number') return 2 + (lastKey % 8)
    return this.#session.setting('hot') ? lastKey * 1000 + 1 : lastKey
  }
}
