import importedProcess from 'node:process'
import { catchCode, wait } from './support.ts'

export async function probe() {
  const order: string[] = []
  const schedule = (origin: string) => {
    void Promise.resolve().then(() => order.push(`${origin}: microtask`))
    process.nextTick((name: string) => {
      order.push(`${origin}: ${name}`)
      process.nextTick(() => order.push(`${origin}: nested tick`))
    }, 'tick')
  }
  await wait(1)
  schedule('promise')
  await wait(1)
  // A tick that a callback schedules runs before the callback's microtasks.
  await new Promise((resolve) => process.nextTick(() => resolve(schedule('tick'))))
  await wait(1)
  const [start, startNs] = [process.hrtime(), process.hrtime.bigint()]
  await wait(25)
  Object.assign(process.env, { PROBE_PORT: 5, PROBE_MISSING: undefined })
  return {
    env: [process.env.PROBE_PORT, process.env.PROBE_MISSING],
    order,
    elapsed: [process.hrtime(start), String(process.hrtime.bigint() - startNs)],
    invalid: catchCode(() => process.nextTick(1 as never)),
    isGlobal: importedProcess === process,
  }
}
