/** A folder of labs, as it lies on the disk now. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { isBackupName } from '../../app/contract/data-paths.ts'
import { type Card, parseCards } from '../../app/lab/cards.ts'
import { folderProblems, oneForEach } from '../../app/lab/lab-files.ts'
import { type Note, parseNote } from '../../app/lab/parse-note.ts'
import type { LabFiles } from '../../app/protocol/run.ts'
import { labId } from '../../app/protocol/schemas.ts'
import type { OwnLabs } from './custom-labs.ts'

/** A lab's folder, read. */
export interface Lab {
  readonly id: string
  readonly files: LabFiles
  readonly note: Note
  readonly cards: readonly Card[]
  /** What is wrong with its note, cards or folder, in sentences; it is shown all the same. */
  readonly faults: readonly string[]
  /** The reader made it. */
  readonly own: boolean
}

/** Where labs that can't be placed are listed: they are there, and say why. */
export const unplaced = 'Labs with faults'

/**
 * Reads the files at every question, and takes a lab apart only when they have changed. They are
 * small: handing each to a thread would take longer than reading it.
 */
export class LabFolders {
  readonly #folder: string
  readonly #own: OwnLabs | null
  /** Id → the lab as it was last read. */
  readonly #read = new Map<string, Lab>()

  /** `own` where the labs are those that the reader made. */
  constructor(folder: string, own: OwnLabs | null) {
    this.#folder = folder
    this.#own = own
  }

  /** Every lab. Throws where the folder can't be read. */
  all(): Lab[] {
    return this.#ids().flatMap((id) => this.one(id) ?? [])
  }

  /** Takes them apart before they are asked for; others have their turn between two. */
  async readAhead(): Promise<void> {
    for (const id of this.#ids()) {
      await setImmediate()
      this.one(id)
    }
  }

  /** Null if there is none of that id. */
  one(id: string): Lab | null {
    const there = filesIn(path.join(this.#folder, labId.parse(id)))
    const files = oneForEach(this.#own?.withUnsaved(id, there) ?? there)
    if (files['lab.ts'] === undefined) return null
    const before = this.#read.get(id)
    if (before !== undefined && isDeepStrictEqual(before.files.files, files)) return before
    const lab = labOf({ id, files }, this.#own !== null)
    this.#read.set(id, lab)
    return lab
  }

  #ids(): string[] {
    const entries = readdirSync(this.#folder, { withFileTypes: true })
    const names = entries.filter((entry) => entry.isDirectory()).map(({ name }) => name)
    return names.filter((name) => labId.safeParse(name).success)
  }
}

function labOf({ id, files }: LabFiles, own: boolean): Lab {
  const note = parseNote(files['note.md'] ?? '')
  const cards = parseCards(files['cards.md'] ?? '')
  const faults = [
    ...folderProblems(files),
    ...(note.ok || !('note.md' in files)
      ? []
      : note.problems.map((problem) => `note.md: ${problem}`)),
    ...(cards.ok || !('cards.md' in files)
      ? []
      : cards.problems.map((problem) => `cards.md: ${problem}`)),
  ]
  return {
    id,
    files: { id, files },
    note: note.ok ? note.value : { ...blankNote, title: id, markdown: files['note.md'] ?? '' },
    cards: cards.ok ? cards.value : [],
    faults,
    own,
  }
}

const blankNote: Note = {
  title: '',
  summary: 'This lab has faults.',
  chapter: unplaced,
  after: [],
  sources: [],
  models: [],
  doesNotModel: [],
  figures: {},
  markdown: '',
  blocks: [],
  footnotes: [],
  words: 0,
}

/** The files in a folder and below it, by their paths; none where it can't be listed. */
function filesIn(folder: string): Record<string, string> {
  const all = pathsIn(folder, '').sort()
  return Object.fromEntries(all.map((name) => [name, readFileSync(`${folder}/${name}`, 'utf8')]))
}

function pathsIn(folder: string, below: string): string[] {
  try {
    return readdirSync(`${folder}/${below}`, { withFileTypes: true }).flatMap((entry) => {
      if (entry.isDirectory()) return pathsIn(folder, `${below}${entry.name}/`)
      if (isBackupName(entry.name)) return []
      return entry.isFile() && !entry.name.startsWith('.') ? `${below}${entry.name}` : []
    })
  } catch {
    return []
  }
}
