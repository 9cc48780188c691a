import { expect, test } from 'vitest'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { describeFingerprintChanges, type FingerprintsByLab } from './runs.ts'

const golden = readLabRecords()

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
  const lab = (...prints: string[]) => ({
    runs: Object.fromEntries(prints.map((print, i) => [`busy naive ${i + 1}`, print])),
  })
  const known: FingerprintsByLab = { a: lab('11', '22'), b: lab('11'), c: lab('11') }
  const found: FingerprintsByLab = { a: lab('11', '33'), b: lab('12'), d: lab('11') }
  expect(describeFingerprintChanges(known, known)).toEqual([])
  expect(describeFingerprintChanges(known, { a: lab('11') })).toEqual([])
  expect(describeFingerprintChanges(known, found).join('\n')).toMatchInlineSnapshot(`
    "a: these fingerprints differ from its record. If you changed the lab or corrected the engine on purpose, run: npm run test:lab -- a --renew
      npm run orrery -- run a --variant naive --scenario busy --seed 2  was 22, is 33
    b: these fingerprints differ from its record. If you changed the lab or corrected the engine on purpose, run: npm run test:lab -- b --renew
      npm run orrery -- run b --variant naive --scenario busy --seed 1  was 11, is 12
    d has no record. To create it, run: npm run test:lab -- d"
  `)
})
