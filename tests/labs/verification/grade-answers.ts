/** Grades the answers that a lab's exercises declare, with the grader of a learner's answer. */
import { listStoryGaps } from '../../../app/analysis/story/list-story-gaps.ts'
import { collectExercises } from '../../../app/content/verify/exercises/exercise-answers.ts'
import type { VerificationExecutor } from '../../../app/content/verify/verification-part.ts'
import type { ExerciseVerdict, GradingScope } from '../../../app/model/protocol/exercise-types.ts'
import { isExerciseTargetReached } from '../../../app/simulation/judging/exercise/metric-targets.ts'
import { isThoroughTestRun } from '../../support/test-scope.ts'
import type { LabSession } from './lab-session.ts'

/** An answer that fails its first run needs no shortcut. */
function formatRejection({ failed, trials = [], runs }: ExerciseVerdict): string {
  const trial = trials.find(({ state }) => state === 'failed')
  return failed && trial && runs > 1 ? `${failed.scenario} ${failed.seed} ${trial.name}` : ''
}

function parseRejection(rejection = ''): GradingScope | undefined {
  const [, scenario, seed, trial] = /^(\S+) (\d+) (.+)$/.exec(rejection) ?? []
  return scenario && trial ? { scenario, seed: Number(seed), trial } : undefined
}

/**
 * Grades the solutions, the starting code, and the wrong answers of one exercise. `known` has
 * the trial that rejects the starting code and each wrong answer, as the lab's record stores it.
 */
export async function gradeAnswers(
  session: LabSession,
  exercise: string,
  known: readonly string[] = [],
): Promise<{ rejections: string[]; problems: string[] }> {
  const { exercises } = collectExercises({ ...session.verificationOptions, exercise })
  const { spec, solutions } = exercises[0]!
  const problems: string[] = []
  let rejections: string[] = []
  const getScope = (index: number): GradingScope | undefined => {
    // The reference solution is graded exactly as a learner's answer is.
    if (isThoroughTestRun || index === 0) return undefined
    if (index < solutions.length) return 'declared-trials'
    return parseRejection(known[index - solutions.length])
  }
  const wrapExecutor = (executor: VerificationExecutor): VerificationExecutor => ({
    ...executor,
    // The requests are the solutions, the starting code, and the wrong answers, in that order.
    async grade(requests) {
      // The test of an incident's trigger brings its own lab and scope.
      if (requests[0]?.lab) return executor.grade(requests)
      const results = await executor.grade(
        requests.map((request, index) => {
          const scope = getScope(index)
          return { ...request, ...(scope && { scope }), explain: index === solutions.length }
        }),
      )
      if (results.error !== null) return results
      const verdicts = results.verdicts.slice(solutions.length) as ExerciseVerdict[]
      rejections = verdicts.map((verdict, index) => known[index] || formatRejection(verdict))
      const { failed, context, measured } = verdicts[0]!
      const gaps = context?.story ? listStoryGaps(context.story) : ['Its failure has no story.']
      if (failed) problems.push(...gaps.map((gap) => `The starting code of ${exercise}: ${gap}`))
      const reached = measured.filter(isExerciseTargetReached)
      if (reached.length > 0 && reached.length === spec.targets?.length)
        problems.push(`The starting code of ${exercise} reaches every target.`)
      return results
    },
  })
  // A requirement can name a default trial, which an alternative runs only in a thorough test.
  const ignored = isThoroughTestRun ? [] : ['untested-requirement']
  problems.unshift(
    ...(await session.verify({ only: 'solutions', exercise, wrapExecutor }, ignored)),
  )
  // An outdated record can only cost time, because a problem is confirmed without it.
  if (problems.length > 0 && known.length > 0) return gradeAnswers(session, exercise)
  return { rejections, problems }
}
