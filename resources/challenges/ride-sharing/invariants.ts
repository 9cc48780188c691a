import type { Invariant, Operation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue, selectAnswered } from '../judge/history.ts'
import { offeredDrivers, overlookedDrivers } from './matching-invariants.ts'
import { chargeDeadline, chargedOnce, earnings, fareCents } from './payment-invariants.ts'
import type { Ride, RideRequest } from './rides.ts'
import { groupBy, isMatch, isRefusal, readField, readRides } from './rides.ts'

const oneRidePerDriver: Invariant = {
  id: 'one-ride-per-driver',
  name: 'A driver has one ride at a time',
  findViolations: (history) =>
    [...groupBy(readRides(history), ({ driver }) => driver).values()].flatMap((rides) =>
      rides.flatMap(({ confirmation: at, driver, ride }, i) => {
        const other = rides.slice(0, i).find(({ finishSentMs }) => finishSentMs > at.endMs)
        if (other === undefined) return []
        const second = `Driver ${driver} was assigned to ride ${ride} at ${formatTime(at.endMs)}`
        const first = `ride ${other.ride}, which started at ${formatTime(other.confirmation.endMs)},`
        return {
          at,
          subject: `driver ${driver}`,
          reason: `${second}, but ${first} was not finished`,
        }
      }),
    ),
}

const oneRidePerKey: Invariant = {
  id: 'one-ride-per-key',
  name: 'A key starts at most one ride',
  findViolations(history, context) {
    const rides = readRides(history)
    return selectAnswered<RideRequest, unknown>(history, 'request').flatMap((at) => {
      const { answer, args } = at
      const subject = `Request ${args.key}`
      const first = rides.find(({ key }) => key === args.key)
      if (isRefusal(answer)) {
        if (first === undefined || first.confirmation.endMs >= at.startMs) return []
        return { at, reason: `${subject} had a ride, but was refused ${describeWhen(at, context)}` }
      }
      if (!isMatch(answer))
        return { at, reason: `${subject} got ${formatValue(answer)} instead of { ride, driver }` }
      const owner = rides.find(({ ride }) => ride === answer.ride)!
      if (owner.key !== args.key)
        return { at, reason: `Requests ${owner.key} and ${args.key} got the same ride ID` }
      if (owner === first && owner.driver === answer.driver) return []
      const drivers = `drivers ${first!.driver} and ${answer.driver}`
      return { at, reason: `${subject} started two rides, with ${drivers}` }
    })
  },
}

/** Returns what is wrong with a receipt, or undefined if it is correct. */
function findReceiptError({ answer, startMs, endMs }: Operation, ride: Ride): string | undefined {
  if (answer === null) return 'was missing'
  for (const [name, expected] of Object.entries({
    rider: ride.rider,
    driver: ride.driver,
    cents: fareCents,
  })) {
    const value = readField(answer, name)
    if (value !== expected) return `had ${name} ${formatValue(value)} instead of ${expected}`
  }
  const status = readField(answer, 'status')
  if (status === 'active')
    return ride.finishedMs < startMs
      ? `was finished at ${formatTime(ride.finishedMs)} and active again`
      : undefined
  if (status === 'finished')
    return ride.finishSentMs > endMs ? 'was finished without a call to finish' : undefined
  return `had the status ${formatValue(status)}`
}

const confirmedRides: Invariant = {
  id: 'confirmed-rides',
  name: 'Confirmed rides are kept',
  findViolations(history, context) {
    const rides = new Map(readRides(history).map((ride) => [ride.ride, ride]))
    return selectAnswered<{ ride: string }, unknown>(history, 'receipt').flatMap((at) => {
      const ride = rides.get(at.args.ride)
      if (ride === undefined) {
        const reason = `An unknown ride had the receipt ${formatValue(at.answer)} instead of null`
        return at.answer === null ? [] : { at, reason }
      }
      const error = findReceiptError(at, ride)
      if (error === undefined) return []
      const origin = `Ride ${ride.ride} was confirmed at ${formatTime(ride.confirmation.endMs)}`
      return { at, reason: `${origin}, but it ${error} ${describeWhen(at, context)}` }
    })
  },
}

export const invariants: Invariant[] = [
  offeredDrivers,
  overlookedDrivers,
  oneRidePerDriver,
  oneRidePerKey,
  confirmedRides,
  chargedOnce,
  chargeDeadline,
  earnings,
]
