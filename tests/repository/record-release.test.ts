/** Records a release in a small Git repository. */
import { cpSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { readReleasedIdTable } from '../../main/labs/released-id-tables.ts'
import { runGit } from '../../scripts/release/committed-files.ts'
import { recordRelease } from '../../scripts/release/record-release.ts'
import { readContentIdTable } from '../../scripts/release/released-content-ids.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { labsFolder } from '../support/test-scope.ts'

test('records the IDs of a release without their texts, and sets the next version', async () => {
  const root = createTestFolder('orrery-release-')
  writeFiles(root, {
    'package.json': '{ "version": "0.9.0" }',
    'package-lock.json': '{ "packages": { "": {} } }',
    'resources/released-ids/_content.json': '{ "retired": {}, "released": [] }',
  })
  const patterns = path.join(root, 'patterns')
  for (const name of ['retry', '../resources/challenges/bank'])
    cpSync(path.join(labsFolder, name), path.join(patterns, name), { recursive: true })
  const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false']
  runGit(root, ['init'])
  runGit(root, ['add', '.'])
  runGit(root, [...settings.flatMap((setting) => ['-c', setting]), 'commit', '-m', 'Release'])
  const checks = { default: [{ id: 'budget', name: 'retries stay within the budget' }] }
  const release = (next: string) =>
    recordRelease(root, 'HEAD', next, async <Module>() => checks as Module)

  await expect(release('0.8.0')).rejects.toThrow('later than 0.9.0')
  await release('0.10.0')
  await release('0.10.0')
  expect(readContentIdTable(patterns).released).toContain('interview/bank/clarify')
  const table = readReleasedIdTable(patterns, 'retry')
  expect(table.checks).toEqual([{ id: 'budget' }])
  expect(table.cards).toContainEqual({ id: 'deadline-and-timeout' })
  expect(readFileSync(path.join(root, 'package.json'), 'utf8')).toContain('"0.10.0"')
})
