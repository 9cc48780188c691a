/**
 * Estimates from its text which tables a statement reads and writes. The estimate only directs the
 * race tests and warnings, so a mistake can miss a race, but it cannot change a verdict.
 */

type Params = readonly unknown[] | null

export interface TableAccess {
  /** The statement without its constants. */
  readonly shape: string
  /** The names that may be tables that it reads. */
  readonly reads: readonly string[]
  readonly writes: readonly string[]
  /** The tables that an UPDATE or a DELETE searches. */
  readonly searches: readonly string[]
  readonly locksRows: boolean
  /** Whether a row count of 0 means that it wrote nothing. */
  readonly countsWrites: boolean
  /** The indexes of the parameters that it compares for equality. */
  readonly keyParams: readonly number[]
}

const name = String.raw`(?:[\p{L}\w]+\.)?([\p{L}_][\p{L}\w]*)`
const writePattern = new RegExp(
  String.raw`\b(insert\s+into|merge\s+into|delete\s+from|(?<!\b(?:for|do|key|then(?=\s+update\s+set))\s+)update)\s+(?:only\s+)?${name}`,
  'gu',
)
const routinePattern = new RegExp(String.raw`^(?:function|procedure|view)\s+${name}`, 'u')
const triggerPattern = new RegExp(
  String.raw`^(?:constraint\s+)?trigger\b.*?\bon\s+${name}.*?\bexecute\s+\w+\s+${name}`,
  'su',
)
const tablePattern = new RegExp(
  String.raw`\b(?:create|alter)\s+table\s+(?:if\s+(?:not\s+)?exists\s+)?${name}([^;]*)`,
  'gu',
)
const referencePattern = new RegExp(String.raw`\breferences\s+${name}`, 'gu')
/** A name before a period qualifies a column or a table. */
const namePattern = /[\p{L}_][\p{L}\w]*(?![\p{L}\w.])/gu
const constantPattern = /--[^\n]*|\/\*.*?\*\/|'[^']*'|(?<![\w$])\d+/gs
/** A longer parameter is a document and not a key. */
const maxKeyLength = 200

const normalize = (sql: string): string => sql.toLowerCase().replaceAll('"', '')

/** Analyzes the statements of one database, including its functions, views, and triggers. */
export class TableAccessAnalyzer {
  /** Whether the database draws UUIDs, which differ between the embedded database and a server. */
  drawsUuids = false
  readonly #routines = new Map<string, string>()
  /** The names of the trigger functions of each table. */
  readonly #triggers = new Map<string, string>()
  /** The tables to which the foreign keys of each table refer. */
  readonly #references = new Map<string, string[]>()
  readonly #scripts = new Set<string>()
  readonly #cache = new Map<string, TableAccess>()

  /** Learns the definitions in a script. */
  define(sql: string): void {
    if (this.#scripts.has(sql)) return
    this.#scripts.add(sql)
    this.drawsUuids ||= /gen_random_uuid|uuidv\d|uuid_generate/i.test(sql)
    if (/references/i.test(sql)) this.#defineReferences(normalize(sql))
    if (!/function|procedure|view/i.test(sql)) return
    this.#cache.clear()
    for (const text of normalize(sql).split(/\bcreate\s+(?:or\s+replace\s+)?/)) {
      const [, routine] = routinePattern.exec(text) ?? []
      const [, table, handler] = triggerPattern.exec(text) ?? []
      if (table) this.#triggers.set(table, `${this.#triggers.get(table) ?? ''} ${handler}`)
      if (!routine) continue
      const body = text.startsWith('view') ? text.split(';')[0] : /(\$\w*\$).*?\1/s.exec(text)?.[0]
      this.#routines.set(routine, body ?? text)
    }
  }

  #defineReferences(script: string): void {
    for (const [, table, definition] of script.matchAll(tablePattern)) {
      const referenced = [...definition!.matchAll(referencePattern)].map(([, other]) => other!)
      this.#references.set(table!, [...this.listReferencedTables(table!), ...referenced])
    }
  }

  listReferencedTables(table: string): readonly string[] {
    return this.#references.get(table) ?? []
  }

  analyze(sql: string): TableAccess {
    const cached = this.#cache.get(sql)
    if (cached !== undefined) return cached
    const shape = normalize(sql).replace(constantPattern, ' ')
    const [reads, writes, searches] = [new Set<string>(), new Set<string>(), new Set<string>()]
    const texts = new Set([shape])
    // The loop also visits the bodies that it adds.
    for (const text of texts) {
      const rest = text.replace(writePattern, (_, command: string, table: string) => {
        writes.add(table)
        if (command.startsWith('merge')) reads.add(table)
        else if (!command.startsWith('insert')) searches.add(table)
        return this.#triggers.get(table) ?? ''
      })
      const sourcesAt = rest.search(/\b(?:from|using|table)\b/)
      for (const { 0: word, index } of rest.matchAll(namePattern)) {
        if (sourcesAt >= 0 && index > sourcesAt) reads.add(word)
        if (this.#routines.has(word)) texts.add(this.#routines.get(word)!)
      }
    }
    const conditions = shape.slice(shape.search(/\bwhere\b|$/))
    const access = {
      ...{ shape, reads: [...reads], writes: [...writes], searches: [...searches] },
      locksRows: /\bfor\s+(?:no\s+key\s+)?update\b/.test(shape),
      countsWrites: /^\s*(?:insert|update|delete|merge)\b/.test(shape),
      keyParams: [...conditions.matchAll(/[^<>!]=\s*\$(\d+)/g)].map(([, n]) => Number(n) - 1),
    }
    this.#cache.set(sql, access)
    return access
  }

  /** Returns the tables that an executed statement changed. */
  listWrittenTables(sql: string, rowCount: number): readonly string[] {
    const { writes, countsWrites } = this.analyze(sql)
    return countsWrites && rowCount === 0 ? [] : writes
  }
}

/** Returns the parameters that can be keys. If `indexes` is not empty, only those count. */
export function listKeys(params: Params, indexes: readonly number[] = []): string[] {
  const keys: string[] = []
  for (const param of indexes.length > 0 ? indexes.map((i) => params?.[i]) : (params ?? [])) {
    const text = typeof param === 'object' && param !== null && 'text' in param ? param.text : param
    if (typeof text === 'string' && text.length <= maxKeyLength) keys.push(text)
  }
  return keys
}

/** Identifies the rows of a table that have a key, or the whole table. */
export const getRowsId = (table: string, key?: string): string =>
  key === undefined ? table : `${table} ${key}`

/** Returns the IDs of everything that a statement with these parameters wrote to the tables. */
export const listWrittenRowsIds = (tables: readonly string[], params: Params): string[] =>
  tables.flatMap((table) => [table, ...listKeys(params).map((key) => getRowsId(table, key))])
