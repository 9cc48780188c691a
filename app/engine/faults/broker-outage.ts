/** Crashes and restarts the broker. A crash loses everything that is not durable. */
import { EventKind } from '../../trace/format.ts'
import type { Connections } from '../broker/connection-manager.ts'
import type { Broker } from '../broker/declarations.ts'
import type { SimulationContext } from '../simulation-context.ts'

/** The parts of a simulation that a broker outage affects. */
export interface BrokerRun extends SimulationContext {
  readonly messaging: Broker & { readonly connections: Connections }
}

/** Whether a fault targets the broker. A service named `broker` takes precedence. */
export const isBroker = (
  { deployment }: Pick<SimulationContext, 'deployment'>,
  target: string,
): boolean => target === 'broker' && !deployment.services.has(target)

/** Breaks all connections and discards non-durable state. */
export function crashBroker(sim: BrokerRun): void {
  const { core, connections, lane } = sim.messaging
  if (core.isDown) return
  const row = sim.record(EventKind.crash, lane, 0, 0, 0, 0, 0, 0)
  sim.payload(`at ${sim.now / 1000} ms`)
  core.isDown = true
  connections.breakAll(row)
  core.lose()
}

/**
 * Restarts the broker. Running instances reconnect and repeat their declarations and subscriptions.
 */
export function restartBroker(sim: BrokerRun): void {
  const { core, connections, lane } = sim.messaging
  if (!core.isDown) return
  const row = sim.record(EventKind.restart, lane, 0, 0, 0, 0, 0, 0)
  core.isDown = false
  connections.renewAll(row)
}
