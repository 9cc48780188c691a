/**
 * Presents a trace as if an edit had kept the original names. It only shows whether a verdict
 * depends on those names. Its own verdicts are never reported, because the pairs can be wrong.
 */
import { createNamePattern } from '../../../model/lab/name-uses.ts'
import type { ReplacedName } from '../../../model/lab/replaced-names.ts'
import { TraceReader } from '../../../model/trace/reader.ts'
import { isNameGone } from './find-renames.ts'

/** Keeps the first plain pair of each new name, unless the run still has the original one. */
export function selectUndoableRenames(
  renames: readonly ReplacedName[],
  traceNames: readonly string[],
): ReplacedName[] {
  const undoable = renames.filter(
    (rename) => rename.isPlain && (rename.kind !== 'name' || isNameGone(rename, traceNames)),
  )
  // Names and values are replaced in the same texts, so one of them is enough.
  const isSame = (a: ReplacedName, b: ReplacedName): boolean =>
    a.newName === b.newName && (a.kind === 'field') === (b.kind === 'field')
  return undoable.filter((rename) => rename === undoable.find((other) => isSame(other, rename)))
}

export class RenameUndoer {
  readonly #fields = new Map<string, string>()
  readonly #inNames: [RegExp, string][] = []
  readonly #inTexts: [RegExp, string][] = []

  constructor(renames: readonly ReplacedName[]) {
    for (const { kind, name, newName } of renames) {
      if (kind !== 'field') {
        this.#inNames.push([createNamePattern(newName, 'g'), name])
        continue
      }
      this.#fields.set(newName.toLowerCase(), name.toLowerCase()).set(newName, name)
      this.#inTexts.push([createNamePattern(`"${newName}":`, 'g'), `"${name}":`])
      this.#inTexts.push([createNamePattern(`${newName}=`, 'g'), `${name}=`])
    }
    this.#inTexts.push(...this.#inNames)
  }

  /** Returns a copy of a payload or of a table's rows. */
  undoInValue<Value>(value: Value): Value {
    if (typeof value === 'string') return replaceAll(value, this.#inTexts) as Value
    if (Array.isArray(value)) return value.map((item) => this.undoInValue(item)) as Value
    if (Object.prototype.toString.call(value) !== '[object Object]') return value
    const entries = Object.entries(value as object).map(([key, inner]) => {
      const original = this.#fields.get(key)
      const isKept = original === undefined || Object.hasOwn(value as object, original)
      return [isKept ? key : original, this.undoInValue(inner)]
    })
    return Object.fromEntries(entries)
  }

  undoInTrace(source: TraceReader): TraceReader {
    const reader = new TraceReader()
    reader.chunks.push(...source.chunks)
    reader.arena.push(...source.arena)
    reader.lanes.push(...source.lanes)
    for (const name of source.names) reader.names.push(replaceAll(name, this.#inNames))
    reader.count = source.count
    reader.payload = (row) => this.undoInValue(source.payload(row))
    return reader
  }
}

const replaceAll = (text: string, replacements: readonly [RegExp, string][]): string =>
  replacements.reduce((result, [pattern, name]) => result.replace(pattern, () => name), text)
