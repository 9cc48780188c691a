/** Runs the same code in the simulation and with node-redis, while Redis pauses or restarts. */

import { setTimeout as sleep } from 'node:timers/promises'
import { createClient, defineScript } from '@redis/client'
import { RateLimiterRedis } from 'rate-limiter-flexible'
import { expect, onTestFinished, test } from 'vitest'
import { requires } from '../support/prerequisites.ts'
import { createComponentRunner, createService } from './component-lab.ts'
import { drawBlockingProgram, drawSubscriptionProgram } from './overlapping-calls.ts'
import { programHelpers, redisPrograms } from './redis-programs.ts'
import { RedisServer, redisInstallation } from './redis-server.ts'

const { run } = createComponentRunner()

/** The nth fault of a program happens after n seconds. */
function runSimulated(program: string) {
  const steps = [...program.matchAll(/fault\('(\w+)'\)/g)].map(([, step]) => step)
  const faults = steps.flatMap((step, index) => {
    const atMs = (index + 1) * 1000
    const durationMs = index + 1 < steps.length ? 1000 : 15_000
    if (step === 'kill') return `crash('cache').at(${atMs}, { restartAfterMs: ${durationMs} })`
    const untilMs = atMs + durationMs + (steps[index + 1] === 'kill' ? 1 : 0)
    return step === 'pause' ? `pause('cache').from(${atMs}).until(${untilMs})` : []
  })
  const setup = `import { RateLimiterRedis } from 'rate-limiter-flexible'
let faults = 0
const fault = () => sleep(++faults * 1000 + 10 - performance.now())`
  return run({ code: createService(setup, program), faults: faults.join() })
}

async function runReal(program: string): Promise<unknown> {
  const server = new RedisServer()
  const clients: { destroy(): void }[] = []
  onTestFinished(() => {
    for (const client of clients) client.destroy()
    return server.remove()
  })
  await server.start()
  const scope = {
    ...{ sleep, defineScript, RateLimiterRedis },
    fault: (step: 'pause' | 'resume' | 'kill' | 'start') => server[step](),
    createClient({ url: _, socket, ...options }: { url: string; socket?: object }) {
      const client = createClient({
        ...options,
        socket: { ...socket, path: server.socket, tls: false },
      })
      clients.push(client)
      return client
    },
  }
  const start = new Function(...Object.keys(scope), `return (async () => { ${program} })()`)
  return JSON.parse(JSON.stringify(await start(...Object.values(scope))))
}

const programs = { ...redisPrograms }
for (const seed of [1, 2, 3, 4, 5, 6]) {
  programs[`overlapping subscriptions with seed ${seed}`] = drawSubscriptionProgram(seed)
  programs[`blocked clients with seed ${seed}`] = drawBlockingProgram(seed)
}

test.runIf(requires(redisInstallation, 'a Redis server')).each(Object.keys(programs))(
  '%s',
  async (name) => {
    const program = programHelpers + programs[name]
    expect((await runSimulated(program)).value).toEqual(await runReal(program))
  },
)
