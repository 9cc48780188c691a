/**
 * Plans made before many runs. Postgres plans a statement for its values five times before it keeps
 * one plan for all; runs are short, so that is a tenth of their time. Where nobody could tell the
 * two kinds of plan apart, those five times are had before the snapshot.
 */
import type { Line } from './line.ts'
import { quotedName } from './roles.ts'
import type { Statement } from './statements.ts'

/** A step of a plan, as EXPLAIN writes it in JSON. */
interface Step {
  readonly 'Node Type': string
  readonly Schema?: string
  readonly 'Relation Name'?: string
  readonly 'Index Name'?: string
  readonly 'Index Cond'?: string
  readonly Filter?: string
  readonly Plans?: readonly Step[]
}

/** Nothing is counted that nobody looks at, and every sequence has been opened. */
export const forManySql = `set track_activities = off; set track_counts = off;
select pg_sequence_parameters(oid), pg_sequence_last_value(oid)
from pg_class where relkind = 'S' and relpersistence <> 't'`

/** What has a plan that can be made ahead. */
const isPlanned = /^\s*(select|insert|update|delete|merge|with|values)\b/i
/** The five, and the one that is kept. */
const plansUntilKept = 6
/** Truth values, numbers, texts and JSON: `1` is a value of each. */
const takesOne: ReadonlySet<number> = new Set([16, 20, 21, 23, 25, 114, 700, 701, 1043, 1700, 3802])

/** Has Postgres look up what a statement needs, and keep its plan if that changes nothing. */
export function planAhead(line: Line, { sql, name, types }: Statement): void {
  if (!isPlanned.test(sql)) return
  line.wire.query(`explain (generic_plan, verbose, format json) ${sql}`)
  line.send()
  if (line.answer.error !== null || hidesComputing(sql)) return
  const [row] = line.answer.rows as { 'QUERY PLAN': { Plan?: Step }[] }[]
  if (!row!['QUERY PLAN'].every(({ Plan }) => Plan !== undefined && isPlain(line, Plan))) return
  const values = types.map((type) => (takesOne.has(type) ? '1' : null))
  for (let i = 0; i < plansUntilKept; i++) {
    line.wire.bind(name, values, types)
    line.wire.sync()
    line.send()
  }
}

/** EXPLAIN leaves out what is set on a conflict, and how a value is made to fit its column. */
function hidesComputing(sql: string): boolean {
  const values = sql.match(/\$\d+/g) ?? []
  const hiding = /\bconflict\b.*\bupdate\b.*\$|\$\d+[\s)]*::|\bcast\b/is
  return new Set(values).size < values.length || hiding.test(sql)
}

/** It finds one row at most, so there is no order; and it fails where any other plan would. */
function isPlain(line: Line, { Plans = [], ...step }: Step): boolean {
  if (Object.values(step).flat().map(String).some(computesOfValues)) return false
  if (!Plans.every((below) => isPlain(line, below))) return false
  const kind = step['Node Type']
  if (kind === 'ModifyTable') return takesAnyValue(line, step)
  return /^Index (Only )?Scan$/.test(kind)
    ? findsByKey(line, step)
    : /^(Result|LockRows)$/.test(kind)
}

const column = String.raw`\(?(?!true\b|false\b)[a-z_"][\w".]*(?:\)::text)?`
const besideColumn = new RegExp(String.raw`\(${column} [-+*<>=]+ \$\d+\)`, 'g')
const keyPart = new RegExp(String.raw`^\(+(${column}) = (?:\$\d+|\d+|'\w*'::\w+)\)+$`)

/** What follows from values alone is computed while planning for them: it may fail with no row. */
const computesOfValues = (text: string): boolean =>
  !/^\$\d+$/.test(text) && text.replace(besideColumn, '').includes('$')

/** Each column of a unique index is given, and no function is called to choose rows. */
function findsByKey(line: Line, step: Step): boolean {
  const { 'Index Name': index, 'Index Cond': condition = '', Filter: filter = '' } = step
  const given = new Set(condition.split(' AND ').map((part) => keyPart.exec(part)?.[1]))
  if (given.has(undefined) || /[\w"]\(/.test(filter)) return false
  const unique = `select from pg_catalog.pg_index where indisunique and indimmediate
    and indpred is null and indnkeyatts = ${given.size} and indexrelid = ${numberOf(step, index)}`
  return rowsOf(line, unique) === 1
}

/** No column has a length, a precision or a domain that a value of its type might not fit. */
function takesAnyValue(line: Line, step: Step): boolean {
  const narrow = `select from pg_catalog.pg_attribute a join pg_catalog.pg_type t on t.oid = atttypid
    where (atttypmod >= 0 or typtype = 'd') and attrelid = ${numberOf(step, step['Relation Name'])}`
  return rowsOf(line, narrow) === 0
}

const numberOf = ({ Schema = '' }: Step, name = ''): string =>
  `'${`${quotedName(Schema)}.${quotedName(name)}`.replaceAll("'", "''")}'::regclass`

/** −1 where Postgres refuses. */
function rowsOf(line: Line, sql: string): number {
  line.wire.query(sql)
  line.send()
  return line.answer.error === null ? line.answer.rowCount : -1
}
