/**
 * Reads which expression a SQL statement returns or stores for each column. It recognizes only
 * simple statements, so that a caller never takes a computed value for a stored one.
 */

export interface ColumnReference {
  /** The table, if the statement names it. `excluded` is the row that an insert proposed. */
  readonly table: string | undefined
  /** It is `*` for all columns. */
  readonly name: string
}

export interface SqlExpression {
  readonly text: string
  /** Its position in the statement. */
  readonly offset: number
  /** Whether it is just one parameter or one column, apart from a cast. */
  readonly isPlain: boolean
  /** The parameters, counted from 0. */
  readonly parameters: readonly number[]
  /** The names that may be columns of the current row. */
  readonly columns: readonly ColumnReference[]
}

/** A condition such as `id = $1` or `status = 'new'`. */
export interface SqlEquality {
  readonly column: ColumnReference
  /** The text of a literal, or the number of a parameter, counted from 0. */
  readonly value: string | number
}

export interface SqlColumns {
  /** The tables that it names outside subqueries. */
  readonly tables: readonly string[]
  /** The conditions that hold for every row that a `select` returns. */
  readonly equalities: readonly SqlEquality[]
  /** The table that it changes. */
  readonly target: string | undefined
  /** The columns of the result, unless its rows are not rows of tables. */
  readonly outputs: readonly (SqlExpression & { readonly name: string })[] | undefined
  /** The column list of an insert, and the values of each row. */
  readonly insertedColumns: readonly string[] | undefined
  readonly insertedRows: readonly (readonly SqlExpression[])[]
  readonly updated: ReadonlyMap<string, SqlExpression>
}

/** A word, a symbol, a string, or a group in parentheses or brackets. */
interface Token {
  /** It is lowercase unless it was quoted. */
  readonly text: string
  readonly isName: boolean
  readonly start: number
  end: number
  readonly inner?: Token[]
}

const tokenPattern =
  /--.*|\/\*[\s\S]*?\*\/|'(?:[^']|'')*'|"((?:[^"]|"")*)"|([\p{L}_][\p{L}\w$]*)|\$\d+|\d[\d.]*|::|\S/gu
const clausePattern =
  /^(select|from|where|group|having|window|order|limit|offset|for|returning|values|set|conflict|union|intersect|except)$/
const joinPattern = /^(join|inner|left|right|full|cross|natural|outer|on|using|as|set)$/
const otherRowsPattern = /^(select|over|sum|count|min|max|avg|\w+_agg|bool_and|bool_or)$/

function tokenize(sql: string): Token[] {
  const open: Token[] = [{ text: '', isName: false, start: 0, end: 0, inner: [] }]
  for (const { 0: text, 1: quoted, 2: word, index: start } of sql.matchAll(tokenPattern)) {
    const end = start + text.length
    if (text === ')' || text === ']') {
      if (open.length > 1) open.pop()!.end = end
    } else if (!/^(--|\/\*|;$)/.test(text)) {
      const name = quoted ?? word?.toLowerCase()
      const group = (text === '(' || text === '[') && { inner: [] }
      const token = { text: name ?? text, isName: name !== undefined, start, end, ...group }
      open.at(-1)!.inner!.push(token)
      if (group) open.push(token)
    }
  }
  return open[0]!.inner!
}

function splitAt(separator: string, tokens: readonly Token[] = []): Token[][] {
  const items: Token[][] = [[]]
  for (const token of tokens) {
    if (token.text === separator) items.push([])
    else items.at(-1)!.push(token)
  }
  return items.filter((item) => item.length > 0)
}

const splitAtCommas = (tokens?: readonly Token[]): Token[][] => splitAt(',', tokens)

