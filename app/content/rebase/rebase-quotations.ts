/** Updates the code that a lesson or a course note quotes in its excerpts and suggested edits. */
import { isServiceCode, type LabFileMap } from '../../model/lab/lab-files.ts'
import { fencedBlockPattern, parseBlockSettings } from '../lesson/code-excerpts.ts'
import { mapLineToEdit } from '../lesson/map-lines.ts'
import { updateCodeExcerpts } from '../lesson/verify-note-references.ts'
import type { Rewordings } from './find-rewordings.ts'

export interface RebasedText {
  readonly text: string
  /** The quoted code that the change has removed. */
  readonly lost: readonly string[]
}

/** A file that a block can quote, before and after the change. */
interface QuotedFile {
  readonly before: string
  readonly after: string
}

const collapse = (text: string): string => text.replace(/\s+/g, ' ').trim()
const contains = (source: string, text: string): boolean =>
  collapse(source).includes(collapse(text))

/** A fragment cannot be parsed, so this replaces every word that is not the name of a property. */
function rename(text: string, { variables, knobs }: Rewordings): string {
  return text.replace(/(?<![\w$]|[^.]\.)[\w$]+/g, (word, at: number) => {
    return (/['"]/.test(text[at - 1] ?? '') ? knobs : variables).get(word) ?? word
  })
}

/** Returns enough words to identify the line that has replaced the anchor's line. */
function followAnchor(anchor: string, { before, after }: QuotedFile): string | undefined {
  const oldLines = before.split('\n')
  const index = oldLines.findIndex((line) => line.trimStart().startsWith(anchor))
  if (index === -1) return undefined
  const lines = after.split('\n').map((line) => line.trim())
  const { first, last } = mapLineToEdit(before, after)(index + 1)
  const isComment = (line: string) => /^\/[/*]/.test(line)
  const line = lines.slice(first - 1, last).find((it) => isComment(it) === isComment(anchor))
  const words = line?.split(' ') ?? []
  return words
    .map((_, count) => words.slice(0, count + anchor.split(' ').length).join(' '))
    .find((text) => !/["`]/.test(text) && lines.filter((it) => it.startsWith(text)).length === 1)
}

/** `before` and `after` are the files of the lab that the Markdown describes. */
export function rebaseQuotations(
  markdown: string,
  before: LabFileMap,
  after: LabFileMap,
  rewordings: Rewordings,
): RebasedText {
  const lost: string[] = []
  // A course note names a file without the folder of its variant.
  const findFiles = (name = ''): QuotedFile[] =>
    Object.keys(before)
      .filter((path) => isServiceCode(path) && (path === name || path.endsWith(`/${name}`)))
      .map((path) => ({ before: before[path]!, after: after[path] ?? '' }))
  const update = (text: string, files: readonly QuotedFile[], isAnchor: boolean): string => {
    const changed = files.find((it) => contains(it.before, text) && !contains(it.after, text))
    if (changed === undefined) return text
    const renamed = rename(text, rewordings)
    if (contains(changed.after, renamed)) return renamed
    if (files.some((file) => contains(file.after, text))) return text
    const followed = isAnchor ? followAnchor(text, changed) : undefined
    if (followed === undefined) lost.push(text)
    return followed ?? text
  }
  const updateEdit = (body: string, files: readonly QuotedFile[]): string =>
    body
      .replace(/^(?:- .*\n)+/gm, (lines) => {
        const find = lines.replace(/^- /gm, '')
        return update(find, files, false).replace(/^(?=.*\n)/gm, '- ')
      })
      .replace(/^\+ .*/gm, (line) => rename(line, rewordings))
  const updatePanes = (body: string): string => {
    const read = (key: string) => new RegExp(`^${key}: (\\S+)`, 'm').exec(body)?.[1]
    const files = findFiles(read('file'))
    return updateEdit(body, findFiles(read('in') ?? read('file')))
      .replace(/(?<=^(?:from|to): ).*/gm, (text) => update(text, files, true))
      .replace(/(?<=^mark: ).*/m, (text) => update(text, files, false))
      .replace(/(?<=^stop: \S+ ).*/m, (text) => update(text, findFiles(read('stop')), true))
      .replace(/(?<=^(?:slider|compare): )\w+(?==)/gm, (knob) => rewordings.knobs.get(knob) ?? knob)
  }
  // An edit block applies to the file of the excerpt above it.
  let files: QuotedFile[] = []
  const text = markdown.replace(fencedBlockPattern, (block, _, __, info: string, body: string) => {
    if (info === 'panes') return block.replace(body, () => updatePanes(body))
    if (/^edit\b/.test(info)) return block.replace(body, () => updateEdit(body, files))
    const { file } = parseBlockSettings(info)
    if (file === undefined) return block
    files = findFiles(file)
    const settings = info.replace(
      /\b(from|to|mark|omit)=(["'])(.*?)\2(?=\s|$)/g,
      (_setting, name: string, quote: string, value: string) => {
        const anchor = update(value, files, name === 'from' || name === 'to')
        const mark = anchor.includes(quote) ? '"' : quote
        return `${name}=${mark}${anchor}${mark}`
      },
    )
    return block.replace(info, () => settings)
  })
  return { text: updateCodeExcerpts(text, after), lost }
}
