/** The broker dies and comes back: as a process does, without what it had only in memory. */
import { Kind } from '../../trace/format.ts'
import type { Connections } from '../broker/connection-manager.ts'
import type { Broker } from '../broker/declarations.ts'
import type { Run } from '../simulation-context.ts'

/** A run whose broker can die. */
export interface BrokerRun extends Run {
  readonly messaging: Broker & { readonly connections: Connections }
}

/** Does a fault's target mean the broker? A service of that name comes first. */
export const isBroker = ({ deployment }: Pick<Run, 'deployment'>, target: string): boolean =>
  target === 'broker' && !deployment.services.has(target)

/** Ends it: connections break, and what was not durable is gone. */
export function crashBroker(sim: BrokerRun): void {
  const { core, connections, lane } = sim.messaging
  if (core.isDown) return
  const row = sim.record(Kind.crash, lane, 0, 0, 0, 0, 0, 0)
  sim.payload(`at ${sim.now / 1000} ms`)
  core.isDown = true
  connections.breakAll(row)
  core.lose()
}

/** It is back: whoever lives connects again, and declares and consumes as before. */
export function restartBroker(sim: BrokerRun): void {
  const { core, connections, lane } = sim.messaging
  if (!core.isDown) return
  const row = sim.record(Kind.restart, lane, 0, 0, 0, 0, 0, 0)
  core.isDown = false
  connections.renewAll(row)
}
