/** `note --pair` prints the lab that fits each section of a learner's notes. */
import { readFileSync, statSync } from 'node:fs'
import {
  decodeNotes,
  NotesFileError,
  requireNotesFileSize,
} from '../../../app/content/notebook/decode-notes.ts'
import { pairSections } from '../../../app/content/notebook/pair-sections.ts'
import { parseNotes } from '../../../app/content/notebook/split-sections.ts'
import { readPairingIndex } from '../../read-pairing-index.ts'
import { UsageError } from '../args/usage-error.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'

function readNotes(file: string): string {
  try {
    requireNotesFileSize(file, statSync(file).size)
    return decodeNotes(file, readFileSync(file))
  } catch (error) {
    if (error instanceof NotesFileError) throw new UsageError(error.message)
    throw new UsageError(`${file} is not a readable file. Name one Markdown or text file.`)
  }
}

export async function executePairNotesCommand(
  { terminal, folder }: CliCommandContext,
  { pair: file, json }: { readonly pair: string; readonly json: boolean },
): Promise<number> {
  const text = readNotes(file)
  const parts = parseNotes(text, file).sections
  const labs = pairSections(readPairingIndex(folder), parts)
  const sections = parts.map(({ heading, level }, at) => ({ heading, level, lab: labs[at] }))
  const lines = sections.map(
    ({ heading, level, lab }) =>
      `${(lab ?? '-').padEnd(28)}${'  '.repeat(level)}${heading.replace(/\p{Cc}/gu, ' ')}`,
  )
  await terminal.print(json ? JSON.stringify({ sections }) : lines.join('\n'))
  return 0
}
