/**
 * Translates errors from the type stripper and the JavaScript parser into messages that suggest a
 * fix.
 */
import { findForeignSyntax } from '../../app/analysis/advice/foreign-syntax.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import {
  explainPastedCharacter,
  findMarkdownFence,
  markdownFenceMessage,
} from './pasted-code-errors.ts'
import { createCompileProblem, SourceLineIndex } from './source-file.ts'
import {
  closingBrackets,
  findSurplusBracket,
  matchBrackets,
  type SourceToken,
  scanTokens,
} from './unmatched-brackets.ts'

/** TypeScript syntax that is neither erased nor compiled, and the message for each case. */
const notErasable: readonly (readonly [RegExp, string])[] = [
  [/`module`/, '`module` declarations are not supported. Use `namespace` instead'],
  [/import equals/, "`import … = …` is not supported. Use `import { … } from 'orrery'` instead"],
  [/export assignment/, '`export = …` is not supported. Remove the export'],
  [
    /angle-bracket/,
    'angle-bracket type assertions are not supported. Use `value as Type` instead of `<Type>value`',
  ],
]

const unclosedString =
  'this string is never closed. Add the closing quotation mark, or remove the extra one'

/**
 * Patterns for the errors of both parsers, and their messages. `$1` and `$2` refer to capture
 * groups.
 */
