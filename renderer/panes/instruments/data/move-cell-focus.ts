import type { KeyboardEvent } from 'react'

/** A table is one tab stop, and the arrow keys move between the buttons in its cells. */
export function moveCellFocus(event: KeyboardEvent<HTMLElement>, columnCount: number): void {
  const steps: Readonly<Record<string, number>> = {
    ArrowLeft: -1,
    ArrowRight: 1,
    ArrowUp: -columnCount,
    ArrowDown: columnCount,
  }
  const step = steps[event.key]
  if (step === undefined) return
  event.preventDefault()
  const buttons = [...event.currentTarget.querySelectorAll('button')]
  buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus()
}
