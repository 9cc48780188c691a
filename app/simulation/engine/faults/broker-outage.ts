/** Crashes, stops, and restarts the broker. An outage loses everything that is not durable. */

import { EventKind } from '../../../model/trace/format.ts'
import { plannedStopReason } from '../../../model/trace/process-exit.ts'
import { formatCrashReason } from '../../../model/trace/text/crash-reason.ts'
import type { BrokerCapacity } from '../broker/broker-capacity.ts'
import type { BrokerConnectionManager } from '../broker/connection-manager.ts'
import type { BrokerEndpoint } from '../broker/topology-declarations.ts'
import type { SimulationContext } from '../simulation-context.ts'
import type { BrokerSockets } from '../sockets/broker-sockets.ts'

/** The parts of a simulation that a broker outage affects. */
export interface BrokerOutageContext extends SimulationContext {
  readonly messaging: BrokerEndpoint & {
    readonly connections: BrokerConnectionManager
    readonly capacity: BrokerCapacity | null
    readonly sockets: BrokerSockets | null
    isUnreachable: boolean
  }
}

/** Whether a fault targets the broker. A service named `broker` takes precedence. */
export const isBrokerTarget = (
  { deployment }: Pick<SimulationContext, 'deployment'>,
  target: string,
): boolean => target === 'broker' && !deployment.services.has(target)

/** Breaks all connections and discards non-durable state. */
export function crashBroker(sim: BrokerOutageContext, isSilent = false): void {
  takeBrokerDown(sim, isSilent ? 'silent crash' : 'crash')
}

/** Has the effects and the event kind of a crash, but closes the sockets in an orderly way. */
export function stopBroker(sim: BrokerOutageContext): void {
  takeBrokerDown(sim, 'stop')
}

function takeBrokerDown(sim: BrokerOutageContext, cause: 'crash' | 'silent crash' | 'stop'): void {
  const { core, connections, lane } = sim.messaging
  if (core.isDown) return
  const isSilent = cause === 'silent crash'
  const row = sim.record(EventKind.crash, lane, 0, 0, 0, 0, 0, 0)
  const crashReason = formatCrashReason(`at ${sim.now / 1000} ms`, { silent: isSilent })
  sim.payload(cause === 'stop' ? plannedStopReason : crashReason)
  core.isDown = true
  sim.messaging.capacity?.dropWaiting()
  sim.messaging.isUnreachable = isSilent
  connections.refuseSilentCrash()
  connections.breakAll(row)
  if (cause === 'stop') sim.messaging.sockets?.closeForBrokerStop(row)
  else sim.messaging.sockets?.resetAfterBrokerCrash(row)
  core.discardTransientState()
}

/**
 * Restarts the broker. Running instances reconnect and repeat their declarations and subscriptions.
 */
export function restartBroker(sim: BrokerOutageContext): void {
  const { core, connections, lane } = sim.messaging
  if (!core.isDown) return
  const row = sim.record(EventKind.restart, lane, 0, 0, 0, 0, 0, 0)
  core.isDown = false
  sim.messaging.isUnreachable = false
  // Messages have expired during the outage.
  if (core.rules !== null) for (const queue of core.queues.values()) core.dispatch(queue)
  connections.reconnectAll(row)
}
