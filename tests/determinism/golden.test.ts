/**
 * A run is a pure function of its lab, code, knobs, faults, and seed, so every machine must produce
 * the fingerprints in golden.json. The first run of each scenario is repeated with a different time
 * zone, recording mode, and run order.
 */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { listLabIds, readLabFiles } from '../../workers/read-labs.ts'
import { canRunLabOnThisMachine } from '../fixtures/postgres-server.ts'
import { getCachedTestResult, getLabCodeFiles } from '../support/result-cache.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { localeConfigurations } from './configurations.mjs'
import written from './golden.json' with { type: 'json' }
import { buildProgram, fingerprints } from './program.mjs'
import { describeFingerprintChanges, type FingerprintsByLab, goldenSeeds } from './runs.ts'

const timeout = 600_000
const golden: FingerprintsByLab = written
const patterns = path.join(repositoryRoot, 'patterns')

beforeAll(buildProgram)

const runnable = () =>
  listLabIds(patterns).filter((id) => canRunLabOnThisMachine(readLabFiles(patterns, id)))

/** Returns the labs that have no cached passing result, each with its cache entry. */
function findUncachedLabs() {
  const program = readFileSync(
    path.join(repositoryRoot, 'out', 'determinism', 'fingerprints.mjs'),
    'utf8',
  )
  const candidates = runnable().map((id) => {
    const files = Object.entries(getLabCodeFiles(readLabFiles(patterns, id))).flat()
    return {
      id,
      known: getCachedTestResult([program, JSON.stringify(golden[id] ?? null), ...files]),
    }
  })
  return candidates.filter(({ known }) => !known.holds)
}

test('matches the golden fingerprints of every lab and repeats the first run of each scenario', {
  timeout,
}, async () => {
  const candidates = findUncachedLabs()
  const labs = candidates.map(({ id }) => id)
  const differently = { labs, otherwiseRecorded: true, backwards: true, every: goldenSeeds.length }
  const [once, again] = await Promise.all([
    fingerprints({ labs }, localeConfigurations[0].launchOptions),
    fingerprints(differently, localeConfigurations[1].launchOptions),
  ])
  const others = listLabIds(patterns).filter((id) => !labs.includes(id))
  const expected = Object.entries(golden).filter(([id]) => !others.includes(id))
  expect(describeFingerprintChanges(Object.fromEntries(expected), once).join('\n')).toBe('')
  expect(describeFingerprintChanges(once, again, false)).toEqual([])
  for (const { known } of candidates) known.keep()
})

test('has different golden fingerprints for different seeds', () => {
  const runs = Object.values(golden).flatMap((lab) => Object.values(lab.runs))
  expect(runs.length).toBeGreaterThanOrEqual(200)
  for (const print of runs) expect(print).toMatch(/^[0-9a-f]{64}$/)
  const pairs = Object.entries(golden).flatMap(([lab, { runs: ofLab }]) => {
    const first = Object.keys(ofLab).filter((key) => key.endsWith(' 1'))
    return first.map((key) => ({
      of: `${lab} ${key}`,
      is: [ofLab[key], ofLab[`${key.slice(0, -1)}2`]],
    }))
  })
  // A few scenarios use no randomness, so their seeds do not matter.
  const same = pairs
    .filter(({ is: [firstPrint, secondPrint] }) => firstPrint === secondPrint)
    .map(({ of }) => of)
  expect(same.length, same.join('\n')).toBeLessThan(pairs.length / 10)
})

test('reports each changed run with the commands to reproduce and accept it', () => {
  const lab = (shipped: string, ...prints: string[]) => ({
    shipped,
    runs: Object.fromEntries(prints.map((print, i) => [`busy naive ${i + 1}`, print])),
  })
  const known: FingerprintsByLab = { a: lab('x', '11', '22'), b: lab('x', '11'), c: lab('x', '11') }
  const found: FingerprintsByLab = { a: lab('x', '11', '33'), b: lab('y', '12'), d: lab('x', '11') }
  expect(describeFingerprintChanges(known, known)).toEqual([])
  expect(describeFingerprintChanges(known, { a: lab('y', '11', '22') }, false)).toEqual([])
  expect(describeFingerprintChanges(known, { a: lab('x', '11') }, false)).toEqual([])
  expect(describeFingerprintChanges(known, found).join('\n')).toMatchInlineSnapshot(`
    "a: these fingerprints changed although the lab did not. Check for an engine change or nondeterminism.
      npm run orrery -- run a --variant naive --scenario busy --seed 2  was 22, is 33
    b: the lab and these fingerprints changed. If this is intended, run: node tests/determinism/golden.mjs --write b
      npm run orrery -- run b --variant naive --scenario busy --seed 1  was 11, is 12
    d is not in the golden file. To add it, run: node tests/determinism/golden.mjs --write d
    c is in the golden file but no longer exists. To remove it, run: node tests/determinism/golden.mjs --write c"
  `)
})

test('keeps the golden file in the format that golden.mjs writes', () => {
  const text = readFileSync(new URL('golden.json', import.meta.url), 'utf8')
  expect(text).toBe(`${JSON.stringify(golden, null, 2)}\n`)
  expect(Object.keys(golden)).toEqual(Object.keys(golden).sort())
})
