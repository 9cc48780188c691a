/** The invariants that compare the offered drivers with the position reports. */
import type { History, Invariant, JudgingContext, Operation, Violation } from '../judge/history.ts'
import { formatTime, formatValue, selectAnswered, selectSent } from '../judge/history.ts'
import type { Point, Position, Ride, RideRequest } from './rides.ts'
import {
  groupBy,
  isRefusal,
  maxPositionAgeMs,
  maxStepMiles,
  nearbyLagMs,
  readField,
  readRides,
} from './rides.ts'

type Report = Pick<Operation<Position>, 'args' | 'ok' | 'startMs' | 'endMs'>
type Search = Point & { startMs: number; endMs: number }

const radiusMiles = 5
const toleranceMiles = 0.01
const maxSilenceMs = 1500
const clientTimeoutMs = 1000

const getDistance = (a: Point, b: Point): number => Math.hypot(a.x - b.x, a.y - b.y)
const formatPoint = ({ x, y }: Point): string => `(${x}, ${y})`
const toSearch = ({ args, startMs, endMs }: Operation<Point>): Search => ({
  ...args,
  ...{ startMs, endMs },
})

function readReports(history: History): Map<unknown, Report[]> {
  const single: Report[] = selectSent<Position, unknown>(history, 'locate')
  const batched = selectSent<{ reports: Position[] }, unknown>(history, 'locateMany').flatMap(
    ({ args, ok, startMs, endMs }) => args.reports.map((args) => ({ args, ok, startMs, endMs })),
  )
  return groupBy([...single, ...batched], ({ args }) => args.driver)
}

/** Excludes most of a large fleet without reading all of its reports. */
const canReach = (reports: readonly Report[], { x }: Point): boolean =>
  Math.abs(reports[0]!.args.x - x) <= radiusMiles + reports.length * maxStepMiles

/** A cache loses its positions in a crash, so only the reports after its restart count. */
function findLastCacheRestartMs({ incidents }: JudgingContext, { endMs }: Search): number {
  const crashes = incidents.filter(
    ({ crashed, fromMs }) => crashed?.kind === 'cache' && fromMs <= endMs,
  )
  return crashes.at(-1)?.untilMs ?? 0
}

/** Returns the reports that a design can use at some moment of a search. */
const selectUsable = (reports: readonly Report[], search: Search): Report[] =>
  reports.filter(
    ({ startMs, endMs }) => startMs <= search.endMs && endMs >= search.startMs - maxPositionAgeMs,
  )

const isPossiblyNearby = (reports: readonly Report[], search: Search): boolean =>
  selectUsable(reports, search).some(
    ({ args }) => getDistance(args, search) <= radiusMiles + toleranceMiles,
  )

function isCertainlyNearby(reports: readonly Report[], search: Search, sinceMs: number): boolean {
  const usable = selectUsable(reports, search)
  return (
    usable.every(
      ({ ok, args }) => ok && getDistance(args, search) < radiusMiles - toleranceMiles,
    ) &&
    // A report that is still being retried may not have reached the design.
    usable.some(({ startMs, endMs }) => startMs >= sinceMs && endMs <= search.startMs) &&
    reports.some(({ ok, endMs }) => ok && endMs <= search.startMs - maxPositionAgeMs)
  )
}

/**
 * Returns a search for each key that may have started a ride of which no rider knows. An attempt
 * that timed out can do that even if a later attempt was refused.
 */
function selectUnresolved(history: History, rides: readonly Ride[]): Search[] {
  const matched = new Set(rides.map(({ key }) => key))
  const unresolved = selectSent<RideRequest, unknown>(history, 'request').filter(
    ({ ok, args, startMs, endMs }) =>
      !matched.has(args.key) && (!ok || endMs - startMs >= clientTimeoutMs),
  )
  return [...groupBy(unresolved, ({ args }) => args.key).values()].map((attempts) => ({
    ...toSearch(attempts[0]!),
    endMs: attempts.at(-1)!.endMs + maxPositionAgeMs,
  }))
}

