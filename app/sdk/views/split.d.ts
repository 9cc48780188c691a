import type { ViewData } from '../orrery.d.ts'

/** Clients that a routing table sends to instances. */
export interface SplitData extends ViewData {}
