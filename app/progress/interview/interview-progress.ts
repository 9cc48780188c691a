/** The phases of an interview, and the changes that move its record through them. */
import type { DesignResult } from '../../contract/challenges.ts'
import type { InterviewPhase, InterviewRecord } from '../../contract/interviews.ts'
import { listViolations } from '../../design/diagnosis/list-violations.ts'
import type { Board } from '../../design/whiteboard/board-types.ts'

export type PhaseNumbers = InterviewRecord['elapsedMs']

/** An interview keeps the phases and questions of the version with which it started. */
export const interviewVersion = 2
export const totalMinutes = 45
export const zeroByPhase: PhaseNumbers = { clarify: 0, estimate: 0, design: 0, discuss: 0 }

const phases: readonly InterviewPhase[] = ['clarify', 'estimate', 'model', 'design', 'discuss']

export function getAgenda(version = 1): { phase: InterviewPhase; minutes: number }[] {
  const plan: PhaseNumbers =
    version === 1
      ? { clarify: 4, estimate: 5, design: 28, discuss: 8 }
      : { clarify: 3, estimate: 5, model: 5, design: 22, discuss: 10 }
  return phases.flatMap((phase) => (plan[phase] ? { phase, minutes: plan[phase] } : []))
}

export const sumPhases = (values: PhaseNumbers): number =>
  phases.reduce((sum, phase) => sum + (values[phase] ?? 0), 0)

export const createRecord = (board: Board, at: string, isTimed: boolean): InterviewRecord => ({
  challenge: board.challenge,
  startedAt: at,
  at,
  version: interviewVersion,
  isTimed,
  isFinished: false,
  phase: 'clarify',
  reached: { ...zeroByPhase, clarify: 1 },
  elapsedMs: zeroByPhase,
  answers: {},
  board,
  hints: [],
  copied: [],
  submissions: [],
  result: null,
})

export const finish = (record: InterviewRecord): InterviewRecord => ({
  ...record,
  isFinished: true,
  result: null,
})

/** Moves to the next question or stage or, after the last step of a phase, to the next phase. */
export function advance(record: InterviewRecord, isLastStep: boolean): InterviewRecord {
  const order = getAgenda(record.version).map(({ phase }) => phase)
  const phase = isLastStep ? order[order.indexOf(record.phase) + 1] : record.phase
  if (phase === undefined) return finish(record)
  const reached = { ...record.reached, [phase]: (record.reached[phase] ?? 0) + 1 }
  return { ...record, phase, reached, result: null }
}

export function addSubmission(record: InterviewRecord, judged: DesignResult): InterviewRecord {
  const { files: _, ...result } = judged
  const { stage, passed, complete, bill, measurements, error } = result
  const submission = {
    stage,
    passed,
    complete,
    bill,
    failed: listViolations(result),
    ...(error && { error: error.message }),
    ...(measurements && { latency: { p99Ms: measurements.p99Ms, limitMs: measurements.limitMs } }),
  }
  return { ...record, result, submissions: [...record.submissions, submission] }
}