/** Returns a function that finds an available driver who is missing from a response. */
function createOmissionFinder(history: History, context: JudgingContext) {
  const reports = readReports(history)
  const fleet = [...reports.values()]
  const rides = readRides(history)
  const ridesByDriver = groupBy<Ride, unknown>(rides, ({ driver }) => driver)
  const unresolved = selectUnresolved(history, rides)
  return (search: Search, listed: readonly unknown[], lagMs: number): unknown => {
    const mayOverlap = ({ requestedMs, finishedMs }: Ride) =>
      requestedMs <= search.endMs && finishedMs >= search.startMs - lagMs
    const sinceMs = Math.max(search.endMs - maxSilenceMs, findLastCacheRestartMs(context, search))
    const missing = fleet
      .filter((track) => canReach(track, search) && isCertainlyNearby(track, search, sinceMs))
      .map((track) => track[0]!.args.driver)
      .filter((driver) => !listed.includes(driver) && !ridesByDriver.get(driver)?.some(mayOverlap))
    // Each unresolved request can explain one missing driver.
    const explanations = unresolved.filter(
      (request) =>
        request.startMs <= search.endMs &&
        missing.some((driver) => isPossiblyNearby(reports.get(driver)!, request)),
    )
    return missing.length > explanations.length ? missing[0] : undefined
  }
}

export const offeredDrivers: Invariant = {
  id: 'offered-drivers',
  name: 'Offered drivers are nearby and free',
  findViolations(history) {
    const reports = readReports(history)
    const rides = readRides(history)
    const checkDistance = (at: Operation, driver: unknown, search: Search): Violation[] => {
      if (isPossiblyNearby(reports.get(driver) ?? [], search)) return []
      const offer = `${at.method} offered driver ${formatValue(driver)} at ${formatTime(at.endMs)}`
      const area = `within five miles of ${formatPoint(search)}`
      return [{ at, reason: `${offer}, who had reported no position ${area} in the last 3 s` }]
    }
    const assigned = rides.flatMap(({ confirmation: at, driver, x, y, requestedMs }) =>
      checkDistance(at, driver, { x, y, startMs: requestedMs, endMs: at.endMs }),
    )
    const listed = selectAnswered<Point, unknown>(history, 'nearby').flatMap((at) => {
      const drivers = readField(at.answer, 'drivers')
      if (!Array.isArray(drivers) || new Set(drivers).size < drivers.length) {
        const expected = 'instead of { drivers } with a list of distinct IDs'
        return { at, reason: `nearby returned ${formatValue(at.answer)} ${expected}` }
      }
      const busy = rides.find(
        ({ driver, confirmation, finishSentMs }) =>
          confirmation.endMs < at.startMs - nearbyLagMs &&
          finishSentMs > at.endMs &&
          drivers.includes(driver),
      )
      if (!busy) return drivers.flatMap((driver) => checkDistance(at, driver, toSearch(at)))
      const offer = `nearby listed driver ${busy.driver} at ${formatTime(at.endMs)}`
      return { at, reason: `${offer}, who had a ride since ${formatTime(busy.confirmation.endMs)}` }
    })
    return [...assigned, ...listed]
  },
}

export const overlookedDrivers: Invariant = {
  id: 'overlooked-drivers',
  name: 'No available driver is overlooked',
  findViolations(history, context) {
    const { timeline } = context
    const findOmission = createOmissionFinder(history, context)
    const check = (at: Operation<Point>, listed: unknown, lagMs: number, claim: string) => {
      if (at.endMs >= timeline.endingMs || !Array.isArray(listed)) return []
      const driver = findOmission(toSearch(at), listed, lagMs)
      if (driver === undefined) return []
      const fact = `driver ${driver} was free and within five miles of ${formatPoint(at.args)}`
      return { at, reason: `${claim} at ${formatTime(at.endMs)}, but ${fact}` }
    }
    return [
      ...selectAnswered<Point, unknown>(history, 'request')
        .filter(({ answer }) => isRefusal(answer))
        .flatMap((at) => check(at, [], 0, 'A rider was refused')),
      ...selectAnswered<Point, unknown>(history, 'nearby').flatMap((at) =>
        check(at, readField(at.answer, 'drivers'), nearbyLagMs, 'nearby omitted a driver'),
      ),
    ]
  },
}
