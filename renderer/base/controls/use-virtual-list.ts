import { type RefObject, useEffect, useRef, useState } from 'react'
import { useElementSize } from './use-element-size.ts'
import {
  computeFirstVisibleRow,
  computeScrollMetrics,
  getRowAtScrollTop,
  getScrollTopForRow,
} from './virtual-scroll.ts'

/** How long the scroll bar lags behind the list while the cursor moves. */
const scrollBarDelayMs = 80

/** The visible range of a virtual list. */
export interface VirtualListWindow {
  /** Attach this to the scroll container. */
  readonly ref: RefObject<HTMLDivElement | null>
  readonly onScroll: () => void
  readonly widthPx: number
  readonly heightPx: number
  /** The height of the scrollable content. */
  readonly spacerPx: number
  /**
   * The first rendered row. `offsetPx` of it is above the viewport, and `visibleCount` rows are
   * rendered.
   */
  readonly top: number
  readonly offsetPx: number
  readonly visibleCount: number
  /**
   * The number of rows that fit. An element's key is its row modulo `slots`, so elements are
   * reused.
   */
  readonly slots: number
  /**
   * Call this before a click moves the cursor. It focuses the list and prevents it from scrolling.
   */
  readonly hold: () => void
}

/**
 * Virtualizes a list of `count` rows, rendering at most `maxRows` visible ones. The list scrolls to
 * keep the cursor's row at a fixed position, but the user can scroll away from it.
 */
export function useVirtualList(
  count: number,
  rowPx: number,
  cursor: number,
  maxRows = Number.POSITIVE_INFINITY,
): VirtualListWindow {
  const { ref, widthPx, heightPx } = useElementSize<HTMLDivElement>()
  const [position, setPosition] = useState({ top: 0, offsetPx: 0 })
  const [followed, setFollowed] = useState({ cursor: -1, heightPx: 0 })
  /** The scroll position that follows the cursor, or -1 after the user scrolls. */
  const targetScrollTop = useRef(-1)
  /**
   * The last scroll position set by this hook. Its scroll event arrives a frame later, when the
   * list may have moved again.
   */
  const appliedScrollTop = useRef(-1)
  /** The cursor at the time that a row was clicked. */
  const cursorAtClick = useRef(-2)
  const fullRows = Math.max(1, Math.floor(heightPx / rowPx))
  const scroll = computeScrollMetrics(count, rowPx, heightPx)

  // The position is updated during rendering, because an effect would render twice per frame and
  // make seeking half as smooth.
  let { top, offsetPx } = position
  if (followed.cursor !== cursor || followed.heightPx !== heightPx) {
    const isVisible = cursor >= top && cursor < top + fullRows
    const keepsPosition = cursorAtClick.current === followed.cursor && isVisible
    setFollowed({ cursor, heightPx })
    if (!keepsPosition) {
      top = computeFirstVisibleRow(Math.max(0, cursor), fullRows, count)
      offsetPx = 0
      setPosition({ top, offsetPx })
      targetScrollTop.current = getScrollTopForRow(scroll, top, rowPx)
    }
  }
  top = Math.max(0, Math.min(top, count - 1))

  useDeferredScrollBar(ref, targetScrollTop, appliedScrollTop)

  const onScroll = () => {
    const scrollTop = ref.current?.scrollTop ?? 0
    if (Math.abs(scrollTop - appliedScrollTop.current) < 1) return
    targetScrollTop.current = -1
    appliedScrollTop.current = -1
    setPosition(getRowAtScrollTop(scroll, scrollTop, rowPx))
  }

  return {
    ref,
    onScroll,
    widthPx,
    heightPx,
    spacerPx: scroll.spacerPx,
    top,
    offsetPx,
    visibleCount: Math.max(0, Math.min(maxRows, fullRows + 2, count - top)),
    slots: Math.min(maxRows, fullRows + 2),
    hold: () => {
      cursorAtClick.current = cursor
      ref.current?.focus({ preventScroll: true })
    },
  }
}

/**
 * Updates the scroll bar after a delay, because setting `scrollTop` forces a synchronous layout.
 * The rows are sticky, so they display correctly at any scroll position.
 */
function useDeferredScrollBar(
  ref: RefObject<HTMLDivElement | null>,
  targetScrollTop: RefObject<number>,
  appliedScrollTop: RefObject<number>,
): void {
  const timer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined)
  useEffect(() => {
    if (targetScrollTop.current < 0) return
    timer.current ??= setTimeout(() => {
      timer.current = undefined
      if (!ref.current || targetScrollTop.current < 0) return
      ref.current.scrollTop = targetScrollTop.current
      appliedScrollTop.current = ref.current.scrollTop
    }, scrollBarDelayMs)
  })
  useEffect(
    () => () => {
      clearTimeout(timer.current)
      timer.current = undefined
    },
    [],
  )
}
