/**
 * Maps each action code in `scheduler/event-action-codes.ts` to the function that handles the
 * event.
 */

import type { BrokerConnection } from './broker/client-connection-types.ts'
import type { TopicLog } from './broker/partitioned-log.ts'
import type { MessageDelivery } from './broker/queue-types.ts'
import type { SimulatedBroker } from './broker/simulated-broker.ts'
import { onSkewFault } from './faults/clock-skew.ts'
import { handleScheduledCrash } from './faults/crash.ts'
import type { DeliveryReorderer } from './faults/reordering.ts'
import {
  type FaultSchedulingContext,
  handleFaultIntervalStartOrEnd,
  handleNetworkPartitionTimeout,
  onStartFault,
  onStopFault,
} from './faults/schedule-faults.ts'
import { handleReplicaDrainFinished, onReplicaLaunched } from './instances/launch-and-drain.ts'
import { handleScheduledRestart, onInstanceBoot } from './instances/lifecycle.ts'
import { handleReplicaStartStopResponse } from './instances/shutdown.ts'
import { onCpuWorkFinished, onSleepFinished, onTimerFired } from './instances/timers.ts'
import { handleLoadGeneratorArrival } from './load/load-generator.ts'
import { onMessageLost } from './network/message-log.ts'
import { onSegmentArrived } from './network/ordered-connection.ts'
import type { CallFailure } from './rpc/call-types.ts'
import {
  dispatchCallQueuedDuringStartup,
  onRequestReceived,
  startCallQueuedByConcurrencyLimit,
} from './rpc/handle-request.ts'
import { onCallAborted, onCallTimeout, onResponseReceived } from './rpc/send-response.ts'
import { ScheduledActionCode } from './scheduler/event-action-codes.ts'
import type { ScheduledEvent } from './scheduler/scheduled-event.ts'
import type { SerializedError } from './simulation-context.ts'
import type { SocketSegment } from './sockets/broker-sockets.ts'

/** The parts of a simulation that event handlers use. */
interface ActionContext extends FaultSchedulingContext {
  readonly messaging: SimulatedBroker
  readonly orders: DeliveryReorderer | null
}

/** Handles an event. Returns true if service code may have run. */
export type ScheduledEventHandler = (sim: ActionContext, event: ScheduledEvent) => boolean

type ActionName = keyof typeof ScheduledActionCode

const handlersByName: Readonly<Record<ActionName, ScheduledEventHandler>> = {
  boot: onInstanceBoot,
  arrival: handleLoadGeneratorArrival,
  receive: onRequestReceived,
  begin: startCallQueuedByConcurrencyLimit,
  dispatch: dispatchCallQueuedDuringStartup,
  settle: onResponseReceived,
  timeout: onCallTimeout,
  abort: onCallAborted,
  wake: onSleepFinished,
  fire: onTimerFired,
  worked: onCpuWorkFinished,
  accept: (sim, event) => {
    sim.messaging.accept(event)
    return false
  },
  confirm: (sim, event) => sim.messaging.confirm(event),
  publishTimeout: (sim, event) => sim.messaging.timedOut(event),
  deliver: (sim, event) => sim.messaging.deliveries.arrive(event),
  acknowledge: (sim, event) => {
    const { core } = sim.messaging
    const delivery = event.subject as MessageDelivery
    const thrown = event.value as SerializedError | null
    if (thrown === null) core.acknowledge(delivery)
    else core.reject(delivery, thrown.message, thrown.name === 'Nack')
    return false
  },
  takeUp: (sim, event) => sim.messaging.deliveries.arrive(event),
  forget: (sim, event) => {
    sim.messaging.core.deleteExpiredRecords(
      event.subject as TopicLog,
      event.value as number,
      sim.now,
    )
    return false
  },
  expire: (sim, event) => {
    sim.messaging.core.expire(event.subject as MessageDelivery)
    return false
  },
  retry: (sim, event) => {
    sim.messaging.core.retry(event.subject as MessageDelivery)
    return false
  },
  closeSession: (sim, event) => {
    sim.messaging.connections.close(event.subject as BrokerConnection | null)
    return false
  },
  crash: handleScheduledCrash,
  restart: handleScheduledRestart,
  start: onStartFault,
  stop: onStopFault,
  launched: onReplicaLaunched,
  leave: handleReplicaDrainFinished,
  obeyed: handleReplicaStartStopResponse,
  cut: handleFaultIntervalStartOrEnd,
  heal: handleFaultIntervalStartOrEnd,
  pause: handleFaultIntervalStartOrEnd,
  unpause: handleFaultIntervalStartOrEnd,
  slow: handleFaultIntervalStartOrEnd,
  unslow: handleFaultIntervalStartOrEnd,
  skew: onSkewFault,
  callback: (_sim, event) => {
    const callback = event.subject as () => void
    callback()
    return true
  },
  silence: handleNetworkPartitionTimeout,
  segment: onSegmentArrived,
  packet: (_sim, event) => {
    const segment = event.subject as SocketSegment
    segment.direction.receive(segment)
    return event.owner !== null
  },
  lapse: onMessageLost,
  giveUp: (sim, event) => {
    sim.messaging.connections.disconnect(event.subject as BrokerConnection, event.span)
    return false
  },
  unconfirmed: (sim, event) => sim.messaging.failed(event, event.value as CallFailure),
  connect: (sim, event) => sim.messaging.connections.connect(event),
  patience: (sim, event) => {
    sim.orders!.releaseOnTimeout(event)
    return false
  },
  statement: (sim, event) => sim.databases!.onStatement(event),
  finished: (sim, event) => sim.databases!.onFinished(event),
  answer: (sim, event) => sim.databases!.onAnswer(event),
  gone: (sim, event) => sim.databases!.onConnectionClosed(event),
}

/** The handlers, indexed by action code. */
export const scheduledEventHandlers: ScheduledEventHandler[] = []
for (const name of Object.keys(ScheduledActionCode) as ActionName[]) {
  scheduledEventHandlers[ScheduledActionCode[name]] = handlersByName[name]
}
