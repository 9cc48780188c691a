/**
 * Compares the engine with a much simpler, independent simulator. Every random program must produce
 * the same events at the same times and in the same order.
 */
import { afterAll, beforeAll, expect, test } from 'vitest'
import type { Simulation } from '../../app/simulation/engine/simulation.ts'
import { advanceToEnd, createTestSimulation, createTraceReader } from '../engine/harness.ts'
import { isDeepTestRun, isThoroughTestRun } from '../support/test-scope.ts'
import { RandomProgramPostgres } from './postgres.ts'
import { generateRandomProgram } from './program.ts'
import { createProgramSetup } from './services.ts'
import { ReferenceSimulator } from './simulator.ts'

/** `npm run test:deep` runs the full set. */
const programs = isDeepTestRun ? 10_000 : isThoroughTestRun ? 2_500 : 500

/** The minimum number of programs, out of 10,000, in which each event must occur. */
const requiredEvents = new Map([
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

let postgres: RandomProgramPostgres
beforeAll(async () => {
  postgres = await RandomProgramPostgres.start()
}, 120_000)
afterAll(() => postgres.close())

/** Formats the engine's trace in the reference model's line format. */
function formatTrace(sim: Simulation): string[] {
  const trace = createTraceReader(sim)
  const lines: string[] = []
  for (let row = 1; row <= trace.count; row++) {
    const kind = trace.kindName(row)
    const name = kind === 'deliver' ? `${trace.name(row)} ${trace.value(row)}` : trace.name(row)
    const text = kind === 'log' ? String(trace.payload(row)) : name
    const lane = trace.lane(trace.instance(row)).name
    lines.push(`${trace.time(row)} ${kind} ${lane} ${text}`.trimEnd())
  }
  return lines
}

async function runEngine(seed: number, drive = advanceToEnd): Promise<string[]> {
  const program = generateRandomProgram(seed)
  const queries = program.services.some(({ database }) => database)
  const sim = createTestSimulation(
    createProgramSetup(program, queries ? postgres.fresh(seed) : null),
  )
  await drive(sim)
  return formatTrace(sim)
}

test(`matches the reference model on ${programs} random programs`, {
  timeout: 600_000,
}, async () => {
  const counts = new Map<string, number>()
  const count = (text: string, by = 1) => counts.set(text, (counts.get(text) ?? 0) + by)
  const divergences: string[] = []
  for (let seed = 1; seed <= programs; seed++) {
    const expected = new ReferenceSimulator(generateRandomProgram(seed)).run()
    const lines = await runEngine(seed)
    count('rows', lines.length)
    for (const text of requiredEvents.keys())
      if (lines.some((line) => line.includes(text))) count(text)
    const mismatchIndex = lines.findIndex((line, index) => line !== expected[index])
    if (mismatchIndex >= 0 || lines.length !== expected.length) {
      const row = mismatchIndex < 0 ? lines.length : mismatchIndex
      divergences.push(
        `program ${seed}, row ${row + 1}: '${lines[row]}', expected '${expected[row]}'`,
      )
    }
  }
  expect(divergences).toEqual([])
  // Guards against generated programs that exercise too little.
  const share = programs / 10_000
  expect(counts.get('rows')).toBeGreaterThan(1_000_000 * share)
  for (const [text, minimum] of requiredEvents)
    expect(counts.get(text), text).toBeGreaterThan(minimum * share)
})

/** A deliberately incorrect driver that runs only a few microtask turns between events. */
const createIncompleteDriver = (turns: number) => async (sim: Simulation) => {
  while (!sim.finished) {
    if (!sim.step()) continue
    for (let turn = 0; turn < turns; turn++) await null
  }
}

test.each([
  { drain: 'one await', turns: 1, caught: 90 },
  { drain: 'three awaits', turns: 3, caught: 20 },
])(
  'detects an incomplete microtask drain of $drain',
  { timeout: 120_000 },
  async ({ turns, caught }) => {
    let found = 0
    for (let seed = 1; seed <= 100; seed++) {
      const lines = await runEngine(seed, createIncompleteDriver(turns))
      const expected = new ReferenceSimulator(generateRandomProgram(seed)).run()
      if (lines.join('\n') !== expected.join('\n')) found++
    }
    expect(found).toBeGreaterThanOrEqual(caught)
  },
)
