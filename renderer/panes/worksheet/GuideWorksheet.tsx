import { useState } from 'react'
import { findSectionQuestion } from '../../../app/content/guide/parse-guide.ts'
import type { Question } from '../../../app/content/guide/question-types.ts'
import { worksheets } from '../../../resources/guides/worksheets.ts'
import { useGuideSession } from './guide-session.ts'
import { WorksheetPane } from './WorksheetPane.tsx'

interface GuideWorksheetProps {
  readonly guide: string
  readonly section?: string | undefined
  readonly question?: string | undefined
  /** Shows only `question`, without its earlier answer. */
  readonly asksAgain?: boolean
  /** Replaces the step to the guide's next question. */
  readonly onContinue?: () => void
}

/** Shows a guide's worksheet on another page. It shares its answers with the guide. */
export function GuideWorksheet(props: GuideWorksheetProps) {
  return <LoadedWorksheet key={[props.guide, props.section, props.question].join()} {...props} />
}

function LoadedWorksheet({ guide, section, question, asksAgain, onContinue }: GuideWorksheetProps) {
  const session = useGuideSession(guide, asksAgain ? question : undefined)
  const [chosen, setChosen] = useState<Question | null>(null)
  if (session === null) return null
  if (typeof session === 'string') return <p role="alert">{session}</p>
  const { questions } = session.guide
  const current =
    questions.find(({ id }) => id === (chosen?.id ?? question)) ??
    findSectionQuestion(session.guide, section)
  const next = questions[questions.indexOf(current) + 1]
  return (
    <WorksheetPane
      key={current.id}
      session={session}
      worksheet={worksheets[guide]!}
      question={current}
      showsPrompt
      focusRequest={chosen || asksAgain ? 1 : 0}
      onSelect={asksAgain ? undefined : setChosen}
      onContinue={onContinue ?? (next && (() => setChosen(next)))}
    />
  )
}
