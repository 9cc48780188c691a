import { call, handle, knob, self, sleep } from 'orrery'

interface Ask {
  id: number
  /** Who is to be asked after this one, in a chain. */
  next?: string[]
}

/** What each knows of a thing, and how long it takes to say so, ms. */
const parts: Record<string, { ms: number; of: (id: number) => object }> = {
  price: { ms: 30, of: (id) => ({ price: 5 * id }) },
  stock: { ms: 20, of: (id) => ({ stock: (7 * id) % 40, model: id % 10 }) },
  reviews: { ms: knob('reviewsMs'), of: (id) => ({ reviews: `${(id % 5) + 1} of 5 stars` }) },
}
const { ms, of } = parts[self.service]!

handle('get', async ({ id, next = [] }: Ask) => {
  await sleep(ms)
  if (Math.random() < knob('failing') / 100) throw new Error(`500: no ${self.service} today`)
  const [after, ...others] = next
  if (!after) return of(id)
  // Gives up before the one who waits for this answer does.
  const timeoutMs = next.length * knob('limitMs')
  const rest = call(after, 'get', { id, next: others }, { timeoutMs })
  return { ...of(id), ...(await rest.catch(() => ({}))) }
})
