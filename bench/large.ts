/**
 * Rows about a large run: 300,000 requests a second for two virtual seconds, each over six
 * services, on 2,000 machines.
 */
import path from 'node:path'
import type { Report } from '../app/protocol/messages.ts'
import type { LabFiles } from '../app/protocol/run.ts'
import { nodeFork } from '../workers/fork-lab-process.ts'
import { createCostFigure, measureEmptyProcess, measureReferenceJob } from './baselines.ts'
import { type Figure, root } from './measure.ts'

const allRequests = 600_000
const virtualMs = 2_000
const hops = ['gate', 'shop', 'cart', 'stock', 'price', 'store']
const machines = 2_000
/** Work of a machine for one request: it is busy nearly half of its time. */
const workMs = 0.5

/** A lab of six services that call one another in a row, with so many requests in all. */
export function largeLab(requests: number): LabFiles {
  const services = hops.map((name, hop) => {
    const replicas = Math.floor((machines + hop) / hops.length)
    return `${name}: { replicas: ${replicas} }`
  })
  const lab = `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { ${services.join(', ')} },
  links: [{ from: '*', to: '*', latencyMs: 0.5 }],
  scenarios: {
    large: scenario({ title: 'Large', about: 'Six hops.', endMs: ${virtualMs + 1_000}, load: [
      poisson({ to: 'gate', method: 'buy', rate: ${(allRequests * 1_000) / virtualMs}, count: ${requests} }),
    ] }),
  },
})
`
  const codeOf = (next: string | undefined) => `import { call, handle, work } from 'orrery'
handle('buy', async (order: { n: number }) => {
  await work(${workMs})
  ${next === undefined ? 'return order.n' : `return call('${next}', 'buy', order)`}
})
`
  const files = hops.map((name, hop) => [`services/${name}.ts`, codeOf(hops[hop + 1])])
  const checks = { 'checks.ts': 'export default []\n' }
  return { id: 'large', files: { 'lab.ts': lab, ...checks, ...Object.fromEntries(files) } }
}

/** Processor time of the run, s, and the most memory its process held, MB. */
function measured(): Promise<{ seconds: number; memoryMb: number }> {
  const child = nodeFork(path.join(root, 'out', 'workers', 'lab.process.js'), 'cold')()
  const spec = {
    lab: largeLab(allRequests),
    variant: 'pattern',
    scenario: 'large',
    seed: 1,
    knobs: {},
  }
  return new Promise((resolve, reject) => {
    let isDone = false
    let memoryMb = 0
    let beganMs = 0
    child.onExit(({ said }) => reject(new Error(`The lab process ended: ${said}`)))
    child.onReport((report: Report) => {
      if (report.type === 'ready') child.send({ type: 'run', run: 1, spec })
      if (report.type === 'done') {
        const { error } = report.result
        if (error !== null) reject(new Error(error.message))
        isDone = true
      }
      if (report.type !== 'alive') return
      const { cpuMs = 0 } = report
      beganMs ||= cpuMs
      memoryMb = Math.max(memoryMb, report.memoryMb)
      if (!isDone) return
      resolve({ seconds: (cpuMs - beganMs) / 1_000, memoryMb })
      child.kill()
    })
  })
}

/** Rows of the budget about large runs. */
export async function largeFigures(): Promise<Figure[]> {
  const { seconds, memoryMb } = await measured()
  return [
    createCostFigure(
      '300,000 requests/s for 2 s, six hops, 2,000 machines',
      { amount: seconds * 1_000, text: `${seconds.toFixed(1)} s` },
      await measureReferenceJob('cpu'),
      58,
    ),
    createCostFigure(
      'the same: the most memory its process held',
      { amount: memoryMb, text: `${memoryMb.toFixed(0)} MB` },
      measureEmptyProcess(),
      13,
    ),
  ]
}
