/**
 * Checks that the simulation agrees with closed-form queueing results at 99% confidence. Each
 * figure is the mean of independent replications with fixed seeds. The first tenth of each
 * replication is discarded as warm-up, because it starts with an empty queue.
 */
import { expect, test } from 'vitest'
import { advanceToEnd, createTestSimulation, type TestServiceSdk } from '../engine/harness.ts'
import { poisson } from '../engine/lab-builders.ts'

const replications = 16
const customers = 20_000
/** Student's t value for a two-sided 99% interval with 15 degrees of freedom. */
const t99 = 2.947
const serviceMs = 10

type Serve = (sdk: TestServiceSdk) => () => Promise<void>
const exponential: Serve =
  ({ sleep, random }) =>
  () =>
    sleep(random.exponential(serviceMs))
const fixed: Serve =
  ({ sleep }) =>
  () =>
    sleep(serviceMs)

/** Returns the mean time in the system for one replication, in units of the service time. */
async function measureSojournTime(
  rho: number,
  servers: number,
  serve: Serve,
  seed: number,
): Promise<number> {
  let sum = 0
  let counted = 0
  const rate = (rho * servers * 1_000) / serviceMs
  const simulation = createTestSimulation({
    seed,
    // Long enough for every customer to finish.
    endMs: 1e12,
    rows: 0,
    fingerprint: false,
    services: {
      server: (sdk) => sdk.handle('work', serve(sdk), { concurrency: servers }),
    },
    loads: [poisson({ to: 'server', method: 'work', rate, count: customers })],
  })
  const { metrics } = simulation
  const original = metrics.distribution('clients.work', 'latency').step
  const record = original.record.bind(original)
  let seen = 0
  original.record = (value) => {
    record(value)
    if (++seen <= customers / 10) return
    sum += value
    counted++
  }
  await advanceToEnd(simulation)
  expect(seen).toBe(customers)
  return sum / counted / 1_000 / serviceMs
}

/** Returns the mean over all replications and the half-width of its 99% confidence interval. */
async function estimateMean(rho: number, servers: number, serve: Serve) {
  const means: number[] = []
  for (let i = 0; i < replications; i++) {
    means.push(
      await measureSojournTime(rho, servers, serve, 1_000 * (i + 1) + Math.round(rho * 100)),
    )
  }
  const mean = means.reduce((sum, value) => sum + value) / replications
  const squares = means.reduce((sum, value) => sum + (value - mean) ** 2, 0)
  const error = Math.sqrt(squares / (replications - 1) / replications)
  return { mean, half: t99 * error }
}

/** The mean time in an M/M/1 system is 1 / (1 − ρ). */
const mm1 = (rho: number) => 1 / (1 - rho)
/** The Pollaczek–Khinchine formula for M/D/1 is 1 + ρ / (2(1 − ρ)). */
const md1 = (rho: number) => 1 + rho / (2 * (1 - rho))
/**
 * The mean time in an M/M/c system is 1 + C(c, cρ) / (c(1 − ρ)), where C is the Erlang C formula.
 */
function mmc(rho: number, servers: number): number {
  const offered = rho * servers
  let term = 1
  let below = 0
  for (let k = 0; k < servers; k++) {
    below += term
    term *= offered / (k + 1)
  }
  const all = term / (1 - rho)
  const waits = all / (below + all)
  return 1 + waits / (servers * (1 - rho))
}

const cases = [0.5, 0.8, 0.9].flatMap((rho) => [
  { name: 'M/M/1', rho, servers: 1, serve: exponential, expected: mm1(rho) },
  { name: 'M/D/1', rho, servers: 1, serve: fixed, expected: md1(rho) },
  { name: 'M/M/3', rho, servers: 3, serve: exponential, expected: mmc(rho, 3) },
])

test.each(cases)(
  'matches the theoretical latency of $name at ρ $rho',
  { timeout: 120_000 },
  async (testCase) => {
    const { mean, half: halfWidth } = await estimateMean(
      testCase.rho,
      testCase.servers,
      testCase.serve,
    )
    // A very wide interval would contain any value and prove nothing.
    expect(halfWidth).toBeLessThan(testCase.expected * 0.12)
    expect(Math.abs(mean - testCase.expected)).toBeLessThan(halfWidth)
  },
)

test('uses formulas that reproduce known values', () => {
  expect([mm1(0.8), md1(0.8), mmc(0.8, 1)]).toEqual(
    [mm1(0.8), 3, mm1(0.8)].map((value) => expect.closeTo(value, 9)),
  )
  // For three servers at ρ = 0.8, Erlang C is 0.6472.
  expect(mmc(0.8, 3)).toBeCloseTo(2.0787, 4)
})

test("satisfies Little's law", async () => {
  const simulation = createTestSimulation({
    seed: 4,
    endMs: 100_000,
    rows: 0,
    fingerprint: false,
    services: {
      server: ({ handle, sleep, random }) =>
        handle('work', () => sleep(random.exponential(30)), {}),
    },
    loads: [poisson({ to: 'server', method: 'work', rate: 100 })],
  })
  await advanceToEnd(simulation)
  const levels = simulation.metrics.series().find(({ name }) => name === 'server.inProgress')!
  const mean = levels.points.reduce((sum, { value }) => sum + value, 0) / levels.points.length
  const { rate, mean: latencyMs } = simulation.metrics.totals(100_000)['clients.work']!
  // The mean is over 100 samples of a gauge whose standard deviation is √3.
  expect(Math.abs(mean - (rate * latencyMs!) / 1_000)).toBeLessThan((3 * Math.sqrt(3)) / 10)
})
