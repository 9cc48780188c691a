/** Benchmarks of sweeps, with and without SQL. */
import type { LabFiles } from '../app/protocol/run-types.ts'
import type { SweepResult } from '../app/protocol/sweep-types.ts'
import { isRunProblem } from '../workers/simulation/compile-lab.ts'
import type { SimulationRunner } from '../workers/simulation/simulation-runner.ts'
import { executeSweep } from '../workers/simulation/sweep/run-sweep.ts'
import { baselineJobEventCount, compareWithBaseline, timeBaselineJob } from './baselines.ts'
import {
  type BenchmarkResult,
  createBenchmarkRunner,
  createBenchmarkSpec,
  measureCpuMs,
  measureInterleaved,
  measureRunWithEventCount,
} from './measure.ts'
import { readFixtureLab } from './read-fixture.ts'
import { recordSqlReplayBaseline } from './sql-replay-baseline.ts'

/** Sweeps over seeds and returns the schedules per second of CPU time. */
export async function measureSweepRate(
  host: SimulationRunner,
  lab: LabFiles,
  scenario: string,
  seeds: number,
): Promise<number> {
  const results: SweepResult[] = []
  const ms = await measureCpuMs(async () => {
    await executeSweep(
      host,
      1,
      { base: createBenchmarkSpec(lab, scenario), mode: 'seeds', seeds },
      (message) => {
        if (message.type === 'report' && message.report.type === 'sweep-done')
          results.push(message.report.result)
      },
    )
  })
  const { schedules, error, violations } = results[0]!
  if (error !== null) throw new Error(error.message)
  if (violations > 0) throw new Error(`A check of ${lab.id} failed during the benchmark.`)
  return (schedules / ms) * 1_000
}

/**
 * Compares a sweep with its statements alone: the messages that one run sent to its databases,
 * replayed without the engine, the restore, or the database of the SQL checks.
 */
export async function benchmarkOutboxSweep(): Promise<BenchmarkResult[]> {
  const host = await createBenchmarkRunner()
  const [lab, scenario, seeds] = [readFixtureLab('outbox'), 'crash-between', 20]
  const prepared = await host.prepare(createBenchmarkSpec(lab, scenario))
  if (isRunProblem(prepared)) throw new Error(prepared.message)
  const straight = await recordSqlReplayBaseline(host, prepared, () =>
    measureSweepRate(host, lab, scenario, 1),
  )
  // V8 keeps optimizing for the first few hundred schedules.
  await measureSweepRate(host, lab, scenario, 200)
  const ms = await measureInterleaved({
    swept: async () => 1_000 / (await measureSweepRate(host, lab, scenario, seeds)),
    straight: async () => {
      let sum = 0
      for (let i = 0; i < seeds; i++) sum += await straight()
      return sum / seeds
    },
  })
  const rate = 1_000 / ms.median('swept')
  const ratio = ms.ratio('straight', 'swept')
  return [
    {
      id: 'outbox-runs',
      value: `${rate.toFixed(0)} runs/s`,
      baseline: `${(1_000 / ms.median('straight')).toFixed(0)} runs/s for the statements alone`,
      ratio,
    },
  ]
}

/** Returns a copy of a fixture whose load ends after `count` requests. */
function limitRequests(lab: LabFiles, count: number): LabFiles {
  const rate = 'rate: knobs.rate,'
  const text = lab.files['lab.ts']!
  if (!text.includes(rate)) throw new Error(`${lab.id}/lab.ts must contain '${rate}'.`)
  const files = { ...lab.files, 'lab.ts': text.replace(rate, `${rate} count: ${count},`) }
  return { ...lab, files }
}

/** Measures the fixed cost and the per-event cost of a run, using two sizes of one lab. */
async function measureRunCosts(
  host: SimulationRunner,
  kind: 'plain' | 'modules',
  lab: LabFiles,
): Promise<BenchmarkResult[]> {
  const [smallLab, largeLab] = [limitRequests(lab, 10), limitRequests(lab, 100)]
  const countEvents = async (sized: LabFiles) =>
    (await measureRunWithEventCount(host, sized, 'outage', { rows: 0, hash: null })).events
  const smallEvents = await countEvents(smallLab)
  const largeEvents = await countEvents(largeLab)
  const us = await measureInterleaved({
    small: async () => 1e6 / (await measureSweepRate(host, smallLab, 'outage', 400)),
    large: async () => 1e6 / (await measureSweepRate(host, largeLab, 'outage', 400)),
    simjsEvent: async () => (1_000 * (await timeBaselineJob())) / baselineJobEventCount,
  })
  const eventUs = (us.median('large') - us.median('small')) / (largeEvents - smallEvents)
  const fixedUs = us.median('small') - smallEvents * eventUs
  const simjsUs = us.median('simjsEvent')
  const eventRate = (costUs: number, suffix = '') => ({
    amount: 1 / costUs,
    text: `${(1 / costUs).toFixed(2)} M events/s${suffix}`,
  })
  const runRate = (costUs: number, suffix = '') => ({
    amount: 1 / costUs,
    text: `${(1e6 / costUs).toFixed(0)} runs/s${suffix}`,
  })
  return [
    compareWithBaseline(`${kind}-events`, eventRate(eventUs), eventRate(simjsUs, ' in simjs')),
    compareWithBaseline(
      `${kind}-fixed`,
      { amount: fixedUs, text: `${fixedUs.toFixed(0)} µs` },
      { amount: simjsUs, text: `${simjsUs.toFixed(2)} µs for one simjs event` },
    ),
    compareWithBaseline(
      `${kind}-runs`,
      runRate(us.median('large')),
      runRate(largeEvents * simjsUs, ` of ${largeEvents} simjs events`),
    ),
  ]
}

export async function benchmarkSweeps(): Promise<BenchmarkResult[]> {
  const host = await createBenchmarkRunner()
  return [
    ...(await measureRunCosts(host, 'plain', readFixtureLab('sweep-without-modules'))),
    ...(await measureRunCosts(host, 'modules', readFixtureLab('sweep-with-modules'))),
  ]
}
