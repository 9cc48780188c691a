import type { ViewData } from '../orrery.d.ts'

/** Machines in tiers, with their cores and waiting requests. */
export interface TiersData extends ViewData {}
