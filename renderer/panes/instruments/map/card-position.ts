import type { CSSProperties } from 'react'
import type { MapCardLayout } from './layout/layout-types.ts'

/** Returns the inline style that positions and colors a card on the map. */
export const getMapCardStyle = (
  { x, y, w, h }: MapCardLayout,
  color = 'var(--s0)',
): CSSProperties => ({ left: x, top: y, width: w, height: h, '--c': color }) as CSSProperties
