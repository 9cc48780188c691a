import { setTimeout } from 'node:timers/promises'
import {
  createCardSearchDocument,
  createUserSearchDocuments,
  type SearchHitLocation,
} from '../../app/content/search/lab-documents.ts'
import { findNamedHits } from '../../app/content/search/named-hits.ts'
import { searchContent } from '../../app/content/search/search-content.ts'
import { groupHitsByKind, type SearchHit } from '../../app/content/search/search-index.ts'
import { createStarterHit, findNamedLanguage } from '../../app/content/search/starter-hits.ts'
import type { ApiParams, ApiResult } from '../../app/contract/api.ts'
import { ownDesignPrefix } from '../../app/design/challenge/challenge-library.ts'
import { challengeLabPrefix } from '../../app/design/challenge/design-replay.ts'
import { courses } from '../../resources/courses/courses.ts'
import { listStarters } from '../../workers/starters.ts'
import { listSearchableFiles } from '../notebooks/notebook-documents.ts'
import { NotebookLibrary } from '../notebooks/notebook-library.ts'
import type { StudyStore } from '../storage/flashcard-store.ts'
import type { UserFiles } from '../storage/user-files.ts'
import { createOwnDesignDocument } from './challenge-documents.ts'
import type { LoadedLab } from './lab-folders.ts'
import type { LabRepository } from './lab-repository.ts'
import { SearchIndexer } from './search-indexer.ts'

/** How long a search waits for the initial indexing before it returns partial results. */
const initialIndexWaitMs = 150
/** Cards are indexed in batches, so that an edit does not parse all of them again. */
const cardsPerBatch = 100

/** The user's data that a search depends on. */
interface UserState {
  findWorkspace(lab: string): Promise<string>
  /** Returns the prediction questions that the user has answered or skipped. */
  listAnsweredQuestions(lab: LoadedLab): readonly string[]
}

/** Searches all labs and user content. */
export class SearchService {
  readonly indexer: SearchIndexer
  readonly #catalogue: LabRepository
  readonly #files: UserFiles
  readonly #study: StudyStore
  readonly #user: UserState
  /** The answered questions of each lab, which are read at most once per search. */
  readonly #answered = new Map<string, readonly string[]>()
  /** The indexing of user content, which starts with each search. */
  #userIndexing: Promise<void> | null = null
  /** Set while the user's cards and notebooks are indexed, which can take seconds. */
  #longIndexing: Promise<void> | null = null

  constructor(catalogue: LabRepository, files: UserFiles, study: StudyStore, user: UserState) {
    this.indexer = new SearchIndexer(catalogue)
    this.#catalogue = catalogue
    this.#files = files
    this.#study = study
    this.#user = user
  }

