/**
 * Finds the credentials that are named by the place in which they are stored: a column of a table,
 * or a key of the cache.
 *
 * In `insert into users (name, password) values ('ann', $1)`, the parameter is a `password`.
 */
import {
  isCredential,
  type MapCredential,
  mapField,
  mapInputCredentials,
} from '../../../app/analysis/inputs/map-credentials.ts'
import { joinRedisCommand, splitRedisCommand } from '../../../app/model/protocol/user-inputs.ts'
import { isSecretVariable } from '../declared-secrets.ts'

/** Returns the columns of a table in their order, or none if the table is unknown. */
export type ListColumns = (table: string) => readonly string[]

/** Returns the value of a column or of a cache key without its credentials. */
export type MapStored = (name: string, value: string) => string

const canBeSecret = (column: string): boolean =>
  isCredential(column, '') || isSecretVariable(column, '')

const insertHead =
  /\binsert\s+into\s+(?:[\w"]+\.)?"?(\w+)"?(?:\s+as\s+\w+)?\s*(?:\(([^()]*)\)\s*)?values\s*(?=\()/gi
const createHead =
  /\bcreate\s+(?:\w+\s+)?table\s+(?:if\s+not\s+exists\s+)?(?:[\w"]+\.)?"?(\w+)"?\s*\(/gi
const valueToken = /'(?:[^']|'')*'|\$\d+|\w+|\S/g
const comparedParam = /(\w{1,63})"?\s*=\s*\(?\$(\d+)/g

/** Flags and the numbers of rows are ordinary, and the fields of JSON have their own names. */
export function mapColumn(name: string, value: string, map: MapCredential): string {
  const isFlag = /^(t|f|true|false)$/i.test(value)
  const isRowNumber = /id$/i.test(name) && /^\d{1,15}$/.test(value)
  return mapField(isFlag || isRowNumber || /^[[{]/.test(value) ? '' : name, value, map)
}

/** An `INSERT` can omit the names of its columns, which then have the order of their table. */
export function* readCreatedTables(sql: string): Generator<[table: string, columns: string[]]> {
  for (const { 0: head, 1: table, index } of sql.matchAll(createHead)) {
    const definitions: string[][] = [[]]
    let depth = 0
    for (const [token] of sql.slice(index + head.length).matchAll(valueToken)) {
      if (token === '(') depth++
      else if (token === ')' && depth-- === 0) break
      else if (token === ',' && depth === 0) definitions.push([])
      else if (token !== '"') definitions.at(-1)!.push(token)
    }
    const names = definitions.map(([name = '']) => name)
    yield [table!, names.filter((it) => !/^(constraint|primary|unique|foreign|check)$/i.test(it))]
  }
}

interface InsertedValue {
  readonly column: string
  /** A quoted string, or a parameter such as `$1`. */
  readonly token: string
  readonly at: number
}

function* readInsertedValues(sql: string, listColumns: ListColumns): Generator<InsertedValue> {
  for (const { 0: head, 1: table, 2: list, index } of sql.matchAll(insertHead)) {
    const columns = list?.split(',').map((it) => it.replace(/["\s]/g, '')) ?? listColumns(table!)
    if (!columns.some(canBeSecret)) continue
    const start = index + head.length
    let depth = 0
    let position = 0
    for (const { 0: token, index: offset } of sql.slice(start).matchAll(valueToken)) {
      if (token === '(') {
        if (depth++ === 0) position = 0
      } else if (token === ')') depth--
      else if (token === ',') position += depth === 1 ? 1 : 0
      else if (depth === 0) break
      // A string in a call can be an option, as in `crypt($1, gen_salt('bf'))`.
      else if (token.startsWith('$') || (token.startsWith("'") && depth === 1))
        yield { column: columns[position] ?? '', token, at: start + offset }
    }
  }
}

/** Returns the recognized column of each parameter that has one, by the index of the parameter. */
export function nameParams(sql: string, listColumns: ListColumns): Map<number, string> {
  const compared = [...sql.matchAll(comparedParam)].map(([, column, number]) => ({
    column: column!,
    token: `$${number}`,
  }))
  return new Map(
    [...compared, ...readInsertedValues(sql, listColumns)]
      .filter(({ column, token }) => token.startsWith('$') && canBeSecret(column))
      .map(({ column, token }) => [Number(token.slice(1)) - 1, column]),
  )
}

/** Some drivers write the values into the text of a statement. */
export function mapInsertedStrings(
  sql: string,
  listColumns: ListColumns,
  mapStored: MapStored,
): string {
  let mapped = ''
  let copiedUntil = 0
  for (const { column, token, at } of readInsertedValues(sql, listColumns)) {
    if (!token.startsWith("'") || token.length < 3 || at < copiedUntil) continue
    const value = mapStored(column, token.slice(1, -1).replaceAll("''", "'"))
    mapped += `${sql.slice(copiedUntil, at)}'${value.replaceAll("'", "''")}'`
    copiedUntil = at + token.length
  }
  return mapped + sql.slice(copiedUntil)
}

/** In `SET mailer:token abc`, the value has the name of its key. `HSET` names each of its own. */
export function mapCacheValues(sent: string, map: MapCredential, mapStored: MapStored): string {
  const { command } = mapInputCredentials({ command: sent }, map)
  const words = splitRedisCommand(command) ?? []
  const [verb = '', key = ''] = words
  const index = /^P?SETEX$/i.test(verb) ? 3 : 2
  const value = words[index]
  if (!/^(P?SETEX|SET|SETNX|GETSET)$/i.test(verb) || value === undefined) return command
  const mapped = mapStored(key.split(':').at(-1)!, value)
  return mapped === value ? command : joinRedisCommand(words.with(index, mapped))
}
