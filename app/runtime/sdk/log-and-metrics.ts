/** The words with which a service tells about itself: its log and its own numbers. */
import type { Instance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { Kind } from '../../trace/format.ts'
import type { CallSite } from './call-site.ts'
import { consoleOf } from './console.ts'
import { shownAll } from './format-log-value.ts'
import { countOptions } from './option-schemas.ts'
import { at0 } from './source-line.ts'
import {
  checkArgument,
  checkOptions,
  numberRule,
  type Rule,
  rules,
  tryNumber,
} from './validate-arguments.ts'

type Words = Record<string, unknown>

/** Writes a line of one life's log. */
function logger(sim: Simulation, instance: Instance) {
  return (line: number, ...parts: unknown[]): void => {
    if (!instance.alive) return
    const text = shownAll(parts)
    sim.record(Kind.log, instance.lane, 0, 0, line, sim.span, sim.request, 0)
    sim.payload(text)
  }
}

/** Takes a number that a service tells; its name has the service's before it. */
export type TakeNumber = (kind: 'count' | 'gauge' | 'observe', name: string, value: number) => void

/** When the counted thing happened: an instant of the run, virtual ms. */
interface Happened {
  readonly atMs?: number
}

/** The largest sample that a histogram has a bucket for, rounded down. */
const maxSample = 1e13

/** Charts and totals need numbers, so every other value is converted. */
const amountRule: Rule = {
  expected: 'a finite number',
  accepts: Number.isFinite,
  recover: (value) => tryNumber(value) ?? Number.NaN,
}
const sampleRule = numberRule(
  `a number from 0 to ${maxSample.toExponential()}`,
  (value) => value >= 0 && value <= maxSample,
  () => 'The nearest number in that range is recorded.',
)
/** NaN and Infinity have no place in a histogram. */
const recordableRule: Rule = {
  expected: sampleRule.expected,
  accepts: (value) => (tryNumber(value) ?? Number.NaN) < Number.POSITIVE_INFINITY,
}

/** `metric` of one life, whose numbers go to `take`. */
export function metricWord(sim: Simulation, instance: Instance, take: TakeNumber): object {
  const siteOf = (name: string): CallSite => ({ sim, instance, name, line: 0 })
  const qualify = (site: CallSite, name: string) =>
    `${instance.service.name}.${checkArgument(site, 'name', rules.name, name)}`
  return Object.freeze({
    count: (name: string, by = 1, happened?: Happened) => {
      if (!instance.alive) return
      const site = siteOf('metric.count')
      const metric = qualify(site, name)
      const amount = checkArgument(site, 'by', amountRule, by)
      const atMs = checkOptions(site, countOptions, happened, 'happened')?.atMs
      if (atMs !== undefined) {
        const nameId = sim.recorder.nameOf(metric)
        sim.record(Kind.count, instance.lane, 0, nameId, 0, sim.span, sim.request, amount)
        sim.payload({ atMs })
      }
      take('count', metric, amount)
    },
    gauge: (name: string, value: number) => {
      if (!instance.alive) return
      const site = siteOf('metric.gauge')
      take('gauge', qualify(site, name), checkArgument(site, 'value', amountRule, value))
    },
    observe: (name: string, value: number) => {
      if (!instance.alive) return
      const site = siteOf('metric.observe')
      const metric = qualify(site, name)
      checkArgument(site, 'value', recordableRule, value)
      const sample = Number(checkArgument(site, 'value', sampleRule, value))
      take('observe', metric, Math.min(Math.max(sample, 0), maxSample))
    },
  })
}

/** `log` of one life. */
export function logWords(sim: Simulation, instance: Instance): Words {
  const $log = logger(sim, instance)
  return { $log, log: at0($log) }
}

/** `console` of one life. */
export const consoleWords = (sim: Simulation, instance: Instance): Words => ({
  console: consoleOf(logger(sim, instance), () => sim.now / 1000),
})
