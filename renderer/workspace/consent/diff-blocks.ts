/** Prepares a diff of unapproved code for display. */
import type { FileAwaitingApproval } from '../../../app/contract/consent.ts'

type DiffLine = FileAwaitingApproval['changes'][number]['lines'][number]

/**
 * Characters that can make code look different from what it does: line terminators other than a
 * line feed end a comment, and format characters reorder or hide text.
 */
const invisible = /(?!\t)[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu

/** Joins neighboring lines with the same sign, which keeps the DOM small for a long file. */
export function groupDiffLines(lines: readonly DiffLine[]): DiffLine[] {
  const blocks: DiffLine[] = []
  for (const { sign, text } of lines) {
    const line = `${sign} ${text.replace(/\r$/, '').replace(invisible, escapeCharacter)}\n`
    const last = blocks.at(-1)
    if (last?.sign === sign) last.text += line
    else blocks.push({ sign, text: line })
  }
  return blocks
}

function escapeCharacter(character: string): string {
  return `⟨U+${character.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0')}⟩`
}
