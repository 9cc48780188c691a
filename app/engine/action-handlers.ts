/** Maps each action code in `scheduler/action-codes.ts` to the function that handles the event. */

import type { BrokerConnection } from './broker/connection.ts'
import type { TopicLog } from './broker/partitioned-log.ts'
import type { MessageDelivery } from './broker/queue-types.ts'
import type { SimulatedBroker } from './broker/simulated-broker.ts'
import { onCrash } from './faults/crash.ts'
import type { DeliveryReorderer } from './faults/reordering.ts'
import {
  type FaultContext,
  onFaultIntervalBoundary,
  onPartitionTimeout,
  onStartFault,
  onStopFault,
} from './faults/schedule-faults.ts'
import { onInstanceBoot, onRestart } from './instances/lifecycle.ts'
import { onDrainFinished, onReplicaLaunched } from './instances/platform.ts'
import { onPlatformResponse } from './instances/shutdown.ts'
import { onCpuWorkFinished, onSleepFinished, onTimerFired } from './instances/timers.ts'
import { onLoadArrival } from './load/load-generator.ts'
import { onMessageLost } from './network/message-log.ts'
import type { CallFailure } from './rpc/call-types.ts'
import { onEarlyCallDispatch, onQueuedCallStart, onRequestReceived } from './rpc/handle-request.ts'
import { onCallTimeout, onResponseReceived } from './rpc/send-response.ts'
import { ActionCode } from './scheduler/action-codes.ts'
import type { ScheduledEvent } from './scheduler/event.ts'
import type { PlainError } from './simulation-context.ts'

/** The parts of a simulation that event handlers use. */
interface ActionContext extends FaultContext {
  readonly messaging: SimulatedBroker
  readonly orders: DeliveryReorderer | null
}

/** Handles an event. Returns true if service code may have run. */
export type ActionHandler = (sim: ActionContext, event: ScheduledEvent) => boolean

/** The handlers, indexed by action code. */
export const actionHandlers: ActionHandler[] = []
actionHandlers[ActionCode.boot] = onInstanceBoot
actionHandlers[ActionCode.arrival] = onLoadArrival
actionHandlers[ActionCode.receive] = onRequestReceived
actionHandlers[ActionCode.begin] = onQueuedCallStart
actionHandlers[ActionCode.dispatch] = onEarlyCallDispatch
actionHandlers[ActionCode.settle] = onResponseReceived
actionHandlers[ActionCode.timeout] = onCallTimeout
actionHandlers[ActionCode.wake] = onSleepFinished
actionHandlers[ActionCode.fire] = onTimerFired
actionHandlers[ActionCode.worked] = onCpuWorkFinished
actionHandlers[ActionCode.accept] = (sim, event) => {
  sim.messaging.accept(event)
  return false
}
actionHandlers[ActionCode.confirm] = (sim, event) => sim.messaging.confirm(event)
actionHandlers[ActionCode.publishTimeout] = (sim, event) => sim.messaging.timedOut(event)
actionHandlers[ActionCode.deliver] = (sim, event) => sim.messaging.deliveries.arrive(event)
actionHandlers[ActionCode.acknowledge] = (sim, event) => {
  const { core } = sim.messaging
  const delivery = event.subject as MessageDelivery
  const thrown = event.value as PlainError | null
  if (thrown === null) core.acknowledge(delivery)
  else core.reject(delivery, thrown.message, thrown.name === 'Nack')
  return false
}
actionHandlers[ActionCode.takeUp] = (sim, event) => sim.messaging.deliveries.arrive(event)
actionHandlers[ActionCode.forget] = (sim, event) => {
  sim.messaging.core.deleteExpiredRecords(event.subject as TopicLog, event.value as number, sim.now)
  return false
}
actionHandlers[ActionCode.expire] = (sim, event) => {
  sim.messaging.core.expire(event.subject as MessageDelivery)
  return false
}
actionHandlers[ActionCode.retry] = (sim, event) => {
  sim.messaging.core.retry(event.subject as MessageDelivery)
  return false
}
actionHandlers[ActionCode.closeSession] = (sim, event) => {
  sim.messaging.connections.close(event.subject as BrokerConnection | null)
  return false
}
actionHandlers[ActionCode.crash] = onCrash
actionHandlers[ActionCode.restart] = onRestart
actionHandlers[ActionCode.start] = onStartFault
actionHandlers[ActionCode.stop] = onStopFault
actionHandlers[ActionCode.launched] = onReplicaLaunched
actionHandlers[ActionCode.leave] = onDrainFinished
actionHandlers[ActionCode.obeyed] = onPlatformResponse
for (const code of [
  ActionCode.cut,
  ActionCode.heal,
  ActionCode.pause,
  ActionCode.unpause,
  ActionCode.slow,
  ActionCode.unslow,
])
  actionHandlers[code] = onFaultIntervalBoundary
actionHandlers[ActionCode.silence] = onPartitionTimeout
actionHandlers[ActionCode.lapse] = onMessageLost
actionHandlers[ActionCode.giveUp] = (sim, event) => {
  sim.messaging.connections.disconnect(event.subject as BrokerConnection, event.span)
  return false
}
actionHandlers[ActionCode.unconfirmed] = (sim, event) =>
  sim.messaging.failed(event, event.value as CallFailure)
actionHandlers[ActionCode.connect] = (sim, event) => sim.messaging.connections.connect(event)
actionHandlers[ActionCode.patience] = (sim, event) => {
  sim.orders!.releaseOnTimeout(event)
  return false
}
actionHandlers[ActionCode.statement] = (sim, event) => sim.databases!.onStatement(event)
actionHandlers[ActionCode.finished] = (sim, event) => sim.databases!.onFinished(event)
actionHandlers[ActionCode.answer] = (sim, event) => sim.databases!.onAnswer(event)
actionHandlers[ActionCode.gone] = (sim, event) => sim.databases!.onGone(event)
