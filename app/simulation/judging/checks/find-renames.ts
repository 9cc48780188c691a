/** Selects the replaced names of an edit whose new name occurs in a run. */
import { containsName, createNamePattern } from '../../../model/lab/name-uses.ts'
import type { ReplacedName } from '../../../model/lab/replaced-names.ts'
import { EventKind, payloadChunkBytes } from '../../../model/trace/format.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

const namedKinds: readonly number[] = [
  EventKind.send,
  EventKind.arrive,
  EventKind.accept,
  EventKind.deliver,
  EventKind.route,
]
/** Matches a key in JSON, and the name of a cookie or a query parameter. */
const fieldInText = /"([\w.-]+)":|(?<![\w.-])([\w.-]+)=/g

export const formatRenamePlace = ({ file, line }: ReplacedName): string => `${file}:${line}`

/** Lists the handlers, routes, topics, and queues that a run has used. */
export function listTraceNames(reader: TraceReader): string[] {
  const indexes = new Set<number>()
  for (let row = 1; row <= reader.count; row++)
    if (namedKinds.includes(reader.kind(row))) indexes.add(reader.nameIndex(row))
  return [...indexes].map((index) => reader.names[index]!)
}

/** Returns false if the run uses both names side by side, as with `get` and `getMany`. */
export function isNameGone(
  { name, newName }: ReplacedName,
  traceNames: readonly string[],
): boolean {
  const pattern = createNamePattern(newName)
  const originals = traceNames.flatMap((it) => (pattern.test(it) ? it.replace(pattern, name) : []))
  return originals.every((original) => !traceNames.includes(original))
}

export function findRenames(
  replaced: readonly ReplacedName[],
  reader: TraceReader,
  metricNames: readonly string[],
): ReplacedName[] {
  let names: string[] | undefined
  let fields: Set<string> | undefined
  const hasBytes = new Map<string, boolean>()
  return replaced.filter(({ kind, newName }) => {
    if (kind === 'table' || kind === 'followed') return true
    if (kind === 'name') {
      names ??= [...listTraceNames(reader), ...metricNames]
      return names.some((name) => containsName(name, newName))
    }
    // A value can also occur only in the text of a statement.
    if (kind === 'value')
      return reader.names.some((it) => containsName(it, newName)) || mayContainText(reader, newName)
    // Most edits rename nothing, and decoding all payloads would slow down their grading.
    const spellings = [newName, newName.toLowerCase()]
    if (!hasBytes.has(newName))
      hasBytes.set(
        newName,
        [...new Set(spellings)].some((text) => mayContainText(reader, text)),
      )
    if (!hasBytes.get(newName)) return false
    fields ??= listFields(reader)
    return spellings.some((text) => fields!.has(text))
  })
}

function listFields(reader: TraceReader): Set<string> {
  const fields = new Set<string>()
  function visit(value: unknown): void {
    if (typeof value === 'string')
      for (const [, key, cookie] of value.matchAll(fieldInText)) fields.add(key ?? cookie!)
    if (typeof value !== 'object' || value === null) return
    if (!Array.isArray(value)) for (const key of Object.keys(value)) fields.add(key)
    for (const inner of Object.values(value)) visit(inner)
  }
  for (let row = 1; row <= reader.count; row++)
    if (reader.kind(row) !== EventKind.log) visit(reader.payload(row))
  return fields
}

/** Searches the encoded payloads, in which a character of a text has one byte or two. */
function mayContainText(reader: TraceReader, text: string): boolean {
  let lastRow = reader.count
  while (lastRow > 0 && !reader.hasPayload(lastRow)) lastRow--
  if (lastRow === 0) return false
  const end = reader.payloadPosition(lastRow) + reader.payloadBytes(lastRow)
  const codes = [...text].map((character) => character.charCodeAt(0))
  return reader.arena.some((chunk, index) => {
    const bytes = chunk.subarray(0, Math.max(0, end - index * payloadChunkBytes))
    for (let at = bytes.indexOf(codes[0]!); at >= 0; at = bytes.indexOf(codes[0]!, at + 1)) {
      const width = bytes[at + 1] === 0 ? 2 : 1
      let length = 1
      while (length < codes.length && bytes[at + length * width] === codes[length]) length++
      if (length === codes.length) return true
    }
    return false
  })
}
