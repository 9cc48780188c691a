/** The buyers of a show with a waiting room, who wait, hold a seat, and usually confirm it. */
import { random, sleep } from 'orrery'
import { type Session, sleepUntil } from '../judge/session.ts'
import { randomToken } from '../judge/workload.ts'
import { holdMs, type Order, releaseMs, type SeatRequest } from './hold-rules.ts'

const show = 1
const seats = 300
/** The whole crowd joins within this time after the warm-up. */
const rushMs = 1000
const pollIntervalMs = 500

/** The members of the crowd who have joined and are not polling at the moment. */
const waiting: Order[] = []
const paying = new Set<SeatRequest>()
const grantedSeats: number[] = []
const abandoned: { seat: number; releasedMs: number }[] = []
const confirmed: SeatRequest[] = []
let crowdSize = 0
let untouchedSeat = 0

const createOrder = (): Order => ({ key: randomToken() + randomToken(), show })
const isOver = ({ timeline }: Session): boolean => performance.now() >= timeline.quietMs

/** Prefers the seats that test a rule: those of expired holds, and those that are taken. */
function chooseSeat(): number {
  if (abandoned.length > 0 && abandoned[0]!.releasedMs <= performance.now())
    return abandoned.shift()!.seat
  if (grantedSeats.length > 0 && Math.random() < 0.2)
    return random.pick(grantedSeats.slice(Math.random() < 0.5 ? -10 : 0))
  return (untouchedSeat++ % seats) + 1
}

async function confirm(session: Session, request: SeatRequest): Promise<void> {
  const { answer } = await session.send<{ seat?: unknown } | null>('confirm', request)
  if (answer?.seat === request.seat) confirmed.push(request)
}

async function pay(session: Session, request: SeatRequest, requestedMs: number): Promise<void> {
  const choice = Math.random()
  if (choice < 0.2) {
    abandoned.push({ seat: request.seat, releasedMs: performance.now() + holdMs + releaseMs })
    if (choice < 0.1) return
    // This buyer returns when the seat probably belongs to the next one.
    await sleep(holdMs + releaseMs + 300)
  } else {
    paying.add(request)
    await sleepUntil(requestedMs + random.integer(300, holdMs - 200))
    paying.delete(request)
  }
  if (!isOver(session)) await confirm(session, request)
}

async function shop(session: Session, order: Order, firstSeat: number): Promise<void> {
  for (let attempt = 1; attempt <= 2 && !isOver(session); attempt++) {
    const request = { ...order, seat: attempt === 1 ? firstSeat : chooseSeat() }
    const { ok, answer, startMs } = await session.send<{ held?: unknown } | null>('hold', request)
    if (!ok) return
    if (answer?.held !== true) continue
    grantedSeats.push(request.seat)
    return pay(session, request, startMs)
  }
}

/** Returns whether the buyer is admitted. A buyer whose place was lost joins again. */
async function poll(session: Session, order: Order): Promise<boolean> {
  const { answer } = await session.send<{ status?: unknown } | null>('admission', order)
  if (answer?.status === null) await session.send('join', order)
  return answer?.status === 'admitted'
}

async function waitForAdmission(session: Session, order: Order): Promise<void> {
  await session.send('join', order)
  do await sleep(pollIntervalMs)
  while (!isOver(session) && !(await poll(session, order)))
}

/** In a trial without a crowd, an action is one buyer, or two who want the same seat. */
async function visit(session: Session): Promise<unknown> {
  const hasRival = Math.random() < session.setting('rivals')
  const orders = hasRival ? [createOrder(), createOrder()] : [createOrder()]
  await Promise.all(orders.map((order) => waitForAdmission(session, order)))
  const seat = chooseSeat()
  return Promise.all(orders.map((order) => shop(session, order, seat)))
}

async function joinRush(session: Session): Promise<void> {
  if (crowdSize === session.setting('crowd')) return
  crowdSize++
  const order = createOrder()
  await sleepUntil(session.timeline.measuredMs + random.integer(1, rushMs))
  if ((await session.send('join', order)).ok) waiting.push(order)
}

/** The actions of the warm-up gather the crowd. After the rush, each action is one poll. */
async function actInCrowd(session: Session): Promise<unknown> {
  const elapsedMs = performance.now() - session.timeline.measuredMs
  if (elapsedMs < 0) return Promise.all([joinRush(session), joinRush(session)])
  if (elapsedMs < rushMs || waiting.length === 0) return undefined
  // This buyer tries to skip the waiting room.
  if (Math.random() < 0.005) return shop(session, createOrder(), chooseSeat())
  const order = waiting.splice(random.integer(0, waiting.length - 1), 1)[0]!
  return (await poll(session, order)) ? shop(session, order, chooseSeat()) : waiting.push(order)
}

/** Returns the request with which a new buyer can confirm a held seat. */
export async function holdNewSeat(session: Session): Promise<SeatRequest | undefined> {
  const order = createOrder()
  await waitForAdmission(session, order)
  const request = { ...order, seat: chooseSeat() }
  const { answer } = await session.send<{ held?: unknown } | null>('hold', request)
  return answer?.held === true ? request : undefined
}

export const roomWorkload = {
  setup: (session: Session) => session.send('open', { show, seats, waitingRoom: true }),
  traffic: (session: Session) => (session.setting('crowd') ? actInCrowd(session) : visit(session)),
  /** A buyer confirms early, and repeats the request at the planned time. */
  async fault(session: Session): Promise<void> {
    const [request] = paying
    if (request === undefined) return
    paying.delete(request)
    await confirm(session, request)
  },
  async audit(session: Session): Promise<void> {
    const requests = confirmed.slice(-5)
    await session.sendAll(
      'ticket',
      requests.map(({ key }) => ({ key, show })),
    )
    await session.sendAll('confirm', requests)
    await session.send('sales', { show })
  },
}
