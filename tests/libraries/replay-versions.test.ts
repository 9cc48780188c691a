/** Verifies that replays record library versions and use them to explain a divergence. */

import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import type { Replay } from '../../app/analysis/replay/replay-format.ts'
import { explainReplayVersionDivergence } from '../../app/analysis/replay/version-changes.ts'
import { runCommand } from '../support/run-command.ts'
import { createSuiteFolder } from '../support/temporary-files.ts'

const folder = createSuiteFolder('orrery-library-replay-')
const file = path.join(folder, 'run.orrery')
const { version } = JSON.parse(readFileSync('node_modules/opossum/package.json', 'utf8'))
let saved: Replay

beforeAll(async () => {
  const code = path.join(folder, 'code')
  mkdirSync(code)
  const shipped = readFileSync('patterns/retry/services/shop.ts', 'utf8')
  writeFileSync(path.join(code, 'shop.ts'), `import 'opossum'\n${shipped}`)
  await runCommand('run', 'retry', '--code', code, '--save', file)
  saved = JSON.parse(readFileSync(file, 'utf8'))
})

test('records the imported libraries and the libraries that they load', () => {
  expect(Object.keys(saved.libraries!)).toEqual(['events', 'hono', 'opossum'])
  expect(saved.libraries!.opossum).toEqual({ version, hash: expect.stringMatching(/^\w{16}$/) })
})

test('names the changed library only if the run diverges', async () => {
  const libraries = { ...saved.libraries, opossum: { version: '8.1.4', hash: '0'.repeat(16) } }
  writeFileSync(file, JSON.stringify({ ...saved, libraries }))
  const identical = await runCommand('replay', file, '--approve-code', '--json')
  expect(JSON.parse(identical.out)).toMatchObject({ verdict: 'identical', reason: null })

  writeFileSync(file, JSON.stringify({ ...saved, libraries, seed: 2 }))
  const { code, out } = await runCommand('replay', file, '--approve-code')
  expect(code).toBe(1)
  expect(out).toContain(
    `\nThis run was recorded with opossum 8.1.4, but this installation has ${version}.\n`,
  )
})

test('distinguishes a different build from an unchanged or unrecorded library', () => {
  const verdict = { kind: 'diverged', event: 1, until: 1, fields: [] } as const
  const explain = (libraries: Replay['libraries']) =>
    explainReplayVersionDivergence({ ...saved, libraries }, verdict, saved.libraries)
  expect(explain({ opossum: { version, hash: '0'.repeat(16) } })).toBe(
    `This run was recorded with opossum ${version}, but this installation has a different build of that version.`,
  )
  const old = { version: '1.0.0', hash: '0'.repeat(16) }
  expect(explain({ hono: old, opossum: old })).toBe(
    'This run was recorded with other versions or builds of these libraries: hono, opossum.',
  )
  expect([saved.libraries, undefined].map(explain)).toEqual([null, null])
})

test('rejects a malformed version', () => {
  const libraries = { opossum: { version: 'latest', hash: '0'.repeat(16) } }
  expect(parseReplay(JSON.stringify({ ...saved, libraries }))).toMatch(
    /^This replay has an invalid value at "libraries.opossum.version": expected .* found "latest"/,
  )
})
