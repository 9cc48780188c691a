import { type RefObject, useLayoutEffect, useRef, useState } from 'react'

/** Tracks an element's inner size in pixels. Both dimensions are 0 until it is measured. */
export function useElementSize<Element extends HTMLElement>(): {
  ref: RefObject<Element | null>
  widthPx: number
  heightPx: number
} {
  const ref = useRef<Element>(null)
  const [size, setSize] = useState({ widthPx: 0, heightPx: 0 })
  useLayoutEffect(() => {
    const element = ref.current
    if (!element) return
    const measure = () => {
      const { clientWidth: widthPx, clientHeight: heightPx } = element
      setSize((last) =>
        last.widthPx === widthPx && last.heightPx === heightPx ? last : { widthPx, heightPx },
      )
    }
    measure()
    const observer = new ResizeObserver(measure)
    observer.observe(element)
    return () => observer.disconnect()
  }, [])
  return { ref, ...size }
}
