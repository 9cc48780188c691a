/**
 * A run must not depend on garbage collection, JIT compilation, the locale, or earlier runs. These
 * tests sample the labs and their runs. `npm run test:deep` covers all runs and configurations.
 */
import { beforeAll, expect, test } from 'vitest'
import { getSampleSeed } from '../../scripts/test/test-plan.mjs'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { allLabIds, isDeepTestRun, sampleEvery } from '../support/test-scope.ts'
import { localeConfigurations, runtimeConfigurations } from './configurations.mjs'
import { buildProgram, fingerprints, jitless } from './program.mjs'
import { describeFingerprintChanges, goldenSeeds } from './runs.ts'

const golden = readLabRecords()
const timeout = isDeepTestRun ? 0 : 600_000
const every = isDeepTestRun ? 1 : 20
const labs = sampleEvery(5, allLabIds)
const configurations = isDeepTestRun
  ? [...runtimeConfigurations, ...localeConfigurations]
  : runtimeConfigurations.filter(({ isSlow = false }) => !isSlow)

beforeAll(buildProgram)

test.each(configurations)(
  'matches the golden fingerprints: $name',
  { timeout },
  async ({ request, launchOptions }) => {
    const found = await fingerprints({ ...request, labs, every }, launchOptions)
    expect(Object.keys(found).length).toBeGreaterThan(1)
    expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
  },
)

test('matches the golden fingerprints in another time zone, recording mode, and order', {
  timeout,
}, async () => {
  const request = { labs, otherwiseRecorded: true, backwards: true, every: goldenSeeds.length }
  const { launchOptions } = localeConfigurations[getSampleSeed() % localeConfigurations.length]!
  const found = await fingerprints(request, launchOptions)
  expect(Object.keys(found).length).toBeGreaterThan(labs.length / 2)
  expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
})

test('matches the golden fingerprints without a JIT, for labs without PostgreSQL', {
  timeout,
}, async () => {
  const found = await fingerprints({ labs, withoutDatabases: true, every: 20 }, jitless())
  expect(Object.keys(found).length).toBeGreaterThan(1)
  expect(describeFingerprintChanges(golden, found).join('\n')).toBe('')
})
