/** Explains why `JSON.parse` rejects a file. Its own errors often have no position. */
import { type ParseError, parse, printParseErrorCode } from 'jsonc-parser'

export interface JsonMistake {
  readonly line: number
  /** A clause that can follow "because". */
  readonly reason: string
}

/** Returns the first mistake in a text that is not valid JSON. */
export function findJsonMistake(text: string): JsonMistake {
  if (text.trim() === '') return { line: 1, reason: 'it is empty' }
  const errors: ParseError[] = []
  try {
    parse(text, errors, { disallowComments: true })
  } catch (error) {
    // The parser is recursive, so very deep nesting overflows the stack.
    if (!(error instanceof RangeError)) throw error
  }
  const [error] = errors
  if (error === undefined) return { line: 1, reason: 'its values are nested too deeply' }
  const line = text.slice(0, error.offset).split(/\r\n?|\n/).length
  return { line, reason: describeError(text, error) }
}

/** Throws a SyntaxError whose message names the file, the line, and the cause. */
export function parseJsonFile(file: string, text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    const { line, reason } = findJsonMistake(text)
    throw new SyntaxError(`${file} is not valid JSON at line ${line}, because ${reason}.`)
  }
}

const maxTokenLength = 40

function describeError(text: string, { error, offset, length }: ParseError): string {
  const code = printParseErrorCode(error)
  const token = text.slice(offset, offset + Math.min(length, maxTokenLength))
  const shown = `“${token.replace(/(?! )[\s\p{Cc}\p{Cf}]/gu, nameCharacter)}”`
  if (offset === text.length) return 'it ends before its last value is complete'
  if (code === 'InvalidCommentToken') return 'it contains a comment'
  if (code === 'CommaExpected') return `a comma is missing before ${shown}`
  if (code === 'UnexpectedEndOfString') return `the string ${shown} is not closed`
  if (/^Invalid(Unicode|EscapeCharacter|Character)$/.test(code))
    return `the string ${shown} contains a backslash or a control character that is not escaped`
  if (/^[\]}]$/.test(token) && text.slice(0, offset).trimEnd().endsWith(','))
    return `a comma precedes ${shown}`
  return `${shown} is not allowed there`
}

const nameCharacter = (character: string): string =>
  `⟨U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}⟩`
