import type { ViewData } from '../orrery.d.ts'

/** Tasks that map input to pairs, and the reducers that fetch them. */
export interface ShuffleData extends ViewData {}
