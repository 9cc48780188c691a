import { useEffect, useRef, useState } from 'react'
import { registerSaveOnPageLeave } from '../../../base/store/save-on-page-leave.ts'
import { SaveTimer } from '../../../base/store/save-timer.ts'
import { endGesture } from '../model/board-store.ts'

export type TextChange = (text: string, gesture: string) => void

const gesture = 'text'

let applyPending: (() => void) | null = null
registerSaveOnPageLeave(async () => applyPending?.())
/** Each change compiles the model, so keystrokes are combined. */
const saveTimer = new SaveTimer(() => applyPending?.())

/** Returns the properties of a text field. Everything typed in one visit is one step to undo. */
export function useTextDraft(value: string, onChange: TextChange) {
  const [draft, setDraft] = useState<string | null>(null)
  const apply = useRef(() => {})
  apply.current = () => {
    if (draft !== null && draft.trim() !== value) onChange(draft.trim(), gesture)
  }
  useEffect(() => {
    if (draft === null) return
    applyPending = () => apply.current()
    saveTimer.start()
    return () => {
      applyPending = null
    }
  }, [draft])
  return {
    value: draft ?? value,
    spellCheck: false,
    onChange: ({ target }: { target: { value: string } }) => setDraft(target.value),
    onBlur(): void {
      apply.current()
      setDraft(null)
      endGesture(gesture)
    },
  }
}
