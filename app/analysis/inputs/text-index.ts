/**
 * Finds the oldest text that contains a value, without reading all texts.
 *
 * The texts are kept in chunks. Each chunk has a Bloom filter of its substrings of 4, 6, and 8
 * characters, so a search reads only a chunk that has every such substring of the value.
 */
import { hasValue, listValueForms } from './value-forms.ts'

const chunkCharacters = 1 << 16
const filterBits = 1 << 20
/** The oldest texts are forgotten after about 32 million characters. */
const maxChunks = 512
const maxSubstringLength = 8

interface Entry<Source> {
  readonly text: string
  readonly source: Source
}

interface Chunk<Source> {
  readonly entries: Entry<Source>[]
  characters: number
  /** Most runs have no credential, so a text enters the filter only when a search needs it. */
  filter: Uint8Array | undefined
  filteredEntries: number
}

function forEachBit(text: string, use: (bit: number) => void): void {
  for (let start = 0; start < text.length; start++) {
    const maxLength = Math.min(maxSubstringLength, text.length - start)
    let hash = 0x811c9dc5
    for (let length = 1; length <= maxLength; length++) {
      hash = Math.imul(hash ^ text.charCodeAt(start + length - 1), 0x01000193)
      if (length >= 4 && length % 2 === 0) use((hash ^ (hash >>> 15)) & (filterBits - 1))
    }
  }
}

function updateFilter(chunk: Chunk<unknown>): Uint8Array {
  chunk.filter ??= new Uint8Array(filterBits / 8)
  const { filter } = chunk
  while (chunk.filteredEntries < chunk.entries.length)
    forEachBit(chunk.entries[chunk.filteredEntries++]!.text, (bit) => {
      filter[bit >>> 3]! |= 1 << (bit & 7)
    })
  return filter
}

export class TextIndex<Source> {
  readonly #chunks: Chunk<Source>[] = []

  add(text: string, source: Source): void {
    if (text === '') return
    if ((this.#chunks.at(-1)?.characters ?? chunkCharacters) >= chunkCharacters)
      this.#chunks.push({ entries: [], characters: 0, filter: undefined, filteredEntries: 0 })
    if (this.#chunks.length > maxChunks) this.#chunks.shift()
    const chunk = this.#chunks.at(-1)!
    chunk.entries.push({ text, source })
    chunk.characters += text.length
  }

  /** Returns the source of the oldest text that has the value as it is, in JSON, or in a URL. */
  findSource(value: string): Source | undefined {
    const forms = listValueForms(value).map((text) => {
      const bits: number[] = []
      forEachBit(text, (bit) => bits.push(bit))
      // Similar values usually differ at their ends.
      return { text, bits: bits.reverse() }
    })
    for (const chunk of this.#chunks) {
      const filter = updateFilter(chunk)
      const candidates = forms.filter(({ bits }) =>
        bits.every((bit) => filter[bit >>> 3]! & (1 << (bit & 7))),
      )
      if (candidates.length === 0) continue
      for (const { text, source } of chunk.entries)
        if (candidates.some((form) => hasValue(text, form.text))) return source
    }
    return undefined
  }
}
