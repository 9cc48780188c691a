import type { MapCardLayout } from './layout/layout-types.ts'

/** The props of every map card: its layout and its keyboard focus state. */
export interface MapCardProps {
  readonly card: MapCardLayout
  /** True if the node is unused in this run. */
  readonly isUnused: boolean
  readonly tabIndex: number
  readonly onFocus: () => void
}
