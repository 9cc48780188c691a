/** The workload: buyers with one idempotency key each. Some click twice or check their ticket. */
import { random } from 'orrery'
import type { Session } from '../judge/session.ts'
import { randomToken, runWorkload, saltedToken, type Workload } from '../judge/workload.ts'
import type { Order } from './hold-rules.ts'
import { roomWorkload } from './room-workload.ts'
import { subjects } from './subjects.ts'

const seatsByShow = new Map<number, number>()
/** The first confirmed order of each show. The audit checks some of them again. */
const firstOrders = new Map<number, Order>()

/** The first half decides the order of the keys in an index, so the second cannot affect timing. */
const createKey = (): string => randomToken() + saltedToken()

/** One additional show, which never sells out, takes the writes around the faults. */
const getSpareShow = ({ trial }: Session): number => trial.setup + 1

/** About a third of the shows sell out. */
function chooseCapacity(session: Session, show: number): number {
  const { trial, timeline } = session
  const buyers = (trial.rate * (timeline.quietMs - timeline.trafficMs - 750)) / 1000
  const sellsOut = show === 1 || show % 3 === Math.floor(show / 3) % 3
  const seatsPerBuyer = sellsOut ? 0.5 + 0.3 * Math.random() : 1.5 + Math.random()
  return Math.ceil((buyers * seatsPerBuyer) / trial.setup)
}

function open(session: Session, show: number, seats: number): Promise<unknown> {
  seatsByShow.set(show, seats)
  return session.send('open', { show, seats })
}

async function buy(session: Session, order: Order): Promise<void> {
  const { answer } = await session.send<{ seat?: unknown } | null>('buy', order)
  if (Number.isInteger(answer?.seat) && !firstOrders.has(order.show))
    firstOrders.set(order.show, order)
}

const boxOfficeWorkload: Workload = {
  async setup(session, show) {
    await open(session, show, chooseCapacity(session, show))
    if (show === 1) await open(session, getSpareShow(session), 200)
  },
  async traffic(session) {
    const show = random.integer(1, session.trial.setup)
    const order = { key: createKey(), show }
    const buyAtOnce = (...orders: Order[]) => Promise.all(orders.map((item) => buy(session, item)))
    if (Math.random() < session.setting('doubleClicks')) return buyAtOnce(order, order)
    if (Math.random() < session.setting('rivals'))
      return buyAtOnce(order, { key: createKey(), show })
    await buy(session, order)
    const choice = Math.random()
    if (choice < 0.1) return session.send('ticket', order)
    if (choice < 0.11) return open(session, show, seatsByShow.get(show)!)
    return undefined
  },
  fault: (session) => session.send('buy', { key: createKey(), show: getSpareShow(session) }),
  async audit(session) {
    const orders = [...firstOrders.values()].slice(0, 5)
    await session.sendAll('ticket', orders)
    // A late repeat must find its seat even if the show has sold out in the meantime.
    if (session.setting('doubleClicks') > 0) await session.sendAll('buy', orders)
    // If opening a show again resets it, this purchase gets a seat that is already taken.
    await open(session, 1, seatsByShow.get(1)!)
    await buy(session, { key: createKey(), show: 1 })
    const shows = [...seatsByShow.keys()].map((show) => ({ show }))
    await session.sendAll('sales', shows)
    await session.send('ticket', { key: createKey(), show: 1 })
  },
}

const selectWorkload = (session: Session): Workload =>
  session.setting('hasWaitingRoom') ? roomWorkload : boxOfficeWorkload

runWorkload({
  subjects,
  setup: (session, n) => selectWorkload(session).setup(session, n),
  traffic: (session) => selectWorkload(session).traffic(session),
  fault: (session) => selectWorkload(session).fault(session),
  audit: (session) => selectWorkload(session).audit(session),
})