/** Reads the equalities that a `where` clause joins with `and`. */
function readEqualities(
  tokens: readonly Token[],
  readExpression: (parts: readonly Token[]) => SqlExpression,
): SqlEquality[] {
  if (tokens.some(({ text }) => text === 'or' || text === 'case')) return []
  return splitAt('and', tokens).flatMap((condition) => {
    const sides = splitAt('=', condition)
    const name = sides.find((side) => side.every(({ isName, text }) => isName || text === '.'))
    if (sides.length !== 2 || name === undefined) return []
    const { isPlain, columns } = readExpression(name)
    const other = sides.find((side) => side !== name)!
    const text =
      other.length === 1 || (other.length === 3 && other[1]!.text === '::') ? other[0]!.text : ''
    if (!isPlain || !/^['$\d]/.test(text)) return []
    const literal = text.replace(/^'|'$/g, '').replaceAll("''", "'")
    return { column: columns[0]!, value: text[0] === '$' ? Number(text.slice(1)) - 1 : literal }
  })
}

const flatten = (tokens: readonly Token[]): Token[] =>
  tokens.flatMap((token) => [token, ...flatten(token.inner ?? [])])

/** Maps the names and aliases of the tables in a list of joins to the tables. */
function readTables(tokens: readonly Token[], tables: Map<string, string>): boolean {
  for (const [index, token] of tokens.entries()) {
    if (index > 0 && !/^(join|,)$/.test(tokens[index - 1]!.text)) continue
    const at = tokens[index + 1]?.text === '.' ? index + 2 : index
    const alias = tokens[at + (tokens[at + 1]?.text === 'as' ? 2 : 1)]
    const hasAlias = alias?.isName === true && !joinPattern.test(alias.text)
    const table = tokens[at]?.text ?? ''
    // A subquery, a function, a list of column aliases, or a second use of a table hides the rows.
    const next = tokens[hasAlias ? tokens.indexOf(alias) + 1 : at + 1]
    if (token.inner || next?.inner || [...tables.values()].includes(table)) return false
    tables.set(hasAlias ? alias.text : table, table)
  }
  return true
}

export function readSqlColumns(sql: string): SqlColumns | undefined {
  const tokens = tokenize(sql)
  const verb = tokens[0]?.text ?? ''
  if (!/^(select|insert|update|delete)$/.test(verb) || /\$\w*\$|\\|;\s*\S/.test(sql))
    return undefined
  const clauses = new Map<string, Token[]>([[verb, []]])
  let current = clauses.get(verb)!
  for (const [index, token] of tokens.slice(1).entries()) {
    const isClause =
      clausePattern.test(token.text) && !/^(distinct|as|\.)$/.test(tokens[index]!.text)
    if (!isClause || sql[token.start] === '"') current.push(token)
    else {
      if (token.text === 'conflict') current.pop()
      current = []
      if (!clauses.has(token.text)) clauses.set(token.text, current)
    }
  }
  if (['union', 'intersect', 'except'].some((name) => clauses.has(name))) return undefined
  const tables = new Map<string, string>()
  const head = clauses.get(verb === 'delete' ? 'from' : verb) ?? []
  const insertedList = verb === 'insert' ? head.find(({ inner }) => inner) : undefined
  if (verb !== 'select')
    readTables(
      head.slice(verb === 'insert' ? 1 : 0).filter((it) => it !== insertedList),
      tables,
    )
  const [target] = tables.values()
  const hasRows = verb === 'delete' || readTables(clauses.get('from') ?? [], tables)

  const readExpression = (parts: readonly Token[]): SqlExpression => {
    const all = flatten(parts)
    const bare = parts.at(-2)?.text === '::' ? parts.slice(0, -2) : parts
    const parameters = all.flatMap(({ text }) =>
      /^\$\d/.test(text) ? Number(text.slice(1)) - 1 : [],
    )
    const usesOtherRows = all.some(
      ({ text }, at) => otherRowsPattern.test(text) && (text === 'select' || all[at + 1]?.inner),
    )
    const columns = all.flatMap(({ text: name, isName }, at): ColumnReference | [] => {
      const [before, after] = [all[at - 1]?.text, all[at + 1]?.text]
      const isColumn = isName || (name === '*' && at === all.length - 1)
      if (!isColumn || usesOtherRows || after === '.' || after === '(' || before === '::') return []
      const qualifier = before === '.' ? all[at - 2]!.text : undefined
      return { table: qualifier && (tables.get(qualifier) ?? qualifier), name }
    })
    const isSingle =
      bare.length === 1 ? !bare[0]!.inner : bare.length === 3 && bare[1]!.text === '.'
    const text = sql.slice(parts[0]?.start, parts.at(-1)?.end).replace(/\s+/g, ' ')
    const isPlain = isSingle && parameters.length + columns.length === 1
    return {
      text,
      offset: parts[0]?.start ?? 0,
      isPlain,
      parameters: [...new Set(parameters)],
      columns,
    }
  }

  const selected = clauses.get('select')?.filter(({ text }) => text !== 'distinct')
  const listed = clauses.get('returning') ?? (verb === 'select' ? selected : undefined)
  const outputs = splitAtCommas(listed).map((item) => {
    const hasAlias = item.at(-2)?.text === 'as'
    const expression = readExpression(hasAlias ? item.slice(0, -2) : item)
    const name = hasAlias ? item.at(-1) : item.at(-2)?.text === '::' ? item.at(-3) : item.at(-1)
    return { ...expression, name: name?.text ?? '' }
  })
  const tuples = clauses.get('values')?.flatMap(({ inner }) => (inner ? [inner] : []))
  const rows = verb === 'insert' ? (tuples ?? [selected ?? []]) : []
  const assignments = splitAtCommas(clauses.get('set'))
  if (assignments.some(([column, sign]) => !column!.isName || sign?.text !== '=')) return undefined
  return {
    tables: [...tables.values()],
    equalities:
      verb === 'select' && hasRows
        ? readEqualities(clauses.get('where') ?? [], readExpression)
        : [],
    target,
    outputs: hasRows && !clauses.has('group') && !clauses.has('having') ? outputs : undefined,
    insertedColumns: insertedList && splitAtCommas(insertedList.inner).map(([name]) => name!.text),
    insertedRows: rows.map((row) => splitAtCommas(row).map(readExpression)),
    updated: new Map(assignments.map((item) => [item[0]!.text, readExpression(item.slice(2))])),
  }
}

/** Whether a reference can mean a table, whose name may include its schema. */
export const refersTo = (reference: string | undefined, table: string): boolean =>
  reference === undefined || reference === table.replace(/.*\./, '')

export const returnsRowsOf = ({ tables }: SqlColumns, table: string): boolean =>
  tables.some((name) => refersTo(name, table))

/** Returns the name under which a result has a stored column, or undefined if it lacks it. */
export function findOutputName(
  outputs: NonNullable<SqlColumns['outputs']>,
  table: string,
  column: string,
): string | undefined {
  for (const { isPlain, columns, name } of outputs) {
    const [reference] = columns
    if (!isPlain || reference === undefined || !refersTo(reference.table, table)) continue
    if (reference.name === column) return name
    if (reference.name === '*' && !outputs.some((other) => other.name === column)) return column
  }
  return undefined
}
