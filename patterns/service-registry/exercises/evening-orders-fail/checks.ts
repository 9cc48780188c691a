import { always, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {
  order: {
    isValid: ({ body }) =>
      typeof body.id === 'string' &&
      typeof body.sku === 'string' &&
      Number.isInteger(body.quantity) &&
      body.quantity >= 1,
    identify: ({ body }) => body.id,
  },
}

const unitsInStock: Record<string, number> = { keyboard: 8, monitor: 3, webcam: 0 }

export function findFailedOrders(run: Run): Witness[] {
  return run
    .requests('order')
    .filter(({ failed }) => failed)
    .map(({ event, payload }) => ({
      event,
      subject: payload.id,
      because: `${payload.id} failed; expected an answer`,
    }))
}

function findWrongAnswers(run: Run): Witness[] {
  return run.requests('order').flatMap(({ event, failed, payload, result }) => {
    const expected = payload.quantity <= (unitsInStock[payload.sku] ?? 0)
    if (failed || result?.inStock === expected) return []
    const because = `${payload.id} got \`inStock: ${result?.inStock}\`; expected ${expected}`
    return { event, subject: payload.id, because }
  })
}

export default [
  always('every answer matches the stock', findWrongAnswers, {
    id: 'answers-are-correct',
    role: 'invariant',
  }),
]
