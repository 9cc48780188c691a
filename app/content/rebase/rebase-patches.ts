/** Carries a change to a lab's services over to its variants and its patches. */
import {
  isServiceCode,
  type LabFileMap,
  patternVariantId,
  resolveVariantFiles,
} from '../../model/lab/lab-files.ts'
import { getPatchPath } from '../../model/lab/patch-files.ts'
import type { Edit } from '../../model/sdk/orrery.d.ts'
import type { WrongAnswerSection } from '../../simulation/judging/exercise/answer-patches.ts'
import { applyExerciseEdits } from '../../simulation/judging/exercise/apply-edits.ts'
import {
  listBaseNames,
  readWrongAnswers,
  startPatchName,
  wrongPatchName,
} from '../../simulation/judging/exercise/exercise-folder.ts'
import { formatPatch } from '../../simulation/judging/exercise/format-patch.ts'
import { formatWrongAnswer } from '../../simulation/judging/exercise/format-wrong-answer.ts'
import { parsePatch } from '../../simulation/judging/exercise/parse-patch.ts'
import { writeSection } from '../../simulation/judging/exercise/plan-answer-update.ts'
import { applyRewordings, findRewordings, type Rewordings } from './find-rewordings.ts'
import { type MergeConflict, mergeCode } from './merge-code.ts'
import { isSameCode } from './normalize-code.ts'

/** An exercise of the changed lab. Its patches are parsed, but they need not apply. */
export interface RebasedExercise {
  readonly id: string
  readonly variant: string
  readonly start: readonly Edit[]
  /** The answers that `exercises.ts` lists, or null if they are in the exercise's folder. */
  readonly listedAnswers: readonly (readonly Edit[])[] | null
}

export interface PatchConflict {
  readonly exercise: string
  /** The name that the `patch` command uses, such as `solution` or `wrong-no-retry`. */
  readonly name: string
  /** Says why the patch cannot be merged at all. It is absent if only some lines conflict. */
  readonly problem?: string
  readonly lines: readonly (MergeConflict & { readonly file: string })[]
  /** The merged files, with markers around each conflict. */
  readonly code: LabFileMap
}

export interface PatchRebase {
  /** The new text of the files that change, by path within the lab. */
  readonly files: LabFileMap
  readonly conflicts: readonly PatchConflict[]
  /** The lines in which a variant has kept its own code instead of a change to the services. */
  readonly keptLines: readonly (MergeConflict & { readonly file: string })[]
  readonly rewordings: Rewordings
}

/** The same code before and after the change. */
interface Versions {
  readonly before: LabFileMap
  readonly after: LabFileMap
}

function tryApply(code: LabFileMap, edits: readonly Edit[]): LabFileMap | null {
  try {
    return { ...code, ...applyExerciseEdits(code, edits) }
  } catch {
    return null
  }
}

const describeEdits = (edits: readonly Edit[]): string =>
  JSON.stringify(edits.map(({ file, find, put }) => [file, find, put]))

/**
 * Variants always receive new names and comments, and other changes only with `mergesVariants`.
 * A second call changes nothing, and it continues with the patches that a conflict has held up.
 */
export function rebasePatches(
  before: LabFileMap,
  after: LabFileMap,
  exercises: readonly RebasedExercise[],
  mergesVariants: boolean,
): PatchRebase {
  const rebaser = new PatchRebaser(before, after)
  rebaser.rebaseVariants(mergesVariants)
  for (const exercise of exercises) rebaser.rebaseExercise(exercise)
  const { lab, conflicts, keptLines, rewordings } = rebaser
  const changed = Object.entries(lab).filter(([file, text]) => text !== after[file])
  return { files: Object.fromEntries(changed), conflicts, keptLines, rewordings }
}

class PatchRebaser {
  readonly lab: Record<string, string>
  readonly conflicts: PatchConflict[] = []
  readonly keptLines: PatchRebase['keptLines'][number][] = []
  readonly rewordings: Rewordings
  readonly #old: LabFileMap

  constructor(before: LabFileMap, after: LabFileMap) {
    this.#old = before
    this.lab = { ...after }
    const services = this.#resolveVariant(patternVariantId)
    this.rewordings = findRewordings(services.before, services.after)
  }

  #resolveVariant(name: string): Versions {
    const after = resolveVariantFiles(this.lab, name) ?? {}
    return { before: resolveVariantFiles(this.#old, name) ?? after, after }
  }

  #merge(original: string, own: string, upstream: string) {
    const reword = (text: string) => applyRewordings(text, this.rewordings)
    return mergeCode(reword(original), reword(own), reword(upstream))
  }

