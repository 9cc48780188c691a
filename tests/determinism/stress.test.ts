/**
 * A run must not depend on garbage collection or JIT compilation. By default, these tests sample a
 * few runs of each lab. `npm run test:determinism` covers all runs.
 */
import { beforeAll, expect, test } from 'vitest'
import { runtimeConfigurations } from './configurations.mjs'
import golden from './golden.json' with { type: 'json' }
import { buildProgram, fingerprints, jitless } from './program.mjs'
import { describeFingerprintChanges } from './runs.ts'

const timeout = 600_000
const every = Number(process.env.ORRERY_EVERY ?? 20)

beforeAll(buildProgram)

test.each(runtimeConfigurations.filter(({ isSlow = false }) => !isSlow))(
  'matches the golden fingerprints: $name',
  { timeout },
  async ({ request, launchOptions }) => {
    const found = await fingerprints({ ...request, every }, launchOptions)
    expect(Object.keys(found).length).toBeGreaterThan(4)
    expect(describeFingerprintChanges(golden, found, false).join('\n')).toBe('')
  },
)

test('matches the golden fingerprints without a JIT, for labs without PostgreSQL', {
  timeout,
}, async () => {
  const found = await fingerprints({ withoutDatabases: true, every }, jitless())
  expect(Object.keys(found).length).toBeGreaterThan(4)
  expect(describeFingerprintChanges(golden, found, false).join('\n')).toBe('')
})
