/** Measures the submission of the largest reference design, and the tests of the examples. */
import { existsSync } from 'node:fs'
import { exampleNames } from '../app/design/model/examples.ts'
import { readChallenges } from '../workers/read-challenges.ts'
import { createTemporaryFolder, timeCommand } from './command-line.ts'
import type { Sample } from './suites.ts'

function timeExample(name: string): number {
  const folder = createTemporaryFolder()
  timeCommand('board', 'new', folder, '--example', name)
  return timeCommand('board', 'test', folder)
}

export function measure(): Sample {
  const { id, spec } = readChallenges('patterns').find((item) => item.id === 'online-shop')!
  const design = [id, createTemporaryFolder(), '--stage', String(spec.stages.length)]
  timeCommand('challenge', 'reference', ...design)
  return {
    'submit-shop': timeCommand('challenge', 'submit', ...design),
    // A build that `--against` names can lack the examples.
    ...(existsSync('resources/challenges/own') && {
      'test-example': Math.max(...exampleNames.map(timeExample)),
    }),
  }
}
