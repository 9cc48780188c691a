/**
 * Generates random programs whose handlers sleep, work, call, publish, query, race, lock, and
 * throw, under crashes, pauses, partitions, and message faults.
 */

import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import { generateRandomFaults } from './program-faults.ts'
import { scaleProgramTimes } from './program-times.ts'

export type RandomProgramStep =
  | { readonly do: 'log' | 'work' | 'sleep'; readonly n: number }
  /** A `timeoutMs` of 0 means no timeout. */
  | {
      readonly do: 'call'
      readonly service: string
      readonly method: string
      readonly timeoutMs: number
    }
  /** `publish` sends to a topic, and `enqueue` sends to a queue. */
  | {
      readonly do: 'publish' | 'enqueue'
      readonly to: string
      readonly timeoutMs: number
    }
  /** A SQL statement. `count` logs its result. */
  | { readonly do: 'read' | 'insert' | 'count'; readonly n: number }
  /** Runs its steps in a transaction, which is rolled back at the end if `fails` is true. */
  | {
      readonly do: 'transaction'
      readonly fails: boolean
      readonly steps: readonly RandomProgramStep[]
    }
  /**
   * Runs branches concurrently, each starting with a wait. `all` continues after every branch, and
   * `race` continues after the first.
   */
  | { readonly do: 'all' | 'race'; readonly branches: readonly (readonly RandomProgramStep[])[] }
  /** Runs its steps under the instance's lock. The first step is a wait. */
  | { readonly do: 'locked'; readonly steps: readonly RandomProgramStep[] }
  /** Starts a timer. The handler continues immediately. */
  | { readonly do: 'later'; readonly n: number; readonly steps: readonly RandomProgramStep[] }
  /** Starts a repeating timer that stops after `turns` runs. Overlapping ticks are skipped. */
  | {
      readonly do: 'every'
      readonly n: number
      readonly turns: number
      readonly steps: readonly RandomProgramStep[]
    }

/** An RPC handler. */
export interface HandlerProgram {
  readonly method: string
  readonly concurrency: number
  readonly steps: readonly RandomProgramStep[]
  /** Whether the handler throws after its steps. */
  readonly throws: boolean
}

/** A message handler. */
export interface ConsumerProgram {
  /** `subscribe` reads from a topic, and `consume` reads from a queue. */
  readonly word: 'subscribe' | 'consume'
  readonly from: string
  readonly concurrency: number
  readonly ackTimeoutMs: number
  readonly maxAttempts: number
  readonly retryDelayMs: number
  readonly steps: readonly RandomProgramStep[]
  /** The number of initial attempts in which the handler throws after its steps. */
  readonly failures: number
}

export interface ServiceProgram {
  readonly name: string
  readonly replicas: number
  /** −1 if the service is not restarted. */
  readonly restartAfterMs: number
  /** The time that the service sleeps before it registers its handlers. */
  readonly bootMs: number
  /** Whether the service has its own database. */
  readonly database: boolean
  readonly handlers: readonly HandlerProgram[]
  readonly consumers: readonly ConsumerProgram[]
}

export interface RandomProgram {
  readonly seed: number
  readonly endMs: number
  readonly services: readonly ServiceProgram[]
  /** The uniform latency range of every link. `[0, 0]` means that there is no network delay. */
  readonly latencyMs: readonly [low: number, high: number]
  readonly arrivals: readonly { atMs: number; service: string; method: string }[]
  readonly faults: readonly Fault[]
}

/** The name of the service that has a database, in programs that have one. */
export const databaseServiceName = 'store'
const methods = ['m0', 'm1']
const topics = ['t0', 't1']
const queues = ['q0', 'q0.dead', 't0/a.dead']

/** Generates the program for a seed. */
export function generateRandomProgram(seed: number): RandomProgram {
  const random = new SeededRandom(seed, 77)
  const upTo = (limit: number) => random.below(limit + 1)
  const names = ['a', 'b', 'c'].slice(0, 1 + upTo(2))
  // Only one program in four has a database, because each one requires a snapshot restore.
  const withDatabase = random.chance(0.25) ? random.below(names.length) : -1
  if (withDatabase >= 0) names[withDatabase] = databaseServiceName
  const services = names.map((name, index): ServiceProgram => {
    const steps = new StepGenerator(random, names.slice(index + 1), index === withDatabase)
    return {
      name,
      replicas: 1 + upTo(1),
      restartAfterMs: random.chance(0.3) ? -1 : upTo(12),
      bootMs: random.chance(0.7) ? 0 : 1 + upTo(3),
      database: index === withDatabase,
      handlers: methods.map((method) => ({
        method,
        concurrency: random.chance(0.5) ? Number.POSITIVE_INFINITY : 1 + upTo(2),
        steps: steps.some(0),
        throws: random.chance(0.1),
      })),
      consumers: [...topics, ...queues]
        .filter(() => random.chance(0.4))
        .map((from) => generateConsumer(random, from, steps.ofConsumer())),
    }
  })
  const pick = () => names[random.below(names.length)]!
  const arrivals = Array.from({ length: 2 + upTo(10) }, () => ({
    atMs: upTo(25),
    service: pick(),
    method: methods[random.below(2)]!,
  }))
  const low = random.chance(0.3) ? 0 : random.below(3)
  const latencyMs = [low, low === 0 ? 0 : low + upTo(3)] as const
  const faults = random.chance(0.7) ? generateRandomFaults(random, names) : []
  const program = { seed, endMs: 150, services, latencyMs, arrivals, faults }
  // Partitions of up to 15 ms end before a retransmission, those of up to 0.6 s delay messages, and
  // those of up to 9 s break connections.
  return scaleProgramTimes(program, [1, 40, 600, 600][random.below(4)]!)
}

