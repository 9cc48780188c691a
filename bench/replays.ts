/** Saves and replays a long run and a short one. Each request causes six events. */
import path from 'node:path'
import { createTemporaryFolder, timeCommand, writeLab } from './command-line.ts'
import type { Sample } from './suites.ts'

const formatDefinition = (
  count: number,
): string => `import { constant, lab, scenario } from 'orrery'
const payload = (n: number) => ({ id: 'order-' + n, n })
const load = constant({ to: 'shop', method: 'order', rate: 1000, count: ${count}, payload })
export default lab({
  services: { shop: {}, stock: {} },
  scenarios: { rush: scenario({ title: 'Rush', about: 'Orders.', endMs: 30000, load: [load] }) },
})`

const services = {
  shop: `import { call, handle } from 'orrery'
handle('order', (order: object) => call('stock', 'reserve', order))`,
  stock: `import { handle } from 'orrery'
handle('reserve', ({ n }: { n: number }) => ({ left: n % 97 }))`,
}

function measureRequests(count: number, suffix: string): Sample {
  const folder = writeLab('replays', formatDefinition(count), services)
  const file = path.join(createTemporaryFolder(), 'run.orrery')
  return {
    [`replay-save${suffix}`]: timeCommand('run', folder, '--save', file),
    [`replay-open${suffix}`]: timeCommand('replay', file, '--approve-code'),
  }
}

export const measure = (): Sample => ({
  ...measureRequests(250, '-usual'),
  ...measureRequests(25_000, ''),
})
