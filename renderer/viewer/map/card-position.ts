import type { CSSProperties } from 'react'
import type { Card } from './layout/layout-types.ts'

/** A card's place on its sheet. */
export const placeOf = ({ x, y, w, h }: Card, colour = 'var(--s0)'): CSSProperties =>
  ({ left: x, top: y, width: w, height: h, '--c': colour }) as CSSProperties
