import { call, handle, knob, metric, self } from 'orrery'

interface Page {
  price: number
  stock?: number
  reviews?: string
}

const how = knob<string>('how')

/** The way to the parts and back: 2 ms from the gateway, a hundred from a phone. */
const wayMs = self.service === 'phone' ? 100 : 2

/** Asks for one part, and no longer than it is worth waiting for. */
const ask = (part: string, id: number) =>
  call(part, 'get', { id }, { timeoutMs: wayMs + knob('limitMs') })

// [1] A part that may be missing: without it the page has a gap,
// and a visitor who can buy.
const orNothing = (part: Promise<object>) => part.catch(() => ({}))

// [2] All calls leave before the first answer is waited for. The
// price has no `orNothing`: nobody can buy without it.
async function together(id: number): Promise<Page> {
  const price = ask('price', id)
  if (how === 'in-turn') await price
  const stock = orNothing(ask('stock', id))
  if (how === 'in-turn') await stock
  const reviews = orNothing(ask('reviews', id))
  return { ...(await price), ...(await stock), ...(await reviews) }
}

// [3] One call, which the parts hand on. Each waits for all that
// come after it, so the first has to be given the most time.
const chained = (id: number): Promise<Page> =>
  call(
    'price',
    'get',
    { id, next: ['stock', 'reviews'] },
    { timeoutMs: wayMs + 3 * knob('limitMs') },
  )

// [4] The same program runs on the phone, where the knob says so.
// What differs is how far away the parts are.
handle('page', async ({ id }: { id: number }) => {
  if (self.service === 'phone' && knob<string>('where') === 'gateway')
    return call('gateway', 'page', { id })
  try {
    const page = await (how === 'chain' ? chained(id) : together(id))
    metric.count('stock' in page && 'reviews' in page ? 'whole' : 'with a gap')
    return page
  } catch (error) {
    metric.count('lost')
    throw error
  }
})
