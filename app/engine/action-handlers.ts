/** What each event does: the table behind the numbers of `actions.ts`. */

import type { Connection } from './broker/connection.ts'
import type { TopicLog } from './broker/partitioned-log.ts'
import type { Delivery } from './broker/queue-types.ts'
import type { Messaging } from './broker/simulated-broker.ts'
import { onCrash } from './faults/crash.ts'
import type { Orders } from './faults/reordering.ts'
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
import { Act } from './scheduler/action-codes.ts'
import type { Event } from './scheduler/event.ts'
import type { PlainError } from './simulation-context.ts'

/** What events act on: all parts of a run. */
interface Parts extends FaultRun {
  readonly messaging: Messaging
  readonly orders: Orders | null
}

/** Carries out an event; true when code of a service may have run. */
export type Action = (sim: Parts, event: Event) => boolean

/** Actions by their number. */
export const actions: Action[] = []
actions[Act.boot] = onBoot
actions[Act.arrival] = onArrival
actions[Act.receive] = onReceive
actions[Act.begin] = onBegin
actions[Act.dispatch] = onDispatch
actions[Act.settle] = onSettle
actions[Act.timeout] = onTimeout
actions[Act.wake] = onWake
actions[Act.fire] = onFire
actions[Act.worked] = onWorked
actions[Act.accept] = (sim, event) => {
  sim.messaging.accept(event)
  return false
}
actions[Act.confirm] = (sim, event) => sim.messaging.confirm(event)
actions[Act.publishTimeout] = (sim, event) => sim.messaging.timedOut(event)
actions[Act.deliver] = (sim, event) => sim.messaging.deliveries.arrive(event)
actions[Act.acknowledge] = (sim, event) => {
  const { core } = sim.messaging
  const delivery = event.subject as Delivery
  const thrown = event.value as PlainError | null
  if (thrown === null) core.acknowledge(delivery)
  else core.refuse(delivery, thrown.message, thrown.name === 'Nack')
  return false
}
actions[Act.takeUp] = (sim, event) => sim.messaging.deliveries.arrive(event)
actions[Act.forget] = (sim, event) => {
  sim.messaging.core.forget(event.subject as TopicLog, event.value as number, sim.now)
  return false
}
actions[Act.expire] = (sim, event) => {
  sim.messaging.core.expire(event.subject as Delivery)
  return false
}
actions[Act.retry] = (sim, event) => {
  sim.messaging.core.retry(event.subject as Delivery)
  return false
}
actions[Act.closeSession] = (sim, event) => {
  sim.messaging.connections.close(event.subject as Connection | null)
  return false
}
actions[Act.crash] = onCrash
actions[Act.restart] = onRestart
actions[Act.start] = onStart
actions[Act.stop] = onStop
actions[Act.launched] = onLaunched
actions[Act.leave] = onLeave
actions[Act.obeyed] = onObeyed
for (const act of [Act.cut, Act.heal, Act.pause, Act.unpause, Act.slow, Act.unslow])
  actions[act] = onWindow
actions[Act.silence] = onSilence
actions[Act.lapse] = onLapse
actions[Act.giveUp] = (sim, event) => {
  sim.messaging.connections.giveUp(event.subject as Connection, event.span)
  return false
}
actions[Act.unconfirmed] = (sim, event) => sim.messaging.failed(event, event.value as CallFailure)
actions[Act.connect] = (sim, event) => sim.messaging.connections.connect(event)
actions[Act.patience] = (sim, event) => {
  sim.orders!.giveUp(event)
  return false
}
actions[Act.statement] = (sim, event) => sim.databases!.onStatement(event)
actions[Act.finished] = (sim, event) => sim.databases!.onFinished(event)
actions[Act.answer] = (sim, event) => sim.databases!.onAnswer(event)
actions[Act.gone] = (sim, event) => sim.databases!.onGone(event)
