/**
 * The globals and modules that lab code cannot use, with an alternative for each. The compiler
 * reports them before a run, and tests compare these tables with the realm.
 */
import { consoleMethods } from '../../app/model/protocol/compiled-module.ts'

type Rows = readonly (readonly [names: string, advice: string])[]

const splitNames = (text: string) => text.trim().split(/\s+/)
const createAdviceTable = (rows: Rows): ReadonlyMap<string, string> =>
  new Map(
    rows.flatMap(([names, advice]) => splitNames(names).map((name) => [name, advice] as const)),
  )

const noFiles = "Store data in the database with `db` from 'orrery'"
const noBroker = "Use `publish` and `subscribe` from 'orrery'"
const noThreads = 'Move the work to a separate service and use `call`'
const noPage = 'Services do not run in a browser. Use `log` or `metric` for output'
const noProcess = 'Use `knob` for settings and `self` for information about the instance'
const noModules = 'In a lab file, use `import` and `export default`'
const noMemory = 'Garbage collection is not deterministic. Use an ordinary `Map` or array'
const noCompression = 'The simulation has no compression, so send the data as it is'
const noEval = 'Define the function directly in your code'
const noGlobal =
  'Instances do not share memory. Refer to a global such as `Date` or `Math` by its name'
const noLanguage =
  'Only services can use it. Sort with `localeCompare`, and format with `toLocaleString`'
const noTimes = 'Only services can use it. In a lab file, schedule events with loads and faults'

/** Globals that would expose real time, randomness, scheduling, or the machine. */
export const unavailableGlobalAdvice = createAdviceTable([
  ['XMLHttpRequest', 'Use `fetch`'],
  ['WebSocket', 'Only services can open connections, so write the client as a service'],
  ['EventSource', 'Read the events from the `body` of a `fetch`, as the lab server-push does'],
  ['BroadcastChannel MessageEvent CloseEvent ErrorEvent', noBroker],
  ['MessageChannel MessagePort Worker SharedWorker SharedArrayBuffer Atomics', noThreads],
  ['WebAssembly', 'Implement the code in TypeScript'],
  ['WeakRef FinalizationRegistry gc', noMemory],
  ['process Deno Bun navigator Navigator', noProcess],
  ['__dirname __filename localStorage sessionStorage indexedDB Storage caches', noFiles],
  ['FileReader', 'Use the `text` or `bytes` method of the blob'],
  ['window document alert confirm prompt location history', noPage],
  ['addEventListener removeEventListener dispatchEvent postMessage', noBroker],
  ['global globalThis', noGlobal],
  ['nextTick', 'Use `process.nextTick(task)`'],
  ['requestAnimationFrame requestIdleCallback', 'Use `setTimeout` or `every`'],
  ['Buffer', 'Use `TextEncoder`, `btoa`, or a `Uint8Array`'],
  ['Intl', noLanguage],
  ['eval', noEval],
  ['Function', `${noEval}. To test for a function, use \`typeof value === 'function'\``],
  [
    'ReadableStreamBYOBReader ReadableStreamBYOBRequest ReadableByteStreamController',
    'Read a stream with `getReader()` or `for await`',
  ],
  ['CompressionStream DecompressionStream', noCompression],
  ['Crypto SubtleCrypto', 'Use the global `crypto` object'],
  ['QuotaExceededError', 'Use `DOMException`'],
  ['Performance PerformanceEntry PerformanceMark PerformanceMeasure', 'Use `performance.now()`'],
  ['PerformanceObserver PerformanceObserverEntryList', 'Use `performance.now()`'],
  ['PerformanceResourceTiming', 'Use `performance.now()`'],
])

/**
 * Specific advice for members of unavailable globals, which overrides the advice for the global.
 */
export const unavailableMemberAdvice = createAdviceTable([
  [
    'process.abort process.kill',
    'Call `process.exit`, or send SIGTERM to an instance with `platform.stop`',
  ],
  ['process.memoryUsage', 'Remove the call, because the size of the heap differs between runs'],
  ['process.cpuUsage', 'Use `work` to simulate CPU usage, which the run measures'],
  [
    'require.resolve require.cache module.parent',
    'Use `require` with a literal name, or test `require.main === module`',
  ],
])

/** The supported members of partially supported globals. */
export const partiallySupportedGlobals = new Map<string, readonly string[]>([
  ['crypto', ['randomUUID', 'getRandomValues', 'subtle']],
  ['crypto.subtle', ['digest', 'importKey', 'generateKey', 'exportKey', 'sign', 'verify']],
  ['performance', ['now', 'timeOrigin']],
  ['console', consoleMethods],
])

/** Globals that exist only during a run, so a lab's own files cannot use them. */
export const serviceOnlyGlobalAdvice = createAdviceTable([
  ['require module exports', noModules],
  ['setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate', noTimes],
  ['queueMicrotask AbortSignal AbortController', noTimes],
  [
    'fetch',
    'Only services can use it. In a lab file, send requests with the `http` option of a load',
  ],
  ['console', 'Lab files cannot write to the log. Use `log` in a service'],
  ['performance', "Lab files have no clock. Use the timestamps of the run's events"],
  ['crypto', 'In a lab file, derive IDs from the request number `n`'],
])

