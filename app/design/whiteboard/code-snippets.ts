/** The pieces from which the generator assembles a service, and their formatting. */
import type { BoardPlace } from './board-types.ts'
import type { FunctionSignature } from './kit-types.ts'

export interface Snippet {
  /** A `schema` snippet is SQL. Constants precede the code, which is the default. */
  readonly section?: 'schema' | 'constants'
  readonly text: string
  readonly places: readonly BoardPlace[]
  /** Whether this is the function through which every use of the first place passes. */
  readonly isEntry?: boolean
}

export const txParameter = 'tx: Queryable = db'
export const markSeparator = '\0'

const lineWidth = 100
/** Comments are narrower than code, because the code pane is narrow. */
const commentWidth = 64

/** Append the result to a line to relate that line to a place. The linker removes it. */
export const markLine = (place: BoardPlace): string => markSeparator + JSON.stringify(place)

/** Joins lines and omits those that are `false`. */
export const joinLines = (...lines: (string | false)[]): string =>
  lines.filter((line) => line !== false).join('\n')

export const indent = (text: string): string => text.replace(/^(?=.)/gm, '  ')

export const capitalize = (name: string): string => name.charAt(0).toUpperCase() + name.slice(1)

/** Turns `findLink` into `find_link` or `find-link`. */
export const separateWords = (name: string, separator: string): string =>
  name.replace(/[A-Z]/g, (letter) => separator + letter.toLowerCase())

/** Puts a wrapped comment before a declaration or a statement. */
export function addComment(comment: string, code: string): string {
  const text = comment.replace(/\s+/g, ' ').trim()
  if (text === '') return code
  const pattern = new RegExp(`\\S.{0,${commentWidth - 4}}(?= |$)|\\S+`, 'g')
  const lines = text.match(pattern)!
  if (!/^(?:async|function|const|let|export) /.test(code))
    return joinLines(...lines.map((line) => `// ${line}`), code)
  if (lines.length === 1) return `/** ${text} */\n${code}`
  return joinLines('/**', ...lines.map((line) => ` * ${line}`), ' */', code)
}

/** Puts each item on its own line if they do not fit on one that is indented by `margin`. */
export function formatList(
  start: string,
  items: readonly string[],
  end: string,
  margin = 0,
): string {
  const line = start + items.join(', ') + end
  if (margin + line.length <= lineWidth) return line
  return joinLines(start.trimEnd(), ...items.map((item) => `  ${item},`), end.trimStart())
}

/** `body` includes its braces. */
export function formatFunction(name: string, signature: FunctionSignature, body: string): string {
  const { isAsync, parameters, returnType } = signature
  const start = `${isAsync ? 'async ' : ''}function ${name}(`
  return formatList(start, parameters, `)${returnType && `: ${returnType}`} {`) + body.slice(1)
}
