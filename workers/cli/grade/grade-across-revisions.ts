/**
 * Grades source files that may have been written for an earlier revision of an exercise. A failed
 * check alone never selects that revision, because the check may have been corrected since.
 */
import { omitRewordedCopies } from '../../../app/content/revisions/match-base-files.ts'
import { findEditedRevision } from '../../../app/content/revisions/match-records.ts'
import { isSameCode } from '../../../app/content/revisions/normalize-code.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../../app/model/protocol/exercise-types.ts'
import { findReadOnlyViolation } from '../../../app/simulation/exercise/exercise-files.ts'
import { readExerciseChanges, readLabArchive } from '../../lab-archive.ts'
import type { ExerciseSubject } from '../output/exercise-report.ts'
import { type CliCommandContext, loadStartingCode } from '../resolve-run-arguments.ts'

export interface GradedAnswer {
  readonly subject: ExerciseSubject
  readonly code: LabFileMap
  readonly verdict: ExerciseVerdict
  /** Explains why other files or another revision than the requested ones were graded. */
  readonly notice?: string
}

export interface AnswerSource {
  /** Which files belong to the answer depends on the revision. */
  read(subject: ExerciseSubject): LabFileMap
  grade(subject: ExerciseSubject, code: LabFileMap): Promise<ExerciseVerdict>
  /** True if the user or a hand-in file has named the revision. */
  readonly isPinned: boolean
}

const getStart = ({ lab, exercise }: ExerciseSubject) => loadStartingCode(lab, exercise).files

const changesReadOnlyFile = (subject: ExerciseSubject, code: LabFileMap): boolean =>
  findReadOnlyViolation(subject.exercise, getStart(subject), code) !== null

/** Returns whether the answer was refused before any check could judge it. */
const isIncompatible = ({ subject, code, verdict }: GradedAnswer): boolean =>
  verdict.error?.code === 'import' || changesReadOnlyFile(subject, code)

export async function gradeAcrossRevisions(
  context: CliCommandContext,
  current: ExerciseSubject,
  source: AnswerSource,
): Promise<GradedAnswer> {
  const grade = async (subject: ExerciseSubject, files = source.read(subject)) => {
    const code = changesReadOnlyFile(subject, files)
      ? omitRewordedCopies(subject.exercise, getStart(subject), files)
      : files
    return { subject, code, verdict: await source.grade(subject, code) }
  }
  const isFinal = ({ verdict }: GradedAnswer) => verdict.solved || verdict.error?.code === 'stopped'
  const { lab, exercise } = current
  let graded: GradedAnswer = await grade(current)
  if (source.isPinned || lab.folder !== undefined || isFinal(graded)) return graded
  const changes = readExerciseChanges(context.folder).filter(
    (change) => change.lab === lab.id && change.exercise === exercise.id,
  )
  if (changes.length === 0 && !isIncompatible(graded)) return graded

  const { code } = graded
  const earlier = await listEarlierExercises(context, current)
  const outdated = listOutdatedCopies(current, earlier, code)
  if (outdated.length > 0) {
    const own = Object.entries(code).filter(([file]) => !outdated.includes(file))
    const notice = `These read-only files are from an earlier revision, so their current versions were used: ${outdated.join(', ')}.`
    graded = { ...(await grade(current, Object.fromEntries(own))), notice }
    if (isFinal(graded)) return graded
  }
  const origin = findOrigin([current, ...earlier], code)
  if (origin === current) return graded
  const revision = origin.lab.revision!
  const reason = isIncompatible(graded)
    ? 'the files that an answer can edit or import are different'
    : changes.find(({ afterRevision }) => revision <= afterRevision)?.reason
  if (reason === undefined) return graded
  const regraded = await grade(origin)
  if (isIncompatible(regraded)) return graded
  const notice =
    `The answer was graded with revision ${revision} of ${lab.id}, which it appears to be written for. ` +
    `The exercise has changed since then: ${reason}. To use the current exercise, add --revision current.`
  return { ...regraded, notice }
}

/** Returns the archived versions of an exercise, newest first. */
async function listEarlierExercises(
  { folder, supervisor }: CliCommandContext,
  current: ExerciseSubject,
): Promise<ExerciseSubject[]> {
  const { id, revision = Infinity } = current.lab
  const subjects: ExerciseSubject[] = []
  for (const archived of readLabArchive(folder, id).filter((old) => old.revision < revision)) {
    const lab = { id, ...archived }
    const { lab: description } = await supervisor.describe(lab)
    const exercise = description?.exercises.find((item) => item.id === current.exercise.id)
    if (description && exercise) subjects.push({ lab, description, exercise })
  }
  return subjects
}

/** `--start` also writes the read-only files, which the learner then submits unchanged. */
function listOutdatedCopies(
  current: ExerciseSubject,
  earlier: readonly ExerciseSubject[],
  code: LabFileMap,
): string[] {
  const starts = earlier.map(getStart)
  return Object.keys(code).filter(
    (file) =>
      changesReadOnlyFile(current, { [file]: code[file]! }) &&
      starts.some((start) => isSameCode(start[file], code[file])),
  )
}

/** Returns the exercise whose starting code the answer clearly resembles most, or the first. */
function findOrigin(subjects: readonly ExerciseSubject[], code: LabFileMap): ExerciseSubject {
  const candidates = subjects.map((subject) => {
    const { revision = Infinity, simulation = null } = subject.lab
    const start = Object.entries(getStart(subject))
    const files = Object.fromEntries(start.map(([name, text]) => [`services/${name}`, text]))
    return { subject, revision, simulation, files }
  })
  return findEditedRevision(candidates, code, candidates[0]).subject
}
