/**
 * Tracks the revisions of a lab in which each exercise was solved, because an exercise can be
 * rewritten under the same ID. A solution counts in every revision with the same starting code.
 * Earlier releases stored no revision, so it is inferred for them.
 */

import { findUnlabeledRevision } from '../../app/content/revisions/lab-revision.ts'
import { haveSameEditableCode } from '../../app/content/revisions/match-base-files.ts'
import { getAnswerWorkspaceName } from '../../app/contract/data-folder-paths.ts'
import type { ExerciseResult } from '../../app/contract/exercises.ts'
import type { UserFiles } from '../storage/user-files.ts'
import type { LabRepository } from './lab-repository.ts'
import type { ResolvedLab } from './revision-resolver.ts'

export class SolvedExercises {
  readonly #catalogue: LabRepository
  readonly #files: UserFiles

  constructor(catalogue: LabRepository, files: UserFiles) {
    this.#catalogue = catalogue
    this.#files = files
  }

  /** Marks an exercise as solved in this revision or unsolved in all. Returns true on a change. */
  async mark(lab: ResolvedLab, exercise: string, isSolved: boolean): Promise<boolean> {
    const { progress } = this.#files
    // Nothing is awaited for a first solution, so it is recorded before the verdict is sent.
    if (isSolved && progress.solved(lab.id).includes(exercise))
      await this.recordInferred(lab, exercise)
    const hasChanged = progress.markExercise(lab.id, exercise, isSolved)
    if (!isSolved || lab.revisions === undefined) return hasChanged
    return progress.addSolvedRevision(lab.id, exercise, lab.revisions.revision) || hasChanged
  }

  /** Must be called before an answer changes, because the inference reads the answers. */
  async recordInferred({ id, revisions }: ResolvedLab, exercise: string): Promise<void> {
    const { progress } = this.#files
    if (revisions === undefined || !progress.solved(id).includes(exercise)) return
    const [first] = await this.#findRevisions(id, exercise)
    if (first !== undefined) progress.addSolvedRevision(id, exercise, first)
  }

  /** Returns the newest revision of each exercise that was solved only in other revisions. */
  async findSolvedElsewhere({ id, revisions }: ResolvedLab): Promise<Record<string, number>> {
    if (revisions === undefined) return {}
    const entries: [string, number][] = []
    for (const exercise of this.#files.progress.solved(id)) {
      const solvedIn = await this.#findRevisions(id, exercise)
      if (
        solvedIn.length > 0 &&
        !(await this.#countsIn(id, exercise, solvedIn, revisions.revision))
      )
        entries.push([exercise, Math.max(...solvedIn)])
    }
    return Object.fromEntries(entries)
  }

  /** Returns the results that belong to this revision of the lab. */
  async filterResults(
    { id, revisions }: ResolvedLab,
    results: readonly ExerciseResult[],
  ): Promise<ExerciseResult[]> {
    if (revisions === undefined) return [...results]
    const kept: ExerciseResult[] = []
    for (const result of results) {
      const revision = result.revision ?? (await this.#findRevisions(id, result.exercise))[0]
      if (
        revision === undefined ||
        (await this.#countsIn(id, result.exercise, [revision], revisions.revision))
      )
        kept.push(result)
    }
    return kept
  }

  /** Returns whether work on an exercise in one of the revisions `doneIn` counts in `revision`. */
  async #countsIn(
    lab: string,
    id: string,
    doneIn: readonly number[],
    revision: number,
  ): Promise<boolean> {
    if (doneIn.includes(revision)) return true
    const find = async (wanted: number) => {
      const found = this.#catalogue.revisions(lab).find((item) => item.revision === wanted)
      if (found === undefined) return undefined
      const { description } = await this.#catalogue.description(found.lab)
      const exercise = description?.exercises.find((item) => item.id === id)
      return exercise && { files: found.files, exercise, knobs: description!.knobs }
    }
    const displayed = await find(revision)
    if (displayed === undefined) return false
    const others = await Promise.all(doneIn.map(find))
    return others.some((other) => other !== undefined && haveSameEditableCode(other, displayed))
  }

  /** Returns the recorded revisions, or else the one that the user most likely worked in. */
  async #findRevisions(lab: string, exercise: string): Promise<number[]> {
    const recorded = this.#files.progress.listSolvedRevisions(lab, exercise)
    if (recorded.length > 0) return recorded
    const revisions = this.#catalogue.revisions(lab)
    for (const { revision } of revisions.toReversed()) {
      const answer = await this.#files.edits(getAnswerWorkspaceName(lab, revision, exercise))
      if (Object.keys(answer).length > 0) return [revision]
    }
    for (const candidate of new Set([findUnlabeledRevision(revisions), ...revisions])) {
      const { description } = await this.#catalogue.description(candidate.lab)
      if (description?.exercises.some(({ id }) => id === exercise)) return [candidate.revision]
    }
    return []
  }
}
