/** Maps each action code in `scheduler/action-codes.ts` to the function that handles the event. */

import type { Connection } from './broker/connection.ts'
import type { TopicLog } from './broker/partitioned-log.ts'
import type { Delivery } from './broker/queue-types.ts'
import type { Messaging } from './broker/simulated-broker.ts'
import { onCrash } from './faults/crash.ts'
import type { DeliveryReorderer } from './faults/reordering.ts'
import { type FaultRun, onSilence, onStart, onStop, onWindow } from './faults/schedule-faults.ts'
import { onBoot, onRestart } from './instances/lifecycle.ts'
import { onLaunched, onLeave } from './instances/platform.ts'
import { onObeyed } from './instances/shutdown.ts'
import { onFire, onWake, onWorked } from './instances/timers.ts'
import { onArrival } from './load/load-generator.ts'
import { onLapse } from './network/message-log.ts'
import type { CallFailure } from './rpc/call-types.ts'
import { onBegin, onDispatch, onReceive } from './rpc/handle-request.ts'
import { onSettle, onTimeout } from './rpc/send-response.ts'
import { ActionCode } from './scheduler/action-codes.ts'
import type { ScheduledEvent } from './scheduler/event.ts'
import type { PlainError } from './simulation-context.ts'

/** The parts of a simulation that event handlers use. */
interface ActionContext extends FaultRun {
  readonly messaging: Messaging
  readonly orders: DeliveryReorderer | null
}

/** Handles an event. Returns true if service code may have run. */
export type Action = (sim: ActionContext, event: ScheduledEvent) => boolean

/** The handlers, indexed by action code. */
export const actionHandlers: Action[] = []
actionHandlers[ActionCode.boot] = onBoot
actionHandlers[ActionCode.arrival] = onArrival
actionHandlers[ActionCode.receive] = onReceive
actionHandlers[ActionCode.begin] = onBegin
actionHandlers[ActionCode.dispatch] = onDispatch
actionHandlers[ActionCode.settle] = onSettle
actionHandlers[ActionCode.timeout] = onTimeout
actionHandlers[ActionCode.wake] = onWake
actionHandlers[ActionCode.fire] = onFire
actionHandlers[ActionCode.worked] = onWorked
actionHandlers[ActionCode.accept] = (sim, event) => {
  sim.messaging.accept(event)
  return false
}
actionHandlers[ActionCode.confirm] = (sim, event) => sim.messaging.confirm(event)
actionHandlers[ActionCode.publishTimeout] = (sim, event) => sim.messaging.timedOut(event)
actionHandlers[ActionCode.deliver] = (sim, event) => sim.messaging.deliveries.arrive(event)
actionHandlers[ActionCode.acknowledge] = (sim, event) => {
  const { core } = sim.messaging
  const delivery = event.subject as Delivery
  const thrown = event.value as PlainError | null
  if (thrown === null) core.acknowledge(delivery)
  else core.refuse(delivery, thrown.message, thrown.name === 'Nack')
  return false
}
actionHandlers[ActionCode.takeUp] = (sim, event) => sim.messaging.deliveries.arrive(event)
actionHandlers[ActionCode.forget] = (sim, event) => {
  sim.messaging.core.forget(event.subject as TopicLog, event.value as number, sim.now)
  return false
}
actionHandlers[ActionCode.expire] = (sim, event) => {
  sim.messaging.core.expire(event.subject as Delivery)
  return false
}
actionHandlers[ActionCode.retry] = (sim, event) => {
  sim.messaging.core.retry(event.subject as Delivery)
  return false
}
actionHandlers[ActionCode.closeSession] = (sim, event) => {
  sim.messaging.connections.close(event.subject as Connection | null)
  return false
}
actionHandlers[ActionCode.crash] = onCrash
actionHandlers[ActionCode.restart] = onRestart
actionHandlers[ActionCode.start] = onStart
actionHandlers[ActionCode.stop] = onStop
actionHandlers[ActionCode.launched] = onLaunched
actionHandlers[ActionCode.leave] = onLeave
actionHandlers[ActionCode.obeyed] = onObeyed
for (const code of [
  ActionCode.cut,
  ActionCode.heal,
  ActionCode.pause,
  ActionCode.unpause,
  ActionCode.slow,
  ActionCode.unslow,
])
  actionHandlers[code] = onWindow
actionHandlers[ActionCode.silence] = onSilence
actionHandlers[ActionCode.lapse] = onLapse
actionHandlers[ActionCode.giveUp] = (sim, event) => {
  sim.messaging.connections.giveUp(event.subject as Connection, event.span)
  return false
}
actionHandlers[ActionCode.unconfirmed] = (sim, event) =>
  sim.messaging.failed(event, event.value as CallFailure)
actionHandlers[ActionCode.connect] = (sim, event) => sim.messaging.connections.connect(event)
actionHandlers[ActionCode.patience] = (sim, event) => {
  sim.orders!.giveUp(event)
  return false
}
actionHandlers[ActionCode.statement] = (sim, event) => sim.databases!.onStatement(event)
actionHandlers[ActionCode.finished] = (sim, event) => sim.databases!.onFinished(event)
actionHandlers[ActionCode.answer] = (sim, event) => sim.databases!.onAnswer(event)
actionHandlers[ActionCode.gone] = (sim, event) => sim.databases!.onGone(event)
