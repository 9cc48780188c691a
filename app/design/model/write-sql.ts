/** The statements of each verb. Values are always parameters. */

import type { ColumnType } from '../vocabulary/model-types.ts'
import { indent, joinLines } from '../whiteboard/code-snippets.ts'
import type { PlannedStep, PlannedTable } from './plan-types.ts'

export const toSqlType = (type: ColumnType): string =>
  type === 'text' || type === 'file' ? 'text' : 'int'

/** Writes a call of `tx.query`, in which each `:name` becomes a parameter from `item`. */
export function writeQuery(start: string, lines: (string | false)[], item: string): string {
  const values: string[] = []
  const sql = joinLines(...lines).replace(/:(\w+)/g, (_, name: string) => {
    const value = name === 'ITEMS' ? 'JSON.stringify(items)' : `${item}.${name}`
    if (!values.includes(value)) values.push(value)
    return `$${values.indexOf(value) + 1}`
  })
  const text = `\`${sql.replaceAll('\n', '\n ')}\`,`
  return joinLines(`${start}(`, indent(text), `  [${values.join(', ')}],`, ')')
}

export const writeCondition = ({ by }: PlannedStep): string =>
  Object.keys(by)
    .map((column) => `${column} = :${column}`)
    .join(' and ')

/** Turns the list `items` into rows, so that one statement handles a whole batch. */
function readItems({ columns }: PlannedTable, names: readonly string[]): string {
  const types: Record<string, string> = { request_id: 'text', change: 'int', created_ms: 'float8' }
  for (const { name, type } of columns) types[name] = toSqlType(type)
  const list = names.map((name) => `${name} ${types[name]}`).join(', ')
  return `from json_to_recordset(:ITEMS)\n  as given(${list})`
}

export const writeInsert = (table: PlannedTable, columns: readonly string[]): string[] => [
  `insert into ${table.name} (${columns.join(', ')})`,
  `select * ${readItems(table, columns)}`,
  'on conflict do nothing',
]

export function writeIncrement(table: PlannedTable, { by, counter }: PlannedStep): string[] {
  const keys = Object.keys(by)
  const list = keys.join(', ')
  if (table.primaryKey) {
    return [
      `insert into ${table.name} as stored (request_id, ${list}, ${counter})`,
      `select min(request_id), ${list}, sum(change)`,
      readItems(table, ['request_id', ...keys, 'change']),
      `group by ${list} order by ${list}`,
      `on conflict (${list}) do update`,
      `set ${counter} = stored.${counter} + excluded.${counter}`,
    ]
  }
  return [
    `update ${table.name} as stored`,
    `set ${counter} = stored.${counter} + given.change`,
    `from (select ${list}, sum(change) as change`,
    indent(readItems(table, [...keys, 'change'])),
    `  group by ${list}) as given`,
    `where ${keys.map((key) => `stored.${key} = given.${key}`).join(' and ')}`,
  ]
}

/** The column in which a step leaves the ID of its request, so that it can recognize a retry. */
export const getMarker = ({ verb }: PlannedStep): string =>
  verb === 'claim' ? 'claimed_by' : 'changed_by'

/** Changes the selected row if `guard` holds. In a table with a key, a missing row is created. */
export function writeUpdate(
  table: PlannedTable,
  step: PlannedStep,
  guard: string | false,
  hasVersion: boolean,
): (string | false)[] {
  const marker = getMarker(step)
  const assignments = [
    ...Object.keys(step.set).map((column) => `${column} = :${column}`),
    `${marker} = :request_id`,
    ...(hasVersion ? ['row_version = stored.row_version + 1'] : []),
  ]
  const set = `set ${assignments.join(',\n  ')}`
  if (!table.primaryKey) {
    const where = `where ${writeCondition(step)}`
    return [`update ${table.name} as stored`, set, where, guard && `  and ${guard}`]
  }
  const columns = ['request_id', ...Object.keys({ ...step.by, ...step.set })]
  // A missing row counts as version 0, so its creation must end that version too.
  const [version, first] = hasVersion ? [', row_version', ', 1'] : ['', '']
  return [
    `insert into ${table.name} as stored`,
    `  (${columns.join(', ')}, ${marker}${version})`,
    `values (${columns.map((column) => `:${column}`).join(', ')}, :request_id${first})`,
    `on conflict (${table.primaryKey.join(', ')}) do update`,
    set,
    guard && `where ${guard}`,
  ]
}
