/** The writes and reads with which the judge probes the promises in `challenge.ts`. */
import type { SubjectFactory } from '../judge/probe.ts'
import type { Session } from '../judge/session.ts'
import { randomToken } from '../judge/workload.ts'
import type { Order, SeatRequest } from './hold-rules.ts'
import { holdNewSeat } from './room-workload.ts'

let lastShow = 500

const createOrder = (show: number): Order => ({ key: randomToken() + randomToken(), show })

const getsSeat = (session: Session, method: string, order: Order) =>
  session.read<SeatRequest>(method, order, ({ seat }) => Number.isInteger(seat))

function createPurchase(session: Session, method: string, order: Order) {
  const { key, show } = order
  const reads = {
    ticket: () => getsSeat(session, 'ticket', { key, show }),
    sales: () =>
      session.read<Order[]>(
        'sales',
        { show },
        (rows) => rows.filter((row) => row.key === key).length,
      ),
  }
  return { key, write: async () => Boolean(await getsSeat(session, method, order)), reads }
}

export const subjects: Record<string, SubjectFactory> = {
  async open(session) {
    const show = ++lastShow
    let isOpen = false
    async function write() {
      if (await session.write('open', { show, seats: 10 })) isOpen = true
      return isOpen
    }
    const buy = async () => (isOpen ? getsSeat(session, 'buy', createOrder(show)) : undefined)
    return { key: `show ${show}`, write, reads: { buy } }
  },
  async buy(session) {
    const show = ++lastShow
    if (!(await session.write('open', { show, seats: 2 }))) return undefined
    await session.send('buy', createOrder(show))
    // If the purchase did not take effect, the last seat must still be on sale.
    const release = () => session.send('buy', createOrder(show))
    return { ...createPurchase(session, 'buy', createOrder(show)), release }
  },
  async confirm(session) {
    const request = await holdNewSeat(session)
    return request && createPurchase(session, 'confirm', request)
  },
}
