/**
 * Reads the frozen hashes of the starting code of 0.9.0. That release stored no starting code with
 * an edit, an answer, or a pass, so only this table can tell whether the code has changed since.
 */
import { existsSync, readFileSync } from 'node:fs'
import type { FileHashes } from '../../app/content/rebase/hash-starting-code.ts'
import { getResourcePath } from '../../workers/content-paths.ts'

export interface ReleasedExercise {
  /** The editable files. */
  readonly files: FileHashes
  /** The revisions of the lab in which the exercise had the same starting code as in 0.9.0. */
  readonly sameRevisions: readonly number[]
  /** The revision of a pass for which neither a revision nor an answer is stored. */
  readonly defaultRevision: number
}

interface ReleasedLab {
  /** A variant other than `pattern` lists only the files in which it differs from that one. */
  readonly variants: Readonly<Record<string, FileHashes>>
  readonly exercises: Readonly<Record<string, ReleasedExercise>>
}

const getOwn = <T>(record: Readonly<Record<string, T>>, key: string): T | undefined =>
  Object.hasOwn(record, key) ? record[key] : undefined

export class ReleasedStartingCode {
  readonly #file: string
  #labs: Readonly<Record<string, ReleasedLab>> | undefined

  constructor(patternsFolder: string) {
    this.#file = getResourcePath(patternsFolder, 'starting-code-0.9.0.json')
  }

  findVariant(lab: string, variant: string): FileHashes | undefined {
    const variants = this.#findLab(lab)?.variants ?? {}
    const overrides = getOwn(variants, variant)
    return overrides && { ...variants.pattern, ...overrides }
  }

  findExercise(lab: string, exercise: string): ReleasedExercise | undefined {
    return getOwn(this.#findLab(lab)?.exercises ?? {}, exercise)
  }

  hasLab(lab: string): boolean {
    return this.#findLab(lab) !== undefined
  }

  #findLab(lab: string): ReleasedLab | undefined {
    this.#labs ??= existsSync(this.#file) ? JSON.parse(readFileSync(this.#file, 'utf8')) : {}
    return getOwn(this.#labs!, lab)
  }
}
