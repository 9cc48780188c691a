import type { ViewData } from '../orrery.d.ts'

/** Requests that cross the boundaries of services. */
export interface BoundariesData extends ViewData {}
