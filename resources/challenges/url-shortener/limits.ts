/** A disabled link can still resolve for this long. */
export const takedownMs = 3000
/** A click count can lag behind the clicks by this long. */
export const clickLagMs = 2000
