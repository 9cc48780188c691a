/** Limits the text that a student's code or file names can put into the results. */
import { stripVTControlCharacters } from 'node:util'

const maxReportLines = 400
/** A command that reproduces a failure can be long. */
const maxReportLineLength = 2_000

export function toPrintableLine(text: string, maxLength = 500): string {
  const line = stripVTControlCharacters(text.slice(0, maxLength)).replace(
    /[\p{Cc}\p{Cs}\p{Bidi_Control}\p{Zl}\p{Zp}]+/gu,
    ' ',
  )
  return text.length > maxLength ? `${line}…` : line
}

/** Indents the details of a report, so that none can be mistaken for its `Result:` line. */
export function formatDetails(details: readonly string[]): string[] {
  const lines = details.flatMap((text) => text.split('\n'))
  const excess = lines.length - maxReportLines
  if (excess > 0) lines.splice(maxReportLines / 2, excess, '…')
  return lines.map((line) => `  ${toPrintableLine(line, maxReportLineLength)}`.trimEnd())
}
