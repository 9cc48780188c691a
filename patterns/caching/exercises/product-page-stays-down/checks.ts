import { always, type CallView, evidence, type RequestRules, type Run, type Witness } from 'orrery'

const productPath = /^\/products\/\d{1,9}$/

export const requestRules: RequestRules = {
  'GET /products/:id': { isValid: ({ path }) => productPath.test(path) },
  'PUT /products/:id': {
    isValid: ({ path, body }) =>
      productPath.test(path) &&
      Number.isInteger(body.priceCents) &&
      body.priceCents >= 1 &&
      body.priceCents <= 2 ** 31 - 1,
  },
}

const recoveryMs = 1_000
const maxLatencyMs = 100

const listReads = (run: Run) => run.requests('GET /products/:id')
const getPrice = ({ http }: CallView): number | undefined => http?.response?.json?.priceCents

export function findLateFailures(run: Run): Witness | undefined {
  const correction = run.requests('PUT /products/:id').at(-1)
  if (correction === undefined) return undefined
  const { priceCents } = correction.http!.request.json
  const reads = listReads(run).filter(({ sentMs }) => sentMs >= correction.sentMs + recoveryMs)
  const failed = reads.filter(
    (read) => read.failed || read.waitedMs > maxLatencyMs || getPrice(read) !== priceCents,
  )
  if (failed.length === 0) return undefined
  return {
    because: `From 1 s after the correction, ${failed.length} of ${reads.length} requests did not get the corrected price within ${maxLatencyMs} ms; expected 0`,
    ...evidence.count('Failed, slow, or outdated responses', failed, { atMost: 0 }),
  }
}

export default [
  always(
    'no shopper sees a price below one dollar',
    (run) =>
      listReads(run)
        .filter((read) => (getPrice(read) ?? Infinity) < 100)
        .map((read) => ({
          event: read.event,
          subject: read.http!.path,
          because: `A shopper saw a price of ${getPrice(read)} cents; expected at least 100`,
        })),
    { id: 'plausible-prices', role: 'invariant' },
  ),
]
