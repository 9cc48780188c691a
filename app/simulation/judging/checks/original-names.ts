/** Lets checks and views read renamed tables, columns, and fields by their original names. */
import type { NameChange } from '../../../model/lab/name-changes.ts'
import type { EventView, Run } from '../../../model/sdk/orrery.d.ts'

const sqlEventKinds = ['query', 'block', 'execute', 'rows', 'refuse']

export const selectNames = (names: readonly NameChange[], kind: NameChange['kind']): NameChange[] =>
  names.filter((change) => change.kind === kind)

export const restoreName = (names: readonly NameChange[], current: string): string =>
  names.find(({ newName }) => newName === current)?.name ?? current

/**
 * Adds a row's renamed columns under their original names. Reading a removed one calls `onMissing`.
 * A check that copies a row must notice that column too, whereas a view tests for an optional one
 * with `Object.hasOwn`, so `removedAs` says which kind of property it becomes.
 */
export function restoreColumns<Row>(
  names: readonly NameChange[],
  table: string,
  row: Row,
  onMissing: (column: string) => void,
  removedAs: 'own' | 'inherited' = 'own',
): Row {
  const absent = names.filter((it) => it.table === table && !Object.hasOwn(row!, it.name))
  if (absent.length === 0) return row
  const copy = { ...row } as Record<string, unknown>
  const removed = removedAs === 'own' ? copy : {}
  if (removed !== copy) Object.setPrototypeOf(copy, removed)
  for (const { name, newName } of absent) {
    if (Object.hasOwn(copy, name) || Object.hasOwn(removed, name)) continue
    if (newName !== undefined && Object.hasOwn(copy, newName)) {
      copy[name] = copy[newName]
      // A check that compares whole rows must see each column once.
      Object.defineProperty(copy, newName, { enumerable: false })
    } else
      Object.defineProperty(removed, name, {
        enumerable: removed === copy,
        get: () => onMissing(name),
      })
  }
  return copy as Row
}

/** Returns readers that restore the names in statements and in `state`. */
export function restoreTraceNames(
  run: Run,
  names: readonly NameChange[],
): Pick<Run, 'events' | 'state'> {
  const fields = selectNames(names, 'field')
  const sqlNames = names.filter(({ kind }) => kind !== 'field')
  const eventsByKind = new Map<string, readonly EventView[]>()
  return {
    events(kind) {
      const isSql = sqlEventKinds.includes(kind)
      const changes = isSql ? sqlNames : kind === 'state' ? fields : []
      if (changes.length === 0) return run.events(kind)
      const rename = (event: EventView) => {
        const name = event.name.replace(isSql ? /\w+/g : /^\w+/, (word) =>
          restoreName(changes, word),
        )
        return name === event.name ? event : { ...event, payload: event.payload, name }
      }
      if (!eventsByKind.has(kind)) eventsByKind.set(kind, run.events(kind).map(rename))
      return [...eventsByKind.get(kind)!]
    },
    state: (instance, atMs) =>
      Object.fromEntries(
        Object.entries(run.state(instance, atMs)).map(([key, value]) => [
          restoreName(fields, key),
          value,
        ]),
      ),
  }
}

/** Creates the error for data that the run does not have. Its check is not evaluated. */
export const createMissingError = (message: string): TypeError =>
  Object.assign(new TypeError(message), { isMissing: true })

/** Returns the view that checks receive for edited code. */
export function followRenames(run: Run, names: readonly NameChange[]): Run {
  if (names.length === 0) return run
  const describeNeed = (what: string) =>
    `this requirement needs ${what}, which your edit has removed or replaced`

  function readTable(service: string, table: string): readonly unknown[] {
    try {
      return run.table(service, table)
    } catch (error) {
      const change = selectNames(names, 'table').find(({ name }) => name === table)
      if (change?.newName !== undefined) return run.table(service, change.newName)
      throw change
        ? createMissingError(describeNeed(`the table \`${table}\` of ${service}`))
        : error
    }
  }

  const tables = new Map<string, readonly unknown[]>()
  return {
    ...run,
    ...restoreTraceNames(run, names),
    table<Row>(service: string, table: string) {
      const onMissing = (column: string): never => {
        throw createMissingError(describeNeed(`the column \`${table}.${column}\``))
      }
      const key = `${service} ${table}`
      if (!tables.has(key))
        tables.set(
          key,
          readTable(service, table).map((row) => restoreColumns(names, table, row, onMissing)),
        )
      return tables.get(key) as readonly Row[]
    },
  }
}
