/** What was typed and is not sent yet: sent at once when its window is left. */
import { useEffect, useRef } from 'react'

const savers = new Set<() => Promise<void>>()

/** Calls `save` whenever the window is left, until the returned function is called. */
export function savedOnLeaving(save: () => Promise<void>): () => void {
  savers.add(save)
  return () => savers.delete(save)
}

/** The same for a pane while it is drawn, and as it goes. */
export function useSavedOnLeaving(save: () => Promise<void>): void {
  const latest = useRef(save)
  latest.current = save
  useEffect(() => {
    const forget = savedOnLeaving(() => latest.current())
    return () => {
      forget()
      void latest.current()
    }
  }, [])
}

/** Resolves when all of it was sent, or refused: who refuses it tells the reader. */
export async function saveAll(): Promise<void> {
  await Promise.all([...savers].map((save) => save()))
}
