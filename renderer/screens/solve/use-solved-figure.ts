import { useEffect, useState } from 'react'
import { editorPositionStore } from '../../base/store/editor-position.ts'
import { labStore } from '../../base/store/lab.ts'
import { useStore } from '../../create-store.ts'
import type { GradingAttempt } from './grading-store.ts'

/**
 * The figure replaces the editor when an answer passes, unless the learner has continued to type.
 * Any move toward the code brings the editor back.
 */
export function useSolvedFigure(
  attempt: GradingAttempt | null,
): [isShown: boolean, toggle: () => void] {
  const [shown, setShown] = useState<GradingAttempt | null>(null)
  const code = useStore(labStore, ({ edits }) => JSON.stringify(edits))
  const file = useStore(labStore, (state) => state.file)
  const revealRequest = useStore(editorPositionStore, (state) => state.revealRequest)
  useEffect(() => setShown(null), [code, file, revealRequest])
  useEffect(() => {
    if (attempt?.verdict?.solved && code === JSON.stringify(attempt.code)) setShown(attempt)
  }, [attempt])
  const isShown = attempt !== null && attempt === shown
  return [isShown, () => setShown(isShown ? null : attempt)]
}
