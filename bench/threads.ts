/** Rows about real threads: what a message costs, and what a second core is worth. */
import { availableParallelism } from 'node:os'
import path from 'node:path'
import { isMainThread, parentPort, Worker } from 'node:worker_threads'
import type { LabFiles, RunSpec } from '../app/protocol/run.ts'
import { createSupervisor, type Supervisor } from '../app/supervisor/supervisor.ts'
import { messagesIn, Outbox } from '../app/threads/message-batcher.ts'
import { toHub } from '../app/threads/messages.ts'
import { nodeFork, realClock } from '../workers/fork-lab-process.ts'
import { readLabFiles } from '../workers/read-labs.ts'
import { cpuMs, type Figure, interleaved, median, root } from './measure.ts'

const batch = 100
const batches = 2_000
const instances = Math.min(4, availableParallelism())

interface Sent {
  readonly id: number
  readonly name: string
  readonly payload: { readonly order: string; readonly quantity: number }
}
const message = (id: number): Sent => ({
  id,
  name: 'order.created',
  payload: { order: `o-${id % 1_000}`, quantity: id % 7 },
})

/** The other end: looks at every message, so that none is left undecoded. */
function receive(): void {
  let sum = 0
  let received = 0
  parentPort!.on('message', (data: Uint8Array | readonly Sent[]) => {
    if (data instanceof Uint8Array) {
      for (const [, , what] of messagesIn(data)) sum += (what as Sent).payload.quantity
    } else for (const { payload } of data) sum += payload.quantity
    if (++received % batches === 0) parentPort!.postMessage(sum)
  })
}

async function oneWay(): Promise<Figure> {
  const worker = new Worker(new URL(import.meta.url), { argv: ['threads'] })
  const answered = () => new Promise((resolve) => worker.once('message', resolve))
  let wallMs = 0
  const measured = (sendBatch: (first: number) => void) => () =>
    cpuMs(async () => {
      const started = performance.now()
      const all = answered()
      for (let n = 0; n < batches; n++) {
        sendBatch(n * batch)
        // What is on its way must not grow without end, or memory is what is measured.
        if (n % 50 === 0) await new Promise(setImmediate)
      }
      await all
      wallMs = performance.now() - started
    })
  const outbox = new Outbox((bytes) => worker.postMessage(bytes, [bytes.buffer]))
  const walls: number[] = []
  const raw = measured((first) =>
    worker.postMessage(Array.from({ length: batch }, (_, i) => message(first + i))),
  )
  const ours = measured((first) => {
    for (let i = 0; i < batch; i++)
      outbox.push([toHub.send, first + i, message(first + i), first, first])
    outbox.flush()
  })
  const result = await interleaved({
    raw,
    ours: async () => {
      const ms = await ours()
      walls.push(wallMs)
      return ms
    },
  })
  await worker.terminate()
  const ratio = result.ratio('raw', 'ours')
  const perSecond = (batch * batches) / (median(walls) / 1_000)
  return {
    what: 'threads: one-way messages in batches of 100',
    value: `${Math.round(perSecond / 1_000)} k/s`,
    baseline: 'raw postMessage, processor time',
    ratio,
    budget: '≥ 0.5×',
    met: ratio >= 0.5,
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

async function jobs(supervisor: Supervisor, replicas: number): Promise<number> {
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

/** How long the shipped job of the MapReduce lab takes with so many workers, ms. */
async function jobMs(supervisor: Supervisor, workers: number): Promise<number> {
  const shipped = readLabFiles(path.join(root, 'patterns'), 'mapreduce')
  // Longer than a busy machine needs for it.
  const longer = shipped.files['lab.ts']!.replaceAll(/endMs: [\d_]+/g, 'endMs: 5_000')
  const lab: LabFiles = { ...shipped, files: { ...shipped.files, 'lab.ts': longer } }
  const knobs = { workers, patienceMs: 500 }
  const rest = { seed: 1, knobs, host: 'threads' } as const
  const { result } = await supervisor.run({ lab, variant: 'pattern', scenario: 'count', ...rest })
    .done
  if (result.error !== null) throw new Error(result.error.message)
  const job = result.metrics['analyst.run']
  if (job?.max === undefined || job.count !== 1) throw new Error('the job did not come to its end')
  return job.max
}

async function mapReduce(): Promise<Figure> {
  const fork = nodeFork(path.join(root, 'out', 'workers', 'lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: realClock, spares: 0, keep: 1 })
  const ratios: number[] = []
  const fastest: number[] = []
  for (let round = 0; round < 5; round++) {
    const oneMs = await jobMs(supervisor, 1)
    const allMs = await jobMs(supervisor, instances)
    fastest.push(allMs)
    ratios.push(oneMs / allMs)
  }
  supervisor.close()
  const ratio = median(ratios)
  return {
    what: `threads: the mapreduce lab's job with ${instances} workers`,
    value: `${Math.round(median(fastest))} ms`,
    baseline: 'with one worker',
    ratio,
    budget: `≥ ${(0.8 * instances).toFixed(1)}×`,
    met: ratio >= 0.8 * instances,
  }
}

async function speedUp(): Promise<Figure> {
  const fork = nodeFork(path.join(root, 'out', 'workers', 'lab.process.js'), 'cold')
  const supervisor = createSupervisor({ fork, clock: realClock, spares: 0, keep: 1 })
  const ratios: number[] = []
  let most = 0
  for (let round = 0; round < 5; round++) {
    const one = await jobs(supervisor, 1)
    const all = await jobs(supervisor, instances)
    most = Math.max(most, all / 3)
    ratios.push(all / one)
  }
  supervisor.close()
  const ratio = median(ratios)
  return {
    what: `threads: ${instances} CPU-bound instances on ${availableParallelism()} cores`,
    value: `${Math.round(most)} jobs/s`,
    baseline: 'one instance',
    ratio,
    budget: `≥ ${(0.8 * instances).toFixed(1)}×`,
    met: ratio >= 0.8 * instances,
  }
}

/** What real threads do. In a thread of its own this is the other end of the messages. */
export async function threadFigures(): Promise<Figure[]> {
  if (!isMainThread) {
    receive()
    return new Promise(() => {})
  }
  return [await oneWay(), await speedUp(), await mapReduce()]
}
