/**
 * Random programs: services whose handlers sleep, work, call, publish, query, race, take turns and
 * throw, under crashes, pauses, partitions and faults of single messages.
 */
import { Random } from '../../app/engine/random.ts'
import type { Fault } from '../../app/sdk/orrery.d.ts'
import { faultsOf } from './program-faults.ts'
import { slowed } from './program-times.ts'

/** One step of a handler. */
export type Step =
  | { readonly do: 'log' | 'work' | 'sleep'; readonly n: number }
  /** `timeoutMs` 0: waits for ever. */
  | {
      readonly do: 'call'
      readonly service: string
      readonly method: string
      readonly timeoutMs: number
    }
  /** To a topic, or `enqueue` to a queue. */
  | {
      readonly do: 'publish' | 'enqueue'
      readonly to: string
      readonly timeoutMs: number
    }
  /** A statement; `count` logs what it sees. */
  | { readonly do: 'read' | 'insert' | 'count'; readonly n: number }
  /** Its statements are the transaction's; when it `fails` at the end, it is rolled back. */
  | { readonly do: 'transaction'; readonly fails: boolean; readonly steps: readonly Step[] }
  /**
   * Branches side by side, each beginning with a wait; goes on when all are done, or in a `race`
   * with the first.
   */
  | { readonly do: 'all' | 'race'; readonly branches: readonly (readonly Step[])[] }
  /** One at a time in an instance, the others wait in line; the first step is a wait. */
  | { readonly do: 'locked'; readonly steps: readonly Step[] }
  /** A timer; the handler goes on at once. */
  | { readonly do: 'later'; readonly n: number; readonly steps: readonly Step[] }
  /** A timer that stops itself after so many turns; one that is due too early is left out. */
  | {
      readonly do: 'every'
      readonly n: number
      readonly turns: number
      readonly steps: readonly Step[]
    }

/** A handler of calls. */
export interface HandlerProgram {
  readonly method: string
  readonly concurrency: number
  readonly steps: readonly Step[]
  /** After its steps. */
  readonly throws: boolean
}

/** A handler of messages. */
export interface ConsumerProgram {
  /** A topic's, or a queue's. */
  readonly word: 'subscribe' | 'consume'
  readonly from: string
  readonly concurrency: number
  readonly ackTimeoutMs: number
  readonly maxAttempts: number
  readonly retryDelayMs: number
  readonly steps: readonly Step[]
  /** Throws, after its steps, at so many first attempts. */
  readonly failures: number
}

/** A service of a program. */
export interface ServiceProgram {
  readonly name: string
  readonly replicas: number
  /** −1: stays down. */
  readonly restartAfterMs: number
  /** Slept before the handlers are there. */
  readonly bootMs: number
  /** It has a Postgres of its own. */
  readonly database: boolean
  readonly handlers: readonly HandlerProgram[]
  readonly consumers: readonly ConsumerProgram[]
}

/** A whole run. */
export interface Program {
  readonly seed: number
  readonly endMs: number
  readonly services: readonly ServiceProgram[]
  /** Latency of every link, uniform between the two; 0 and 0: no network. */
  readonly latencyMs: readonly [low: number, high: number]
  readonly arrivals: readonly { atMs: number; service: string; method: string }[]
  readonly faults: readonly Fault[]
}

/** The service that has a database, in programs that have one. */
export const storeName = 'store'
const methods = ['m0', 'm1']
const topics = ['t0', 't1']
const queues = ['q0', 'q0.dead', 't0/a.dead']

