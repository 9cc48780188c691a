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

type ActionName = keyof typeof ActionCode

const handlersByName: Readonly<Record<ActionName, Action>> = {
  boot: onBoot,
  arrival: onArrival,
  receive: onReceive,
  begin: onBegin,
  dispatch: onDispatch,
  settle: onSettle,
  timeout: onTimeout,
  wake: onWake,
  fire: onFire,
  worked: onWorked,
  accept: (sim, event) => {
    sim.messaging.accept(event)
    return false
  },
  confirm: (sim, event) => sim.messaging.confirm(event),
  publishTimeout: (sim, event) => sim.messaging.timedOut(event),
  deliver: (sim, event) => sim.messaging.deliveries.arrive(event),
  acknowledge: (sim, event) => {
    const { core } = sim.messaging
    const delivery = event.subject as Delivery
    const thrown = event.value as PlainError | null
    if (thrown === null) core.acknowledge(delivery)
    else core.refuse(delivery, thrown.message, thrown.name === 'Nack')
    return false
  },
  takeUp: (sim, event) => sim.messaging.deliveries.arrive(event),
  forget: (sim, event) => {
    sim.messaging.core.forget(event.subject as TopicLog, event.value as number, sim.now)
    return false
  },
  expire: (sim, event) => {
    sim.messaging.core.expire(event.subject as Delivery)
    return false
  },
  retry: (sim, event) => {
    sim.messaging.core.retry(event.subject as Delivery)
    return false
  },
  closeSession: (sim, event) => {
    sim.messaging.connections.close(event.subject as Connection | null)
    return false
  },
  crash: onCrash,
  restart: onRestart,
  start: onStart,
  stop: onStop,
  launched: onLaunched,
  leave: onLeave,
  obeyed: onObeyed,
  cut: onWindow,
  heal: onWindow,
  pause: onWindow,
  unpause: onWindow,
  slow: onWindow,
  unslow: onWindow,
  silence: onSilence,
  lapse: onLapse,
  giveUp: (sim, event) => {
    sim.messaging.connections.giveUp(event.subject as Connection, event.span)
    return false
  },
  unconfirmed: (sim, event) => sim.messaging.failed(event, event.value as CallFailure),
  connect: (sim, event) => sim.messaging.connections.connect(event),
  patience: (sim, event) => {
    sim.orders!.giveUp(event)
    return false
  },
  statement: (sim, event) => sim.databases!.onStatement(event),
  finished: (sim, event) => sim.databases!.onFinished(event),
  answer: (sim, event) => sim.databases!.onAnswer(event),
  gone: (sim, event) => sim.databases!.onGone(event),
}

/** The handlers, indexed by action code. */
export const actionHandlers: Action[] = []
for (const name of Object.keys(ActionCode) as ActionName[]) {
  actionHandlers[ActionCode[name]] = handlersByName[name]
}
