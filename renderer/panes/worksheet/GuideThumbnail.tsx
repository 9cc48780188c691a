import { gradeQuestion, listCorrectAttempts } from '../../../app/content/guide/grade-question.ts'
import { worksheets } from '../../../resources/guides/worksheets.ts'
import { useGuideSession } from './guide-session.ts'
import { ShapeDrawing } from './ShapeDrawing.tsx'
import './worksheet.css'

/** Draws a guide's typical figure, which shows its answer only if `isSolved` is set. */
export function GuideThumbnail({ guide, isSolved }: { guide: string; isSolved?: boolean }) {
  const session = useGuideSession(guide)
  if (session === null || typeof session === 'string') return null
  const { covers, figures } = worksheets[session.guide.id]!
  const cover = isSolved ? covers?.solved : covers?.open
  const question = session.guide.questions.find(({ id }) => id === cover)!
  const { draw, caption, height, listSwitches } = figures[question.id]!
  const grade = gradeQuestion(question, isSolved ? listCorrectAttempts(question) : [])
  const initial = listSwitches?.(grade).map((control) => control.initial) ?? []
  const shapes = draw({ question, grade, switches: initial, results: [] })
  const width = question.kind === 'estimate' ? 608 : 820
  return <ShapeDrawing shapes={shapes} width={width} height={height} label={caption} />
}
