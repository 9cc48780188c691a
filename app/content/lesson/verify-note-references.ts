/** Verifies the parts of a lesson that need no run: code excerpts, section links, and blocks. */
import type { LabFileMap } from '../../model/lab/lab-files.ts'
import { findClosestName } from '../../model/lab/name-suggestions.ts'
import { iterateProseLines, parseNote } from '../../model/lab/parse-note.ts'
import type { LabDescription } from '../../model/protocol/lab-description.ts'
import {
  type CodeExcerptSettings,
  fencedBlockPattern,
  findCodeExcerpt,
  parseCodeExcerptSettings,
} from './code-excerpts.ts'
import { blankOutCode, getLineAtOffset } from './find-lesson-links.ts'
import { findLessonCore } from './lesson-outline.ts'
import { type MarkdownBlock, parseLiveBlock, parseMarkdownBlocks } from './parse-markdown-blocks.ts'
import { resolveFigureCue } from './resolve-figure-cue.ts'
import { resolveRunReference } from './resolve-run-reference.ts'
import type { NoteAssertion } from './verify-note.ts'

/** The address of an assertion about an excerpt starts with this text. */
export const excerptAddressPrefix = 'file='

/** `labIds` lists the labs that a link such as `[retries](#retry)` can open. */
export function verifyNoteReferences(
  files: LabFileMap,
  lab: LabDescription,
  labIds: readonly string[],
): readonly NoteAssertion[] {
  const file = files['note.md'] ?? ''
  const note = parseNote(file)
  if (!note.ok) return []
  const blocks = parseMarkdownBlocks(note.value.markdown)
  // A lesson without a core was never required to have valid section links or `show` settings.
  const hasCore = findLessonCore(blocks) !== null
  return [
    ...verifyExcerpts(file, files),
    ...(hasCore ? verifySectionLinks(file, blocks, labIds) : []),
    ...(hasCore ? verifyRunBlocks(file, blocks, lab) : []),
  ].map((entry) => ({ run: null, event: null, line: getLineAtOffset(file, entry.at), ...entry }))
}

/** Replaces the text of each excerpt with the lab's current code. */
export function updateCodeExcerpts(file: string, files: LabFileMap): string {
  const lineEnd = file.includes('\r\n') ? '\r\n' : '\n'
  return locateExcerpts(file).reduceRight((text, { settings, prefix, start, end }) => {
    const excerpt = findCodeExcerpt(settings, files)
    if (typeof excerpt === 'string') return text
    const lines = excerpt.text.split('\n').map((line) => (prefix + line).trimEnd() + lineEnd)
    return text.slice(0, start) + lines.join('') + text.slice(end)
  }, file)
}

type Reference = Pick<NoteAssertion, 'at' | 'text' | 'address' | 'found' | 'problem'>

interface LocatedExcerpt {
  readonly at: number
  readonly settings: CodeExcerptSettings
  /** The indentation or quotation marks before each line of the block. */
  readonly prefix: string
  /** The offsets of the text between the fences. */
  readonly start: number
  readonly end: number
}

function locateExcerpts(file: string): LocatedExcerpt[] {
  const blocks = file.matchAll(fencedBlockPattern)
  return [...blocks].flatMap(({ index: at, 1: prefix = '', 3: info = '', 4: body = '' }) => {
    const settings = parseCodeExcerptSettings(info)
    const start = file.indexOf('\n', at) + 1
    return settings === null ? [] : [{ at, settings, prefix, start, end: start + body.length }]
  })
}

function verifyExcerpts(file: string, files: LabFileMap): Reference[] {
  return locateExcerpts(file).map(({ at, settings, prefix, start, end }) => {
    const address = `${excerptAddressPrefix}${settings.file}`
    const reference = { at, text: settings.from ?? '', address }
    const excerpt = findCodeExcerpt(settings, files)
    if (typeof excerpt === 'string') return { ...reference, found: null, problem: excerpt }
    const written = file.slice(start, end).split(/\r?\n/).slice(0, -1)
    const actual = excerpt.text.split('\n')
    const index = (written.length > actual.length ? written : actual).findIndex(
      (_, line) => written[line]?.slice(prefix.length).trimEnd() !== actual[line]?.trimEnd(),
    )
    const quote = (line: string | undefined) => (line?.trim() ? `\`${line.trim()}\`` : 'nothing')
    const line = excerpt.lineNumbers[index] ?? excerpt.firstLine + index
    const problem =
      `The excerpt has ${quote(written[index]?.slice(prefix.length))} where line ` +
      `${line} of ${excerpt.file} has ${quote(actual[index])}. ` +
      'Run `note --write` to update it.'
    return { ...reference, found: excerpt.text, problem: index < 0 ? null : problem }
  })
}

function verifySectionLinks(
  file: string,
  blocks: readonly MarkdownBlock[],
  labIds: readonly string[],
): Reference[] {
  const headings = blocks.flatMap((block) => (block.kind === 'heading' ? [block.id] : []))
  const targets = [...headings, ...labIds]
  const links = blankOutCode(file).matchAll(/\[([^\]]*)\]\((#([^\s)?]*)[^\s)]*)\)/g)
  return [...links].map(({ index: at, 1: text = '', 2: address = '', 3: id = '' }) => {
    // An address such as `#/races` is a page of the app.
    if (targets.includes(id) || id.startsWith('/'))
      return { at, text, address, found: id, problem: null }
    const closest = findClosestName(id, targets)
    const advice =
      closest === undefined ? 'Write it in lowercase with hyphens.' : `Did you mean #${closest}?`
    const problem = `No heading or lab has the ID "${id}". ${advice}`
    return { at, text, address, found: null, problem }
  })
}

function verifyRunBlocks(
  file: string,
  blocks: readonly MarkdownBlock[],
  lab: LabDescription,
): Reference[] {
  const lines = [...iterateProseLines(file)].filter(([line]) => parseLiveBlock(line) !== null)
  return blocks
    .filter((block) => block.kind === 'live')
    .flatMap(({ at: { run: reference }, settings: { show } }, index) => {
      if (show === undefined || reference === null) return []
      const run = resolveRunReference(reference, lab)
      const problem = typeof run === 'string' ? run : resolveFigureCue(show, run.scenario, lab)
      if (typeof problem !== 'string') return []
      const at = Math.max(0, file.indexOf(lines[index]?.[0] ?? ''))
      return [{ at, text: 'run', address: `show=${show}`, found: null, problem }]
    })
}
