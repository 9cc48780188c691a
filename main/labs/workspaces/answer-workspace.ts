import {
  getAnswerWorkspaceName,
  getExerciseOfWorkspace,
} from '../../../app/contract/data-folder-paths.ts'
import { createOrreryError } from '../../../app/contract/errors.ts'
import type { ExerciseCode } from '../../../app/contract/exercises.ts'
import {
  formatStoredWorkspaceName,
  parseStoredWorkspaceName,
} from '../../../app/contract/released-workspace-names.ts'
import {
  type LabFileMap,
  listVariantNames,
  resolveVariantFiles,
} from '../../../app/model/lab/lab-files.ts'
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type { ExerciseSubmission } from '../../../app/model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import {
  findReadOnlyViolation,
  resolveStartingCode,
  type StartingCode,
  selectStartFiles,
} from '../../../app/simulation/judging/exercise/exercise-files.ts'
import { createConsentError } from '../../consent/require-consent.ts'
import type { LabWorkspace } from './lab-workspace.ts'
import type { StartingPoint, Workspace } from './workspace.ts'

type Exercise = Pick<LabDescription['exercises'][number], 'id' | 'variant' | 'editable' | 'start'>

/** The user's answer to an exercise, on top of its starting code. */
export class AnswerWorkspace implements Workspace {
  readonly name: string
  readonly exercise: Exercise
  readonly starting: StartingCode
  /** The files of the answer that were imported and are not approved. */
  pending: LabFileMap = {}
  /** Explains each saved file that is ignored, such as a changed copy of a read-only file. */
  readonly problems: string[] = []
  /** The saved files that the exercise accepts. */
  readonly #edits: Record<string, string> = {}
  readonly #parent: LabWorkspace

  private constructor(parent: LabWorkspace, exercise: Exercise) {
    const { id, folderNumber, files } = parent.lab
    this.name = getAnswerWorkspaceName(id, folderNumber, exercise.id)
    this.exercise = exercise
    this.#parent = parent
    try {
      this.starting = resolveStartingCode(files.files, exercise)
    } catch (error) {
      throw createOrreryError('invalid', (error as Error).message)
    }
  }

  /** Reads the saved answer. Throws `invalid` if the starting code does not match the lab. */
  static async read(parent: LabWorkspace, exercise: Exercise): Promise<AnswerWorkspace> {
    const { consent, files } = parent.context
    const answer = new AnswerWorkspace(parent, exercise)
    const { name, starting, problems } = answer
    consent.allowStartingCode(parent.lab.files, starting.overrides)
    for (const [file, text] of Object.entries(await files.edits(name))) {
      const violation = findReadOnlyViolation(exercise, starting.files, { [file]: text })
      if (violation !== null) problems.push(`${name}/${file} is not used. ${violation.message}`)
      else if (!answer.isReadOnly(file)) answer.#edits[file] = text
    }
    answer.pending = consent.inspectWorkspace(name, answer.#edits)
    return answer
  }

  getBaseFiles(): LabFileMap {
    return this.starting.files
  }

  getStartingPoint(): StartingPoint | null {
    const subject = parseStoredWorkspaceName(this.exercise.id)
    if (subject.kind !== 'exercise') return this.#parent.getStartingPoint(subject.variant)
    const { lab, context } = this.#parent
    const releasedHashes = context.released.findExercise(lab.id, subject.exercise)?.files
    return { files: this.starting.files, releasedHashes }
  }

  /** Returns the saved files that the exercise accepts, whether or not they are approved. */
  async readEdits(): Promise<LabFileMap> {
    return this.#edits
  }

  async readApprovedEdits(): Promise<LabFileMap> {
    this.#parent.requireConsent()
    const pending = Object.keys(this.pending)
    if (pending.length > 0) throw createConsentError(pending)
    return this.#edits
  }

  beforeSave(file: string, text: string): void {
    if (this.isReadOnly(file)) {
      const { id, editable } = this.exercise
      throw createOrreryError(
        'invalid',
        `${file} was not saved because it is read-only in the exercise '${id}'. ` +
          `You can edit ${formatList(editable)} and add new modules.`,
      )
    }
    const violation = findReadOnlyViolation(this.exercise, this.starting.files, { [file]: text })
    if (violation !== null) throw createOrreryError('invalid', violation.message)
  }

  /** Grading adds the starting code and reports a change to a read-only file in its verdict. */
  createSubmission(exercise: string, code: LabFileMap): ExerciseSubmission {
    return { lab: this.#parent.lab.files, exercise, code }
  }

  /** Returns the form in which a window receives the answer. */
  toExerciseCode(): ExerciseCode {
    const { id, variant, editable } = this.exercise
    const start = selectStartFiles(this.#parent.lab.files.files, this.exercise, this.starting)
    return { exercise: id, variant, editable: [...editable], start, edits: this.#edits }
  }

  isReadOnly(file: string): boolean {
    return Object.hasOwn(this.starting.files, file) && !this.exercise.editable.includes(file)
  }
}

/**
 * Describes a variant or an experiment like an exercise in which every file is editable. Returns
 * undefined if the name is that of an exercise, or if the lab lacks the variant.
 */
function describeAsExercise({ lab }: LabWorkspace, id: string): Exercise | undefined {
  const subject = parseStoredWorkspaceName(id)
  if (subject.kind === 'exercise' || lab.challenge) return undefined
  if (!listVariantNames(lab.files.files).includes(subject.variant)) return undefined
  // The edits of every variant overlay `pattern`.
  const variant = subject.kind === 'variant' ? 'pattern' : subject.variant
  return { id, variant, editable: Object.keys(resolveVariantFiles(lab.files.files, variant) ?? {}) }
}

/** Lists the exercises, the variants, and the experiments that have a draft. */
async function listAnswerSubjects(parent: LabWorkspace): Promise<Exercise[]> {
  const { id, files, folderNumber } = parent.lab
  const variants = listVariantNames(files.files).map((variant) =>
    formatStoredWorkspaceName({ kind: 'variant', variant }),
  )
  const stored = parent.context.files
    .listAnswerWorkspaces(id, folderNumber)
    .flatMap((name) => getExerciseOfWorkspace(name) ?? [])
  const others = [...new Set([...variants, ...stored])].flatMap(
    (name) => describeAsExercise(parent, name) ?? [],
  )
  return [...(await parent.listExercises()), ...others]
}

/** Returns the answer to an exercise, or the lab's workspace if there is no such exercise. */
export async function openExerciseWorkspace(
  parent: LabWorkspace,
  id: string | undefined,
): Promise<Workspace> {
  if (id === undefined) return parent
  const exercise =
    describeAsExercise(parent, id) ??
    (await parent.listExercises()).find((candidate) => candidate.id === id)
  return exercise === undefined ? parent : AnswerWorkspace.read(parent, exercise)
}

/** Reads a lab's answers. The problems include each exercise whose starting code is invalid. */
export async function readAnswers(
  parent: LabWorkspace,
): Promise<{ answers: AnswerWorkspace[]; problems: string[] }> {
  const answers: AnswerWorkspace[] = []
  const problems: string[] = []
  for (const exercise of await listAnswerSubjects(parent)) {
    try {
      answers.push(await AnswerWorkspace.read(parent, exercise))
    } catch (error) {
      problems.push((error as Error).message)
    }
  }
  return { answers, problems: [...problems, ...answers.flatMap((answer) => answer.problems)] }
}
