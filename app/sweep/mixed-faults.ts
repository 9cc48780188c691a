/** A few faults of all kinds at once, drawn at random from what an undisturbed run did. */
import { Random } from '../engine/random.ts'
import type { Fault } from '../sdk/orrery.d.ts'
import { sweepRestartMs } from './crash-points.ts'
import type { Choice } from './order-choices.ts'

/** What there is to disturb. */
export interface Vocabulary {
  /** One plan a crash point. */
  readonly crashes: readonly (readonly Fault[])[]
  /** The three faults of each message. */
  readonly messages: readonly (readonly Fault[])[]
  /** Deliveries that others could overtake. */
  readonly choices: readonly Choice[]
  readonly instances: readonly string[]
  readonly services: readonly string[]
  readonly endMs: number
}

/** Streams of draws: one a plan, so that a plan is the same whoever makes it. */
const stream = 2_000_000

/** Endless plans of one to `most` faults each, the same for the same seed. */
export function* mixedPlans(
  words: Vocabulary,
  seed: number,
  most: number,
): Generator<readonly Fault[]> {
  const draws: ((random: Random) => Fault)[] = []
  const { crashes, messages, choices, instances, services, endMs } = words
  const pick = <T>(random: Random, from: readonly T[]): T => from[random.below(from.length)]!
  if (crashes.length > 0) draws.push((random) => pick(random, pick(random, crashes)))
  if (messages.length > 0) {
    // Messages are most of what there is to disturb.
    const one = (random: Random) => pick(random, pick(random, messages))
    draws.push(one, one)
  }
  if (choices.length > 0) {
    draws.push((random) => {
      const { to, nth, waiting } = pick(random, choices)
      return { kind: 'overtake', to, nth, by: 1 + random.below(waiting) }
    })
  }
  const window = (random: Random) => {
    const fromMs = random.below(Math.max(1, Math.round(endMs)))
    return { fromMs, untilMs: fromMs + 1 + random.below(Math.max(1, sweepRestartMs)) }
  }
  if (instances.length > 0) {
    const target = (random: Random) => pick(random, instances)
    draws.push(
      (random) => ({ kind: 'pause', target: target(random), ...window(random) }),
      (random) => {
        return { kind: 'slow', target: target(random), factor: 10, ...window(random) }
      },
    )
  }
  if (services.length > 0) {
    draws.push((random) => {
      return { kind: 'partition', a: pick(random, services), b: '*', ...window(random) }
    })
  }
  for (let number = 0; draws.length > 0; number++) {
    const random = new Random(seed, stream + number)
    const size = 1 + random.below(most)
    yield Array.from({ length: size }, () => pick(random, draws)(random))
  }
}
