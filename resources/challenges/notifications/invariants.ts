import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import { type Delivery, identify, listAttempts, listDeliveries } from './deliveries.ts'
import {
  deadlinesMs,
  maxInvalidAttempts,
  type Notification,
  type Status,
  settingMs,
  statusMs,
} from './protocol.ts'

function blame(delivery: Delivery, at: Violation['at'], predicate: string): Violation {
  const { channel, key, user, confirmation, optOut, arrivals } = delivery
  const reason = `The ${channel} for ${key} to user ${user} ${predicate}`
  return { at, subject: key, reason, related: [confirmation, optOut, arrivals[0]?.at] }
}

const describeConfirmation = ({ confirmation }: Delivery): string =>
  `was confirmed at ${formatTime(confirmation!.endMs)}`

/** Returns the deliveries that must arrive. The audit and its probes can end before theirs do. */
const listRequired = (history: History, context: JudgingContext): Delivery[] =>
  listDeliveries(history, context).filter(
    ({ isRequired, hasValidAddress, confirmation }) =>
      isRequired && hasValidAddress && confirmation!.startMs < context.timeline.auditMs,
  )

function findDuplicates(history: History, context: JudgingContext): Violation[] {
  return listDeliveries(history, context).flatMap((delivery) => {
    const [first, second] = delivery.arrivals
    if (second === undefined) return []
    const keys = `${formatValue(first!.key)} and ${formatValue(second.key)}`
    return blame(delivery, second.at, `arrived twice, with the idempotency keys ${keys}`)
  })
}

function findMissing(history: History, context: JudgingContext): Violation[] {
  const { auditMs } = context.timeline
  return listRequired(history, context)
    .filter(({ arrivals }) => !arrivals.some(({ at }) => at.endMs <= auditMs))
    .map((delivery) => {
      const result = `it had not arrived when the audit started at ${formatTime(auditMs)}`
      const reason = `${describeConfirmation(delivery)}, but ${result}`
      const refused = delivery.attempts.find(({ outcome }) => outcome === 'reused-key')
      if (refused === undefined) return blame(delivery, context.findMoment(auditMs), reason)
      const cause = `Its idempotency key ${formatValue(refused.key)} belonged to another message`
      return blame(delivery, refused.at, `${reason}. ${cause}`)
    })
}

function findUnwanted(history: History, context: JudgingContext): Violation[] {
  const deliveries = listDeliveries(history, context)
  const known = new Set(deliveries.map(identify))
  const strays = listAttempts(context)
    .filter((attempt) => !known.has(identify(attempt)))
    .map(({ at, channel, user, text }) => ({
      at,
      reason: `User ${user} got the ${channel} ${formatValue(text)}, which was not meant for them`,
    }))
  const disabled = deliveries.flatMap((delivery) => {
    const { optOut, attempts } = delivery
    const late = optOut?.ok && attempts.find(({ startMs }) => startMs > optOut.endMs + settingMs)
    if (!late) return []
    const origin = `the user had disabled that channel at ${formatTime(optOut.endMs)}`
    return blame(delivery, late.at, `was sent at ${formatTime(late.startMs)}, although ${origin}`)
  })
  return [...strays, ...disabled]
}

function findWrongStatuses(history: History, context: JudgingContext): Violation[] {
  const toId = ({ key, user }: Pick<Notification, 'key' | 'user'>) => `${key} ${user}`
  const deliveries = Map.groupBy(listDeliveries(history, context), toId)
  const { faults, stall } = context.trial
  const reads = selectAnswered<Notification, Partial<Status> | null>(history, 'status')
  return reads.flatMap((at) =>
    (deliveries.get(toId(at.args)) ?? []).flatMap((delivery) => {
      const reported = at.answer?.[delivery.channel] ?? null
      const actual = delivery.hasValidAddress ? 'sent' : 'failed'
      const [final] = delivery.hasValidAddress ? delivery.arrivals : delivery.attempts
      const endMs = final?.at.endMs ?? Number.POSITIVE_INFINITY
      const claim = `status returned ${formatValue(reported)} ${describeWhen(at, context)}`
      const denial = reported === 'failed' ? 'had not failed permanently' : 'had not arrived'
      if (reported !== null && (reported !== actual || endMs > at.endMs))
        return blame(delivery, at, `${denial}, but ${claim}`)
      // After an opt-out, a design need not repeat an attempt whose result it has lost.
      const isDue = delivery.isRequired && (at.phase === 'audit' || !(faults || stall))
      if (reported !== null || !isDue || endMs + statusMs > at.startMs) return []
      const result = delivery.hasValidAddress ? 'arrived' : 'was rejected'
      return blame(delivery, at, `${result} at ${formatTime(endMs)}, but ${claim}`)
    }),
  )
}

