/** Adapts the questions of a challenge to the version, assumption, and board of one interview. */
import { parseEstimate } from '../../content/guide/parse-estimate.ts'
import { formatEstimate } from '../../content/guide/units.ts'
import type { InterviewRecord } from '../../contract/interviews.ts'
import type { Assumption, Interview, InterviewQuestion } from './parse-interview.ts'
import { coversRisk, riskQuestions } from './risk-questions.ts'

export interface AskedQuestion extends InterviewQuestion {
  /** The value that the learner chose for the question's assumption. */
  readonly assumed?: number
}

export const getAssumptionKey = (question: string): string => `${question}/assumption`

export const formatAssumed = ({ unit }: Assumption, value: number): string =>
  `${formatEstimate(value)} ${unit}`.trim()

export function selectQuestions(interview: Interview, record: InterviewRecord) {
  const { version = 1, risks = [], answers } = record
  const isAsked = (key: string): boolean => {
    const { since = 1, until = version } = interview.versions.get(key) ?? {}
    return since <= version && version <= until
  }
  const select = (questions: readonly InterviewQuestion[]): AskedQuestion[] =>
    questions
      .filter(({ id }) => isAsked(id))
      .map((question) => applyAssumption(question, answers[getAssumptionKey(question.id)]?.[0]))
  const items = interview.clarify.items.filter(({ id }) => isAsked(`clarify/${id}`))
  const aboutBoard = risks
    .filter((risk) => !interview.discuss.some((question) => coversRisk(question, risk)))
    .flatMap((risk) => riskQuestions.filter(({ kind }) => kind === risk))
  return {
    clarify: { ...interview.clarify, items },
    estimate: select(interview.estimate),
    model: select(interview.model),
    discuss: select([...aboutBoard, ...interview.discuss]),
  }
}

/** The answer is proportional to the assumed value. */
function applyAssumption(question: InterviewQuestion, input = ''): AskedQuestion {
  const { assumption, graded } = question
  if (assumption === undefined || graded?.kind !== 'estimate') return question
  const answer = graded.items.find(({ isCorrect }) => isCorrect)!
  const assumed = parseEstimate(input, assumption.unit)
  const example = parseEstimate(answer.feedback, graded.unit, graded.per)
  if (!assumed.ok || !example.ok) return question
  const value = (example.value * assumed.value) / assumption.typical
  const text = `${formatEstimate(value)} ${graded.unit}`
  const feedback = assumption.calculation.replace(
    '{assumed}',
    formatAssumed(assumption, assumed.value),
  )
  const items = [{ ...answer, text, feedback }]
  return { ...question, assumed: assumed.value, graded: { ...graded, value, items } }
}
