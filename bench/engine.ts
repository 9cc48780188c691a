/** Engine benchmarks: the same queue modeled in simjs and as services that use the SDK. */

import { defaultRunLimits } from '../app/protocol/run-limits.ts'
import type { LabFiles } from '../app/protocol/run-types.ts'
import { createTraceHash } from '../workers/simulation/simulation-runner.ts'
import type { BenchmarkId } from './benchmark-list.ts'
import {
  type BenchmarkResult,
  createBenchmarkRunner,
  measureCpuMs,
  measureInterleaved,
  measureRunCpuMs,
} from './measure.ts'
import {
  benchmarkCustomerCount,
  createSimjsFacilityJob,
  createSimjsMessagingJob,
  loadSimjs,
  meanInterarrivalMs,
  meanServiceTimeMs,
} from './simjs-baseline.ts'

const buildLabSource = (to: string) => `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { client: {}, server: {} },
  scenarios: {
    queue: scenario({ title: 'Queue', about: 'M/M/1.', endMs: 1e12, load: [
      poisson({ to: '${to}', method: 'work', rate: ${1_000 / meanInterarrivalMs}, count: ${benchmarkCustomerCount}, payload: (n) => n }),
    ] }),
  },
})
`
/** Creates the queue as a lab. Load goes directly to the server, or to a client that calls it. */
function createQueueLab(to: 'server' | 'client'): LabFiles {
  const server = `import { handle, random, sleep } from 'orrery'
handle('work', async () => {
  await sleep(random.exponential(${meanServiceTimeMs}))
}, { concurrency: 1 })
`
  const client = `import { call, handle } from 'orrery'
handle('work', async (n: number) => {
  await call('server', 'work', n)
})
`
  const checks = 'export default []\n'
  const services = { 'services/server.ts': server, 'services/client.ts': client }
  return {
    id: `queue-${to}`,
    files: { 'lab.ts': buildLabSource(to), 'checks.ts': checks, ...services },
  }
}

type Variant = 'facility' | 'messages' | 'direct' | 'directFull' | 'called' | 'calledFull'

export async function benchmarkEngine(): Promise<BenchmarkResult[]> {
  const simjs = loadSimjs()
  const runFacility = createSimjsFacilityJob(simjs)
  const runMessages = createSimjsMessagingJob(simjs)
  const host = await createBenchmarkRunner()
  const limits = { ...defaultRunLimits, traceRows: 4_000_000, payloadBytes: 1 << 29 }
  const run = (to: 'server' | 'client', rows: number) => () =>
    measureRunCpuMs(host, createQueueLab(to), 'queue', { rows, hash: createTraceHash(), limits })
  const rate = await measureInterleaved<Variant>({
    facility: () => measureCpuMs(async () => runFacility()),
    messages: () => measureCpuMs(async () => runMessages()),
    direct: run('server', 0),
    directFull: run('server', limits.traceRows),
    called: run('client', 0),
    calledFull: run('client', limits.traceRows),
  })
  const compare = (id: BenchmarkId, variant: Variant, base: Variant): BenchmarkResult => {
    const ratio = rate.ratio(base, variant)
    const value = `${Math.round(benchmarkCustomerCount / rate.median(variant))} k customers/s`
    const baseline = `${Math.round(benchmarkCustomerCount / rate.median(base))} k/s in simjs`
    return { id, value, baseline, ratio }
  }
  return [
    compare('queue', 'direct', 'facility'),
    compare('queue-traced', 'directFull', 'facility'),
    compare('calls', 'called', 'messages'),
    compare('calls-traced', 'calledFull', 'messages'),
  ]
}
