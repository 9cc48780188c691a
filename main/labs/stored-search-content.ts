/** Stores the search index of the shipped content, which takes seconds to compute. */
import { readFileSync, renameSync, writeFileSync } from 'node:fs'
import { deserialize, serialize } from 'node:v8'
import type { SearchHitLocation } from '../../app/content/search/lab-documents.ts'
import type { StoredSearchIndex } from '../../app/content/search/search-index.ts'
import type { StoredSectionIndex } from '../../app/content/search/section-index.ts'
import type { StemCounts } from '../../app/content/search/subject-index.ts'

export interface StoredSearchContent {
  readonly texts: StoredSearchIndex<SearchHitLocation>
  readonly sections: StoredSectionIndex
  readonly subjectTexts: ReadonlyMap<string, StemCounts>
  /** A hash of the source of each owner's documents. */
  readonly sourceHashes: Map<string, string>
}

export function writeSearchContent(file: string, content: StoredSearchContent): void {
  writeFileSync(`${file}.tmp`, serialize(content))
  renameSync(`${file}.tmp`, file)
}

/** Returns null if the file is missing or damaged. The app then indexes the content itself. */
export function readSearchContent(file: string): StoredSearchContent | null {
  try {
    return deserialize(readFileSync(file))
  } catch {
    return null
  }
}
