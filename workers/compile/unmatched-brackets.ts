/** Finds the bracket that causes a syntax error, which is often far from where a parser fails. */
import { tokenizer } from 'acorn'

export interface SourceToken {
  readonly label: string
  readonly start: number
  readonly end: number
  readonly line: number
  /** The column of the first token on the line. */
  readonly indent: number
  readonly startsLine: boolean
}

export const closingBrackets: Readonly<Record<string, string>> = {
  '(': ')',
  '[': ']',
  '{': '}',
  '${': '}',
}

/** The search for a surplus bracket takes quadratic time. */
const maxSearchedTokens = 3_000
const maxParsedRepairs = 10

const isOpening = ({ label }: SourceToken): boolean => label in closingBrackets
const isClosing = ({ label }: SourceToken): boolean => /^[)\]}]$/.test(label)

/** Returns no tokens if the text cannot be tokenized, as with a string that is never closed. */
export function scanTokens(source: string): { tokens: SourceToken[]; openQuote?: number } {
  const tokens: SourceToken[] = []
  try {
    const options = { ecmaVersion: 2026, sourceType: 'module', locations: true } as const
    for (const { type, start, end, loc } of tokenizer(source, options)) {
      const { line, column } = loc!.start
      const previous = tokens.at(-1)
      const startsLine = !previous || source.slice(previous.end, start).includes('\n')
      const indent = startsLine ? column : previous.indent
      tokens.push({ label: type.label, start, end, line, indent, startsLine })
    }
    return { tokens }
  } catch (error) {
    const { message, pos } = error as SyntaxError & { pos: number }
    return { tokens: [], ...(message.startsWith('Unterminated string') && { openQuote: pos }) }
  }
}

interface BracketMatch {
  /** The first bracket with a wrong or missing partner, or else the innermost unclosed one. */
  readonly unmatched: SourceToken | undefined
  readonly wrongPartner?: SourceToken
  /** The number of lines whose indentation contradicts the nesting. */
  readonly misalignedLines: number
}

export function matchBrackets(tokens: readonly SourceToken[], omitted?: SourceToken): BracketMatch {
  const open: SourceToken[] = []
  let misalignedLines = 0
  for (const token of tokens) {
    if (token === omitted) continue
    const last = open.at(-1)
    if (isClosing(token)) {
      if (last === undefined) return { unmatched: token, misalignedLines }
      if (closingBrackets[last.label] !== token.label)
        return { unmatched: last, wrongPartner: token, misalignedLines }
      if (token.startsLine && token.indent !== last.indent) misalignedLines++
      open.pop()
    } else {
      if (token.startsLine && last && token.indent <= last.indent) misalignedLines++
      if (isOpening(token)) open.push(token)
    }
  }
  return { unmatched: open.at(-1), misalignedLines }
}

/**
 * Finds the bracket without which all others match and best agree with the indentation. A closing
 * bracket qualifies only if the code parses without it.
 */
export function findSurplusBracket(
  source: string,
  tokens: readonly SourceToken[],
  canParse: (source: string) => boolean,
): SourceToken | undefined {
  const outline = tokens.filter((token) => token.startsLine || isOpening(token) || isClosing(token))
  const [opening, closing] = [outline.filter(isOpening), outline.filter(isClosing)]
  const surplus = opening.length - closing.length
  if (outline.length > maxSearchedTokens || Math.abs(surplus) !== 1) return undefined
  // Within a line, the outermost bracket is preferred.
  const candidates = (surplus > 0 ? opening : closing.reverse())
    .map((token) => ({ token, ...matchBrackets(outline, token) }))
    .filter(({ unmatched }) => unmatched === undefined)
    .sort((a, b) => a.misalignedLines - b.misalignedLines || a.token.line - b.token.line)
    .map(({ token }) => token)
  if (surplus > 0) return candidates[0]
  return candidates
    .slice(0, maxParsedRepairs)
    .find(({ start, end }) => canParse(`${source.slice(0, start)} ${source.slice(end)}`))
}
