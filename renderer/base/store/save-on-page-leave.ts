/** Sends unsaved input immediately when the user leaves the page. */
import { useEffect, useRef } from 'react'

const savers = new Set<() => Promise<void>>()
const savesInFlight = new Set<Promise<unknown>>()

/** Makes {@link flushPendingSaves} also wait for a save that has already been sent. */
export function delayPageLeave(save: Promise<unknown>): void {
  const forget = () => savesInFlight.delete(save)
  savesInFlight.add(save)
  save.then(forget, forget)
}

/**
 * Registers `save` to run when the user leaves the page. Returns a function that unregisters it.
 */
export function registerSaveOnPageLeave(save: () => Promise<void>): () => void {
  savers.add(save)
  return () => savers.delete(save)
}

/** Registers `save` while a component is mounted, and also calls it on unmount. */
export function useSaveOnPageLeave(save: () => Promise<void>): void {
  const latest = useRef(save)
  latest.current = save
  useEffect(() => {
    const unregister = registerSaveOnPageLeave(() => latest.current())
    return () => {
      unregister()
      void latest.current()
    }
  }, [])
}

/** Resolves when every save has succeeded or failed. Each saver reports its own errors. */
export async function flushPendingSaves(): Promise<void> {
  await Promise.all([...savers].map((save) => save()))
  await Promise.allSettled([...savesInFlight])
}
