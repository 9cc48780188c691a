/** Verifies that each exercise accepts its solutions and rejects its other answers. */
import { folderPatchNameRule, listUnusedPatches } from '../../exercise/exercise-folder.ts'
import { isExerciseTargetReached } from '../../exercise/metric-targets.ts'
import type { ExerciseVerdict } from '../../protocol/exercise-types.ts'
import type { SourceAnalyzer } from '../../protocol/mutation-types.ts'
import type { LabFiles } from '../../protocol/run-types.ts'
import { sampleEvenlyFromGroups } from '../../sweep/sampling.ts'
import { pluralize } from '../../trace/text/format-value.ts'
import { toStandardWording } from '../../trace/text/standard-wording.ts'
import { createSkippedResult, type Finding, type VerificationPart } from '../verification-part.ts'
import {
  type Answer,
  capitalize,
  collectExercises,
  createExerciseFinding,
  describeRejection,
  type VerifiedExercise,
} from './exercise-answers.ts'

/** A finding's code and message. */
type Problem = readonly [code: string, message: string]

interface Attempt {
  readonly exercise: string
  readonly code: Answer['code']
  readonly isSolution: boolean
  findProblems(verdict: ExerciseVerdict): Problem[]
}

export const solutionsPart: VerificationPart = {
  id: 'solutions',
  title: 'Solutions',
  async verify(context) {
    const { lab, description, sample, analyzer } = context
    if (description.exercises.length === 0) return createSkippedResult('The lab has no exercises.')
    const { exercises, findings } = collectExercises(context)
    const report = (exercise: string, problems: readonly Problem[]): Finding[] =>
      problems.map(([code, message]) => createExerciseFinding(exercise, code, message))
    for (const exercise of exercises) {
      const problems = findDefinitionProblems(exercise, analyzer)
      findings.push(...report(exercise.spec.id, [...problems, ...findUnusedPatches(lab, exercise)]))
    }

    const planned = exercises.map(planAttempts)
    const attempts = (
      sample === null ? planned : sampleEvenlyFromGroups(planned, sample.size, sample.seed)
    ).flat()
    const { verdicts, error } = await context.grade(
      // A wrong answer might fail only on a later seed, so the budget applies only to solutions.
      attempts.map(({ exercise, code, isSolution }) => {
        return { exercise, code, enoughEvents: isSolution ? sample?.eventBudget : undefined }
      }),
    )
    let gradedCount = 0
    for (const [index, { exercise, findProblems }] of attempts.entries()) {
      const verdict = verdicts[index]
      if (verdict === undefined) continue
      gradedCount++
      findings.push(...report(exercise, findProblems(verdict)))
    }
    const omitted = planned.flat().length - gradedCount
    const runCount = verdicts.reduce((sum, verdict) => sum + (verdict?.runs ?? 0), 0)
    const graded = `${pluralize(gradedCount, 'answer')} to ${pluralize(exercises.length, 'exercise')}`
    return {
      findings,
      warnings: [],
      skipped: false,
      error,
      tried: [`Grading ${graded} took ${pluralize(runCount, 'run')}.`],
      notTried: [
        ...(omitted > 0 ? [`Grading omitted ${pluralize(omitted, 'answer')}.`] : []),
        'Only a reviewer can tell whether a task states every requirement that is graded.',
      ],
    }
  },
}

function findDefinitionProblems(exercise: VerifiedExercise, analyzer: SourceAnalyzer): Problem[] {
  const { spec, definition, solutions, wrong, startingFiles } = exercise
  const missing = [
    spec.editable === undefined && 'It does not list the files to change in editable.',
    spec.hint === '' && 'It has no hint.',
    definition.answer === '' && 'It has no model answer in answer.',
    definition.edits.length === 0 && 'It has no reference solution in solution.patch.',
    solutions.length < 2 &&
      'It needs a second, differently built solution in an alternative-*.patch file.',
    wrong.length < 2 && `It needs two wrong answers in wrong.patch, but has ${wrong.length}.`,
  ].flatMap((message): Problem[] => (message ? [['incomplete-exercise', message]] : []))

  const files = [...new Set(solutions.flatMap(({ changedFiles }) => changedFiles))]
  const structures = solutions.map(({ code }) =>
    files.map((file) => analyzer.describeStructure(file, code[file] ?? startingFiles[file] ?? '')),
  )
  const similar = solutions.flatMap(({ name }, index): Problem[] => {
    const first = structures.findIndex((other) => String(other) === String(structures[index]))
    if (first === index) return []
    const message =
      `${capitalize(name)} differs from ${solutions[first]!.name} only in names, numbers, or ` +
      'comments. Use another design.'
    return [['similar-solutions', message]]
  })
  return [...missing, ...similar]
}

/** A misspelled name would otherwise drop an answer without notice. */
function findUnusedPatches(lab: LabFiles, { spec, definition }: VerifiedExercise): Problem[] {
  if (!definition.readsFolder) return []
  return listUnusedPatches(lab.files, spec.id).map((file) => [
    'unused-patch',
    `${file} is not used. ${folderPatchNameRule} Rename or delete the file.`,
  ])
}

function planAttempts({ spec, start, solutions, wrong }: VerifiedExercise): Attempt[] {
  const plan = (answer: Answer, findProblems: Attempt['findProblems']): Attempt => {
    const isSolution = solutions.includes(answer)
    return { exercise: spec.id, code: answer.code, isSolution, findProblems }
  }
  return [
    ...solutions.map((answer, index) =>
      plan(answer, (verdict) => findSolutionProblems(answer, verdict, index === 0)),
    ),
    plan(start, (verdict) => findRejectionProblems(start, verdict, '')),
    ...wrong.map((answer) =>
      plan(answer, (verdict) => findRejectionProblems(answer, verdict, answer.told)),
    ),
  ]
}

function findSolutionProblems(
  { name }: Answer,
  verdict: ExerciseVerdict,
  isReference: boolean,
): Problem[] {
  const subject = capitalize(name)
  if (!verdict.solved)
    return [['solution-rejected', `${subject} is rejected. ${describeRejection(verdict)}`]]
  const missed = isReference ? verdict.measured.filter((one) => !isExerciseTargetReached(one)) : []
  return missed.map(({ title, value, unit }) => {
    const measured = `${value} ${unit}`.trim()
    return ['target-missed', `${subject} misses the target "${title}" with ${measured}.`]
  })
}

function findRejectionProblems(
  { name }: Answer,
  verdict: ExerciseVerdict,
  told: string,
): Problem[] {
  const subject = capitalize(name)
  if (verdict.solved)
    return [['answer-accepted', `${subject} is accepted. Add a trial or tighten the check.`]]
  if (verdict.failed === null)
    return [['answer-invalid', `${subject} cannot be graded. ${describeRejection(verdict)}`]]
  // An author can copy the expected text from a report, which shows it in standard wording.
  const { because } = verdict.failed
  if (because.includes(told) || toStandardWording(because).includes(told)) return []
  const message = `${subject} is rejected, but the message does not contain "${told}".`
  return [['unexpected-rejection', `${message} ${describeRejection(verdict)}`]]
}
