/** Finds an exercise, and divides its description into the parts that a learner sees. */
import { slugify } from '../../../model/lab/slugify.ts'
import type {
  DescribedRequirement,
  ExerciseDescription,
} from '../../../model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../model/protocol/lab-description.ts'

/** Finds an exercise by its ID or its alias. */
export function findExercise<Found extends Pick<ExerciseDescription, 'id' | 'alias'>>(
  exercises: readonly Found[],
  name: string | null | undefined,
): Found | undefined {
  if (name === null || name === undefined) return undefined
  return exercises.find(({ id }) => id === name) ?? exercises.find(({ alias }) => alias === name)
}

export interface TaskRequirement extends DescribedRequirement {
  /** Identifies a text that Orrery supplies, so that the UI can translate it. */
  readonly standardText?: keyof typeof standardTexts
}

export interface ExerciseTask {
  /** Markdown. */
  readonly goal: string
  readonly checklist: readonly TaskRequirement[]
  readonly constraints: readonly TaskRequirement[]
  /** The closing question, or an empty string. */
  readonly question: string
}

const standardTexts = {
  otherConditions: 'This also holds in other scenarios and under further faults.',
  labChecks: 'The lab’s other requirements still hold.',
}

export function getExerciseTask(
  exercise: ExerciseDescription,
  lab: Pick<LabDescription, 'checks'>,
): ExerciseTask {
  const { task, question, constraints = [] } = exercise
  const checklist = exercise.checklist ?? deriveChecklist(exercise, exercise.system ?? lab)
  const texts = question === undefined ? splitClosingQuestion(task) : { goal: task, question }
  return { ...texts, checklist, constraints }
}

/** A sentence starts after a line break, or with a capital letter or code after a period. */
const closingQuestion = /(?:\n\s*|(?<=\.[)"”]?) +(?=[A-Z`]))((?:(?!\.[)"”]? +[A-Z`])[^\n])+\?)$/

function splitClosingQuestion(task: string): { goal: string; question: string } {
  const match = closingQuestion.exec(task.trim())
  // The last item of a list is a requirement, even if it is phrased as a question.
  if (match === null || /^[-*] /.test(match[1]!)) return { goal: task, question: '' }
  return { goal: task.trim().slice(0, match.index), question: match[1]! }
}

/** Turns the name of a check into a sentence. A name that starts with an identifier keeps it. */
export function toSentence(name: string): string {
  const text = capitalize(name)
  return /[.?!]$/.test(text) ? text : `${text}.`
}

/** Leaves an identifier such as `order-17` or `getPrice` as it is. */
export const capitalize = (text: string): string =>
  text.replace(/^[a-z](?=[a-z-]*[ ,])/, (letter) => letter.toUpperCase())

function deriveChecklist(
  { check, level }: ExerciseDescription,
  lab: Pick<LabDescription, 'checks'>,
): TaskRequirement[] {
  if (check === undefined) return []
  const own = { text: toSentence(check.name), checks: [check.id] }
  if (level === 'warm-up') return [own]
  const standard = (standardText: keyof typeof standardTexts, checks: readonly string[]) =>
    checks.length === 0 ? [] : [{ text: standardTexts[standardText], standardText, checks }]
  const others = lab.checks.flatMap(({ id, kind }) => (kind === 'sometimes' ? [] : (id ?? [])))
  return [
    { ...own, trials: ['main'] },
    ...standard('otherConditions', own.checks),
    ...standard('labChecks', others),
  ]
}

/** Returns the text of the lesson's heading whose address is `section`, if there is one. */
export function findSectionTitle(lesson: string, section: string): string | undefined {
  const headings = [...lesson.matchAll(/^#{2,} +(.*\S)/gm)].map(([, heading]) => heading!)
  return headings.find((heading) => slugify(heading) === section)
}
