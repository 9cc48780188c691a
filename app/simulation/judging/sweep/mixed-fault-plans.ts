/** Generates random combinations of faults based on a baseline run. */

import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { SeededRandom } from '../../engine/random.ts'
import { sweepCrashRestartDelayMs } from './crash-points.ts'
import type { DeliveryOrderChoice } from './delivery-order-choices.ts'

/** The candidates from which faults are drawn. */
export interface FaultCandidates {
  /** One plan for each crash point. */
  readonly crashes: readonly (readonly Fault[])[]
  /** The three faults of each message. */
  readonly messages: readonly (readonly Fault[])[]
  /** The deliveries that can be overtaken. */
  readonly choices: readonly DeliveryOrderChoice[]
  readonly instances: readonly string[]
  readonly services: readonly string[]
  readonly endMs: number
}

/**
 * The first random stream. Each plan has its own stream, so every process generates the same plan.
 */
const firstStream = 2_000_000

/**
 * Yields an endless sequence of plans with 1 to `maxFaults` faults. The sequence depends only on
 * the arguments.
 */
export function* generateMixedFaultPlans(
  candidates: FaultCandidates,
  seed: number,
  maxFaults: number,
): Generator<readonly Fault[]> {
  const draws: ((random: SeededRandom) => Fault)[] = []
  const { crashes, messages, choices, instances, services, endMs } = candidates
  const pick = <T>(random: SeededRandom, from: readonly T[]): T => from[random.below(from.length)]!
  if (crashes.length > 0) draws.push((random) => pick(random, pick(random, crashes)))
  if (messages.length > 0) {
    // Message faults have double weight because they make up most of the candidates.
    const drawMessageFault = (random: SeededRandom) => pick(random, pick(random, messages))
    draws.push(drawMessageFault, drawMessageFault)
  }
  if (choices.length > 0) {
    draws.push((random) => {
      const { to, nth, waiting } = pick(random, choices)
      return { kind: 'overtake', to, nth, by: 1 + random.below(waiting) }
    })
  }
  const window = (random: SeededRandom) => {
    const fromMs = random.below(Math.max(1, Math.round(endMs)))
    return { fromMs, untilMs: fromMs + 1 + random.below(Math.max(1, sweepCrashRestartDelayMs)) }
  }
  if (instances.length > 0) {
    const target = (random: SeededRandom) => pick(random, instances)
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
    const random = new SeededRandom(seed, firstStream + number)
    const size = 1 + random.below(maxFaults)
    yield Array.from({ length: size }, () => pick(random, draws)(random))
  }
}
