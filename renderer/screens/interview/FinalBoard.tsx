import { useMemo } from 'react'
import { t } from '../../base/i18n/translate.ts'
import { analyzeBoard } from '../whiteboard/model/design.ts'
import { Overview } from '../whiteboard/overview/Overview.tsx'
import type { InterviewProps } from './interview-store.ts'

/** Draws the board as the user left it. */
export function FinalBoard({
  material,
  record: { board, reached, copied },
  label,
}: InterviewProps & { label?: string }) {
  const { kit } = material.boards
  // Typing an answer must not lay out the drawing again.
  const drawing = useMemo(() => {
    const design = analyzeBoard(kit, board, Math.max(1, reached.design))
    return <Overview scene={{ design, readings: null, lit: new Set() }} />
  }, [kit, board, reached.design])
  const stage = copied.at(-1)
  return (
    <section className="board" aria-label={label ?? t('interview.finalBoard')}>
      {stage && <p className="board-first-steps">{t('interview.copiedBoard', { stage })}</p>}
      {drawing}
    </section>
  )
}
