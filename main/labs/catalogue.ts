/** The labs as they lie in the patterns folder, and what a lab process says of each. */
import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { readFile } from 'node:fs/promises'
import path from 'node:path'
import { parseGlossary, type Term } from '../../app/lab/glossary.ts'
import { chaptersOf, readingOrder } from '../../app/lab/reading-order.ts'
import type { Described, LabDescription } from '../../app/protocol/lab-description.ts'
import type { LabFiles, Problem } from '../../app/protocol/run.ts'
import { Writer } from '../storage/atomic-writer.ts'
import type { OwnLabs } from './custom-labs.ts'
import { type Lab, LabFolders, unplaced } from './lab-folders.ts'

/** All labs, in reading order. */
export interface Shelf {
  readonly chapters: readonly { readonly title: string; readonly labs: readonly string[] }[]
  readonly labs: readonly Lab[]
}

/** What is known of a lab by running its own declarations. */
export type Description =
  | { readonly description: LabDescription; readonly problem: null }
  | { readonly description: null; readonly problem: Problem }

/** Where those are listed that the reader made. */
const ownChapter = 'Your labs'

/** Raised when {@link LabDescription} changes, so that none is kept from before. */
const cacheVersion = 3
/** An author who edits labs makes a new one with each change. */
const keptDescriptions = 300

/** Reads labs and remembers their descriptions by the content of what they were made from. */
export class Catalogue {
  readonly #folder: string
  readonly #shippedLabs: LabFolders
  readonly #ownLabs: LabFolders | null
  readonly #cacheFile: string
  readonly #describe: (lab: LabFiles) => Promise<Described>
  readonly #writer = new Writer()
  /** Content hash → description. Problems are not kept: they may be the machine's. */
  readonly #known: Map<string, LabDescription>
  /** The same of the build's making. */
  #shipped: ReadonlyMap<string, LabDescription> = new Map()
  readonly #asked = new Map<string, Promise<Description>>()
  /** Lab of the reader's own → content hash of what was last described. */
  readonly #written = new Map<string, string>()

  /**
   * `cacheFile` may be missing or damaged: it only saves time. `own` are the labs that the reader
   * made.
   */
  constructor(
    folder: string,
    cacheFile: string,
    describe: (lab: LabFiles) => Promise<Described>,
    own: OwnLabs | null = null,
  ) {
    this.#folder = folder
    this.#shippedLabs = new LabFolders(folder, null)
    this.#ownLabs = own && new LabFolders(own.folder, own)
    this.#cacheFile = cacheFile
    this.#describe = describe
    this.#known = readCache(cacheFile)
  }

  /** Knows what another catalogue has kept in its `cacheFile`, and never writes to that. */
  learnFrom(cacheFile: string): void {
    this.#shipped = readCache(cacheFile)
  }

