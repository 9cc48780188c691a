/** The SDK's `random`, which draws from the stream of one instance. */
import type { Instance } from '../../engine/instances/instance.ts'
import { chanceOf } from '../../engine/load/load-generator.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { type CallSite, warn } from './call-site.ts'
import { checkArgument, numberRule, type Rule } from './validate-arguments.ts'

const meanRule = numberRule('a finite, non-negative number', (n) => n >= 0 && Number.isFinite(n))
const integerRule = numberRule('an integer', Number.isInteger)
const presentRule: Rule = {
  expected: 'an array with at least one item',
  accepts: (value) => value !== undefined && value !== null,
}
const itemsRule: Rule = {
  expected: presentRule.expected,
  accepts: (value) => Array.isArray(value) && value.length > 0,
  recover: (value) => value,
}

/** Creates `random` for one life of an instance. */
export function createRandom(sim: Simulation, instance: Instance): object {
  const chance = chanceOf(instance.random)
  const siteOf = (name: string): CallSite => ({ sim, instance, name, line: 0 })
  return Object.freeze({
    exponential: (mean: number) =>
      chance.exponential(checkArgument(siteOf('random.exponential'), 'mean', meanRule, mean)),
    integer: (givenLow: number, givenHigh: number) => {
      const site = siteOf('random.integer')
      const low = checkArgument(site, 'low', integerRule, givenLow)
      const high = checkArgument(site, 'high', integerRule, givenHigh)
      if (low > high) {
        warn(site, 'range', () => `low must not exceed high, but received ${low} and ${high}.`)
      }
      return chance.integer(low, high)
    },
    pick: (from: readonly unknown[]) => {
      const site = siteOf('random.pick')
      checkArgument(site, 'from', presentRule, from)
      return chance.pick(checkArgument(site, 'from', itemsRule, from))
    },
  })
}
