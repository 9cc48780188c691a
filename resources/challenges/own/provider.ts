/** Every provider of a learner's model. It never crashes, and it counts what it has done. */
import { handle, random, sleep } from 'orrery'
import { plan } from './plan.ts'

interface Call {
  request_id: string
  idempotency_key?: string
}

const keys = new Set<string>()
const counts = new Map<string, number>()
const steps = plan.operations.flatMap((operation) => operation.steps)

for (const method of new Set(steps.flatMap(({ provider }) => provider?.method ?? []))) {
  handle(method, async ({ request_id, idempotency_key }: Call) => {
    await sleep(random.integer(40, 80))
    const [key, id] = [`${method} ${idempotency_key}`, `${method} ${request_id}`]
    if (keys.has(key)) return { status: 'repeated' }
    if (idempotency_key !== undefined) keys.add(key)
    counts.set(id, (counts.get(id) ?? 0) + 1)
    return { status: 'done' }
  })
}

handle('countCalls', ({ method, ids }: { method: string; ids: string[] }, { from }): number[] => {
  if (from !== 'users') throw new Error('Only the users can count the calls.')
  return ids.map((id) => counts.get(`${method} ${id}`) ?? 0)
})