  async find({ query, lab, course, shown }: ApiParams<'find'>): Promise<ApiResult<'find'>> {
    if (query.trim() === '') {
      this.indexer.refresh()
      this.#answered.clear()
      this.#userIndexing = this.#indexUserContent()
      await this.#userIndexing
      return { hits: [], isWhole: this.indexer.isComplete }
    }
    const labs = this.indexer.prepare()
    this.#userIndexing ??= this.#indexUserContent()
    await Promise.all([this.#userIndexing, Promise.race([labs, setTimeout(initialIndexWaitMs)])])
    if (this.#longIndexing) await Promise.race([this.#longIndexing, setTimeout(initialIndexWaitMs)])
    // Partial results must include the open lab, because its hits rank first.
    const openLab = this.indexer.labs.find(({ id }) => id === lab)
    if (!this.indexer.isComplete && openLab !== undefined) await this.indexer.indexLab(openLab)
    const getBoost = (place: SearchHitLocation) => {
      if (place.kind !== 'code' || place.variant !== shown?.variant) return 1
      return place.file === shown.file ? 9 : 3
    }
    const found = searchContent(this.indexer.indexes, query, {
      openLab: lab,
      getBoost,
      isPreferred: (place) => place.kind === 'course' && place.course === course,
      isVisible: (place) => this.#isVisible(place),
    })
    const named = findNamedHits(courses, this.indexer.summaries, query)
    const isRepeated = ({ kind, lab, suggestion }: (typeof found)[number]): boolean =>
      named.some(
        (hit) =>
          suggestion !== undefined ||
          (lab !== null && hit.lab === lab && ['lab', 'subject'].includes(kind)),
      )
    const all = [...named, ...this.#findStarters(query), ...found.filter((hit) => !isRepeated(hit))]
    const hits = course === undefined ? all : groupHitsByKind(all, query, 'course')
    // A query that looks like a typo may match a lab that has not been indexed yet.
    const isWhole = this.indexer.isComplete && this.#longIndexing === null
    return { hits: hits.filter(({ suggestion }) => isWhole || suggestion === undefined), isWhole }
  }

  #findStarters(query: string): SearchHit<SearchHitLocation>[] {
    const language = findNamedLanguage(query)
    if (language === undefined) return []
    return listStarters(this.#catalogue.folder).flatMap((starter) => {
      const lab = this.indexer.labs.find(({ id }) => id === starter.lab)
      const exercises = lab && this.#catalogue.getCachedDescription(lab)?.exercises
      const exercise = exercises?.find(({ id }) => id === starter.exercise)
      return exercise ? createStarterHit(starter.lab, exercise, language) : []
    })
  }

  #isVisible(place: SearchHitLocation): boolean {
    if (!('hiddenBy' in place) || place.hiddenBy === undefined) return true
    const lab = this.indexer.labs.find(({ id }) => id === place.lab)
    if (lab === undefined) return false
    const answered = this.#answered.get(lab.id) ?? this.#user.listAnsweredQuestions(lab)
    this.#answered.set(lab.id, answered)
    return place.hiddenBy.every((question) => answered.includes(question))
  }

  async #indexCards(): Promise<void> {
    const cards = this.#study.cards.all()
    const batches = new Set<string>()
    for (let start = 0; start < cards.length; start += cardsPerBatch) {
      const batch = cards.slice(start, start + cardsPerBatch)
      batches.add(`${start}`)
      await this.indexer.updateIndex(`cards ${start}`, JSON.stringify(batch), () =>
        batch.map((card) => createCardSearchDocument(card.lab, card)),
      )
    }
    await this.indexer.removeStale('cards ', batches)
  }

  async #indexNotebooks(): Promise<void> {
    const files = listSearchableFiles(new NotebookLibrary(this.#study))
    await this.indexer.removeStale('notebook ', new Set(files.map(({ key }) => key)))
    for (const { key, version, createDocuments } of files)
      await this.indexer.updateIndex(`notebook ${key}`, version, createDocuments)
  }

  async #indexUserContent(): Promise<void> {
    // Notes that cannot be read are reported when the user opens them.
    const indexing = Promise.resolve(this.#longIndexing)
      .then(() => this.#indexCards())
      .then(() => this.#indexNotebooks())
      .catch(() => {})
      .finally(() => {
        if (this.#longIndexing === indexing) this.#longIndexing = null
      })
    this.#longIndexing = indexing
    const designs = this.#study.boards.listOwn().flatMap((id) => {
      const model = this.#study.boards.readOwn(id).board?.model
      return model ? createOwnDesignDocument(id, model) : []
    })
    await this.indexer.updateIndex('designs', JSON.stringify(designs), () => designs)
    // A deleted design keeps its code for a restore.
    const isDeleted = (lab: string): boolean =>
      lab.startsWith(challengeLabPrefix + ownDesignPrefix) &&
      !designs.some((design) => design.lab === lab)
    const labs = this.#files.listLabsWithUserContent().filter((lab) => !isDeleted(lab))
    for (const lab of labs) {
      const edits = await this.#files.edits(await this.#user.findWorkspace(lab))
      const note = await this.#files.note(lab)
      const source = JSON.stringify([edits, note])
      await this.indexer.updateIndex(`own ${lab}`, source, () =>
        createUserSearchDocuments(lab, edits, note),
      )
    }
    await this.indexer.removeStale('own ', new Set(labs))
    const marks = this.#study.marks.all().filter(({ isRemoved }) => !isRemoved)
    await this.indexer.updateIndex('marks', JSON.stringify(marks), () =>
      marks.map(({ id, source, title, quote, note }) => ({
        kind: 'own note',
        lab: null,
        title,
        text: `${quote}\n${note}`,
        place: { kind: 'mark', id, source },
      })),
    )
  }
}