  rebaseVariants(mergesCode: boolean): void {
    for (const [file, text] of Object.entries(this.lab)) {
      if (!isServiceCode(file) || file.startsWith('services/')) continue
      const service = file.replace(/^[^/]+/, 'services')
      const [original, upstream] = [this.#old[service], this.lab[service]]
      if (!mergesCode || original === undefined || upstream === undefined) {
        this.lab[file] = applyRewordings(text, this.rewordings)
        continue
      }
      const { ownText, conflicts } = this.#merge(original, text, upstream)
      this.lab[file] = ownText
      this.keptLines.push(...conflicts.map((conflict) => ({ ...conflict, file })))
    }
  }

  rebaseExercise({ id, variant, start, listedAnswers }: RebasedExercise): void {
    const starting = this.#rebaseEdits(id, this.#resolveVariant(variant), start)
    if (starting === null) return
    if (listedAnswers !== null) {
      for (const edits of listedAnswers) this.#rebaseEdits(id, starting, edits)
      return
    }
    const bases = new Map(
      listBaseNames(this.lab, id).map((name) => [
        name,
        name === startPatchName ? starting : this.#rebaseFile(id, starting, getPatchPath(id, name)),
      ]),
    )
    const oldSections = readWrongAnswers(this.#old, id)
    // The last section is replaced first, so that the line numbers of the others remain valid.
    for (const section of readWrongAnswers(this.lab, id).reverse()) {
      const base = bases.get(section.base)
      const old = oldSections.find(({ name }) => name === section.name)
      if (base) this.#rebaseWrongAnswer(id, base, section, old)
    }
  }

  /** The edits can come from several imported patches, and from `exercises.ts` itself. */
  #rebaseEdits(exercise: string, base: Versions, edits: readonly Edit[]): Versions | null {
    let code: Versions | null = base
    for (const [index, edit] of edits.entries()) {
      if (code === null) break
      if (edit.hunk === undefined) {
        const after = tryApply(code.after, [edit])
        const problem = `It replaces a text that no longer occurs once in ${edit.file}: ${edit.find}`
        code = after
          ? { before: tryApply(code.before, [edit]) ?? code.before, after }
          : this.#reject(exercise, 'exercises.ts', problem)
      } else if (edit.hunk.patch !== edits[index - 1]?.hunk?.patch)
        code = this.#rebaseFile(exercise, code, edit.hunk.patch)
    }
    return code
  }

  #rebaseFile(exercise: string, base: Versions, file: string): Versions | null {
    const text = this.lab[file]!
    const name = file.replace(/^.*\/|\.patch$/g, '')
    const oldEdits = parsePatch(file, this.#old[file] ?? '')
    return this.#rebase(exercise, name, base, oldEdits, parsePatch(file, text), (code) => {
      const header = text.slice(0, Math.max(0, text.search(/^(diff |--- )/m)))
      this.lab[file] = header + formatPatch(base.after, code)
    })
  }

  #rebaseWrongAnswer(
    exercise: string,
    base: Versions,
    section: WrongAnswerSection,
    old: WrongAnswerSection | undefined,
  ): void {
    const file = getPatchPath(exercise, wrongPatchName)
    this.#rebase(exercise, section.name, base, old?.edits ?? [], section.edits, (code) => {
      const text = formatWrongAnswer(section, code, new Map([[section.base, base.after]]))
      this.lab[file] = writeSection(this.lab[file]!, text, section)
    })
  }

  /** Returns the patched code, or null after a conflict. `write` is called if the patch changes. */
  #rebase(
    exercise: string,
    name: string,
    base: Versions,
    oldEdits: readonly Edit[],
    edits: readonly Edit[],
    write: (code: LabFileMap) => void,
  ): Versions | null {
    const before = tryApply(base.before, oldEdits) ?? base.before
    const applied = tryApply(base.after, edits)
    // The author, or an earlier rebase, has already updated this patch.
    if (applied && describeEdits(edits) !== describeEdits(oldEdits))
      return { before, after: applied }
    const answer = tryApply(base.before, edits)
    if (answer === null) {
      const problem = 'It applies to neither the old code nor the new code.'
      return applied ? { before, after: applied } : this.#reject(exercise, name, problem)
    }
    const code = { ...base.after }
    const lines: PatchConflict['lines'][number][] = []
    for (const [file, own] of Object.entries(answer)) {
      const [original, upstream] = [base.before[file], base.after[file]]
      if (own === original) continue
      if (original !== undefined && upstream === undefined)
        return this.#reject(exercise, name, `It changes ${file}, which no longer exists.`)
      const restored = name.startsWith('wrong') ? undefined : this.#findNewVersion(file, own)
      const merged = this.#merge(original ?? '', own, upstream ?? '')
      code[file] = restored ?? merged.text
      if (restored === undefined) lines.push(...merged.conflicts.map((it) => ({ ...it, file })))
    }
    if (lines.length > 0) {
      this.conflicts.push({ exercise, name, lines, code })
      return null
    }
    if (Object.keys(code).every((file) => code[file] === base.after[file]))
      return this.#reject(exercise, name, 'The new code already contains all of its changes.')
    if (applied === null || formatPatch(applied, code) !== '') write(code)
    return { before, after: code }
  }

  /** A solution that restores a file of the lab must restore the new version of that file. */
  #findNewVersion(file: string, text: string): string | undefined {
    const path = Object.keys(this.#old).find(
      (other) => other.replace(/^[^/]+\//, '') === file && isSameCode(this.#old[other], text),
    )
    if (path === undefined || this.lab[path] === undefined) return undefined
    const { text: merged, conflicts } = this.#merge(this.#old[path]!, text, this.lab[path])
    return conflicts.length === 0 ? merged : this.lab[path]
  }

  #reject(exercise: string, name: string, problem: string): null {
    this.conflicts.push({ exercise, name, problem, lines: [], code: {} })
    return null
  }
}
