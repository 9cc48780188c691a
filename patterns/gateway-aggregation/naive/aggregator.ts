import { call, handle, knob, metric, self } from 'orrery'

/** The way to the parts and back: 2 ms from the gateway, a hundred from a phone. */
const wayMs = self.service === 'phone' ? 100 : 2

/** Asks for one part, and no longer than it is worth waiting for. */
const ask = (part: string, id: number) =>
  call(part, 'get', { id }, { timeoutMs: wayMs + knob('limitMs') })

// Three calls side by side: none waits for another.
async function together(id: number) {
  const [price, stock, reviews] = await Promise.all([
    ask('price', id),
    ask('stock', id),
    ask('reviews', id),
  ])
  return { ...price, ...stock, ...reviews }
}

handle('page', async ({ id }: { id: number }) => {
  if (self.service === 'phone' && knob<string>('where') === 'gateway')
    return call('gateway', 'page', { id })
  try {
    const page = await together(id)
    metric.count('whole')
    return page
  } catch (error) {
    metric.count('lost')
    throw error
  }
})
