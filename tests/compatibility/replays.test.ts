/** Verifies that the replays of every release open. Their runs do not have to repeat. */
import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test } from 'vitest'
import { decodeReplayRows } from '../../app/analysis/replay/rows-codec.ts'
import type { ApiParams } from '../../app/contract/api.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { openDataFolder } from './release-samples.ts'

const folder = path.join(repositoryRoot, 'tests/compatibility')
const samples = readdirSync(folder, { recursive: true, encoding: 'utf8' }).sort()
const read = (name: string): string => readFileSync(path.join(folder, name), 'utf8')

type Call = ReturnType<typeof openDataFolder>['call']

/** Makes the window's calls, and compares what they return with the stored JSON. */
async function expectOpens(call: Call, source: ApiParams<'readReplay'>, text: string) {
  const stored = JSON.parse(text)
  const label = `${stored.lab} ${stored.fingerprint}`
  const { replay, view, run, cannotRun } = await call('readReplay', source)
  const { variant, scenario, seed, fingerprint, knobs = {}, faults = [] } = stored
  expect(replay, label).toMatchObject({ variant, scenario, seed, fingerprint, knobs, faults })
  expect([run, cannotRun].filter(Boolean), label).toHaveLength(1)

  const trace = await decodeReplayRows(replay.rows)
  if (stored.rows === undefined) expect(trace, label).toBeNull()
  else expect(trace, label).toMatchObject({ count: stored.events })

  const { variants, summary, challenge } = await call('openLab', { lab: view.lab })
  const displayed = { ...variants[variant], ...view.code }
  for (const [file, lines] of Object.entries<string[]>(stored.code ?? {}))
    expect(displayed[file], `${label} ${file}`).toBe(lines.join('\n'))
  // A design has the scenarios of its own code.
  if (challenge) return
  const { description } = summary
  const system = description?.exercises.find(({ id }) => id === variant)?.system ?? description
  expect(
    system?.scenarios.map(({ id }) => id),
    label,
  ).toContain(scenario)
}

test('opens every replay file in an empty data folder', async () => {
  const { call } = openDataFolder({})
  const names = samples.filter((name) => name.endsWith('.orrery'))
  expect(names.length).toBeGreaterThan(50)
  for (const name of names) await expectOpens(call, { text: read(name) }, read(name))
})

test.each(samples.filter((name) => name.endsWith('data-folder.json')))(
  'opens the pinned runs and the run history in %s',
  async (name) => {
    const files: Record<string, string> = JSON.parse(read(name))
    const { call } = openDataFolder(files)
    const { replays, unread } = await call('keptReplays', {})
    expect(unread).toEqual([])
    expect(replays.map(({ file }) => `runs/${file}`).sort()).toEqual(
      Object.keys(files)
        .filter((file) => file.startsWith('runs/'))
        .sort(),
    )
    for (const { file } of replays) await expectOpens(call, { file }, files[`runs/${file}`]!)

    const lines = (files['history.jsonl'] ?? '').split('\n').filter(Boolean)
    expect((await call('pastRuns', {})).runs).toHaveLength(lines.length)
    for (const { at, run } of lines.map((line) => JSON.parse(line))) {
      // A recent run has events only if it is also pinned.
      const { rows } = JSON.parse(files[`runs/${run.fingerprint}.orrery`] ?? '{}')
      await expectOpens(call, { at }, JSON.stringify({ ...run, rows }))
    }
    expect(replays.length + lines.length).toBeGreaterThan(0)
  },
)
