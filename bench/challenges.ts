/** Measures the submission of a reference design on the command line. */
import { createTemporaryFolder, timeCommand } from './command-line.ts'
import type { Sample } from './suites.ts'

export function measure(): Sample {
  const design = ['url-shortener', createTemporaryFolder(), '--stage', '1']
  timeCommand('challenge', 'reference', ...design)
  return { submit: timeCommand('challenge', 'submit', ...design, '--fail-on-violation') }
}
