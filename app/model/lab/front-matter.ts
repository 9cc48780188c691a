/**
 * Parses a lesson's front matter, which consists of `key: value` lines between two `---` lines. A
 * value is a string, a bracketed list, or `- item` lines below its key. An item is a string or `{
 * name: value, … }`, and its text can continue on indented lines.
 *
 * The format resembles YAML, but a YAML parser would reject the colons in unquoted SQL and prose.
 */

import { normalizeText } from './normalize-text.ts'
import { createParseResult, type ParseResult } from './parse-result.ts'

export type FrontMatterItem = string | ReadonlyMap<string, string>
export type FrontMatter = ReadonlyMap<string, string | readonly FrontMatterItem[]>

/** The front matter, the body, and the one-based line on which the body starts. */
export interface FrontMatterDocument {
  readonly head: FrontMatter
  readonly body: string
  readonly bodyLine: number
}

export function parseFrontMatter(text: string): ParseResult<FrontMatterDocument> {
  const lines = normalizeText(text).split('\n')
  const start = lines.findIndex((line) => line.trim() !== '')
  if (start < 0) {
    return fail(
      'the file is empty. Begin it with front matter that sets title, summary, and chapter ' +
        'between two --- lines.',
    )
  }
  if (!isDelimiter(lines[start]!)) {
    return fail('the lesson must begin with front matter between two --- lines.')
  }
  const end = lines.findIndex((line, index) => index > start && isDelimiter(line))
  if (end < 0) {
    return fail(`the front matter that begins on line ${start + 1} has no closing --- line.`)
  }
  const reader = new FrontMatterParser()
  for (let i = start + 1; i < end; i++) reader.line(lines[i]!, i + 1)
  const body = lines.slice(end + 1).join('\n')
  return createParseResult({ head: reader.head, body, bodyLine: end + 2 }, reader.problems)
}

const isDelimiter = (line: string): boolean => line.trimEnd() === '---'
const fail = (problem: string): ParseResult<FrontMatterDocument> => ({
  ok: false,
  problems: [problem],
})

class FrontMatterParser {
  readonly head = new Map<string, string | FrontMatterItem[]>()
  readonly problems: string[] = []
  /** The list that `- item` lines are appended to. */
  #list: FrontMatterItem[] | null = null
  /** The item that indented `name: value` lines are added to. */
  #item: Map<string, string> | null = null
  /** Appends a continuation line to the item's last string. */
  #appendLine: ((line: string) => void) | null = null

  line(line: string, lineNumber: number): void {
    if (line.trim() === '' || line.trimStart().startsWith('#')) return
    const item = /^\s*- (.*)$/.exec(line)
    if (item !== null) this.#addItem(item[1]!.trim(), lineNumber)
    else if (/^\s/.test(line)) this.#addField(line.trim(), lineNumber)
    else this.#addKey(line, lineNumber)
  }

  #addKey(line: string, lineNumber: number): void {
    const [, key, rest] = /^([A-Za-z]\w*):\s*(.*)$/.exec(line) ?? []
    if (key === undefined) {
      this.problems.push(`line ${lineNumber}: expected "key: value", found "${line}".`)
      return
    }
    if (this.head.has(key))
      this.problems.push(`line ${lineNumber}: "${key}" appears more than once.`)
    const value = rest!.trim()
    this.#item = null
    this.#appendLine = null
    this.#list = null
    if (value === '') {
      this.#list = []
      this.head.set(key, this.#list)
    } else if (value.startsWith('[')) this.head.set(key, this.#parseInlineList(value, lineNumber))
    else this.head.set(key, unquote(value))
  }

  #addItem(text: string, lineNumber: number): void {
    if (this.#list === null) {
      this.problems.push(`line ${lineNumber}: a list item must follow a "key:" line.`)
      return
    }
    this.#item = null
    this.#appendLine = null
    const field = parseField(text)
    if (text.startsWith('{')) this.#list.push(this.#parseFields(text, lineNumber))
    else if (field === null) this.#addText(this.#list, text)
    else {
      this.#item = new Map()
      this.#list.push(this.#item)
      this.#set(this.#item, field)
    }
  }

  #addText(list: FrontMatterItem[], text: string): void {
    const at = list.push(unquote(text)) - 1
    this.#appendLine = (line) => {
      list[at] += ` ${line}`
    }
  }

  #set(item: Map<string, string>, [name, value]: [string, string]): void {
    item.set(name, value)
    this.#appendLine = (line) => item.set(name, `${item.get(name)} ${line}`)
  }

  #addField(text: string, lineNumber: number): void {
    const field = parseField(text)
    if (this.#item !== null && field !== null) this.#set(this.#item, field)
    else if (this.#appendLine !== null) this.#appendLine(text)
    else
      this.problems.push(
        `line ${lineNumber}: "${text}" is indented but does not follow a list item.`,
      )
  }

  #parseInlineList(text: string, lineNumber: number): FrontMatterItem[] {
    if (!text.endsWith(']')) {
      this.problems.push(`line ${lineNumber}: the list is not closed with ].`)
      return []
    }
    const inner = text.slice(1, -1).trim()
    if (inner === '') return []
    return splitAtCommas(inner).map((part) =>
      part.startsWith('{') ? this.#parseFields(part, lineNumber) : unquote(part),
    )
  }

  #parseFields(text: string, lineNumber: number): Map<string, string> {
    const fields = new Map<string, string>()
    if (!text.endsWith('}')) {
      this.problems.push(`line ${lineNumber}: the item is not closed with }.`)
      return fields
    }
    let last = ''
    for (const part of splitAtCommas(text.slice(1, -1))) {
      const field = parseField(part)
      // The comma was part of a value, so the remainder belongs to that value.
      if (field === null && last !== '') fields.set(last, `${fields.get(last)}, ${part}`)
      else if (field === null) {
        this.problems.push(`line ${lineNumber}: expected "name: value" in "${part}".`)
      } else {
        fields.set(...field)
        last = field[0]
      }
    }
    return fields
  }
}

/** Parses the value of a field that holds a list, such as `[a, b]`. The brackets are optional. */
export function parseStringList(text: string): string[] {
  const items = splitAtCommas(text.replace(/^\[(.*)\]$/, '$1'))
  return items.map(unquote).filter((item) => item.trim() !== '')
}

/** A field name is one word that starts in lowercase, so a sentence with a colon stays a string. */
function parseField(text: string): [string, string] | null {
  const match = /^([a-z][A-Za-z]*):\s+(.+)$/.exec(text)
  return match === null ? null : [match[1]!, unquote(match[2]!.trim())]
}

function unquote(text: string): string {
  const match = /^(["'])(.*)\1$/.exec(text)
  return match === null ? text : match[2]!
}

/** Splits at commas that are outside quotes, brackets, and braces. */
function splitAtCommas(text: string): string[] {
  const parts: string[] = []
  let depth = 0
  let quote = ''
  let start = 0
  for (let i = 0; i < text.length; i++) {
    const char = text[i]!
    if (quote !== '') quote = char === quote ? '' : quote
    else if (char === '"' || (char === "'" && !/\w/.test(text[i - 1] ?? ''))) quote = char
    else if (char === '[' || char === '{') depth++
    else if (char === ']' || char === '}') depth--
    else if (char === ',' && depth === 0) {
      parts.push(text.slice(start, i).trim())
      start = i + 1
    }
  }
  parts.push(text.slice(start).trim())
  return parts.filter((part) => part !== '')
}
