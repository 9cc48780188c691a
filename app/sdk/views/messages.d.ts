import type { ViewData } from '../orrery.d.ts'

/** Messages that travel between services, tables, and queues. */
export interface MessagesData extends ViewData {}