function findWrongAttempts(history: History, context: JudgingContext): Violation[] {
  const { auditMs } = context.timeline
  const invalid = listDeliveries(history, context).filter(({ hasValidAddress }) => !hasValidAddress)
  return invalid.flatMap((delivery) => {
    const { attempts, isRequired } = delivery
    const excess = attempts[maxInvalidAttempts]
    const count = `got ${attempts.length} attempts, although the address was invalid`
    if (excess) return blame(delivery, excess.at, `${count}. The limit is ${maxInvalidAttempts}`)
    if (attempts.length > 0 || !isRequired) return []
    const reason = `${describeConfirmation(delivery)}, but it was never attempted`
    return blame(delivery, context.findMoment(auditMs), reason)
  })
}

/** Returns a requirement on the time from the confirmation of some deliveries to their arrival. */
function createDeadline(
  base: Pick<Invariant, 'id' | 'name' | 'appliesTo'>,
  priority: Notification['priority'],
  channel?: Delivery['channel'],
): Invariant {
  const limit = deadlinesMs[priority]
  const listDelays = (history: History, context: JudgingContext) =>
    listRequired(history, context)
      .filter((item) => item.priority === priority && (channel ?? item.channel) === item.channel)
      .filter(({ confirmation }) => confirmation!.startMs >= context.timeline.measuredMs)
      .map((delivery) => {
        const arrivalMs = delivery.arrivals[0]?.at.endMs ?? Number.POSITIVE_INFINITY
        return { delivery, delayMs: Math.ceil(arrivalMs - delivery.confirmation!.endMs) }
      })
  return {
    ...base,
    findViolations: (history, context) =>
      listDelays(history, context)
        .filter(({ delayMs }) => delayMs > limit)
        .map(({ delivery, delayMs }) => {
          const [arrival] = delivery.arrivals
          const at = arrival?.at ?? context.findMoment(delivery.confirmation!.endMs + limit)
          const result = arrival ? `arrived ${formatTime(delayMs)} later` : 'never arrived'
          const sequel = `but it ${result}. The limit is ${limit / 1000} s`
          return blame(delivery, at, `${describeConfirmation(delivery)}, ${sequel}`)
        }),
    measure(history, context) {
      const delays = listDelays(history, context).map(({ delayMs }) => delayMs)
      return { value: Math.max(0, ...delays), limit, unit: 'ms' }
    },
  }
}

const hasDeadlines: Invariant['appliesTo'] = ({ workload }) => Boolean(workload?.hasDeadlines)

/** A delay also leaves a delivery missing at the audit, so the deadlines come first. */
export const invariants: Invariant[] = [
  createDeadline(
    { id: 'urgent-deadline', name: 'Urgent messages arrive within 1 s', appliesTo: hasDeadlines },
    'urgent',
  ),
  createDeadline(
    { id: 'normal-deadline', name: 'Other messages arrive within 20 s', appliesTo: hasDeadlines },
    'normal',
  ),
  createDeadline(
    {
      id: 'independent-channels',
      name: 'An email outage does not delay urgent pushes',
      appliesTo: ({ stall }) => stall !== undefined,
    },
    'urgent',
    'push',
  ),
  {
    id: 'invalid-addresses',
    name: 'An invalid address gets at most five attempts',
    appliesTo: ({ workload }) => Boolean(workload?.hasRejections),
    findViolations: findWrongAttempts,
  },
  {
    id: 'delivered-once',
    name: 'Each notification arrives once on each channel',
    findViolations: (history, context) => [
      ...findDuplicates(history, context),
      ...findMissing(history, context),
    ],
  },
  { id: 'preferences', name: 'Users get only what they have chosen', findViolations: findUnwanted },
  { id: 'status', name: 'The status reports each result', findViolations: findWrongStatuses },
]
