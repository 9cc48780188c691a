/** The server of a shared cache. Each command is a call that is named after it. */
import { type ComponentHost, type ComponentSteps, readClockMs } from '../component-host.ts'
import type { ComponentConfig } from '../resolve-component.ts'
import { executeCommand, transactionMethod } from './execute-command.ts'
import { Keyspace } from './keyspace.ts'

/** The number of arguments, results, and examined members that `commandMs` includes. */
const includedElements = 16

export function startCache(host: ComponentHost, config: ComponentConfig<'cache'>): void {
  const { instance } = host
  const { metrics } = host.sim
  const db = new Keyspace(config.memoryKb * 1000)
  const memoryMetric = `${instance.name}.memoryKb`
  const counters = (['hits', 'misses', 'evictions'] as const).map(
    (counter) => [counter, `${instance.service.name}.${counter}`] as const,
  )

  function* run(name: string, args: unknown): ComponentSteps<unknown> {
    const count = name === transactionMethod && Array.isArray(args) ? args.length : 1
    yield host.work(count * config.commandMs)
    const reply = executeCommand(db, readClockMs(host), name, args)
    for (const [counter, metric] of counters) metrics.count(metric, db.stats[counter])
    metrics.gauge(memoryMetric, db.usedBytes / 1000)
    const extraMs = (db.stats.examined - count * includedElements) * config.elementMs
    if (extraMs > 0) yield host.workFirst(extraMs)
    return reply
  }

  metrics.gauge(memoryMetric, 0)
  // Each handler has a latency metric, so only the commands that a run uses get one.
  instance.registerHandlerOnDemand = (name) => host.handle(name, (args) => run(name, args))
}
