/** Maps a list of any length onto a scroll container, whose height browsers limit. */

/** A height that every browser renders correctly. Firefox's limit is about 17 million pixels. */
const maxHeightPx = 8_000_000

export interface VirtualScrollMetrics {
  /** The height of the scrollable content. */
  readonly spacerPx: number
  /**
   * Pixels of list per pixel scrolled. The ratio is 1 unless the list exceeds the maximum height.
   */
  readonly ratio: number
}

export function computeScrollMetrics(
  count: number,
  rowPx: number,
  viewPx: number,
): VirtualScrollMetrics {
  const totalPx = count * rowPx
  if (totalPx <= maxHeightPx) return { spacerPx: Math.max(totalPx, viewPx), ratio: 1 }
  return { spacerPx: maxHeightPx, ratio: (totalPx - viewPx) / (maxHeightPx - viewPx) }
}

/**
 * Returns the first row at a scroll position, and how many of its pixels are above the viewport.
 */
export function getRowAtScrollTop(
  scroll: VirtualScrollMetrics,
  scrollTop: number,
  rowPx: number,
): { top: number; offsetPx: number } {
  const y = scrollTop * scroll.ratio
  const top = Math.floor(y / rowPx)
  // A scaled list moves in whole rows, because one pixel of scrolling covers several pixels of the
  // list.
  return { top, offsetPx: scroll.ratio === 1 ? y - top * rowPx : 0 }
}

/** Returns the scroll position that puts a row at the top. */
export function getScrollTopForRow(
  scroll: VirtualScrollMetrics,
  row: number,
  rowPx: number,
): number {
  return (row * rowPx) / scroll.ratio
}

/**
 * Returns the first row to render so that the cursor is 42% down the pane, with both past and
 * future rows visible.
 */
export function computeFirstVisibleRow(cursor: number, visible: number, count: number): number {
  const idealFirstRow = cursor - Math.floor(visible * 0.42)
  return Math.max(0, Math.min(idealFirstRow, count - visible))
}
