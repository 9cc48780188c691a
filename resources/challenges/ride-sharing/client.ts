/** The workload: drivers who report their positions, and riders who request and finish rides. */
import { call, random, sleep } from 'orrery'
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { randomToken, runWorkload, saltedToken } from '../judge/workload.ts'
import { cars, getCity, pickPoint, reportPositions } from './fleet.ts'
import { isMatch, type Point, type RideRequest } from './rides.ts'

const rides = new Map<string, { driver: number; request: RideRequest }>()
/** The rides for which no `finish` has been sent. */
const activeRides = new Set<string>()
let probedDriver = 9000
const riderCount = 60
const riders: string[] = []
const stadium = { x: 45 + 9 * Math.random(), y: 65 + 9 * Math.random() }

function createRequest({ x, y }: Point): RideRequest {
  const index = random.integer(0, riderCount - 1)
  riders[index] ??= saltedToken()
  return { key: randomToken() + randomToken(), rider: riders[index], x, y }
}

function pickPickup(session: Session): Point {
  if (Math.random() < session.setting('stadiumShare')) return pickPoint(stadium, 1)
  const cities = session.setting('batchSize') > 0 ? session.trial.setup : 1
  return pickPoint(getCity(random.integer(0, cities - 1)))
}

/** Sends a request, and sometimes a duplicate at the same instant or later. */
async function sendWithRepeat(session: Session, send: () => Promise<unknown>): Promise<void> {
  const isRepeated = Math.random() < session.setting('repeats')
  const delayMs = random.pick([0, random.integer(300, 1000)])
  await Promise.all([send(), isRepeated && sleep(delayMs).then(send)])
}

async function finishRide(session: Session, ride: string): Promise<void> {
  if (!activeRides.delete(ride)) return
  await sendWithRepeat(session, () => session.send('finish', { ride }))
}

/** Returns undefined unless the response is the first to name a ride. */
async function startRide(session: Session, request: RideRequest) {
  const { answer } = await session.send('request', request)
  if (!isMatch(answer) || rides.has(answer.ride)) return undefined
  rides.set(answer.ride, { driver: answer.driver, request })
  activeRides.add(answer.ride)
  return answer
}

/** A ride that would end after the final crash stays active. */
async function takeRide(session: Session, request: RideRequest): Promise<void> {
  const match = await startRide(session, request)
  if (match === undefined) return
  const { ride, driver } = match
  const isChecked = Math.random() < 0.1
  await sleep(random.integer(1500, 2500))
  if (performance.now() > session.timeline.endingMs) return
  await finishRide(session, ride)
  if (!isChecked) return
  await session.send('receipt', { ride })
  await session.send('earnings', { driver })
}

function requestRide(session: Session, pickup: Point): Promise<void> {
  const request = createRequest(pickup)
  return sendWithRepeat(session, () => takeRide(session, request))
}

/** The places are six miles apart, so a rider finds only the new driver. */
async function addDriver(session: Session) {
  const driver = ++probedDriver
  const pickup = { x: 1 + 6 * (driver % 4), y: 1 + 6 * (Math.floor(driver / 4) % 4) }
  await session.send('locate', { driver, ...pickup })
  await sleep(200)
  return { driver, pickup }
}

/** Returns a place at which the list of busy drivers is not empty, so that a cache stores it. */
async function addFreeAndBusyDriver(session: Session): Promise<Point> {
  const { driver, pickup } = await addDriver(session)
  await startRide(session, createRequest(pickup))
  await session.send('locate', { driver: driver + 10_000, ...pickup })
  return pickup
}

const isUnlisted = (session: Session, pickup: Point, driver: number | undefined) =>
  session.read<{ drivers: unknown[] }>('nearby', pickup, ({ drivers }) => !drivers.includes(driver))

/** The driver's last report must expire. */
async function createLastReport(session: Session, send: (report: Point) => Promise<boolean>) {
  const { driver, pickup } = await addDriver(session)
  const report = { driver, ...pickup }
  const nearby = () => isUnlisted(session, pickup, driver)
  return { key: `driver ${driver}`, write: () => send(report), reads: { nearby } }
}

const subjects: Record<string, SubjectFactory> = {
  locate: (session) => createLastReport(session, (report) => session.write('locate', report)),
  locateMany: (session) =>
    createLastReport(session, (report) => session.write('locateMany', { reports: [report] })),
  async request(session) {
    const pickup = session.trial.probedWrites
      ? await addFreeAndBusyDriver(session)
      : pickPoint(random.pick(cars), 0)
    let request: RideRequest | undefined
    let match: Awaited<ReturnType<typeof startRide>>
    async function write() {
      request ??= createRequest(pickup)
      match = (await startRide(session, request)) ?? match
      return match !== undefined
    }
    const reads = {
      async nearby() {
        const result = await isUnlisted(session, pickup, match?.driver)
        // Around a fault, the workload finishes a ride early, which frees its driver.
        return match && activeRides.has(match.ride) ? result : undefined
      },
      receipt: async () => match && session.read('receipt', { ride: match.ride }, Boolean),
    }
    const release = async () => match && finishRide(session, match.ride)
    return {
      get key() {
        return request!.key
      },
      write,
      reads,
      release,
    }
  },
  async finish(session) {
    const { driver, pickup } = await addDriver(session)
    const customer = saltedToken()
    const match = await startRide(session, { ...createRequest(pickup), rider: customer })
    if (match?.driver !== driver) return undefined
    const { ride } = match
    const reads = {
      receipt: () =>
        session.read<{ status: string }>(
          'receipt',
          { ride },
          ({ status }) => status === 'finished',
        ),
      payments: () => call<number>('payments', 'countCharges', { customer }),
      earnings: () =>
        session.read<{ cents: number }>('earnings', { driver }, ({ cents }) => cents / 800),
    }
    return { key: ride, write: () => session.write('finish', { ride }), reads }
  },
}

runWorkload({
  subjects,
  setup: reportPositions,
  streams: { 'position reports': reportPositions, 'batches of 50 positions': reportPositions },
  async traffic(session) {
    const pickup = pickPickup(session)
    if (Math.random() < 0.5) await session.send('nearby', pickup)
    const hasRival = Math.random() < session.setting('rivals')
    await Promise.all([requestRide(session, pickup), hasRival && requestRide(session, pickup)])
  },
  /** Finishes the oldest ride early, and requests another one next to a driver. */
  fault(session) {
    const [oldest] = activeRides
    return Promise.all([
      oldest !== undefined && finishRide(session, oldest),
      requestRide(session, random.pick(cars)),
    ])
  },
  async audit(session) {
    const known = [...rides.values()]
    const receipts = [...rides.keys(), randomToken()].map((ride) => ({ ride }))
    const drivers = new Set([...known.map(({ driver }) => driver), 9999])
    const earnings = [...drivers].map((driver) => ({ driver }))
    await session.sendAll('receipt', receipts, 4)
    await session.sendAll('earnings', earnings, 4)
    if (session.setting('repeats') === 0) return
    const repeats = known.slice(-5).map(({ request }) => request)
    await session.sendAll('request', repeats, 4)
  },
})