/** Members of globals that are unavailable only in a lab's own files. */
export const serviceOnlyMemberAdvice = createAdviceTable([
  [
    'Math.random',
    "In a lab file, use the load's random number generator: `payload: (n, chance) => …`",
  ],
  ['Date.now Temporal.Now', "Lab files have no clock. Use the timestamps of the run's events"],
])

/** Modules that learners commonly try to import, without the `node:` prefix. */
export const unavailableModuleAdvice = createAdviceTable([
  ['fs fs/promises better-sqlite3 sqlite', noFiles],
  [
    'postgres pg-promise slonik mysql mysql2 @electric-sql/pglite',
    "Use 'pg', or `db` from 'orrery'",
  ],
  [
    'prisma @prisma/* knex typeorm sequelize sequelize-* objection @mikro-orm/* mongodb mongoose',
    "Use 'kysely' or 'drizzle-orm'",
  ],
  ['pg-listen', "Use `LISTEN` and the event `notification` of a client from 'pg'"],
  [
    'ioredis iovalkey @valkey/* @redis/* memcached keyv cache-manager',
    "Use 'redis' with a cache component",
  ],
  ['redlock redis-semaphore', "Use `set` with the options `NX` and `PX` from 'redis'"],
  ['node-cache quick-lru', "Use 'lru-cache'"],
  ['@aws-sdk/client-s3 @google-cloud/storage minio', "Use 'orrery/storage'"],
  [
    'http2 net dgram undici node-fetch cross-fetch got ky superagent request',
    "Use the global `fetch`, 'axios', or `call` from 'orrery'",
  ],
  ['@grpc/grpc-js @grpc/proto-loader protobufjs', "Use '@connectrpc/connect-node'"],
  ['socket.io socket.io-client @hono/node-ws', "Use 'ws' and the global `WebSocket`"],
  [
    'fastify @fastify/* koa @koa/* @hapi/* restify @nestjs/*',
    "Use 'express', 'hono', or `handle` from 'orrery'",
  ],
  [
    'nats amqp-connection-manager rabbitmq-client rascal @aws-sdk/client-sqs',
    "Use 'amqplib', or `publish`, `subscribe`, `enqueue`, and `consume` from 'orrery'",
  ],
  ['bull bullmq bee-queue agenda graphile-worker', "Use 'pg-boss' or 'amqplib'"],
  ['cron node-cron node-schedule croner', "Use `setInterval`, or the schedules of 'pg-boss'"],
  ['@confluentinc/kafka-javascript @platformatic/kafka node-rdkafka', "Use 'kafkajs'"],
  ['timers', "Use `sleep` and `every` from 'orrery', or the global `setTimeout`"],
  ['jsonwebtoken express-jwt passport passport-*', "Use 'jose' in a middleware"],
  ['bcrypt bcryptjs argon2', "Use `scrypt` from 'node:crypto'"],
  ['cookie-parser cookie-session express-session', "Use 'hono/cookie', and 'redis' for sessions"],
  ['async-retry promise-retry retry', "Use 'p-retry'"],
  ['bottleneck async-mutex', "Use 'p-limit' or 'p-queue'"],
  [
    '@opentelemetry/* @sentry/* dd-trace prom-client',
    "Remove it, because the trace records every request, and use `metric` from 'orrery'",
  ],
  ['string_decoder', 'Use the globals `TextEncoder`, `TextDecoder`, and `btoa`'],
  ['zlib', noCompression],
  ['body-parser', 'Use `express.json()` or `express.urlencoded()`'],
  [
    'express-async-errors express-async-handler',
    'Remove it, because Express 5 handles rejected promises',
  ],
  [
    'helmet compression',
    'Remove this middleware, because the simulation has no browser or compression',
  ],
  [
    'morgan pino-http',
    "Remove this middleware, because the trace records every request, or log in `res.on('finish', …)`",
  ],
  ['express-rate-limit', "Use 'rate-limiter-flexible'"],
  ['joi yup ajv express-validator', "Use 'zod'"],
  ['child_process worker_threads', noThreads],
  ['cluster', 'Increase the `replicas` of the service in lab.ts'],
  ['winston bunyan', "Use 'pino' or `console.log`"],
  ['node:test test vitest jest', 'Write a check in checks.ts'],
])

/** Finds the advice for a module, for its package, or for a family such as `@nestjs/*`. */
export function findModuleAdvice(specifier: string): string | undefined {
  const name = specifier.replace(/^node:/, '')
  const [packageName = ''] = /^(?:@[^/]+\/)?[^/]+/.exec(name) ?? []
  const family = packageName.replace(/([/-]).*/, '$1*')
  const scope = packageName.replace(/\/.*/, '/*')
  const key = [name, packageName, family, scope].find((it) => unavailableModuleAdvice.has(it))
  return key === undefined ? undefined : unavailableModuleAdvice.get(key)
}
