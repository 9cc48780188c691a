/** Connects the weaknesses of the user's board to the follow-up questions and the debrief. */
import { advance } from '../../../app/progress/interview/interview-progress.ts'
import { chooseRisks, riskQuestions } from '../../../app/progress/interview/risk-questions.ts'
import { analyzeBoard } from '../whiteboard/model/design.ts'
import { listRisks, type Risk } from '../whiteboard/model/list-cautions.ts'
import { type InterviewMaterial, type InterviewProps, updateInterview } from './interview-store.ts'

/** Outages count even if the user stopped before the stage that tests them. */
export function listBoardRisks({ material, record: { board, reached } }: InterviewProps): Risk[] {
  const { kit } = material.boards
  return listRisks(analyzeBoard(kit, board, Math.max(1, reached.design)), kit.spec.stages.length)
}

/** Returns what the interviewer noticed on the board, if the question is about a risk. */
export function describeRisk(props: InterviewProps, question: string): string | undefined {
  const asked = riskQuestions.find(({ id }) => id === question)
  return asked && listBoardRisks(props).find(({ kind }) => kind === asked.kind)?.text
}

/** The chosen risks are stored, so that new rules cannot change the questions of an interview. */
export function leaveStage(material: InterviewMaterial, isLast: boolean): void {
  updateInterview((record) => ({
    ...advance(record, isLast),
    ...(isLast && { risks: chooseRisks(listBoardRisks({ material, record })) }),
  }))
}
