/** A strict RFC 4180 parser that distinguishes null from an empty string, as the writer does. */

/** Returns the records of a file. Throws on input that the RFC does not allow. */
export function parseStrictCsv(text: string): (string | null)[][] {
  const records: (string | null)[][] = []
  let record: (string | null)[] = []
  let at = 0
  while (at < text.length) {
    const quoted = text[at] === '"'
    const cell = quoted ? readQuoted(text, at) : readPlain(text, at)
    record.push(
      quoted ? unescapeFormula(cell.text) : cell.text === '' ? null : unescapeFormula(cell.text),
    )
    at = cell.end
    if (text[at] === ',') {
      at++
      // A trailing comma is followed by one empty cell.
      if (at < text.length) continue
    }
    if (text.slice(at, at + 2) !== '\r\n') throw new Error(`csv: no line end at ${at}`)
    at += 2
    records.push(record)
    record = []
  }
  const [header] = records
  for (const { length } of records) {
    if (length !== header!.length) throw new Error(`csv: ${length} cells for ${header!.length}`)
  }
  return records
}

function readQuoted(text: string, from: number): { text: string; end: number } {
  for (let at = from + 1; ; at++) {
    at = text.indexOf('"', at)
    if (at < 0) throw new Error(`csv: the quote at ${from} is not closed`)
    if (text[at + 1] === '"') at++
    else return { text: text.slice(from + 1, at).replaceAll('""', '"'), end: at + 1 }
  }
}

function readPlain(text: string, from: number): { text: string; end: number } {
  const plain = /[^,\r\n"]*/y
  plain.lastIndex = from
  const found = plain.exec(text)![0]
  return { text: found, end: from + found.length }
}

/** Removes the apostrophe that prevents a spreadsheet from evaluating a formula. */
function unescapeFormula(text: string): string {
  return /^'+[=+\-@\t\r]/.test(text) ? text.slice(1) : text
}
