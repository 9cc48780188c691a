/** Reconstructs the rides from the responses that the riders received. */
import { type History, type Operation, selectAnswered, selectSent } from '../judge/history.ts'

export interface Point {
  x: number
  y: number
}

export interface Position extends Point {
  driver: number
}

export const maxPositionAgeMs = 3000
/** How long `nearby` can lag behind the start or the end of a ride. */
export const nearbyLagMs = 1000
/** The greatest distance between two consecutive reports of a driver. */
export const maxStepMiles = 0.5

export interface RideRequest extends Point {
  key: string
  rider: string
}

interface Match {
  ride: string
  driver: number
}

/** A time is infinite if its event did not occur. */
export interface Ride extends Match, RideRequest {
  /** The first response that named the ride. */
  readonly confirmation: Operation
  /** The first request with the ride's key was sent. The ride cannot have started earlier. */
  readonly requestedMs: number
  /** The first `finish` was sent. The ride cannot have ended earlier. */
  readonly finishSentMs: number
  /** The first response that showed the ride to be finished. */
  readonly completion: Operation | undefined
  readonly finishedMs: number
}

export function readField(answer: unknown, name: string): unknown {
  return (answer as Record<string, unknown> | null | undefined)?.[name]
}

export function isMatch(answer: unknown): answer is Match {
  const ride = readField(answer, 'ride')
  const isId = typeof ride === 'string' && ride.length >= 1 && ride.length <= 64
  return isId && Number.isInteger(readField(answer, 'driver'))
}

export const isRefusal = (answer: unknown): boolean =>
  readField(answer, 'ride') === null && readField(answer, 'driver') === null

export const sortByEnd = <T extends Operation>(operations: readonly T[]): T[] =>
  [...operations].sort((a, b) => a.endMs - b.endMs)

/** Returns one entry for each ride ID, in the order of confirmation. */
export function readRides(history: History): Ride[] {
  const requests = selectSent<RideRequest, unknown>(history, 'request')
  const finishes = selectSent<{ ride: string }, unknown>(history, 'finish')
  const receipts = selectAnswered<{ ride: string }, unknown>(history, 'receipt')
  const completions = sortByEnd([
    ...finishes.filter(({ ok }) => ok),
    ...receipts.filter(({ answer }) => readField(answer, 'status') === 'finished'),
  ])
  const rides = new Map<string, Ride>()
  for (const confirmation of sortByEnd(requests)) {
    const { args, answer } = confirmation
    if (!isMatch(answer) || rides.has(answer.ride)) continue
    const { ride, driver } = answer
    const finish = finishes.find((item) => item.args.ride === ride)
    const completion = finish && completions.find((item) => item.args.ride === ride)
    rides.set(ride, {
      ...{ ...args, ride, driver, confirmation, completion },
      requestedMs: requests.find((item) => item.args.key === args.key)!.startMs,
      finishSentMs: finish?.startMs ?? Number.POSITIVE_INFINITY,
      finishedMs: completion?.endMs ?? Number.POSITIVE_INFINITY,
    })
  }
  return [...rides.values()]
}

export function groupBy<T, Key>(items: readonly T[], getKey: (item: T) => Key): Map<Key, T[]> {
  const groups = new Map<Key, T[]>()
  for (const item of items) {
    const key = getKey(item)
    if (!groups.has(key)) groups.set(key, [])
    groups.get(key)!.push(item)
  }
  return groups
}
