/**
 * Grades source files that may have been written for an earlier revision of an exercise. A failed
 * check alone never selects that revision, because the check may have been corrected since.
 */
import { omitRewordedCopies } from '../../../app/content/revisions/match-base-files.ts'
import {
  type CodeCandidate,
  chooseRevisionByCode,
  type RecordedChange,
} from '../../../app/content/revisions/match-code.ts'
import { isSameCode } from '../../../app/content/revisions/normalize-code.ts'
import type { LabFileMap } from '../../../app/model/lab/lab-files.ts'
import type { ExerciseVerdict } from '../../../app/model/protocol/exercise-types.ts'
import { findReadOnlyViolation } from '../../../app/simulation/judging/exercise/exercise-files.ts'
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
  const changes: RecordedChange[] = readExerciseChanges(context.folder).filter(
    (change) => change.lab === lab.id && change.exercise === exercise.id,
  )
  const { code } = graded
  const earlier = await listEarlierExercises(context, current)
  const outdated = listOutdatedCopies(current, earlier, code)
  if (outdated.length > 0) {
    const notice = `These read-only files are from an earlier revision, so their current versions were used: ${outdated.join(', ')}.`
    graded = { ...(await grade(current, omitFiles(code, outdated))), notice }
    if (isFinal(graded)) return graded
  }
  const omitOutdated = (subject: ExerciseSubject, files: LabFileMap) =>
    omitFiles(files, listOutdatedCopies(subject, earlier, files))
  const candidates = [current, ...earlier]
    .map((subject) => toCandidate(subject, omitOutdated(subject, code)))
    .filter(({ subject, code }) => subject === current || !changesReadOnlyFile(subject, code))
  if (candidates.length === 1) return graded
  if (isIncompatible(graded)) {
    const reason = 'the files that an answer can edit or import are different'
    changes.unshift({ afterRevision: candidates[1]!.revision, reason })
  }
  const { chosen, reason } = chooseRevisionByCode(candidates, code, changes)
  const { subject, revision } = chosen
  if (subject === current) return graded
  const regraded = await grade(subject, omitOutdated(subject, source.read(subject)))
  if (isIncompatible(regraded)) return graded
  const notice =
    `The answer was graded with revision ${revision} of ${lab.id}, the newest one that it fits. ` +
    `It does not fit the later exercise because ${reason}. To use the current exercise, add --revision current.`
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

const omitFiles = (code: LabFileMap, names: readonly string[]): LabFileMap =>
  Object.fromEntries(Object.entries(code).filter(([file]) => !names.includes(file)))

function toCandidate(
  subject: ExerciseSubject,
  code: LabFileMap,
): CodeCandidate & { readonly subject: ExerciseSubject } {
  const { revision = Infinity, simulation = null } = subject.lab
  const base = getStart(subject)
  const files = Object.fromEntries(
    Object.entries(base).map(([name, text]) => [`services/${name}`, text]),
  )
  const definition = subject.lab.files['lab.ts'] ?? ''
  return { subject, revision, simulation, files, code, base, definition }
}
