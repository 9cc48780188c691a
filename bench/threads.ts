/** Benchmarks the threads host: the cost of a message, and the speedup from additional cores. */
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import type { LabFiles, RunSpec } from '../app/protocol/run-types.ts'
import { createSupervisor, type Supervisor } from '../app/supervisor/supervisor.ts'
import { decodeMessageBatch, ThreadMessageBatcher } from '../app/threads/message-batcher.ts'
import { coordinatorMessageKinds } from '../app/threads/messages.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import {
  type BenchmarkResult,
  benchmarkRepoRoot,
  measureCpuMs,
  measureInterleaved,
  median,
} from './measure.ts'
import { readFixtureLab } from './read-fixture.ts'

/** These runs take real time, so they are repeated less often than the others. */
const rounds = 3
const batch = 100
const batches = 2_000
const instances = Math.min(4, availableParallelism())

interface TestMessage {
  readonly id: number
  readonly name: string
  readonly payload: { readonly order: string; readonly quantity: number }
}
const createMessage = (id: number): TestMessage => ({
  id,
  name: 'order.created',
  payload: { order: `o-${id % 1_000}`, quantity: id % 7 },
})

/** The receiving thread. It reads every message so that decoding is included in the measurement. */
function receive(): void {
  let sum = 0
  let received = 0
  parentPort!.on('message', (data: Uint8Array | readonly TestMessage[]) => {
    if (data instanceof Uint8Array) {
      for (const [, , body] of decodeMessageBatch(data))
        sum += (body as TestMessage).payload.quantity
    } else for (const { payload } of data) sum += payload.quantity
    if (++received % batches === 0) parentPort!.postMessage(sum)
  })
}

async function measureOneWayMessages(): Promise<BenchmarkResult> {
  const worker = new Worker(new URL(import.meta.url), { argv: ['threads'] })
  const waitForReply = () => new Promise((resolve) => worker.once('message', resolve))
  let wallMs = 0
  const createMeasurement = (sendBatch: (first: number) => void) => () =>
    measureCpuMs(async () => {
      const started = performance.now()
      const reply = waitForReply()
      for (let n = 0; n < batches; n++) {
        sendBatch(n * batch)
        // Yield so that the backlog stays bounded. Otherwise, the benchmark would measure memory
        // growth.
        if (n % 50 === 0) await new Promise(setImmediate)
      }
      await reply
      wallMs = performance.now() - started
    })
  const outbox = new ThreadMessageBatcher((bytes) => worker.postMessage(bytes, [bytes.buffer]))
  const walls: number[] = []
  const raw = createMeasurement((first) =>
    worker.postMessage(Array.from({ length: batch }, (_, i) => createMessage(first + i))),
  )
  const encoded = createMeasurement((first) => {
    for (let i = 0; i < batch; i++)
      outbox.push([coordinatorMessageKinds.send, first + i, createMessage(first + i), first, first])
    outbox.flush()
  })
  const result = await measureInterleaved({
    raw,
    ours: async () => {
      const ms = await encoded()
      walls.push(wallMs)
      return ms
    },
  })
  await worker.terminate()
  const ratio = result.ratio('raw', 'ours')
  const perSecond = (batch * batches) / (median(walls) / 1_000)
  return {
    id: 'threads-messages',
    value: `${Math.round(perSecond / 1_000)} k/s`,
    baseline: 'the CPU time of plain postMessage calls',
    ratio,
  }
}

const cpuLab: LabFiles = {
  id: 'cpu-bound',
  files: {
    'lab.ts': `import { closedLoop, lab, scenario } from 'orrery'
export default lab({
  services: { cpu: { replicas: (knobs) => knobs.replicas } },
  knobs: { replicas: { about: 'instances', unit: '', min: 1, max: 64, default: 1 } },
  scenarios: {
    busy: scenario({
      title: 'Busy', about: 'Every instance has work all the time.', endMs: 3_000,
      load: (knobs) => [
        closedLoop({ to: 'cpu', method: 'job', users: 2 * knobs.replicas, thinkMs: 0 }),
      ],
    }),
  },
})
`,
    'checks.ts': 'export default []\n',
    'services/cpu.ts': `import { handle } from 'orrery'
let sum = 0
handle('job', (payload: { n: number }) => {
  for (let i = 0; i < 2_000_000; i++) sum = (sum * 31 + payload.n + i) % 1_000_003
  return sum
})
`,
  },
}

async function countCompletedJobs(supervisor: Supervisor, replicas: number): Promise<number> {
  const spec: RunSpec = {
    lab: cpuLab,
    variant: 'pattern',
    scenario: 'busy',
    seed: 1,
    knobs: { replicas },
    host: 'threads',
  }
  const { result } = await supervisor.run(spec).done
  if (result.error !== null) throw new Error(result.error.message)
  return result.metrics['cpu.job']!.count
}

/** Returns the duration of the MapReduce job with this many workers. */
async function measureJobMs(supervisor: Supervisor, workers: number): Promise<number> {
  const lab = readFixtureLab('mapreduce')
  const knobs = { workers, documents: 12, partitions: 4, usPerWord: 500, patienceMs: 500 }
  const rest = { seed: 1, knobs, host: 'threads' } as const
  const { result } = await supervisor.run({ lab, variant: 'pattern', scenario: 'count', ...rest })
    .done
  if (result.error !== null) throw new Error(result.error.message)
  const job = result.metrics['analyst.run']
  if (job?.max === undefined || job.count !== 1) throw new Error('The MapReduce job did not finish')
  return job.max
}

async function measureMapReduce(): Promise<BenchmarkResult> {
  const fork = createLabProcessForker(
    path.join(benchmarkRepoRoot, 'out', 'workers', 'lab.process.js'),
    'cold',
  )
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0, keep: 1 })
  const ratios: number[] = []
  const fastest: number[] = []
  for (let round = 0; round < rounds; round++) {
    const oneMs = await measureJobMs(supervisor, 1)
    const allMs = await measureJobMs(supervisor, instances)
    fastest.push(allMs)
    ratios.push(oneMs / allMs)
  }
  supervisor.close()
  const ratio = median(ratios)
  return {
    id: 'threads-mapreduce',
    value: `${Math.round(median(fastest))} ms with ${instances} workers`,
    baseline: `${instances} times the speed of one worker`,
    ratio: ratio / instances,
  }
}

async function measureSpeedup(): Promise<BenchmarkResult> {
  const fork = createLabProcessForker(
    path.join(benchmarkRepoRoot, 'out', 'workers', 'lab.process.js'),
    'cold',
  )
  const supervisor = createSupervisor({ fork, clock: systemClock, spares: 0, keep: 1 })
  const ratios: number[] = []
  let maxJobsPerSecond = 0
  for (let round = 0; round < rounds; round++) {
    const singleCount = await countCompletedJobs(supervisor, 1)
    const total = await countCompletedJobs(supervisor, instances)
    maxJobsPerSecond = Math.max(maxJobsPerSecond, total / 3)
    ratios.push(total / singleCount)
  }
  supervisor.close()
  const ratio = median(ratios)
  return {
    id: 'threads-cpu',
    value: `${Math.round(maxJobsPerSecond)} jobs/s with ${instances} instances`,
    baseline: `${instances} times the rate of one instance`,
    ratio: ratio / instances,
  }
}

/** Runs the thread benchmarks. In a worker thread, it acts as the receiver instead. */
export async function benchmarkThreads(): Promise<BenchmarkResult[]> {
  if (!isMainThread) {
    receive()
    return new Promise(() => {})
  }
  return [await measureOneWayMessages(), await measureSpeedup(), await measureMapReduce()]
}
