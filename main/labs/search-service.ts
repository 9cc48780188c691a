import { createHash } from 'node:crypto'
import { setImmediate, setTimeout } from 'node:timers/promises'
import type { ApiParams, ApiResult } from '../../app/contract/api.ts'
import {
  createCardSearchDocument,
  createGlossaryDocuments,
  createLabSearchDocuments,
  createLabSummaryDocument,
  createUserSearchDocuments,
  type SearchHitLocation,
} from '../../app/search/lab-documents.ts'
import { type SearchDocument, SearchIndex } from '../../app/search/search-index.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LabRepository } from './lab-repository.ts'

/** How long a search waits for the initial indexing before it returns partial results. */
const initialIndexWaitMs = 150
/** The delay before indexing starts, which lets the window paint and open its first lab. */
const indexDelayMs = 3_000

type Documents = readonly SearchDocument<SearchHitLocation>[]

/**
 * Searches all labs and user content. Labs are indexed incrementally in the background and again
 * when a search starts. Unchanged content is not parsed again.
 */
export class SearchService {
  readonly #catalogue: LabRepository
  readonly #files: UserFiles
  readonly #study: StudyStore
  readonly #findWorkspace: (lab: string) => Promise<string>
  readonly #index = new SearchIndex<SearchHitLocation>()
  /** The documents of each owner and a hash of their source. */
  readonly #indexed = new Map<string, { readonly from: string; readonly texts: Documents }>()
  /** The initial indexing of all labs. */
  #initialIndexing: Promise<void> | null = null
  #isIndexing = false
  #isComplete = false
  #isScheduled = false
  /** The indexing of user content, which starts with each search. */
  #userIndexing: Promise<void> | null = null

  constructor(
    catalogue: LabRepository,
    files: UserFiles,
    study: StudyStore,
    findWorkspace: (lab: string) => Promise<string>,
  ) {
    this.#catalogue = catalogue
    this.#files = files
    this.#study = study
    this.#findWorkspace = findWorkspace
  }

  /** Starts indexing after a delay, so that it does not compete with the window for CPU time. */
  prepareSoon(): void {
    if (this.#isScheduled || process.env.ORRERY_COLD) return
    this.#isScheduled = true
    void setTimeout(indexDelayMs, null, { ref: false })
      .then(() => this.prepare())
      .catch(() => {})
  }

  /** Indexes all labs if that has not started yet. After a rejection, the next call retries. */
  prepare(): Promise<void> {
    this.#initialIndexing ??= this.#indexLabs().catch((error) => {
      this.#initialIndexing = null
      throw error
    })
    return this.#initialIndexing
  }

  async find({ query, lab, shown }: ApiParams<'find'>): Promise<ApiResult<'find'>> {
    const isFirst = this.#initialIndexing === null
    const labs = this.prepare()
    if (query.trim() === '') {
      this.#userIndexing = this.#indexUserContent()
      // A lab may have been edited, so labs are indexed again in the background.
      if (!isFirst) void labs.then(() => this.#indexLabs()).catch(() => {})
      await this.#userIndexing
      return { hits: [], isWhole: this.#isComplete }
    }
    this.#userIndexing ??= this.#indexUserContent()
    await Promise.all([this.#userIndexing, Promise.race([labs, setTimeout(initialIndexWaitMs)])])
    const getBoost = (place: SearchHitLocation) => {
      if (place.kind !== 'code' || place.variant !== shown?.variant) return 1
      return place.file === shown.file ? 9 : 3
    }
    return { hits: [...this.#index.find(query, lab, getBoost)], isWhole: this.#isComplete }
  }

  async #indexLabs(): Promise<void> {
    if (this.#isIndexing) return
    this.#isIndexing = true
    try {
      const { labs } = await this.#catalogue.listLabs()
      // Titles are indexed first so that they are searchable immediately.
      if (!this.#isComplete)
        for (const { id, note } of labs)
          this.#index.setDocuments(`lab ${id}`, [createLabSummaryDocument(id, note)])
      const documents: SearchDocument<SearchHitLocation>[] = []
      for (const lab of labs) documents.push(...(await this.#indexLab(lab)))
      const terms = await this.#catalogue.glossary()
      await this.#updateIndex('terms', JSON.stringify(terms), () =>
        createGlossaryDocuments(terms, documents),
      )
      await this.#removeStale('lab ', new Set(labs.map(({ id }) => id)))
      this.#isComplete = true
    } finally {
      this.#isIndexing = false
    }
  }

  #indexLab(lab: LoadedLab): Promise<Documents> {
    const { id, files, note, cards } = lab
    const exercises = this.#catalogue.getCachedDescription(lab)?.exercises ?? []
    const source = JSON.stringify([files.files, exercises.length])
    const createDocuments = () =>
      createLabSearchDocuments({ id, files: files.files, note, cards, exercises })
    return this.#updateIndex(`lab ${id}`, source, createDocuments)
  }

  async #indexUserContent(): Promise<void> {
    const labs = this.#files.listLabsWithUserContent()
    for (const lab of labs) {
      const edits = await this.#files.edits(await this.#findWorkspace(lab))
      const note = await this.#files.note(lab)
      const source = JSON.stringify([edits, note])
      await this.#updateIndex(`own ${lab}`, source, () =>
        createUserSearchDocuments(lab, edits, note),
      )
    }
    await this.#removeStale('own ', new Set(labs))
    const cards = this.#study.cards.all()
    await this.#updateIndex('cards', JSON.stringify(cards), () =>
      cards.map((card) => createCardSearchDocument(card.lab, card)),
    )
  }

  /** Removes the documents of owners with this prefix that no longer exist. */
  async #removeStale(prefix: string, existing: ReadonlySet<string>): Promise<void> {
    for (const owner of this.#indexed.keys()) {
      if (!owner.startsWith(prefix) || existing.has(owner.slice(prefix.length))) continue
      await this.#updateIndex(owner, '', () => [])
    }
  }

  async #updateIndex(
    owner: string,
    source: string,
    createDocuments: () => Documents,
  ): Promise<Documents> {
    const sourceHash = createHash('sha256').update(source).digest('base64')
    const indexed = this.#indexed.get(owner)
    if (indexed?.from === sourceHash) return indexed.texts
    // Yielding lets runs and saves proceed between steps.
    await setImmediate()
    const documents = createDocuments()
    await setImmediate()
    this.#index.setDocuments(owner, documents)
    this.#indexed.set(owner, { from: sourceHash, texts: documents })
    return documents
  }
}
