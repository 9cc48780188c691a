import type { ViewData } from '../orrery.d.ts'

/** Clocks against true time, with the IDs that they produce. */
export interface ClocksData extends ViewData {}
