/** Finding in all labs and in what the reader has of them. */
import { createHash } from 'node:crypto'
import { setImmediate, setTimeout } from 'node:timers/promises'
import type { Params, Result } from '../../app/contract/api.ts'
import {
  cardText,
  labText,
  ownTextsOf,
  type Place,
  termsOf,
  textsOf,
} from '../../app/search/lab-documents.ts'
import { type Findable, Finder } from '../../app/search/search-index.ts'
import type { Study } from '../storage/study.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { Catalogue } from './catalogue.ts'
import type { Lab } from './lab-folders.ts'

/** While labs are read for the first time a search waits so long for them, ms. */
const patienceMs = 150
/** How long a window has for its first paint and its first lab, ms. */
const restMs = 3_000

type Texts = readonly Findable<Place>[]

/**
 * Reads all labs once in the background, in steps, and again whenever a search begins: what has not
 * changed since is not taken apart again.
 */
export class Find {
  readonly #catalogue: Catalogue
  readonly #files: UserFiles
  readonly #study: Study
  readonly #finder = new Finder<Place>()
  /** Owner → hash of what its texts were made from, and the texts. */
  readonly #known = new Map<string, { readonly from: string; readonly texts: Texts }>()
  /** All labs, read for the first time. */
  #labs: Promise<void> | null = null
  #isReading = false
  #isWhole = false
  #isAsked = false
  /** What the reader has, read as the search began. */
  #own: Promise<void> | null = null

  constructor(catalogue: Catalogue, files: UserFiles, study: Study) {
    this.#catalogue = catalogue
    this.#files = files
    this.#study = study
  }

  /** The same once the window is up, which needs the processor for itself. */
  prepareSoon(): void {
    if (this.#isAsked || process.env.ORRERY_COLD) return
    this.#isAsked = true
    void setTimeout(restMs, null, { ref: false })
      .then(() => this.prepare())
      .catch(() => {})
  }

  /** Reads all labs, if nobody has. Rejects with what went wrong; the next call tries again. */
  prepare(): Promise<void> {
    this.#labs ??= this.#readLabs().catch((error) => {
      this.#labs = null
      throw error
    })
    return this.#labs
  }

  async find({ query, lab, shown }: Params<'find'>): Promise<Result<'find'>> {
    const isFirst = this.#labs === null
    const labs = this.prepare()
    if (query.trim() === '') {
      this.#own = this.#readOwn()
      // Somebody may write a lab meanwhile; nobody waits for that.
      if (!isFirst) void labs.then(() => this.#readLabs()).catch(() => {})
      await this.#own
      return { hits: [], isWhole: this.#isWhole }
    }
    this.#own ??= this.#readOwn()
    await Promise.all([this.#own, Promise.race([labs, setTimeout(patienceMs)])])
    const nearness = (place: Place) => {
      if (place.kind !== 'code' || place.variant !== shown?.variant) return 1
      return place.file === shown.file ? 9 : 3
    }
    return { hits: [...this.#finder.find(query, lab, nearness)], isWhole: this.#isWhole }
  }

  async #readLabs(): Promise<void> {
    if (this.#isReading) return
    this.#isReading = true
    try {
      const { labs } = await this.#catalogue.shelf()
      // What they are called is known at once.
      if (!this.#isWhole)
        for (const { id, note } of labs) this.#finder.give(`lab ${id}`, [labText(id, note)])
      const texts: Findable<Place>[] = []
      for (const lab of labs) texts.push(...(await this.#shipped(lab)))
      const terms = await this.#catalogue.glossary()
      await this.#give('terms', JSON.stringify(terms), () => termsOf(terms, texts))
      await this.#forget('lab ', new Set(labs.map(({ id }) => id)))
      this.#isWhole = true
    } finally {
      this.#isReading = false
    }
  }

  #shipped(lab: Lab): Promise<Texts> {
    const { id, files, note, cards } = lab
    const exercises = this.#catalogue.known(lab)?.exercises ?? []
    const source = JSON.stringify([files.files, exercises.length])
    const make = () => textsOf({ id, files: files.files, note, cards, exercises })
    return this.#give(`lab ${id}`, source, make)
  }

  async #readOwn(): Promise<void> {
    const labs = this.#files.written()
    for (const lab of labs) {
      const [edits, note] = await Promise.all([this.#files.edits(lab), this.#files.note(lab)])
      const source = JSON.stringify([edits, note])
      await this.#give(`own ${lab}`, source, () => ownTextsOf(lab, edits, note))
    }
    await this.#forget('own ', new Set(labs))
    const cards = this.#study.cards.all()
    await this.#give('cards', JSON.stringify(cards), () =>
      cards.map((card) => cardText(card.lab, card)),
    )
  }

  /** Lets go what is no longer there, of owners whose name begins so. */
  async #forget(kind: string, there: ReadonlySet<string>): Promise<void> {
    for (const owner of this.#known.keys()) {
      if (!owner.startsWith(kind) || there.has(owner.slice(kind.length))) continue
      await this.#give(owner, '', () => [])
    }
  }

  async #give(owner: string, source: string, make: () => Texts): Promise<Texts> {
    const from = createHash('sha256').update(source).digest('base64')
    const known = this.#known.get(owner)
    if (known?.from === from) return known.texts
    // Runs and saving go on between two steps.
    await setImmediate()
    const texts = make()
    await setImmediate()
    this.#finder.give(owner, texts)
    this.#known.set(owner, { from, texts })
    return texts
  }
}
