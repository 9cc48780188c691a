/** The drivers, who move within their cities and report their positions once a second. */
import { sleep } from 'orrery'
import type { Session } from '../judge/session.ts'
import { maxPositionAgeMs, maxStepMiles, type Point, type Position } from './rides.ts'

interface Car extends Position {
  readonly city: Point
  heading: number
  reports: number
}

const cityMiles = 20
const citiesPerRow = 10
export const cars: Car[] = []

const round = (miles: number): number => Math.round(miles * 100) / 100

/** Returns the corner of a city. The cities form a grid, and the first one is at the origin. */
export const getCity = (index: number): Point => ({
  x: (index % citiesPerRow) * cityMiles,
  y: Math.floor(index / citiesPerRow) * cityMiles,
})

export const pickPoint = (corner: Point, sideMiles = cityMiles): Point => ({
  x: round(corner.x + sideMiles * Math.random()),
  y: round(corner.y + sideMiles * Math.random()),
})

const createCar = (driver: number, city: Point): Car => ({
  ...pickPoint(city),
  ...{ driver, city, heading: 2 * Math.PI * Math.random(), reports: 0 },
})

function move(car: Car): void {
  // Rounding can lengthen a step.
  const stepMiles = maxStepMiles - 0.01
  const x = round(car.x + stepMiles * Math.cos(car.heading))
  const y = round(car.y + stepMiles * Math.sin(car.heading))
  const offsets = [x - car.city.x, y - car.city.y]
  if (Math.min(...offsets) < 0 || Math.max(...offsets) > cityMiles) car.heading += Math.PI
  else Object.assign(car, { x, y })
}

function advance(slot: number, city: Point): Position {
  cars[slot] ??= createCar(slot + 1, city)
  const car = cars[slot]
  move(car)
  car.reports++
  return { driver: car.driver, x: car.x, y: car.y }
}

/**
 * The senders report in turn. A sender is a driver, or the gateway of a city if the trial sets
 * `batchSize`. Every fifth sender replaces a driver after two to four reports.
 */
export async function reportPositions(session: Session, n: number): Promise<void> {
  const senders = session.trial.setup
  const sender = (n - 1) % senders
  const isGateway = session.setting('batchSize') > 0
  const size = isGateway ? session.setting('batchSize') : 1
  const city = getCity(isGateway ? sender : 0)
  const reports = Array.from({ length: size }, (_, i) => advance(sender * size + i, city))
  const car = cars[sender * size]!
  const isLastReport =
    sender % 5 === 0 && car.driver <= senders * size && car.reports === 2 + (sender % 3)
  if (isLastReport) cars[sender * size] = createCar(car.driver + senders * size, city)
  await (isGateway ? session.send('locateMany', { reports }) : session.send('locate', reports[0]))
  if (isLastReport) await searchAfterExpiry(session, car)
}

/** Random searches rarely hit the last position of a driver just after it has expired. */
async function searchAfterExpiry(session: Session, { x, y }: Point): Promise<void> {
  await sleep(maxPositionAgeMs + 1)
  if (performance.now() < session.timeline.quietMs) await session.send('nearby', { x, y })
}
