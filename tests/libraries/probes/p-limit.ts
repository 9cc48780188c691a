import pLimit, { limitFunction } from 'p-limit'
import { fail, settle, wait } from './support.ts'

export async function probe() {
  const limit = pLimit(2)
  const start = Date.now()
  const observe = (ms: number) =>
    wait(ms).then(() => [Date.now() - start, limit.activeCount, limit.pendingCount])
  const limited = await Promise.all([11, 23, 37, 41, 5].map((ms) => limit(observe, ms)))
  const failed = await settle(limit(fail))
  limit.concurrency = 3
  const mapped = await limit.map([7, 13, 17, 19], observe)
  const serial = limitFunction(observe, { concurrency: 1 })
  return { limited, failed, mapped, serial: await Promise.all([serial(9), serial(2)]) }
}
