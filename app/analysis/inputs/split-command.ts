/**
 * Splits a pasted command into its arguments, and executes nothing. It reverses the quoting of
 * browsers and API clients, for a POSIX shell and for cmd.exe. Both of these are the text `"Hi!"`:
 *
 *     $'"Hi\u0021"'
 *     ^"^\^"Hi^!^\^"^"
 *
 * Libraries that split shell words know nothing of cmd.exe, and misread some browsers' escapes.
 */

export interface QuotingProblem {
  readonly problem: 'quote' | 'variable' | 'several' | 'ambiguous' | 'caret'
  readonly text: string
}

export interface SplitCommand {
  readonly words: readonly string[]
  /** cmd.exe cannot represent a carriage return. */
  readonly isForCmd: boolean
}

export function splitCommand(command: string): SplitCommand | QuotingProblem {
  const isForCmd = usesCmdQuoting(command)
  const words = isForCmd ? splitCmdWords(command) : splitPosixWords(command)
  return 'problem' in words ? words : { words, isForCmd }
}

const singleQuoted = /'(?<single>[^']*)'/.source
const doubleQuoted = /"(?<double>(?:\\.|[^"\\])*)"/.source
const ansiQuoted = /\$'(?<ansi>(?:\\.|[^'\\])*)'/.source

/** Only cmd.exe escapes with a caret, and only its programs double a quotation mark. */
function usesCmdQuoting(command: string): boolean {
  const sign = /(?<sign>\^["\r\n]|(?<=")")/.source
  const parts = new RegExp([sign, ansiQuoted, singleQuoted, doubleQuoted, '\\\\.'].join('|'), 'gs')
  return [...command.matchAll(parts)].some(
    ({ groups = {} }) => groups.sign !== undefined || /\^[\\{%&!@]/.test(groups.double ?? ''),
  )
}

const unescapeDoubleQuoted = (text: string): string => text.replace(/\\(["\\$`])/g, '$1')

const controlEscapes: Readonly<Record<string, string>> = {
  a: '\x07',
  b: '\b',
  e: '\x1b',
  E: '\x1b',
  f: '\f',
  n: '\n',
  r: '\r',
  t: '\t',
  v: '\v',
}

/** A shell sends these escapes as bytes, but Firefox writes `é` as `\xe9`, which is not UTF-8. */
function decodeBytes(escapes: string): string {
  const bytes = escapes
    .split('\\')
    .slice(1)
    .map((it) => (it.startsWith('x') ? Number.parseInt(it.slice(1), 16) : Number.parseInt(it, 8)))
  try {
    return decodeURIComponent(bytes.map((it) => `%${it.toString(16).padStart(2, '0')}`).join(''))
  } catch {
    return bytes.map((byte) => String.fromCharCode(byte)).join('')
  }
}

const ansiEscape =
  /((?:\\x[\da-fA-F]{1,2}|\\[0-7]{1,3})+)|\\(u[\da-fA-F]{1,4}|U00(?:0[\da-fA-F]|10)[\da-fA-F]{4})|\\(.)/gs

function unescapeAnsiQuoted(text: string): string {
  return text.replace(ansiEscape, (whole, bytes?: string, unicode?: string, character = '') => {
    if (bytes !== undefined) return decodeBytes(bytes)
    if (unicode !== undefined) return String.fromCodePoint(Number.parseInt(unicode.slice(1), 16))
    if (`\\'"?`.includes(character)) return character
    return controlEscapes[character] ?? whole
  })
}

const expansion = /\$(?:\w+|\{[^}]*\}?|\([^)]*\)?)|`[^`]*`?/

const posixPart = new RegExp(
  [
    /(?<continuation>[\\`]\r?\n)/.source,
    // A pipe, a redirection, or a comment concerns only the output.
    /(?<end>\||\s+\d?>|\s+#)/.source,
    /(?<space>\s+)/.source,
    // An ampersand within an unquoted URL is meant to be part of it.
    /(?<separator>;|(?<=[\s'"])&+)/.source,
    ansiQuoted,
    singleQuoted,
    doubleQuoted,
    `(?<variable>${expansion.source})`,
    /\\(?<escaped>.)/.source,
    /(?<plain>[^'"\\])/.source,
    /(?<stray>.)/.source,
  ].join('|'),
  'gs',
)

function splitPosixWords(command: string): string[] | QuotingProblem {
  const words = new WordList()
  for (const { 0: part, groups = {}, index } of command.matchAll(posixPart)) {
    const { ansi, single, double, escaped, plain } = groups
    if (groups.stray !== undefined) return { problem: 'quote', text: '' }
    if (groups.end !== undefined) break
    if (groups.separator !== undefined) {
      if (command.slice(index + part.length).trim() === '') break
      return { problem: 'several', text: '' }
    }
    const variable = groups.variable ?? expansion.exec(double?.replace(/\\./gs, ' ') ?? '')?.[0]
    if (variable !== undefined) return { problem: 'variable', text: variable }
    if (groups.space !== undefined) words.endWord()
    else if (ansi !== undefined) words.append(unescapeAnsiQuoted(ansi))
    else if (double !== undefined) words.append(unescapeDoubleQuoted(double))
    else if (groups.continuation === undefined) words.append(single ?? escaped ?? plain!)
  }
  const result = words.finish()
  // Some versions of Firefox put a caret before every `&` and `|`, which can also be real text.
  const operators = result.flatMap((word) => word.match(/\^?[&|]/g) ?? [])
  if (operators.length > 0 && operators.every((operator) => operator.startsWith('^')))
    return { problem: 'caret', text: operators[0]! }
  return result
}

/** cmd.exe removes the carets, and the program then splits the line at its quotation marks. */
function splitCmdWords(command: string): string[] | QuotingProblem {
  const line = removeCarets(command.replaceAll('\r\n', '\n'))
  if (typeof line !== 'string') return line
  const words = new WordList()
  for (const { 0: part, groups = {} } of line.matchAll(/"(?<quoted>(?:\\.|""|[^"\\])*)"|./gs)) {
    if (part === '"') return { problem: 'quote', text: '' }
    if (/^\s$/.test(part)) words.endWord()
    // Browsers escape every backslash, although Windows requires that only before a quotation mark.
    else words.append(groups.quoted?.replace(/\\(["\\$`])|"(")/g, '$1$2') ?? part)
  }
  return words.finish()
}

function removeCarets(command: string): string | QuotingProblem {
  let line = ''
  const parts = /\^\n?(?<escaped>.)|\\["\\]|"(?<quoted>(?:\\.|[^"\\])*)"|./gs
  for (const { 0: part, groups = {}, index } of command.matchAll(parts)) {
    // Earlier browsers put these escapes where cmd.exe keeps them, so they may or may not be text.
    if (/\^|(?<!\\)`/.test(groups.quoted ?? '')) return { problem: 'ambiguous', text: '' }
    // Firefox leaves an ampersand unescaped, so only one before `curl` separates commands.
    if (part === '&' && /^&\s*curl\b/.test(command.slice(index)))
      return { problem: 'several', text: '' }
    if (part === '|' || part === '>') break
    line += groups.escaped ?? part
  }
  return line
}

class WordList {
  readonly #words: string[] = []
  #isInWord = false

  append(text: string): void {
    this.#words.push((this.#isInWord ? this.#words.pop() : '') + text)
    this.#isInWord = true
  }

  endWord(): void {
    this.#isInWord = false
  }

  finish(): string[] {
    return this.#words
  }
}