  /** Every lab there is now. Labs with faults are among them. */
  async shelf(): Promise<Shelf> {
    const own = this.#ownNow()
    // A copy builds on what its original does, and must not disturb the order of the others.
    const { chapters, labs } = placed(this.#shippedLabs.all())
    if (own.length === 0) return { chapters, labs }
    const mine = { title: ownChapter, labs: own.map(({ id }) => id) }
    return { chapters: [...chapters, mine], labs: [...labs, ...own] }
  }

  #ownNow(): readonly Lab[] {
    try {
      // A folder with the ID of a shipped lab can never be opened, so it is not listed.
      return (this.#ownLabs?.all() ?? []).filter(({ id }) => this.shipped(id) === null)
    } catch {
      // Their folder comes with the first of them.
      return []
    }
  }

  /** Uses the time in which a window opens: its first question is for every lab. */
  readAhead(): void {
    // What can't be read is told to who asks for it.
    this.#shippedLabs.readAhead().catch(() => {})
  }

  /** One lab as it lies there now; null if there is none of that id. */
  async lab(id: string): Promise<Lab | null> {
    return this.#shippedLabs.one(id) ?? this.#ownLabs?.one(id) ?? null
  }

  /** Returns the shipped lab with this ID, or null if there is none. */
  shipped(id: string): Lab | null {
    return this.#shippedLabs.one(id)
  }

  allShipped(): Lab[] {
    return this.#shippedLabs.all()
  }

  /** Returns the shipped lab that a custom lab was copied from, judging by the copy's ID. */
  originalOf(id: string): Lab | null {
    const name = id.replace(/^my-+/, '')
    return this.shipped(name) ?? this.shipped(name.replace(/-+\d+$/, ''))
  }

  /** Terms and meanings; none if the glossary can't be read. */
  async glossary(): Promise<readonly Term[]> {
    const text = await readFile(path.join(this.#folder, 'glossary.md'), 'utf8').catch(() => '')
    const terms = parseGlossary(text)
    return terms.ok ? terms.value : []
  }

  /** The page about what a run models, Markdown. Rejects when it can't be read. */
  simulationPage(): Promise<string> {
    return readFile(path.join(this.#folder, 'simulation.md'), 'utf8')
  }

  /** What is known of a lab without asking. */
  known(lab: Lab): LabDescription | null {
    const hash = hashOf(lab.files)
    return this.#shipped.get(hash) ?? this.#known.get(hash) ?? null
  }

  /** Has a lab described, by a lab process where it is not known; one question at a time a lab. */
  description(lab: Lab): Promise<Description> {
    const known = this.known(lab)
    if (known !== null) return Promise.resolve({ description: known, problem: null })
    const hash = hashOf(lab.files)
    const asked =
      this.#asked.get(hash) ?? this.#ask(lab, hash).finally(() => this.#asked.delete(hash))
    this.#asked.set(hash, asked)
    return asked
  }

  async #ask(lab: Lab, hash: string): Promise<Description> {
    const { lab: description, error } = await this.#describe(lab.files)
    if (description === null) {
      const message = `${lab.id} could not be described.`
      return { description: null, problem: error ?? { code: 'lab', message } }
    }
    // A lab that is being written has another text at every pause: the last one counts.
    if (lab.own) this.#known.delete(this.#written.get(lab.id) ?? '')
    if (lab.own) this.#written.set(lab.id, hash)
    this.#known.set(hash, description)
    const text = JSON.stringify({ cacheVersion, known: [...this.#known] })
    // Losing it costs a second at the next start.
    this.#writer.save(this.#cacheFile, text).catch(() => {})
    return { description, problem: null }
  }

  /** Resolves when the cache is on the disk. */
  flush(): Promise<void> {
    return this.#writer.flush()
  }
}

/** Labs in reading order; if there is none, by id, with the reason at each. */
function placed(labs: readonly Lab[]): Shelf {
  const broken = labs.filter((lab) => lab.note.chapter === unplaced)
  const brokenIds = new Set(broken.map((lab) => lab.id))
  const sound = labs.filter((lab) => !brokenIds.has(lab.id))
  const ordered = readingOrder(
    sound.map((lab) => {
      // One broken note must not take the labs that build on it along.
      const after = lab.note.after.filter((id) => !brokenIds.has(id))
      return { id: lab.id, chapter: lab.note.chapter, after, lab }
    }),
  )
  if (ordered.ok) {
    const chapters = [...chaptersOf(ordered.value)]
    if (broken.length > 0) chapters.push({ title: unplaced, labs: broken.map((lab) => lab.id) })
    return { chapters, labs: [...ordered.value.map(({ lab }) => lab), ...broken] }
  }
  return {
    chapters: [{ title: unplaced, labs: labs.map((lab) => lab.id) }],
    labs: labs.map((lab) => ({ ...lab, faults: [...lab.faults, ...ordered.problems] })),
  }
}

/** Over all that a description may depend on: the code, not the prose. */
function hashOf({ id, files }: LabFiles): string {
  const hash = createHash('sha256').update(`${cacheVersion}\0${id}\0`)
  for (const [name, text] of Object.entries(files)) {
    if (name.endsWith('.ts')) hash.update(`${name}\0${text.length}\0${text}`)
  }
  return hash.digest('hex')
}

function readCache(file: string): Map<string, LabDescription> {
  try {
    const cache = JSON.parse(readFileSync(file, 'utf8')) as {
      cacheVersion: number
      known: [string, LabDescription][]
    }
    const known = cache.cacheVersion === cacheVersion ? cache.known : []
    return new Map(known.filter(([, lab]) => isDescription(lab)).slice(-keptDescriptions))
  } catch {
    return new Map()
  }
}

const lists = [
  'variants',
  'services',
  'scenarios',
  'knobs',
  'checks',
  'charts',
  'exercises',
] as const

/** As far as a window would break on it: what was written here is sound, and a disk may not be. */
function isDescription(lab: LabDescription | null): boolean {
  return lab !== null && lists.every((list) => Array.isArray(lab[list]))
}
