/** Measures short commands, whose time includes the start of their processes. */
import { createTemporaryFolder, timeCommand } from './command-line.ts'
import { median } from './statistics.ts'
import type { Sample } from './suites.ts'

export function measure(): Sample {
  const design = ['url-shortener', createTemporaryFolder(), '--stage', '1']
  timeCommand('challenge', 'reference', ...design)
  return {
    run: median([1, 2, 3].map(() => timeCommand('run', 'circuit-breaker'))),
    submit: timeCommand('challenge', 'submit', ...design),
  }
}
