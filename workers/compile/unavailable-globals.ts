/**
 * The globals and modules that lab code cannot use, with an alternative for each. The compiler
 * reports them before a run, and tests compare these tables with the realm.
 */
import { consoleMethods } from '../../app/protocol/compiled-module.ts'

type Rows = readonly (readonly [names: string, advice: string])[]

const splitNames = (text: string) => text.trim().split(/\s+/)
const createAdviceTable = (rows: Rows): ReadonlyMap<string, string> =>
  new Map(
    rows.flatMap(([names, advice]) => splitNames(names).map((name) => [name, advice] as const)),
  )

const noFiles = "keep data in the database with `db` from 'orrery'"
const noNet = "call another service with `call` from 'orrery'"
const noBroker = "use `publish` and `subscribe` from 'orrery'"
const noThreads = 'make it a service of its own and `call` it'
const noPage = 'services run without a page; report with `log` or `metric`'
const noProcess = 'use `knob` for settings and `self` for who is running'
const noModules = "only `import { … } from 'orrery'` brings names into a file"
const noMemory = 'use an ordinary `Map` or array; when memory is reclaimed differs from run to run'
const noStreams = 'pass whole values; an async generator takes them one by one'
const noEval = 'write the function itself'
const noGlobal =
  'name the thing itself, like `Date` or `Math`; memory shared by instances does not exist'
const noLanguage =
  'its texts differ between machines; sort with `localeCompare`, write with `toFixed` or `toISOString`'
const noTimes = 'put times into the load and the faults'

/** Globals that would expose real time, randomness, scheduling, or the machine. */
export const absentNames = createAdviceTable([
  ['fetch XMLHttpRequest Headers Request Response FormData', noNet],
  ['WebSocket EventSource BroadcastChannel MessageEvent CloseEvent ErrorEvent', noBroker],
  ['MessageChannel MessagePort Worker SharedWorker SharedArrayBuffer Atomics', noThreads],
  ['WebAssembly', 'write it in TypeScript'],
  ['WeakRef FinalizationRegistry gc', noMemory],
  ['process Deno Bun navigator Navigator', noProcess],
  ['require module exports', noModules],
  ['__dirname __filename localStorage sessionStorage indexedDB Storage caches', noFiles],
  ['Blob File FileReader', noFiles],
  ['window document alert confirm prompt location history', noPage],
  ['addEventListener removeEventListener dispatchEvent postMessage', noBroker],
  ['global globalThis', noGlobal],
  ['nextTick', 'use `queueMicrotask(task)`'],
  ['requestAnimationFrame requestIdleCallback', 'use `setTimeout` or `every`'],
  ['Buffer', 'use `TextEncoder`, `btoa` or a `Uint8Array`'],
  ['Temporal', 'use `Date`, whose time is the run’s'],
  ['Intl', noLanguage],
  ['eval', noEval],
  ['Function', `${noEval}; to test for one, \`typeof value === 'function'\``],
  ['ReadableStream WritableStream TransformStream', noStreams],
  ['ReadableStreamDefaultReader ReadableStreamBYOBReader ReadableStreamBYOBRequest', noStreams],
  ['ReadableStreamDefaultController ReadableByteStreamController', noStreams],
  ['WritableStreamDefaultWriter WritableStreamDefaultController', noStreams],
  ['TransformStreamDefaultController TextEncoderStream TextDecoderStream', noStreams],
  ['ByteLengthQueuingStrategy CountQueuingStrategy', noStreams],
  ['CompressionStream DecompressionStream', noStreams],
  ['Crypto CryptoKey SubtleCrypto', 'use `crypto` itself'],
  ['URLPattern', 'match `url.pathname` with a regular expression'],
  ['QuotaExceededError', 'use `DOMException`'],
  ['Performance PerformanceEntry PerformanceMark PerformanceMeasure', 'use `performance.now()`'],
  ['PerformanceObserver PerformanceObserverEntryList', 'use `performance.now()`'],
  ['PerformanceResourceTiming', 'use `performance.now()`'],
])

/**
 * Specific advice for members of unavailable globals, which overrides the advice for the global.
 */
export const absentMembers = createAdviceTable([
  ['process.hrtime process.uptime', 'use `performance.now()`'],
  ['process.nextTick', 'use `queueMicrotask(task)`'],
  [
    'process.exit process.abort process.kill',
    'throw an `Error`; what crashes an instance is a fault',
  ],
  ['process.on process.once', 'an instance is killed without a word, so nothing can be done last'],
  ['process.memoryUsage process.cpuUsage', 'the run measures what `work` uses'],
  ['process.stdout process.stderr', 'use `log`'],
])

/** The supported members of partially supported globals. */
export const partialGlobals = new Map<string, readonly string[]>([
  ['crypto', ['randomUUID', 'getRandomValues', 'subtle']],
  ['crypto.subtle', ['digest']],
  ['performance', ['now', 'timeOrigin']],
  ['console', consoleMethods],
])

/** Globals that exist only during a run, so a lab's own files cannot use them. */
export const absentInLabs = createAdviceTable([
  ['setTimeout setInterval setImmediate clearTimeout clearInterval clearImmediate', noTimes],
  ['queueMicrotask AbortSignal AbortController', noTimes],
  ['console', 'a lab is only read; report with `log` in a service'],
  ['performance', "use the times in the run's events"],
  ['crypto', "make identifiers from the request's number `n`"],
])

/** Members of globals that are unavailable only in a lab's own files. */
export const absentMembersInLabs = createAdviceTable([
  ['Math.random', "use the load's own draws: `payload: (n, chance) => …`"],
  ['Date.now', "use the times in the run's events"],
])

/** Modules that learners commonly try to import, without the `node:` prefix. */
export const absentModules = createAdviceTable([
  ['fs fs/promises path pg postgres mysql2 better-sqlite3 sqlite @electric-sql/pglite', noFiles],
  ['@prisma/client drizzle-orm knex typeorm sequelize mongodb mongoose', noFiles],
  ['redis ioredis', 'use a `Map`, or a service that keeps one'],
  ['http https http2 net dgram undici axios node-fetch got ky', noNet],
  ['express fastify koa hono', "answer calls with `handle` from 'orrery'"],
  ['events', "use the global `EventTarget`, or `publish` and `subscribe` from 'orrery'"],
  ['amqplib nats bullmq', "use `publish`, `subscribe`, `enqueue` and `consume` from 'orrery'"],
  ['kafkajs', "use `publish` with a `key` and `subscribe` from 'orrery'"],
  ['timers', "use `sleep` and `every` from 'orrery', or the global `setTimeout`"],
  ['timers/promises', "use `sleep` from 'orrery'"],
  ['perf_hooks', 'use the global `performance.now()`'],
  ['crypto', 'use the global `crypto`: `randomUUID()`, `getRandomValues()`, `subtle.digest()`'],
  ['uuid nanoid', 'use the global `crypto.randomUUID()`'],
  ['url querystring', 'use the globals `URL` and `URLSearchParams`'],
  ['buffer string_decoder', 'use the globals `TextEncoder`, `TextDecoder` and `btoa`'],
  ['stream stream/promises zlib', noStreams],
  ['process os', noProcess],
  ['dotenv', 'use `knob` for settings'],
  ['child_process worker_threads', noThreads],
  ['cluster', 'give the service more `replicas` in lab.ts'],
  ['async_hooks', "the request's number comes with a handler's second parameter"],
  ['util winston pino', 'use `log`, which prints any value'],
  ['assert assert/strict', 'throw an `Error`, or write a check in checks.ts'],
  ['node:test test vitest jest', 'write a check in checks.ts'],
])
