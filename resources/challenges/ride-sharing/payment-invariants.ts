/** The invariants that compare the charges and the earnings with the finished rides. */
import type { History, Invariant, JudgingContext } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import { readPayments } from '../judge/payment-records.ts'
import { groupBy, readField, readRides } from './rides.ts'

export const fareCents = 1000
const driverCents = 800
const deadlineMs = 5000

/** Returns the time between two moments, without the time from the final crash to the audit. */
function getElapsedMs(fromMs: number, untilMs: number, { timeline }: JudgingContext): number {
  const pausedMs = Math.min(untilMs, timeline.auditMs) - Math.max(fromMs, timeline.endingMs)
  return untilMs - fromMs - Math.max(0, pausedMs)
}

/** A design chooses its payment keys, so a rider's charges are paired with the rides in order. */
function measureChargeDelays(history: History, context: JudgingContext) {
  const payments = readPayments(context).filter(({ refundedMs }) => refundedMs === undefined)
  const charges = groupBy(payments, ({ customer }) => customer)
  return readRides(history)
    .filter(({ completion }) => completion !== undefined)
    .sort((a, b) => a.finishedMs - b.finishedMs)
    .map((ride) => {
      const charge = charges.get(ride.rider)?.shift()
      const untilMs = charge?.at.endMs ?? context.timeline.endMs
      return { ride, charge, delayMs: getElapsedMs(ride.finishedMs, untilMs, context) }
    })
}

export const chargedOnce: Invariant = {
  id: 'charged-once',
  name: 'Each finished ride is charged once, and no other ride is',
  findViolations(history, context) {
    const rides = groupBy(readRides(history), ({ rider }) => rider)
    const counts = new Map<string, number>()
    return readPayments(context).flatMap(({ at, customer, cents }) => {
      const count = (counts.get(customer) ?? 0) + 1
      counts.set(customer, count)
      const subject = `Rider ${formatValue(customer)}`
      if (cents !== fareCents)
        return { at, reason: `${subject} was charged ${cents} cents instead of ${fareCents}` }
      const finished = rides.get(customer)?.filter((ride) => ride.finishSentMs <= at.endMs) ?? []
      if (count <= finished.length) return []
      const charge = `${subject} received charge number ${count} at ${formatTime(at.endMs)}`
      return { at, reason: `${charge}, but the number of finished rides was ${finished.length}` }
    })
  },
}

export const chargeDeadline: Invariant = {
  id: 'charge-deadline',
  name: 'Finished rides are charged in time',
  findViolations: (history, context) =>
    measureChargeDelays(history, context)
      .filter(({ delayMs }) => delayMs > deadlineMs)
      .map(({ ride, charge }) => {
        const finish = `Rider ${ride.rider} finished a ride at ${formatTime(ride.finishedMs)}`
        const outcome = charge
          ? `not charged until ${formatTime(charge.at.endMs)}`
          : 'never charged'
        return { at: ride.completion!, reason: `${finish}, but it was ${outcome}` }
      }),
  measure(history, context) {
    const delays = measureChargeDelays(history, context).map(({ delayMs }) => delayMs)
    return { value: Math.ceil(Math.max(0, ...delays)), limit: deadlineMs, unit: 'ms' }
  },
}

export const earnings: Invariant = {
  id: 'earnings',
  name: 'Drivers earn the fare minus the fee',
  findViolations(history, context) {
    const ridesByDriver = groupBy(readRides(history), ({ driver }) => driver)
    return selectAnswered<{ driver: number }, unknown>(history, 'earnings').flatMap((at) => {
      const rides = ridesByDriver.get(at.args.driver) ?? []
      const due = rides.filter(({ finishedMs }) =>
        at.phase === 'audit'
          ? finishedMs < context.timeline.auditMs
          : finishedMs < at.startMs && getElapsedMs(finishedMs, at.startMs, context) > deadlineMs,
      )
      const possible = rides.filter(({ finishSentMs }) => finishSentMs <= at.endMs)
      const [min, max] = [due.length * driverCents, possible.length * driverCents]
      const cents = readField(at.answer, 'cents')
      if (typeof cents === 'number' && cents % driverCents === 0 && cents >= min && cents <= max)
        return []
      const expected = min === max ? min : `a multiple of ${driverCents} from ${min} to ${max}`
      const found = `The earnings of driver ${at.args.driver} were ${formatValue(at.answer)}`
      return { at, reason: `${found} ${describeWhen(at, context)}, but cents must be ${expected}` }
    })
  },
}
