/** A build step that writes the index of the shipped labs and guides, and the search index. */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { resolveInstallPaths } from '../storage/paths.ts'
import { writeContentIndex } from './content-index.ts'
import { LabRepository } from './lab-repository.ts'
import { SearchIndexer } from './search-indexer.ts'
import { writeSearchContent } from './stored-search-content.ts'

const paths = resolveInstallPaths(path.dirname(fileURLToPath(import.meta.url)))
writeContentIndex(paths.contentIndex, paths.patterns)
const catalogue = new LabRepository(paths.patterns, paths.descriptions, () =>
  Promise.reject(new Error('Indexing must not evaluate a lab.')),
)
catalogue.useContentIndex(paths.contentIndex)
writeSearchContent(paths.searchIndex, await new SearchIndexer(catalogue).save())
