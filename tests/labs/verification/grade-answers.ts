/** Grades the answers that a lab's exercises declare, in the same way as a learner's answer. */
import { isExerciseTargetReached } from '../../../app/exercise/metric-targets.ts'
import type { ExerciseVerdict } from '../../../app/protocol/exercise-types.ts'
import { collectExercises } from '../../../app/verify/exercises/exercise-answers.ts'
import type { VerificationExecutor } from '../../../app/verify/verification-part.ts'
import type { AnswerResult } from './lab-records.mjs'
import type { LabSession } from './lab-session.ts'

function summarizeVerdict(name: string, { solved, failed, races }: ExerciseVerdict): AnswerResult {
  return {
    answer: name.replace(/^the /, '').replace(/ "(.*)"$/, ': $1'),
    verdict: solved ? 'passed' : 'failed',
    check: failed?.checkId ?? failed?.check ?? null,
    races: races === undefined ? 'not-needed' : (races.untested?.reason ?? 'tested'),
  }
}

/** Grades the solutions, the starting code, and the wrong answers of one exercise. */
export async function gradeAnswers(
  session: LabSession,
  exercise: string,
): Promise<{ answers: AnswerResult[]; problems: string[] }> {
  const answers: AnswerResult[] = []
  const problems: string[] = []
  const wrapExecutor = (executor: VerificationExecutor): VerificationExecutor => ({
    ...executor,
    async grade(requests) {
      const results = await executor.grade(requests)
      if (results.error !== null) return results
      const codes = requests.map(({ code }) => JSON.stringify(code))
      const findVerdict = (code: object) => results.verdicts[codes.indexOf(JSON.stringify(code))]!
      const context = { ...session.verificationOptions, ...executor, exercise }
      for (const { spec, solutions, start, wrong } of collectExercises(context).exercises) {
        for (const { name, code } of [...solutions, start, ...wrong])
          answers.push(summarizeVerdict(name, findVerdict(code)))
        const reached = findVerdict(start.code).measured.filter(isExerciseTargetReached)
        if (reached.length > 0 && reached.length === spec.targets?.length)
          problems.push(`The starting code of ${exercise} reaches every target.`)
      }
      return results
    },
  })
  const findings = await session.verify({ only: 'solutions', exercise, wrapExecutor })
  return { answers, problems: [...findings, ...problems] }
}
