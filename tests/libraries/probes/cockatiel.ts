import {
  bulkhead,
  ConsecutiveBreaker,
  circuitBreaker,
  ExponentialBackoff,
  fallback,
  handleAll,
  handleWhenResult,
  noJitterGenerator,
  retry,
  SamplingBreaker,
  TimeoutStrategy,
  timeout,
  wrap,
} from 'cockatiel'
import { abortAfter, fail, settle, wait } from './support.ts'

async function probeRetries() {
  const backoff = new ExponentialBackoff({ initialDelay: 10, generator: noJitterGenerator })
  const policy = retry(handleAll, { maxAttempts: 3, backoff })
  const start = Date.now()
  const attempts: number[] = []
  const exhausted = await settle(
    policy.execute(() => {
      attempts.push(Date.now() - start)
      return fail()
    }),
  )
  const jittered = new ExponentialBackoff({ initialDelay: 5, maxDelay: 20 })
  const untilTwo = retry(
    handleWhenResult((n) => Number(n) < 2),
    { maxAttempts: 5, backoff: jittered },
  )
  return { attempts, exhausted, result: await untilTwo.execute(({ attempt }) => attempt) }
}

async function probeBreakers() {
  const breaker = circuitBreaker(handleAll, {
    halfOpenAfter: 100,
    breaker: new ConsecutiveBreaker(2),
  })
  const events: unknown[] = []
  breaker.onStateChange((state) => events.push(state))
  breaker.onSuccess(({ duration }) => events.push(`success after ${duration} ms`))
  for (let i = 0; i < 3; i++) events.push(await settle(breaker.execute(fail)))
  await wait(101)
  events.push(await breaker.execute(() => wait(7).then(() => 'recovered')))
  const sampling = circuitBreaker(handleAll, {
    halfOpenAfter: 100,
    breaker: new SamplingBreaker({ threshold: 0.5, duration: 5_000, minimumRps: 1 }),
  })
  for (let i = 0; i < 7; i++) events.push(await settle(sampling.execute(fail)))
  return events
}

export async function probe() {
  const compartment = bulkhead(1, 1)
  const deadline = timeout(20, TimeoutStrategy.Aggressive)
  const cooperative = timeout(50, TimeoutStrategy.Cooperative)
  return {
    retries: await probeRetries(),
    breakers: await probeBreakers(),
    bulkhead: await Promise.all(
      [1, 2, 3].map((n) => settle(compartment.execute(() => wait(5).then(() => n)))),
    ),
    timeout: await settle(deadline.execute(() => wait(100))),
    signal: await cooperative.execute(
      ({ signal }) => wait(10).then(() => signal.aborted),
      abortAfter(5),
    ),
    fallback: await wrap(fallback(handleAll, 'cached'), deadline).execute(() => wait(100)),
  }
}