/** The program of a seed. */
export function programOf(seed: number): Program {
  const random = new Random(seed, 77)
  const upTo = (limit: number) => random.below(limit + 1)
  const names = ['a', 'b', 'c'].slice(0, 1 + upTo(2))
  // One in four, since each is put back to its snapshot.
  const withDatabase = random.chance(0.25) ? random.below(names.length) : -1
  if (withDatabase >= 0) names[withDatabase] = storeName
  const services = names.map((name, own): ServiceProgram => {
    const steps = new Steps(random, names.slice(own + 1), own === withDatabase)
    return {
      name,
      replicas: 1 + upTo(1),
      restartAfterMs: random.chance(0.3) ? -1 : upTo(12),
      bootMs: random.chance(0.7) ? 0 : 1 + upTo(3),
      database: own === withDatabase,
      handlers: methods.map((method) => ({
        method,
        concurrency: random.chance(0.5) ? Number.POSITIVE_INFINITY : 1 + upTo(2),
        steps: steps.some(0),
        throws: random.chance(0.1),
      })),
      consumers: [...topics, ...queues]
        .filter(() => random.chance(0.4))
        .map((from) => consumerOf(random, from, steps.ofConsumer())),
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
  const faults = random.chance(0.7) ? faultsOf(random, names) : []
  const program = { seed, endMs: 150, services, latencyMs, arrivals, faults }
  // Cuts of up to 15 ms are over before anything is sent again, those of up to 0.6 s make late, and
  // those of up to 9 s break connections. A database refuses who waits for seconds.
  const slowest = withDatabase < 0 ? 600 : 40
  return slowed(program, [1, 40, slowest, slowest][random.below(4)]!)
}

function consumerOf(random: Random, from: string, steps: readonly Step[]): ConsumerProgram {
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

/** Draws what the handlers of one service do. */
class Steps {
  readonly #random: Random
  /** Calls go forward only, or a program might call itself without end. */
  readonly #later: readonly string[]
  readonly #hasDatabase: boolean

  constructor(random: Random, later: readonly string[], hasDatabase: boolean) {
    this.#random = random
    this.#later = later
    this.#hasDatabase = hasDatabase
  }

  #upTo(limit: number): number {
    return this.#random.below(limit + 1)
  }

  /** Up to three steps; those of some depth have no others within. */
  some(depth: number): Step[] {
    return Array.from({ length: this.#upTo(3) }, () => this.#one(depth))
  }

  #one(depth: number): Step {
    const random = this.#random
    if (this.#hasDatabase && random.chance(0.5)) {
      if (depth < 2 && random.chance(0.3)) {
        return { do: 'transaction', fails: random.chance(0.3), steps: this.#inTransaction() }
      }
      return this.#statement()
    }
    const draw = random.below(13)
    if (draw < 3 && this.#later.length > 0) return this.#call()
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

  /** Steps that have others within. */
  #compound(depth: number): Step {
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
    // Nothing within takes the same lock.
    return { do: 'locked', steps: this.#waiting(2) }
  }

  /** What did not wait would end at a depth of microtasks that only V8 knows. */
  #waiting(depth: number): Step[] {
    const first = this.#random.chance(0.5) ? 'sleep' : 'work'
    return [{ do: first, n: this.#upTo(4) }, ...this.some(depth)]
  }

  #call(): Step {
    const random = this.#random
    const service = this.#later[random.below(this.#later.length)]!
    const timeoutMs = random.chance(0.4) ? 1 + this.#upTo(8) : 0
    return { do: 'call', service, method: methods[random.below(2)]!, timeoutMs }
  }

  #statement(): Step {
    const word = (['read', 'insert', 'count'] as const)[this.#random.below(3)]!
    return { do: word, n: this.#random.below(20) }
  }

  /** One after the other: it is one connection. */
  #inTransaction(): Step[] {
    const random = this.#random
    return Array.from({ length: random.below(4) }, (): Step => {
      if (random.chance(0.6)) return this.#statement()
      if (this.#later.length > 0 && random.chance(0.3)) return this.#call()
      return { do: random.chance(0.5) ? 'sleep' : 'log', n: random.below(4) }
    })
  }

  /** Consumers publish and call nothing, or messages might breed. */
  ofConsumer(): Step[] {
    const random = this.#random
    return Array.from({ length: random.below(3) }, (): Step => {
      if (this.#hasDatabase && random.chance(0.5)) return this.#statement()
      const word = (['sleep', 'sleep', 'work', 'log'] as const)[random.below(4)]!
      return { do: word, n: random.below(5) }
    })
  }
}
