/** Moves generated code back to the lines of its source, so that later steps need no source map. */
import { SourceMap, type SourceMapPayload } from 'node:module'
import { parse, type Token } from 'acorn'

/** A line break after or before these tokens would change the meaning of the code. */
const noBreakAfter = /^(return|throw|yield|break|continue|async)$/
const noBreakBefore = /^(=>|\+\+|--)$/

/** Returns the source line of a position in the generated code, or null if it has none. */
export type SourceLineFinder = (line: number, column: number) => number | null

export function createSourceLineFinder(map: string): SourceLineFinder {
  const sourceMap = new SourceMap(JSON.parse(map) as SourceMapPayload)
  return (line, column) => {
    const entry = sourceMap.findEntry(line - 1, column)
    const isMapped = 'originalLine' in entry && entry.generatedLine === line - 1
    return isMapped ? entry.originalLine + 1 : null
  }
}

/** `code` must end every statement with a semicolon, as generated code does. */
export function retainSourceLines(code: string, findSourceLine: SourceLineFinder): string {
  const tokens: Token[] = []
  parse(code, { ecmaVersion: 2026, sourceType: 'module', locations: true, onToken: tokens })
  let result = ''
  let line = 1
  let previous: Token | undefined
  for (const token of tokens) {
    const text = code.slice(token.start, token.end)
    const { start, end } = token.loc!
    const sourceLine = findSourceLine(start.line, start.column) ?? line
    const canBreak =
      previous === undefined ||
      (!isTemplateText(token) &&
        !isTemplateText(previous) &&
        !noBreakAfter.test(code.slice(previous.start, previous.end)) &&
        !noBreakBefore.test(text))
    if (sourceLine > line && canBreak) {
      result += '\n'.repeat(sourceLine - line)
      line = sourceLine
    } else if (previous !== undefined && token.start > previous.end) result += ' '
    result += text
    line += end.line - start.line
    previous = token
  }
  return result
}

const isTemplateText = ({ type }: Token): boolean => /^(template|invalidTemplate)$/.test(type.label)