const parserMessages: readonly (readonly [RegExp, string])[] = [
  [
    /^(?:await isn't allowed|Cannot use keyword 'await')/,
    '`await` is allowed only in an async function. Add `async` to the enclosing function',
  ],
  [
    /^(?:Return statement is not allowed|'return' outside)/,
    '`return` is allowed only in a function. Top-level code runs once at startup, so move this code into a handler',
  ],
  [/^Unterminated (?:string|template)/, unclosedString],
  [/^Unterminated (?:block )?comment/, 'this comment is never closed. Add `*/`'],
  [/^Unterminated reg/, 'this regular expression is never closed. Add the closing `/`'],
  [
    /^Invalid regular expression.*: (.+)$/,
    'this regular expression is invalid ($1). Correct the pattern',
  ],
  [
    /^(?:Identifier|Label) '?(.+?)'? (?:has|is) already/,
    '`$1` is declared twice. Rename one of the declarations',
  ],
  [/^Argument name clash/, 'two parameters have the same name. Rename one of them'],
  [
    /^'const' declarations must be|^Missing initializer/,
    'a `const` declaration must be initialized. Assign a value, or use `let`',
  ],
  [
    /^(?:A )?'?(?:Unsyntactic )?'?(break|continue)'?/,
    '`$1` has no matching loop or label. Move it inside a loop',
  ],
  [
    /^Private field '(.+)' must be/,
    '`$1` is not declared in this class. Declare the private field',
  ],
  [
    /^'super'|^super\(\)/,
    '`super` is allowed only in a class that extends another class. Remove it',
  ],
  [
    /^Export '(.+)' is not defined/,
    '`$1` is exported but not declared. Declare it, or remove the export',
  ],
  [
    /^The 'with' statement/,
    '`with` statements are not supported. Access the properties through the object',
  ],
  [
    /^(?:Invalid assignment target|Assigning to|The left-hand side)/,
    'the left side of this assignment is invalid. Assign to a variable or a property',
  ],
  [
    /^Legacy octal|^Invalid number/,
    'a number cannot have a leading zero. Remove the zero, or use the `0o` prefix for an octal number',
  ],
  [
    /^Nullish coalescing|^Logical expressions and coalesce/,
    '`??` cannot be mixed with `||` or `&&`. Add parentheses around one of the operations',
  ],
  [
    /^'\*\*' cannot be/,
    'the left operand of `**` cannot be a unary expression. Add parentheses around it',
  ],
  [
    /^LineBreak cannot follow|^Illegal newline/,
    'a line break is not allowed after `throw`. Put the value on the same line',
  ],
  [
    /^Expected '(.+?)', got '<eof>'/,
    'expected `$1` but reached the end of the file. Add the missing `$1`',
  ],
  [/^Unexpected eof/, 'the file ends unexpectedly. Complete the last statement'],
  [
    /^Expected ';', '}' or <eof>|^Expected a semicolon/,
    'expected the end of the statement. Add the missing operator, comma, or line break',
  ],
  [/^Expected ident/, 'expected an identifier. Add the missing name'],
  [/^Expected '(.+?)', got 'ident'/, 'expected `$1` before this identifier. Add the missing `$1`'],
  [/^Expected '(.+?)', got '(.+)'/, 'expected `$1` but found `$2`. Add the missing `$1`'],
  [
    /^Expression expected/,
    'expected an expression. Add the missing value, or remove the extra operator or punctuation',
  ],
  [
    /^Unexpected token `ident`/,
    'this identifier is unexpected. Check for a missing comma, colon, or bracket before it',
  ],
  [/^Unexpected token `(.+?)`/, '`$1` is unexpected. Check for missing code before it'],
]

/** Syntax that Node.js lacks, matched by the text before and after the error. */
const unsupportedSyntax: readonly (readonly [before: RegExp, after: RegExp, string])[] = [
  [/$/, /^@/, 'decorators are not supported. Call the decorator function directly'],
  [/\baccessor\s+$/, /^/, '`accessor` is not supported. Use a field, or a getter and a setter'],
]

/**
 * Converts an error from the type stripper to a `Problem`. Returns null if it is not a syntax
 * error.
 */
export function convertTypeStripperError(
  file: string,
  source: string,
  error: unknown,
  canParse: (source: string) => boolean,
): RunProblem | null {
  if (typeof error !== 'object' || error === null || !('code' in error)) return null
  const { code, message, startLine, startColumn } = error as Record<string, unknown>
  if (typeof message !== 'string' || typeof startLine !== 'number') return null
  const lines = new SourceLineIndex(source)
  const offset = Math.min(lines.offset(startLine) + Number(startColumn), source.length)
  if (code === 'UnsupportedSyntax') {
    const known = notErasable.find(([pattern]) => pattern.test(message))
    const reason =
      known?.[1] ?? `this TypeScript syntax is not supported: ${formatParserMessage(message)}`
    return createSyntaxProblem(file, lines, offset, reason)
  }
  return diagnoseSyntaxError(file, source, message, offset, canParse)
}

/**
 * Converts an error from the JavaScript parser to a `Problem`. Returns null if it is not a syntax
 * error.
 */
export function convertJsParserError(
  file: string,
  text: string,
  error: unknown,
): RunProblem | null {
  if (!(error instanceof SyntaxError) || !('pos' in error)) return null
  const message = error.message.replace(/ \(\d+:\d+\)$/, '')
  if (message.startsWith('Not enough stack')) return null
  const offset = Number(error.pos)
  const found = unsupportedSyntax.find(
    ([before, after]) => before.test(text.slice(0, offset)) && after.test(text.slice(offset)),
  )
  if (found) return createSyntaxProblem(file, new SourceLineIndex(text), offset, found[2])
  return diagnoseSyntaxError(file, text, message, offset)
}

/** Creates a syntax error at an offset. `reason` is the message without its location prefix. */
export function createSyntaxProblem(
  file: string,
  source: string | SourceLineIndex,
  offset: number,
  reason: string,
): RunProblem {
  const lines = typeof source === 'string' ? new SourceLineIndex(source) : source
  return {
    ...createCompileProblem(file, 'syntax', lines.at(offset), reason),
    column: lines.column(offset),
  }
}

/** Determines the likely cause and location of a parser error. */
function diagnoseSyntaxError(
  file: string,
  source: string,
  message: string,
  offset: number,
  canParse: (source: string) => boolean = () => false,
): RunProblem {
  const lines = new SourceLineIndex(source)
  const pasteError = explainPastedCharacter(source, offset)
  if (pasteError !== null) return createSyntaxProblem(file, lines, offset, pasteError)
  const fence = findMarkdownFence(source, true)
  if (fence >= 0) return createSyntaxProblem(file, lines, fence, markdownFenceMessage)
  const foreign = findForeignSyntax(source, lines.at(offset))
  if (foreign !== undefined) {
    const at = foreign.line === lines.at(offset) ? offset : lines.offset(foreign.line)
    return createSyntaxProblem(file, lines, at, foreign.reason)
  }
  // A parser often fails long after the quotation mark or the bracket that caused the error.
  const { tokens, openQuote } = scanTokens(source)
  if (openQuote !== undefined && lines.at(openQuote) <= lines.at(offset))
    return createSyntaxProblem(file, lines, openQuote, unclosedString)
  const { unmatched, wrongPartner } = matchBrackets(tokens)
  if (unmatched !== undefined && !/Unterminated/.test(message)) {
    const surplus = findSurplusBracket(source, tokens, canParse)
    const bracket = surplus ?? unmatched
    const reason = explainBracket(bracket, surplus ? undefined : wrongPartner)
    if (unmatched.start <= offset || bracket.line <= lines.at(offset))
      return createSyntaxProblem(file, lines, bracket.start, reason)
  }
  const previous = tokens[tokens.findIndex((it) => it.start === offset && it.startsLine) - 1]
  if (previous !== undefined && message.startsWith("Expected ','")) {
    const reason = 'expected `,` at the end of this line. Add the missing `,`'
    return createSyntaxProblem(file, lines, previous.end - 1, reason)
  }
  for (const [pattern, template] of parserMessages) {
    const found = pattern.exec(message)
    if (found === null) continue
    const reason = template.replace(/\$(\d)/g, (_, group) => found[Number(group)] ?? '')
    return createSyntaxProblem(file, lines, offset, reason)
  }
  return createSyntaxProblem(
    file,
    lines,
    offset,
    `the syntax is invalid: ${formatParserMessage(message)}`,
  )
}

function explainBracket({ label }: SourceToken, wrongPartner: SourceToken | undefined): string {
  if (wrongPartner !== undefined)
    return `this \`${label}\` is closed by the \`${wrongPartner.label}\` on line ${wrongPartner.line}. Add, remove, or correct a bracket between them`
  return label in closingBrackets
    ? `this \`${label}\` is never closed. Add the closing \`${closingBrackets[label]}\``
    : `there is one \`${label}\` too many, probably this one. Remove it, or add the opening bracket`
}

/** Formats a parser's message for use in the middle of a sentence. */
function formatParserMessage(message: string): string {
  const line = message.split('\n')[0]!.replace(/\.$/, '')
  return line.charAt(0).toLowerCase() + line.slice(1)
}
