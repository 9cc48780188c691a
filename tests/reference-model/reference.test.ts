/**
 * The engine against a simulator too simple to be wrong in the same way: what happens, when, where
 * and in which order has to be equal in every program.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulation } from '../../app/engine/simulation.ts'
import { advance, readerOf, simulationOf } from '../engine/harness.ts'
import { isDeep } from '../support/result-cache.ts'
import { Postgres } from './postgres.ts'
import { programOf } from './program.ts'
import { setupOf } from './services.ts'
import { Reference } from './simulator.ts'

/** `npm run test:deep` tries them all. */
const programs = isDeep ? 10_000 : 2_500

/** What has to happen, and in how many of ten thousand programs at least. */
const wanted = new Map([
  [' crash ', 3_000],
  [' query ', 1_500],
  [' execute store rollback', 150],
  [' timeout', 1_000],
  [' lost', 100],
  [' fail ', 1_000],
  [' nack ', 1_000],
  [' requeue ', 1_000],
  [' deadLetter ', 500],
  [' duplicate ', 200],
  [' drop ', 300],
  [' delay ', 200],
  [' partition ', 1_000],
  [' disconnect ', 80],
  [' connect ', 100],
  [' pause ', 1_000],
  [' slow ', 1_000],
])

let postgres: Postgres
beforeAll(async () => {
  postgres = await Postgres.start()
}, 120_000)
afterAll(() => postgres.close())

/** What the engine did, in the reference's words. */
function linesOf(sim: Simulation): string[] {
  const trace = readerOf(sim)
  const lines: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kindName(row)
    const name = kind === 'deliver' ? `${trace.name(row)} ${trace.value(row)}` : trace.name(row)
    const what = kind === 'log' ? String(trace.payload(row)) : name
    const who = trace.lane(trace.instance(row)).name
    lines.push(`${trace.time(row)} ${kind} ${who} ${what}`.trimEnd())
  }
  return lines
}

async function engineLines(seed: number, drive = advance): Promise<string[]> {
  const program = programOf(seed)
  const queries = program.services.some(({ database }) => database)
  const sim = simulationOf(setupOf(program, queries ? postgres.fresh(seed) : null))
  await drive(sim)
  return linesOf(sim)
}

test(`reference: ${programs} random programs happen in the same order`, {
  timeout: 600_000,
}, async () => {
  const counts = new Map<string, number>()
  const count = (what: string, by = 1) => counts.set(what, (counts.get(what) ?? 0) + by)
  const parted: string[] = []
  for (let seed = 1; seed <= programs; seed++) {
    const expected = new Reference(programOf(seed)).run()
    const lines = await engineLines(seed)
    count('rows', lines.length)
    for (const what of wanted.keys()) if (lines.some((line) => line.includes(what))) count(what)
    const at = lines.findIndex((line, index) => line !== expected[index])
    if (at >= 0 || lines.length !== expected.length) {
      const row = at < 0 ? lines.length : at
      parted.push(`program ${seed}, row ${row + 1}: '${lines[row]}', expected '${expected[row]}'`)
    }
  }
  expect(parted).toEqual([])
  // The programs have to be about something.
  const share = programs / 10_000
  expect(counts.get('rows')).toBeGreaterThan(1_000_000 * share)
  for (const [what, least] of wanted) expect(counts.get(what), what).toBeGreaterThan(least * share)
})

/** Wrong on purpose: goes on to the next event after so few turns of the microtask queue. */
const hasty = (turns: number) => async (sim: Simulation) => {
  while (!sim.finished) {
    if (!sim.step()) continue
    for (let turn = 0; turn < turns; turn++) await null
  }
}

test.each([
  { drain: 'one await', turns: 1, caught: 90 },
  { drain: 'three awaits', turns: 3, caught: 20 },
])('reference: a drain of $drain is found out', { timeout: 120_000 }, async ({ turns, caught }) => {
  let found = 0
  for (let seed = 1; seed <= 100; seed++) {
    const lines = await engineLines(seed, hasty(turns))
    const expected = new Reference(programOf(seed)).run()
    if (lines.join('\n') !== expected.join('\n')) found++
  }
  expect(found).toBeGreaterThanOrEqual(caught)
})
