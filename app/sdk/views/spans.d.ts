import type { ViewData } from '../orrery.d.ts'

/** The calls of one request, as bars on a time axis. */
export interface SpansData extends ViewData {}