function generateConsumer(
  random: SeededRandom,
  from: string,
  steps: readonly RandomProgramStep[],
): ConsumerProgram {
  return {
    word: topics.includes(from) ? 'subscribe' : 'consume',
    from,
    concurrency: 1 + random.below(2),
    ackTimeoutMs: random.chance(0.7) ? 1_000 : 3 + random.below(6),
    maxAttempts: random.chance(0.5) ? Number.POSITIVE_INFINITY : 1 + random.below(3),
    retryDelayMs: random.below(6),
    steps,
    failures: random.chance(0.7) ? 0 : 1 + random.below(3),
  }
}

/** Generates the steps for one service's handlers. */
class StepGenerator {
  readonly #random: SeededRandom
  /** A service calls only later services, which prevents infinite recursion. */
  readonly #callableServices: readonly string[]
  readonly #hasDatabase: boolean

  constructor(random: SeededRandom, callableServices: readonly string[], hasDatabase: boolean) {
    this.#random = random
    this.#callableServices = callableServices
    this.#hasDatabase = hasDatabase
  }

  #upTo(limit: number): number {
    return this.#random.below(limit + 1)
  }

  /** Generates up to three steps. Steps at depth 2 contain no nested steps. */
  some(depth: number): RandomProgramStep[] {
    return Array.from({ length: this.#upTo(3) }, () => this.#generateStep(depth))
  }

  #generateStep(depth: number): RandomProgramStep {
    const random = this.#random
    if (this.#hasDatabase && random.chance(0.5)) {
      if (depth < 2 && random.chance(0.3)) {
        return { do: 'transaction', fails: random.chance(0.3), steps: this.#inTransaction() }
      }
      return this.#statement()
    }
    const draw = random.below(13)
    if (draw < 3 && this.#callableServices.length > 0) return this.#call()
    if (draw < 4) return { do: 'work', n: this.#upTo(4) }
    if (draw < 6) return { do: 'sleep', n: this.#upTo(4) }
    if (draw < 8) {
      const timeoutMs = random.chance(0.3) ? 1 + this.#upTo(6) : 0
      const isTopic = random.chance(0.6)
      return isTopic
        ? { do: 'publish', to: topics[random.below(2)]!, timeoutMs }
        : { do: 'enqueue', to: queues[0]!, timeoutMs }
    }
    return depth < 2 && draw < 12 ? this.#compound(depth) : { do: 'log', n: random.below(100) }
  }

  /** Generates a step that contains other steps. */
  #compound(depth: number): RandomProgramStep {
    const random = this.#random
    const draw = random.below(depth === 0 ? 5 : 4)
    if (draw < 2) {
      const branches = Array.from({ length: 1 + this.#upTo(2) }, () => this.#waiting(depth + 1))
      return { do: draw === 0 ? 'all' : 'race', branches }
    }
    if (draw === 2) return { do: 'later', n: this.#upTo(4), steps: this.some(depth + 1) }
    if (draw === 3) {
      const turns = 1 + this.#upTo(2)
      return { do: 'every', n: 1 + this.#upTo(3), turns, steps: this.some(depth + 1) }
    }
    // At depth 2, no nested step can take the same lock.
    return { do: 'locked', steps: this.#waiting(2) }
  }

  /**
   * The steps start with a wait, because otherwise their order would depend on V8's microtask
   * counts.
   */
  #waiting(depth: number): RandomProgramStep[] {
    const first = this.#random.chance(0.5) ? 'sleep' : 'work'
    return [{ do: first, n: this.#upTo(4) }, ...this.some(depth)]
  }

  #call(): RandomProgramStep {
    const random = this.#random
    const service = this.#callableServices[random.below(this.#callableServices.length)]!
    const timeoutMs = random.chance(0.4) ? 1 + this.#upTo(8) : 0
    return { do: 'call', service, method: methods[random.below(2)]!, timeoutMs }
  }

  #statement(): RandomProgramStep {
    const operation = (['read', 'insert', 'count'] as const)[this.#random.below(3)]!
    return { do: operation, n: this.#random.below(20) }
  }

  /** The steps are sequential, because a transaction has one connection. */
  #inTransaction(): RandomProgramStep[] {
    const random = this.#random
    return Array.from({ length: random.below(4) }, (): RandomProgramStep => {
      if (random.chance(0.6)) return this.#statement()
      if (this.#callableServices.length > 0 && random.chance(0.3)) return this.#call()
      return { do: random.chance(0.5) ? 'sleep' : 'log', n: random.below(4) }
    })
  }

  /** Consumers do not publish or call, which prevents messages from multiplying without bound. */
  ofConsumer(): RandomProgramStep[] {
    const random = this.#random
    return Array.from({ length: random.below(3) }, (): RandomProgramStep => {
      if (this.#hasDatabase && random.chance(0.5)) return this.#statement()
      const operation = (['sleep', 'sleep', 'work', 'log'] as const)[random.below(4)]!
      return { do: operation, n: random.below(5) }
    })
  }
}
