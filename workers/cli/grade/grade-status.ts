/** Decides whether a verdict says anything about the student's work. */

import { findFirstViolation } from '../../../app/design/challenge/format-requirement.ts'
import type { DesignVerdict } from '../../../app/design/challenge/verdict-types.ts'
import { type ExerciseVerdict, isInconclusive } from '../../../app/model/protocol/exercise-types.ts'
import type { RunProblem } from '../../../app/model/protocol/run-types.ts'
import { formatProblemLine } from '../output/run-report.ts'

export const statusLabels = { passed: 'passed', failed: 'failed', ungraded: 'could not be graded' }

export interface GradeStatus {
  readonly status: keyof typeof statusLabels
  /** Empty if the answer passed. */
  readonly reason: string
}

/** These problems come from the computer or from the teacher's Ctrl-C. */
const isExternal = ({ code }: RunProblem): boolean => ['died', 'stopped', 'database'].includes(code)

export function getExerciseStatus(verdict: ExerciseVerdict): GradeStatus {
  const { solved, failed, error } = verdict
  const problem = error ?? failed?.problem
  if (problem && (isExternal(problem) || error?.code === 'lab' || isInconclusive(verdict)))
    return { status: 'ungraded', reason: formatProblemLine(problem) }
  if (error) return { status: 'failed', reason: formatProblemLine(error) }
  if (!solved) return { status: 'failed', reason: failed?.because ?? '' }
  return { status: 'passed', reason: '' }
}

export function getDesignStatus({ passed, error, requirements }: DesignVerdict): GradeStatus {
  if (error)
    return { status: isExternal(error) ? 'ungraded' : 'failed', reason: formatProblemLine(error) }
  if (!passed) {
    const first = findFirstViolation(requirements) ?? requirements[0]!
    return { status: 'failed', reason: `This requirement is not met: ${first.name}` }
  }
  const skipped = requirements.find(({ status }) => status === 'not-evaluated')
  return { status: skipped ? 'ungraded' : 'passed', reason: skipped?.reason ?? '' }
}
