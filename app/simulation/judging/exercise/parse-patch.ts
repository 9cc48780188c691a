/** Converts a unified diff to the edits of an exercise. */
import { isModuleFile, moduleNameRule } from '../../../model/lab/lab-files.ts'
import { normalizeText } from '../../../model/lab/normalize-text.ts'
import type { Edit } from '../../../model/sdk/orrery.d.ts'

/** An error in a patch. The message starts with the location. */
export class PatchError extends Error {
  readonly file: string
  readonly line: number
  constructor(file: string, line: number, reason: string) {
    super(`${file}, line ${line}: ${reason}`)
    this.name = 'PatchError'
    this.file = file
    this.line = line
  }
}

const hunkHeader = /^@@ -\d+(?:,(\d+))? \+(\d+)(?:,(\d+))? @@/
/** The lines that `git diff` and `diff -r` write before the header of a file. */
const extendedHeader = /^(diff |index |(new file|old|new) mode )/
const unsupportedHeader = /^(deleted file mode |rename from |copy from |Binary files )/
const noFile = '/dev/null'
/** The usual length of a hunk's trailing context, all of which an editor might trim if blank. */
const maxTrimmedLines = 3

/**
 * Returns one edit per hunk. `file` is the path of the patch within its lab. Text before the first
 * file header is a comment, and an empty patch has no edits. If `text` is only a part of the file,
 * `firstLine` is the line at which it starts. Throws a {@link PatchError}.
 */
export function parsePatch(file: string, text: string, firstLine = 1): Edit[] {
  return new PatchParser(file, text, firstLine).parse()
}

class PatchParser {
  readonly #file: string
  readonly #lines: readonly string[]
  readonly #firstLine: number
  #index = 0

  constructor(file: string, text: string, firstLine: number) {
    this.#firstLine = firstLine
    this.#file = file
    this.#lines = normalizeText(text).replace(/\n$/, '').split('\n')
  }

  parse(): Edit[] {
    const edits: Edit[] = []
    while (this.#index < this.#lines.length) {
      const line = this.#lines[this.#index]!
      if (this.#isAtFileHeader()) {
        edits.push(...this.#parseFile())
        continue
      }
      if (unsupportedHeader.test(line)) this.#fail('A patch can only change and create text files.')
      const isComment = edits.length === 0 && !line.startsWith('@@ ')
      if (!isComment && line.trim() !== '' && !extendedHeader.test(line)) this.#failWithoutHeader()
      this.#index++
    }
    if (edits.length === 0 && this.#lines.some((line) => line.trim() !== ''))
      this.#failWithoutHeader(0)
    return edits
  }

  #isAtFileHeader(): boolean {
    const [first, second] = this.#lines.slice(this.#index, this.#index + 2)
    return first?.startsWith('--- ') === true && second?.startsWith('+++ ') === true
  }

  #isAtHunk(): boolean {
    return this.#lines[this.#index]?.startsWith('@@') === true
  }

  #parseFile(): Edit[] {
    const start = this.#index
    const before = parseFileName(this.#lines[start]!, 'a/')
    const after = parseFileName(this.#lines[start + 1]!, 'b/')
    const isNew = before === noFile
    if (after === noFile) this.#fail(`A patch cannot delete ${before}.`)
    if (!isNew && before !== after)
      this.#fail(`The header names both ${before} and ${after}, but a patch cannot rename a file.`)
    if (isNew && !isModuleFile(after)) this.#fail(`Cannot create ${after}. ${moduleNameRule}`)
    this.#index += 2
    const edits: Edit[] = []
    do edits.push(this.#parseHunk(after, isNew))
    while (this.#isAtHunk())
    return edits
  }

  #parseHunk(file: string, isNew: boolean): Edit {
    const start = this.#index
    const header = hunkHeader.exec(this.#lines[start] ?? '')
    if (header === null) this.#fail('Expected a hunk header, such as "@@ -12,7 +12,8 @@".')
    const [, oldCount = '1', newStart, newCount = '1'] = header
    this.#index++
    const body = this.#readHunkBody()
    const countLines = (sign: string) => body.filter((line) => isOnSide(line, sign)).length
    // A blank line is either a context line that lost its space or a gap between two hunks.
    while (body.at(-1) === '' && countLines('-') > Number(oldCount)) body.pop()
    const [oldLines, newLines] = [countLines('-'), countLines('+')]
    const missing = Number(oldCount) - oldLines
    const isAtEnd = this.#index === this.#lines.length
    const wasTrimmed = isAtEnd && missing > 0 && missing <= maxTrimmedLines
    if ((missing !== 0 && !wasTrimmed) || Number(newCount) - newLines !== missing) {
      const reason =
        `The hunk header declares ${oldCount} old and ${newCount} new lines, but the hunk has ` +
        `${oldLines} and ${newLines}. Correct the header, and start each line with a space, -, or +.`
      this.#fail(reason, start)
    }
    body.push(...Array<string>(missing).fill(''))
    const [find, put] = [joinSide(body, '-'), joinSide(body, '+')]
    if (isNew && find !== '')
      this.#fail(`${file} is a new file, so every line must be added.`, start)
    if (!isNew && find === '')
      this.#fail('The hunk has no context. Include at least one unchanged line.', start)
    // The header of a hunk that leaves no lines names the line before it.
    const targetLine = Number(newStart) + (put === '' ? 1 : 0)
    return {
      file,
      find,
      put,
      hunk: { patch: this.#file, line: this.#firstLine + start, targetLine },
    }
  }

  #readHunkBody(): string[] {
    const body: string[] = []
    for (; this.#index < this.#lines.length; this.#index++) {
      const line = this.#lines[this.#index]!
      if (!/^([ +\\-]|$)/.test(line) || this.#isAtFileHeader()) break
      body.push(line)
    }
    return body
  }

  #failWithoutHeader(index = this.#index): never {
    this.#fail('Expected a file header, such as "--- a/order.ts" and "+++ b/order.ts".', index)
  }

  #fail(reason: string, index = this.#index): never {
    const line = this.#firstLine + Math.min(index, this.#lines.length - 1)
    throw new PatchError(this.#file, line, reason)
  }
}

/** Returns a file's path within `services/`, so that the output of `git diff` works unchanged. */
function parseFileName(header: string, prefix: 'a/' | 'b/'): string {
  const path = header.slice('--- '.length).replace(/\t.*/, '').trim()
  return (path.startsWith(prefix) ? path.slice(2) : path).replace(/^(.*?\/)??services\//, '')
}

/** Returns whether a hunk's line is context or has the given sign. */
const isOnSide = (line: string, sign: string) => line === '' || line[0] === ' ' || line[0] === sign

/** Returns the old (`-`) or the new (`+`) text of a hunk. */
function joinSide(body: readonly string[], sign: '-' | '+'): string {
  const lines = body.map((line, index) => {
    if (!isOnSide(line, sign)) return ''
    const lacksNewline = body[index + 1]?.startsWith('\\')
    return line.slice(1) + (lacksNewline ? '' : '\n')
  })
  return lines.join('')
}
