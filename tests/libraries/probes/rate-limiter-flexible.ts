import {
  BurstyRateLimiter,
  RateLimiterMemory,
  RateLimiterQueue,
  type RateLimiterRes,
  RateLimiterUnion,
} from 'rate-limiter-flexible'
import { settle, wait } from './support.ts'

const describe = (attempt: Promise<RateLimiterRes>) =>
  attempt.then(
    ({ remainingPoints }) => `${remainingPoints} left`,
    ({ msBeforeNext }) => `retry after ${msBeforeNext} ms`,
  )
const createLimiter = (keyPrefix: string, points: number) =>
  new RateLimiterMemory({ keyPrefix, points, duration: 0.2 })

export async function probe() {
  const limiter = createLimiter('window', 2)
  const window = []
  for (const ms of [10, 10, 190, 1]) {
    window.push(await describe(limiter.consume('ada')))
    await wait(ms)
  }
  await limiter.block('grace', 5)
  await limiter.penalty('alan', 2)
  await limiter.reward('alan', 1)
  const adjusted = [
    await describe(limiter.consume('grace')),
    await describe(limiter.consume('alan')),
  ]

  const bursty = new BurstyRateLimiter(createLimiter('steady', 1), createLimiter('burst', 1))
  const burst = []
  for (let i = 0; i < 3; i++) burst.push(await describe(bursty.consume('ada')))

  const union = new RateLimiterUnion(createLimiter('small', 1), createLimiter('large', 5))
  const rejectedBy = await union.consume('ada', 2).catch(Object.keys)

  const queue = new RateLimiterQueue(createLimiter('queue', 1), { maxQueueSize: 1 })
  const start = Date.now()
  const take = () => settle(queue.removeTokens(1).then(() => Date.now() - start))
  return {
    window,
    adjusted,
    burst,
    rejectedBy,
    queued: await Promise.all([take(), take(), take()]),
  }
}
