/** Grades the answers that a lab's exercises declare, in the same way as a learner's answer. */
import { isExerciseTargetReached } from '../../../app/exercise/metric-targets.ts'
import type { ExerciseVerdict } from '../../../app/protocol/exercise-types.ts'
import { collectExercises } from '../../../app/verify/exercises/exercise-answers.ts'
import type { VerificationExecutor } from '../../../app/verify/verification-part.ts'
import type { LabSession } from './lab-session.ts'

const hasTargets = ({ measured }: ExerciseVerdict) => measured.length > 0

/**
 * Requires that the reference solution of each exercise passes every trial and reaches its targets,
 * and that the starting code does neither. `only` restricts this to one exercise.
 */
export async function checkExercises(session: LabSession, only?: string): Promise<string[]> {
  const problems: string[] = []
  // The verification grades only these two answers, but it still inspects all others.
  const wrapExecutor = (executor: VerificationExecutor): VerificationExecutor => ({
    ...executor,
    async grade(requests) {
      const context = { ...session.verificationOptions, ...executor, exercise: only }
      const graded = new Map<string, ExerciseVerdict>()
      for (const { spec, solutions, start } of collectExercises(context).exercises) {
        const pair = [solutions[0]!, start].map(({ code }) => ({ exercise: spec.id, code }))
        const { verdicts, error } = await executor.grade(pair)
        if (error !== null) return { verdicts: [], error }
        pair.forEach(
          ({ code }, i) => void graded.set(JSON.stringify([spec.id, code]), verdicts[i]!),
        )
        const [solved, unsolved] = verdicts as [ExerciseVerdict, ExerciseVerdict]
        const reached = unsolved.measured.filter(isExerciseTargetReached)
        if (hasTargets(solved) && reached.length === solved.measured.length)
          problems.push(`The starting code of ${spec.id} reaches every target.`)
      }
      if (only === undefined && ![...graded.values()].some(hasTargets))
        problems.push('No exercise has measurable targets.')
      const verdicts = requests.map(({ exercise, code }) =>
        graded.get(JSON.stringify([exercise, code])),
      )
      if (verdicts.filter(Boolean).length < graded.size) throw new Error('A verdict was not used.')
      return { verdicts, error: null }
    },
  })
  const findings = await session.verify({ only: 'solutions', exercise: only, wrapExecutor })
  return [...findings, ...problems]
}
