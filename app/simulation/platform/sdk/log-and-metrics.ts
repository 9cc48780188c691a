/** Implements `log`, `console`, and `metric` for services. */

import { runEpochMs } from '../../../model/protocol/run-epoch.ts'
import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import { EventKind } from '../../../model/trace/format.ts'
import { LogLevel, type LogLevelName } from '../../../model/trace/log-levels.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import type { Simulation } from '../../engine/simulation.ts'
import type { SdkCallSite } from './call-site.ts'
import { createServiceConsole } from './console.ts'
import { formatLogArgs } from './format-log-value.ts'
import { metricCountOptionRules } from './option-schemas.ts'
import { omitSourceLineArgument } from './source-line-tracking.ts'
import {
  type ArgumentRule,
  checkArgument,
  checkOptions,
  commonArgumentRules,
  createNumberArgumentRule,
  tryConvertToNumber,
} from './validate-arguments.ts'

/** Creates the function that writes an instance's log lines to the trace. */
export function createLogger(
  sim: Simulation,
  instance: ServiceInstance,
  level: LogLevelName = 'info',
): (line: number, ...parts: unknown[]) => void {
  return (line, ...parts) => {
    if (!instance.alive) return
    const text = formatLogArgs(parts)
    sim.record(EventKind.log, instance.lane, 0, 0, line, sim.span, sim.request, LogLevel[level])
    sim.payload(text)
  }
}

/** Receives a metric value from a service. The name is prefixed with the name of the service. */
export type MetricValueRecorder = (
  kind: 'count' | 'gauge' | 'observe',
  name: string,
  value: number,
) => void

/** The event time of a count, in milliseconds since the start of the run or the Unix epoch. */
interface EventTime {
  readonly atMs?: number
}

/** The largest sample that a histogram has a bucket for, rounded down. */
const maxSample = 1e13

/** Charts and totals need numbers, so every other value is converted. */
const amountRule: ArgumentRule = {
  expected: 'a finite number',
  accepts: Number.isFinite,
  recover: (value) => tryConvertToNumber(value) ?? Number.NaN,
}
const sampleRule = createNumberArgumentRule(
  `a number from 0 to ${maxSample.toExponential()}`,
  (value) => value >= 0 && value <= maxSample,
  () => 'The nearest number in that range is recorded.',
)
/** A histogram cannot record NaN or Infinity. */
const recordableRule: ArgumentRule = {
  expected: sampleRule.expected,
  accepts: (value) => (tryConvertToNumber(value) ?? Number.NaN) < Number.POSITIVE_INFINITY,
}

/** Creates the `metric` object of an instance, which passes its values to `record`. */
export function createMetricApi(
  sim: Simulation,
  instance: ServiceInstance,
  record: MetricValueRecorder,
): object {
  const createSite = (name: string): SdkCallSite => ({ sim, instance, name, line: 0 })
  const qualify = (site: SdkCallSite, name: string) =>
    `${instance.service.name}.${checkArgument(site, 'name', commonArgumentRules.name, name)}`
  return Object.freeze({
    count: (name: string, by = 1, happened?: EventTime) => {
      if (!instance.alive) return
      const site = createSite('metric.count')
      const metric = qualify(site, name)
      const amount = checkArgument(site, 'by', amountRule, by)
      const atMs = checkOptions(site, metricCountOptionRules, happened, 'happened')?.atMs
      if (atMs !== undefined) {
        const nameId = sim.recorder.nameOf(metric)
        sim.record(EventKind.count, instance.lane, 0, nameId, 0, sim.span, sim.request, amount)
        sim.payload({ atMs: atMs >= runEpochMs ? atMs - runEpochMs : atMs })
      }
      record('count', metric, amount)
    },
    gauge: (name: string, value: number) => {
      if (!instance.alive) return
      const site = createSite('metric.gauge')
      record('gauge', qualify(site, name), checkArgument(site, 'value', amountRule, value))
    },
    observe: (name: string, value: number) => {
      if (!instance.alive) return
      const site = createSite('metric.observe')
      const metric = qualify(site, name)
      checkArgument(site, 'value', recordableRule, value)
      const sample = Number(checkArgument(site, 'value', sampleRule, value))
      record('observe', metric, Math.min(Math.max(sample, 0), maxSample))
    },
  })
}

export function createLogBindings(
  sim: Simulation,
  instance: ServiceInstance,
): SdkGroupBindings<'log'> {
  const $log = createLogger(sim, instance)
  return { $log, log: omitSourceLineArgument($log) }
}

export const createConsoleBindings = (
  sim: Simulation,
  instance: ServiceInstance,
): SdkGroupBindings<'console'> => ({
  console: createServiceConsole(
    (line, summary, printed, level) => {
      if (!instance.alive) return
      sim.record(EventKind.log, instance.lane, 0, 0, line, sim.span, sim.request, LogLevel[level])
      sim.payloadWithSummary(formatLogArgs([printed]), formatLogArgs([summary]))
    },
    () => sim.now / 1000,
    (error) => sim.observeError?.(error),
  ),
})
