import type { ViewData } from '../orrery.d.ts'

/** Holders of the same data, side by side. */
export interface ReplicasData extends ViewData {}
