/** A random program as services of the engine: ordinary async code over the SDK's words. */

import type { Message } from '../../app/sdk/orrery.d.ts'
import type { ServiceSetup, Setup, Words } from '../engine/harness.ts'
import { burst } from '../engine/lab-words.ts'
import { statements } from './database.ts'
import type { Program, ServiceProgram, Step } from './program.ts'

type Queryable = Pick<Words['db'], 'query'>

/** What a step may use: the words, and the one lock of the instance. */
interface Own {
  readonly words: Words
  readonly lock: Lock
}

/** Lets one in at a time, at once where it is free. */
class Lock {
  #isTaken = false
  readonly #waiting: (() => void)[] = []

  async hold(body: () => Promise<void>): Promise<void> {
    if (this.#isTaken) await new Promise<void>((resolve) => this.#waiting.push(resolve))
    this.#isTaken = true
    await body()
    const next = this.#waiting.shift()
    if (next === undefined) this.#isTaken = false
    else next()
  }
}

async function runSteps(
  own: Own,
  steps: readonly Step[],
  db: Queryable = own.words.db,
): Promise<void> {
  for (const step of steps) {
    const waiting = runStep(own, step, db)
    if (waiting !== undefined) await waiting
  }
}

const timeoutOf = (timeoutMs: number) => (timeoutMs === 0 ? {} : { timeoutMs })

/** Does a step; undefined when there is nothing to wait for. */
function runStep(own: Own, step: Step, db: Queryable): Promise<unknown> | undefined {
  const { words, lock } = own
  const logged = (error: { code: string }) => words.log(error.code)
  switch (step.do) {
    case 'log':
      words.log(step.n)
      return undefined
    case 'sleep':
      return words.sleep(step.n)
    case 'work':
      return words.work(step.n)
    case 'call':
      return words
        .call(step.service, step.method, undefined, timeoutOf(step.timeoutMs))
        .catch(logged)
    case 'publish':
    case 'enqueue':
      return words[step.do](step.to, undefined, timeoutOf(step.timeoutMs)).catch(logged)
    case 'read':
      return db.query(statements.read, [step.n])
    case 'insert':
      return db.query(statements.insert)
    case 'count':
      return db.query<{ n: number }>(statements.count).then(({ rows }) => words.log(rows[0]!.n))
    case 'transaction':
      return transaction(own, step)
    case 'all':
      return Promise.all(step.branches.map((branch) => runSteps(own, branch)))
    case 'race':
      return Promise.race(step.branches.map((branch) => runSteps(own, branch)))
    case 'locked':
      return lock.hold(() => runSteps(own, step.steps))
    case 'later':
      words.setTimeout(() => runSteps(own, step.steps), step.n)
      return undefined
    case 'every': {
      let left = step.turns
      const timer = words.every(step.n, () => {
        if (--left === 0) timer.stop()
        return runSteps(own, step.steps)
      })
      return undefined
    }
  }
}

async function transaction(
  own: Own,
  { steps, fails }: Extract<Step, { do: 'transaction' }>,
): Promise<void> {
  const body = async (tx: Queryable) => {
    await runSteps(own, steps, tx)
    if (fails) throw new Error('changed my mind')
  }
  await own.words.db.transaction(body).catch(() => {})
}

function codeOf(program: ServiceProgram) {
  return async (words: Words) => {
    if (program.bootMs > 0) await words.sleep(program.bootMs)
    const own = { words, lock: new Lock() }
    const run = async (steps: readonly Step[], throws: boolean) => {
      await runSteps(own, steps)
      if (throws) throw new Error('no')
    }
    for (const { method, concurrency, steps, throws } of program.handlers)
      words.handle(method, () => run(steps, throws), { concurrency })
    for (const { word, from, steps, failures, ...options } of program.consumers) {
      const handler = (_: unknown, { attempt }: Message) => run(steps, attempt <= failures)
      if (word === 'subscribe') words.subscribe(from, options, handler)
      else words.consume(from, options, handler)
    }
  }
}

/** What the harness needs to run a program. */
export function setupOf(program: Program, databases: Setup['databases'] = null): Setup {
  const services: Record<string, ServiceSetup> = {}
  for (const service of program.services) {
    const { name, replicas, restartAfterMs } = service
    const base = { replicas, code: codeOf(service), database: service.database ? name : null }
    services[name] = restartAfterMs < 0 ? base : { ...base, restartAfterMs }
  }
  const { seed, endMs, latencyMs } = program
  return {
    seed,
    endMs,
    services,
    links: [{ from: '*', to: '*', latencyMs }],
    loads: program.arrivals.map(({ atMs, service, method }) =>
      burst({ to: service, method, size: 1, startMs: atMs }),
    ),
    faults: program.faults,
    fingerprint: false,
    databases,
  }
}
