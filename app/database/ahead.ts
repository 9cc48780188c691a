/**
 * Plans made before many runs. Postgres plans a statement for its values five times before it keeps
 * one plan for all; runs are short, so that is a tenth of their time. Where nobody could tell the
 * two kinds of plan apart, those five times are had before the snapshot.
 */
import type { Line } from './line.ts'
import type { Statement } from './statements.ts'

/** A step of a plan, as EXPLAIN writes it in JSON. */
interface Step {
  readonly 'Node Type': string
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

/** Has Postgres look up what a parsed statement needs, and keep its plan if that changes nothing. */
export function planAhead(line: Line, { sql, name, types }: Statement): void {
  if (!isPlanned.test(sql)) return
  line.wire.query(`explain (generic_plan, verbose, format json) ${sql}`)
  line.send()
  // EXPLAIN leaves out what is set on a conflict.
  if (line.answer.error !== null || /\bconflict\b.*\bupdate\b.*\$/is.test(sql)) return
  const [row] = line.answer.rows as { 'QUERY PLAN': { Plan?: Step }[] }[]
  if (!row!['QUERY PLAN'].every(({ Plan }) => Plan !== undefined && isPlain(line, Plan))) return
  const values = types.map((type) => (takesOne.has(type) ? '1' : null))
  for (let i = 0; i < plansUntilKept; i++) {
    line.wire.bind(name, values, types)
    line.wire.sync()
    line.send()
  }
}

/** It finds one row at most, so there is no order; and it fails where any other plan would. */
function isPlain(line: Line, { Plans = [], ...step }: Step): boolean {
  const kind = step['Node Type']
  const isOne = /^Index (Only )?Scan$/.test(kind)
    ? findsByKey(line, step)
    : /^(ModifyTable|Result|LockRows)$/.test(kind)
  const texts = Object.values(step).flat().map(String)
  return isOne && !texts.some(computesOfValues) && Plans.every((below) => isPlain(line, below))
}

const column = String.raw`\(?(?!true\b|false\b)[a-z_"][\w".]*(?:\)::text)?`
const besideColumn = new RegExp(String.raw`\(${column} [-+*<>=]+ \$\d+\)`, 'g')
const keyPart = new RegExp(String.raw`^\(+(${column}) = (?:\$\d+|\d+|'\w*'::\w+)\)+$`)

/** What follows from values alone is computed while planning for them: it may fail with no row. */
const computesOfValues = (text: string): boolean =>
  !/^\$\d+$/.test(text) && text.replace(besideColumn, '').includes('$')

/** Each column of a unique index is given, and no function is called to choose rows. */
function findsByKey(line: Line, step: Omit<Step, 'Plans'>): boolean {
  const { 'Index Name': index = '', 'Index Cond': condition = '', Filter: filter = '' } = step
  const given = new Set(condition.split(' AND ').map((part) => keyPart.exec(part)?.[1]))
  if (given.has(undefined) || !/^\w+$/.test(index) || /[\w"]\(/.test(filter)) return false
  line.wire.query(`select from pg_catalog.pg_index where indisunique and indimmediate
    and indpred is null and indnkeyatts = ${given.size}
    and indexrelid = pg_catalog.to_regclass('"${index}"')`)
  line.send()
  return line.answer.error === null && line.answer.rowCount === 1
}
