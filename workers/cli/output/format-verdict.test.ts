import { expect, test } from 'vitest'
import type { VerdictRequirement } from '../../../app/judge/verdict.ts'
import { formatProgress, formatRequirement } from './format-verdict.ts'
import { Terminal } from './terminal.ts'

const stream = { write: () => true, once: () => {} }
const terminal = new Terminal(stream, stream, {})

test('only a requirement that is met has a check mark', () => {
  const requirements: VerdictRequirement[] = [
    { text: 'A.', state: 'met' },
    { text: 'B.', state: 'held' },
    { text: 'C.', state: 'failed', reason: 'One.\nTwo.' },
    { text: 'D.', state: 'untested' },
    { text: 'E.', state: 'untested', reason: 'It is turned off.' },
  ]
  expect(requirements.flatMap((item) => formatRequirement(terminal, item))).toEqual([
    '  ✓ A.',
    '  · B. (held so far)',
    '  ✗ C.',
    '      One.',
    '      Two.',
    '  – D. (not tested)',
    '  – E.',
    '      Not tested. It is turned off.',
  ])
})

test('the progress line has the remaining runs and what has held so far', () => {
  expect(formatProgress('Judging', null)).toBe('Judging …')
  expect(formatProgress('Judging', { done: 2, total: 5, held: ['A'], title: 'Peak' })).toBe(
    'Judging … at least 3 runs left · 1 requirement held so far · Peak',
  )
})
