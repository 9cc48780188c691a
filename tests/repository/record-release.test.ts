/** Makes two releases in a small Git repository. */
import { appendFileSync, cpSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { archiveLab, listLabsToArchive } from '../../scripts/release/archive-from-git.ts'
import { runGit } from '../../scripts/release/committed-files.ts'
import { recordRelease } from '../../scripts/release/record-release.ts'
import { readReleases } from '../../scripts/release/release-manifest.ts'
import { readContentIdTable } from '../../scripts/release/released-content-ids.ts'
import { readLabArchive } from '../../workers/lab-archive.ts'
import { readArchivedChallenges } from '../../workers/read-challenges.ts'
import { writeDataFolder } from '../compatibility/release-samples.ts'
import { readRepositoryFile, repositoryRoot } from '../support/source-files.ts'

test('records versions, IDs, and archives, and refuses to lose released code', async () => {
  const root = writeDataFolder({
    'package.json': '{ "version": "0.9.0" }',
    'package-lock.json': '{ "packages": { "": {} } }',
    'app/replay/replay-format.ts': '',
    'app/challenge/platform.ts': '',
    'resources/archives/releases.json': '[]',
    'resources/released-ids/_content.json': '{ "retired": {}, "released": [] }',
  })
  onTestFinished(() => rmSync(root, { recursive: true, force: true }))
  const patterns = path.join(root, 'patterns')
  for (const name of ['retry', '../resources/challenges/bank'])
    cpSync(path.join(repositoryRoot, 'patterns', name), path.join(patterns, name), {
      recursive: true,
    })
  const exported = { simulationVersion: 5, challengePlatform: { version: 1 }, default: [] }
  const release = (next: string) => {
    const settings = ['user.name=Test', 'user.email=test@example.com', 'commit.gpgsign=false']
    runGit(root, ['add', '.'])
    runGit(root, [
      ...settings.flatMap((setting) => ['-c', setting]),
      'commit',
      '--allow-empty',
      '-m',
      next,
    ])
    return recordRelease(root, 'HEAD', next, async <Module>() => exported as Module)
  }
  runGit(root, ['init'])
  await expect(release('0.8.0')).rejects.toThrow('later than 0.9.0')
  await release('0.10.0')
  expect(readContentIdTable(patterns).released).toContain('interview/bank/clarify')
  expect(
    readFileSync(path.join(patterns, '../resources/released-ids/retry.json'), 'utf8'),
  ).toContain('"id"')
  expect(listLabsToArchive(patterns)).toEqual([])

  for (const name of ['retry/lab.ts', '../resources/challenges/bank/client.ts'])
    appendFileSync(path.join(patterns, name), 'const isChanged = true\n')
  await expect(release('1.0.0')).rejects.toThrow('npm run pattern:archive')
  for (const id of listLabsToArchive(patterns)) await archiveLab(root, id)
  await expect(release('1.0.0')).rejects.toThrow('Increment the version')
  exported.challengePlatform.version = 2
  await release('1.0.0')

  expect(readReleases(patterns).map(({ version, labs }) => [version, labs.retry![0]])).toEqual([
    ['0.9.0', 1],
    ['0.10.0', 2],
  ])
  expect(readLabArchive(patterns, 'retry')[0]!.files['lab.ts']).toBe(
    readRepositoryFile('patterns/retry/lab.ts'),
  )
  expect(readArchivedChallenges(patterns, 1)[0]!.library['bank/client.ts']).toBe(
    readRepositoryFile('resources/challenges/bank/client.ts'),
  )
})
