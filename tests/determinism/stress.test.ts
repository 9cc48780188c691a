/**
 * A run must not depend on garbage collection, JIT compilation, the locale, or earlier runs. These
 * tests sample the runs of each lab. `npm run test:determinism` covers all runs.
 */
import { beforeAll, expect, test } from 'vitest'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { localeConfigurations, runtimeConfigurations } from './configurations.mjs'
import { buildProgram, fingerprints, jitless } from './program.mjs'
import { describeFingerprintChanges, goldenSeeds } from './runs.ts'

const golden = readLabRecords()
const timeout = 600_000
const every = Number(process.env.ORRERY_EVERY ?? 20)

beforeAll(buildProgram)

test.each(runtimeConfigurations.filter(({ isSlow = false }) => !isSlow))(
  'matches the golden fingerprints: $name',
  { timeout },
  async ({ request, launchOptions }) => {
    const found = await fingerprints({ ...request, every }, launchOptions)
    expect(Object.keys(found).length).toBeGreaterThan(4)
    expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
  },
)

test('matches the golden fingerprints in another time zone, recording mode, and order', {
  timeout,
}, async () => {
  const request = { otherwiseRecorded: true, backwards: true, every: goldenSeeds.length }
  const { launchOptions } = localeConfigurations[getSampleSeed() % localeConfigurations.length]!
  const found = await fingerprints(request, launchOptions)
  expect(Object.keys(found).length).toBeGreaterThan(60)
  expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
})

test('matches the golden fingerprints without a JIT, for labs without PostgreSQL', {
  timeout,
}, async () => {
  const found = await fingerprints({ withoutDatabases: true, every }, jitless())
  expect(Object.keys(found).length).toBeGreaterThan(4)
  expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
})
