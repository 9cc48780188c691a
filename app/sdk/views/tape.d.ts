import type { ViewData } from '../orrery.d.ts'

/** Ordered rows, with the ranges that readers cover. */
export interface TapeData extends ViewData {}
