import type { CardHealth } from './health/card-health.ts'
import type { MapCardLayout } from './layout/layout-types.ts'

/** The props of every map card: its layout, its health, and its keyboard focus state. */
export interface MapCardProps {
  readonly card: MapCardLayout
  readonly health: CardHealth
  readonly tabIndex: number
  readonly onFocus: () => void
}
