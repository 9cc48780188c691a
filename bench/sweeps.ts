/** Measures a sweep on the command line. */
import { timeCommand } from './command-line.ts'
import type { Sample } from './suites.ts'

export function measure(): Sample {
  return { sweep: timeCommand('sweep', 'transactional-outbox', '--seeds', '20') }
}
