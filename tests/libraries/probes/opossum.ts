import CircuitBreaker from 'opossum'
import { fail, settle, wait } from './support.ts'

const run = (task: () => Promise<unknown>) => task()

export async function probe() {
  const breaker = new CircuitBreaker(run, { timeout: 50, resetTimeout: 200 })
  const start = Date.now()
  const events: string[] = []
  for (const name of ['open', 'halfOpen', 'close', 'timeout', 'reject', 'fallback']) {
    breaker.on(name as 'open', () => events.push(`${name} at ${Date.now() - start} ms`))
  }
  const results = [await settle(breaker.fire(() => wait(300))), await settle(breaker.fire(fail))]
  breaker.fallback(() => 'cached')
  results.push(await breaker.fire(fail))
  await wait(210)
  results.push(await breaker.fire(() => wait(7).then(() => 'recovered')))
  const { fires, failures, successes, rejects, latencyTimes } = breaker.stats
  breaker.shutdown()

  const limited = new CircuitBreaker(run, { capacity: 1, errorThresholdPercentage: 100 })
  const concurrent = await Promise.all(
    [1, 2].map((n) => settle(limited.fire(() => wait(5).then(() => n)))),
  )
  limited.shutdown()

  let loads = 0
  const cached = new CircuitBreaker(async (_key: string) => ++loads, { cache: true, cacheTTL: 20 })
  const values = [await cached.fire('a'), await cached.fire('a'), await cached.fire('b')]
  await wait(30)
  values.push(await cached.fire('a'))
  cached.shutdown()
  const stats = { fires, failures, successes, rejects, latencyTimes }
  return { events, results, stats, concurrent, values, closed: await settle(breaker.fire(fail)) }
}
