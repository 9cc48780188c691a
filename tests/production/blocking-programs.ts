/** Programs in which something is sent or started in the same turn as blocking work. */
import { client, express } from './http-services.ts'
import type { ProductionProgram } from './program-types.ts'

const block = 'work(600, { blocking: true })'

/** Rounds the time since `startMs` down to the number of computations that have ended. */
const countBlocks = `const startMs = Date.now()
  const count = (ms = Date.now()) => Math.floor((ms - startMs + 5) / 600)`

const clockServer = express('res.json(Date.now())')

const requests: readonly (readonly [code: string, blocks: number])[] = [
  [`const sent = ask(); await ${block}`, 1],
  [`const sent = ask(); await ${block}; await ${block}`, 2],
  [`const sent = ask(); await delay(50); await ${block}`, 0],
  [`const sent = axios.get(url).then((it) => it.data); await ${block}`, 1],
  [`const [, sent] = await Promise.all([${block}, ask(AbortSignal.timeout(400))])`, 1],
]

const responses: readonly (readonly [code: string, headersAndEnd: readonly number[]])[] = [
  [`res.flushHeaders(); await ${block}; res.end()`, [0, 1]],
  [`res.write('a'); await ${block}; res.end()`, [1, 1]],
  [`await new Promise((resolve) => res.write('a', resolve)); await ${block}; res.end()`, [0, 1]],
  [`await null; for (const part of 'ab') { res.write(part); await ${block} } res.end()`, [2, 2]],
  [`res.end('a'); await ${block}`, [0, 0]],
  [`${block}; res.end('a')`, [1, 1]],
]

export const blockingPrograms: readonly ProductionProgram[] = [
  ...requests.map(([code, result]) => ({
    title: `a request leaves after ${result} computations in ${code}`,
    services: {
      web: clockServer,
      api: client(`const ask = (signal) => fetch(url, { signal }).then((it) => it.json())
        await ask()
        ${countBlocks}
        ${code}
        return count(await sent)`),
    },
    result,
  })),
  ...responses.map(([code, result]) => ({
    title: `a client waits for ${code}`,
    services: {
      web: express(code),
      api: client(`await readState()
        ${countBlocks}
        const response = await fetch(url)
        return [count(), await response.text().then(() => count())]`),
    },
    result,
  })),
  {
    title: 'the clock and the timers of code after blocking work count from its end',
    services: {
      api: `async function run() {
        ${countBlocks}
        const timeout = new Promise((resolve) => { ${block}; setTimeout(resolve, 600) })
        return Promise.all([count(), delay(600).then(() => count()), timeout.then(() => count())])
      }`,
    },
    result: [1, 2, 2],
  },
  {
    title: 'Redis receives the commands of a turn in order, after its blocking work',
    services: {
      api: `import { createClient } from 'redis'
        const redis = await createClient({ url: env.REDIS_URL }).connect()
        async function run() {
          await redis.set('lease', 'mine', { PX: 300 })
          const before = [redis.get('lease'), redis.incr('turn')]
          const [, during] = await Promise.all([${block}, null].map((it) => it ?? { sent: redis.incr('turn') }))
          return Promise.all([...before, during.sent, redis.incr('turn')])
        }`,
    },
    result: [null, 1, 2, 3],
  },
]
