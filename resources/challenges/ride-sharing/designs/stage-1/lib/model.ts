export interface Point {
  x: number
  y: number
}

export interface Report extends Point {
  driver: number
}

export interface RideRequest extends Point {
  key: string
  rider: string
}

export interface Match {
  ride: string | null
  driver: number | null
}

export const noMatch: Match = { ride: null, driver: null }
export const radiusMiles = 5
export const maxPositionAgeMs = 2900
export const fareCents = 1000
export const feeCents = 200
