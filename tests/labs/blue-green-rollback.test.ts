/** Verifies that the blue-green deployer does not roll back to an environment that is down. */
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'

test('a restarted deployer starts blue again before it rolls back', { tags: 'slow' }, async () => {
  const supervisor = createRealSupervisor(0, 1)
  onTestFinished(() => supervisor.close())
  const { result } = await supervisor.run({
    lab: readLabFiles(path.join(repositoryRoot, 'patterns'), 'blue-green-deployment'),
    variant: 'pattern',
    scenario: 'switch',
    seed: 1,
    knobs: {},
    faults: [
      ...['shop#1', 'shop#2', 'shop#3'].map((target) => ({
        kind: 'crash' as const,
        target,
        when: { atMs: 1_800 },
      })),
      { kind: 'crash', target: 'deployer', when: { atMs: 2_500 }, restartAfterMs: 100 },
    ],
  }).done
  expect(result.error).toBeNull()
  expect(result.checks).toContainEqual(
    expect.objectContaining({ id: 'rollback-target-runs', held: true }),
  )
})
