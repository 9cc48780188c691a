/** Measures JSON requests through `fetch` and Hono, and the same exchange through the SDK. */
import type { LabFiles } from '../app/model/protocol/run-types.ts'
import { createTraceHash } from '../workers/simulation/simulation-runner.ts'
import { createBenchmarkRunner, measureInterleaved, measureRunCpuMs } from './measure.ts'
import type { Sample } from './suites.ts'

const definition = `import { lab, poisson, scenario } from 'orrery'
export default lab({
  services: { client: {}, server: {} },
  scenarios: {
    orders: scenario({ title: 'Orders', about: 'A steady load.', endMs: 1e6, load: [
      poisson({ to: 'client', method: 'order', rate: 100, count: 10_000, payload: (n) => n }),
    ] }),
  },
})`

const createLab = (id: string, client: string, server: string): LabFiles => ({
  id,
  files: {
    'lab.ts': definition,
    'checks.ts': 'export default []\n',
    'services/client.ts': client,
    'services/server.ts': server,
  },
})

const overHttp = createLab(
  'http',
  `import { handle } from 'orrery'
handle('order', async (id: number) => {
  const response = await fetch('http://server:3000/orders', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ id, item: 'lamp' }),
  })
  return await response.json()
})`,
  `import { serve } from '@hono/node-server'
import { Hono } from 'hono'
const app = new Hono()
app.post('/orders', async (c) => {
  const { id } = await c.req.json()
  return c.json({ id, status: 'placed' }, 201)
})
serve({ fetch: app.fetch, port: 3000 })`,
)

const overSdk = createLab(
  'sdk',
  `import { call, handle } from 'orrery'
handle('order', async (id: number) => await call('server', 'orders', { id, item: 'lamp' }))`,
  `import { handle } from 'orrery'
handle('orders', async ({ id }: { id: number }) => ({ id, status: 'placed' }))`,
)

export async function measure(): Promise<Sample> {
  const host = await createBenchmarkRunner()
  const run = (lab: LabFiles) => () =>
    measureRunCpuMs(host, lab, 'orders', { rows: 500_000, hash: createTraceHash() })
  return measureInterleaved({ http: run(overHttp), 'http-sdk': run(overSdk) })
}
