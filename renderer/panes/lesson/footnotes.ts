/** Links `[1]` in a lesson with `// [1]` in the code, in both directions. */
import type { LabContents } from '../../../app/contract/api.ts'
import {
  type FileTextsByName,
  getVariantFileText,
  listCodeFiles,
  listLabVariants,
  patternVariantName,
} from '../../base/store/variant-files.ts'

/** A footnote in a source file. Lines are 1-based. */
export interface CodeFootnote {
  readonly number: number
  readonly line: number
}

/** Returns the footnotes in a file's comments, in order. */
export function parseCodeFootnotes(source: string): CodeFootnote[] {
  return source.split('\n').flatMap((text, index) => {
    const comment = /\/\/(.*)$/.exec(text)?.[1] ?? ''
    return [...comment.matchAll(/\[(\d{1,3})\]/g)].map(([, number]) => ({
      number: Number(number),
      line: index + 1,
    }))
  })
}

/** Returns the number of the footnote on a line or, if it has none, the nearest one above it. */
export function findFootnoteForLine(source: string, line: number): number | undefined {
  return parseCodeFootnotes(source).findLast((footnote) => footnote.line <= line)?.number
}

export interface FootnoteLocation {
  readonly variant: string
  readonly file: string
  readonly line: number
}

/**
 * Finds a footnote in the code. Searches the displayed variant, then `pattern`, then the other
 * variants.
 */
export function findFootnoteLocation(
  contents: LabContents,
  edits: FileTextsByName,
  currentVariant: string,
  number: number,
): FootnoteLocation | undefined {
  for (const variant of new Set([
    currentVariant,
    patternVariantName,
    ...listLabVariants(contents),
  ])) {
    for (const file of listCodeFiles(contents, edits, variant)) {
      const text = getVariantFileText(contents, edits, variant, file) ?? ''
      const footnote = parseCodeFootnotes(text).find((note) => note.number === number)
      if (footnote) return { variant, file, line: footnote.line }
    }
  }
  return undefined
}
