/** The rules of holds that the buyers and the invariants share. */

export interface Order {
  key: string
  show: number
}

export interface SeatRequest extends Order {
  seat: number
}

export const holdMs = 2000
/** The seat of an expired hold must be on sale again within this time. */
export const releaseMs = 1000
