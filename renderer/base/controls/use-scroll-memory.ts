import { type RefObject, useLayoutEffect, useRef } from 'react'

const offsets = new Map<string, number>()

/** Returns the ref of an element that keeps its scroll position while other screens are open. */
export function useScrollMemory(key: string): RefObject<HTMLDivElement | null> {
  const ref = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const element = ref.current!
    element.scrollTo(0, offsets.get(key) ?? 0)
    // A scroll event arrives with the next frame, when the element can already be gone.
    return () => void offsets.set(key, element.scrollTop)
  }, [key])
  return ref
}
