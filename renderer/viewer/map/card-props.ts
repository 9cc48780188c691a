/** What every card of the map is given. */
import type { Card } from './layout/layout-types.ts'

/** What every card is given: where it stands, and its place in the order of the keyboard. */
export interface CardProps {
  readonly card: Card
  /** The run does without it. */
  readonly isApart: boolean
  readonly tabIndex: number
  readonly onFocus: () => void
}
