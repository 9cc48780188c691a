/** Changes single values in `system.ts` and keeps its comments and formatting. */
import { replaceRanges, type SourceToken, tokenizeSource } from '../../model/lab/source-tokens.ts'
import type { SystemDeclaration } from './challenge-types.ts'
import { type LiteralNode, type LiteralProperty, parseDefaultExport } from './parse-literal.ts'
import { systemFile } from './parse-system.ts'

/** Sets the value at a path, such as `['services', 'api', 'size']`. Undefined removes it. */
export type SystemEdit = readonly [path: readonly string[], value: unknown]

/** Applies the edits in order. Throws a `DesignError` if the source is not plain data. */
export function editSystem(source: string, edits: readonly SystemEdit[]): string {
  return edits.reduce(applyEdit, source)
}

/** Something that `system.ts` declares. The broker and the object store have fixed names. */
export interface SystemPart {
  readonly kind: 'service' | 'database' | 'cache' | 'broker' | 'log' | 'objectStore'
  readonly name: string
}

const getPartPath = ({ kind, name }: SystemPart): string[] =>
  kind === 'broker' || kind === 'objectStore' ? [kind] : [`${kind}s`, name]

export function hasPart(system: SystemDeclaration, { kind, name }: SystemPart): boolean {
  if (kind === 'broker' || kind === 'objectStore') return system[kind] !== undefined
  return Object.hasOwn(system[`${kind}s`] ?? {}, name)
}

const initialSettings = {
  service: {},
  database: { zone: 'a' },
  cache: { zone: 'a' },
  broker: { zone: 'a' },
  log: { partitions: 4 },
  objectStore: {},
} as const

/** Returns the edits that add a part. A log also needs the broker, which stores it. */
export function planAddition(system: SystemDeclaration, part: SystemPart): SystemEdit[] {
  const edit: SystemEdit = [getPartPath(part), initialSettings[part.kind]]
  const needsBroker = part.kind === 'log' && system.broker === undefined
  return needsBroker ? [[['broker'], initialSettings.broker], edit] : [edit]
}

/** Returns the edits that remove a part, and the logs or the references that depend on it. */
export function planRemoval({ services }: SystemDeclaration, part: SystemPart): SystemEdit[] {
  const dependents = Object.keys(services)
    .filter((name) => part.kind === 'database' && services[name]!.database === part.name)
    .map((name) => ['services', name, 'database'])
  if (part.kind === 'broker') dependents.push(['logs'])
  return [...dependents, getPartPath(part)].map((path) => [path, undefined])
}

function applyEdit(source: string, [path, value]: SystemEdit): string {
  let object = parseDefaultExport(systemFile, source)
  for (const [depth, key] of path.entries()) {
    const property = object.properties?.find((candidate) => candidate.key === key)
    if (property === undefined) {
      if (value === undefined) return source
      const nested = path.slice(depth + 1).reduceRight((inner, name) => ({ [name]: inner }), value)
      return insertProperty(source, object, formatProperty(key, nested))
    }
    if (depth < path.length - 1) object = property.node
    else if (value === undefined) return removeProperty(source, object, property)
    else return replaceValue(source, property.node, value)
  }
  return source
}

function formatProperty(key: string, value: unknown): string {
  return `${/^[a-z]\w*$/i.test(key) ? key : `'${key}'`}: ${formatValue(value)}`
}

function formatValue(value: unknown): string {
  if (typeof value === 'string') return `'${value}'`
  if (Array.isArray(value)) return `[${value.map(formatValue).join(', ')}]`
  if (typeof value !== 'object' || value === null) return String(value)
  const properties = Object.entries(value).map(([key, inner]) => formatProperty(key, inner))
  return properties.length === 0 ? '{}' : `{ ${properties.join(', ')} }`
}

function listTokens(source: string, start: number, end: number): SourceToken[] {
  return tokenizeSource(source)!.filter((token) => token.start >= start && token.end <= end)
}

const getLineStart = (source: string, at: number): number => source.lastIndexOf('\n', at - 1) + 1
const getIndent = (source: string, at: number): string =>
  /^[ \t]*/.exec(source.slice(getLineStart(source, at)))![0]
const getLineBreak = (source: string): string => (source.includes('\r\n') ? '\r\n' : '\n')

/** Returns the comments within a range, in a form that code can follow. */
function extractComments(source: string, start: number, end: number): string {
  const tokens = listTokens(source, start, end)
  const separator = getLineBreak(source) + getIndent(source, start)
  return tokens
    .slice(1)
    .map((token, index) => source.slice(tokens[index]!.end, token.start).trim())
    .filter((gap) => gap !== '')
    .map((gap) => gap + (gap.includes('//') ? separator : ' '))
    .join('')
}

function replaceValue(source: string, node: LiteralNode, value: unknown): string {
  if (JSON.stringify(node.value) === JSON.stringify(value)) return source
  const { start, end } = node
  const text = extractComments(source, start, end) + formatValue(value)
  return replaceRanges(source, [{ start, end, text }])
}

function insertProperty(source: string, object: LiteralNode, text: string): string {
  const insertAt = (at: number, inserted: string) => ({ start: at, end: at, text: inserted })
  const close = object.end - 1
  const last = listTokens(source, object.start, close).at(-1)!
  const comma = last.text === ',' || last.text === '{' ? '' : ','
  const lineStart = getLineStart(source, close)
  if (source.slice(lineStart, close).trim() === '') {
    const sibling = object.properties!.at(-1)
    const indent = sibling ? getIndent(source, sibling.start) : `${getIndent(source, close)}  `
    const line = `${indent}${text},${getLineBreak(source)}`
    return replaceRanges(source, [insertAt(last.end, comma), insertAt(lineStart, line)])
  }
  const padding = last.text === '{' && last.end === close ? ' ' : ''
  return replaceRanges(source, [insertAt(last.end, `${comma} ${text}${padding}`)])
}

function removeProperty(source: string, object: LiteralNode, property: LiteralProperty): string {
  const siblings = object.properties!
  const index = siblings.indexOf(property)
  const { start } = property
  const last = listTokens(source, start, siblings[index + 1]?.start ?? object.end - 1).at(-1)!
  const comments = extractComments(source, start, last.end)
  const before = source.slice(0, start) + comments
  const after = source.slice(last.end)
  if (/\n[ \t]*$/.test(before) && /^[ \t]*\r?\n/.test(after))
    return before.replace(/(?<![ \t])[ \t]*$/, '') + after.replace(/^[ \t]*\r?\n/, '')
  const isLastOnLine = comments === '' && /^[ \t]*\}/.test(after)
  if (isLastOnLine && /\{[ \t]*$/.test(before) && before.trimEnd().length === object.start + 1)
    return before.trimEnd() + after.trimStart()
  if (isLastOnLine && /,[ \t]*$/.test(before)) return before.replace(/,[ \t]*$/, '') + after
  return before + after.replace(/^[ \t]*/, '')
}
