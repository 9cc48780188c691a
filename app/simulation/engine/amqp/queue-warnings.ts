/** Says when a rule of RabbitMQ 4.3 decides the fate of a message in a way that is easy to miss. */
import { type WarningSite, warnAboutLimit } from '../limit-warnings.ts'
import { locateLine } from '../source-locations.ts'
import { defaultDeliveryLimit, defaultQuorumPriority } from './quorum-settings.ts'

const ruleTexts = {
  uncountedReturn:
    'a message returned more often than the delivery limit allows. Since RabbitMQ 4.3, nack does not count as a failure, so the message can return forever. Use reject(message, true) to count it.',
  defaultLimit: `a message was removed after ${defaultDeliveryLimit + 1} failed deliveries, because x-delivery-limit defaults to ${defaultDeliveryLimit} since RabbitMQ 4.0. Without a dead-letter exchange, such a message is lost. Set the limit explicitly, or use -1 for none.`,
  returnToFront:
    'a returned message went ahead of the waiting ones. Before RabbitMQ 4.0, a quorum queue without x-delivery-limit put it behind them.',
  priority: `a message overtook one with a lower priority. Since RabbitMQ 4.3, every quorum queue has strict priorities, and the default priority is ${defaultQuorumPriority}.`,
  delayedRetry:
    'a returned message waited for its retry, so later messages can overtake it. RabbitMQ applies x-delayed-retry-type only since version 4.3.',
  overshoot:
    'a message was accepted beyond x-max-length, because a quorum queue starts to reject messages only after it has exceeded that length.',
  retainedDeadLetter:
    'a dead letter is waiting, because it has no route or its target is full. The at-least-once strategy keeps it and tries again every 3 minutes. Check the dead-letter exchange and its routing key.',
}
const limitTexts = {
  priorityRemoval:
    'messages have priorities and can also expire or be dropped. The simulation removes only the next message to be delivered, whereas RabbitMQ 4.3 can remove those with a lower priority first.',
  noMaximumDelay:
    'the delay of a retry stayed at its minimum. Set x-delayed-retry-max, because RabbitMQ can have another default.',
  consumerTimeout:
    'an acknowledgment timed out, and the simulation closed the channel. RabbitMQ 4.3 has this timeout only for quorum queues, where it cancels the consumer instead and counts no failure.',
  exclusiveConsumer:
    'a consumer is exclusive, which RabbitMQ does not support for a quorum queue. Declare the queue with x-single-active-consumer instead.',
}

export type QueueRule = keyof typeof ruleTexts

export function warnAboutQueueRule(
  { sim, instance, line }: WarningSite,
  queue: string,
  rule: QueueRule,
): void {
  sim.warnings.add(`queue ${queue} ${rule}`, () => ({
    message: `In the queue '${queue}', ${ruleTexts[rule]}`,
    ...locateLine(instance.program, line),
    service: instance.service.name,
  }))
}

/** Reports a case in which the simulation does not follow RabbitMQ 4.3. */
export function warnAboutQueueLimit(
  site: WarningSite,
  queue: string,
  limit: keyof typeof limitTexts,
): void {
  warnAboutLimit(site, `In the queue '${queue}', ${limitTexts[limit]}`)
}
