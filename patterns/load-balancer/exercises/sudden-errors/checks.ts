import { always, atMost, type RequestRules, type Run, type Witness } from 'orrery'

export const requestRules: RequestRules = {}

export function findFailedVisits(run: Run): Witness[] {
  return run
    .requests('GET /pages/:id')
    .filter(({ http }) => http?.status !== 200)
    .map(({ event, http }) => ({
      event,
      subject: http!.path,
      because: `The visit to ${http!.path} got ${http!.status ?? 'no response'}; expected status 200`,
    }))
}

function checkLatency(run: Run) {
  const waitsMs = run.requests('GET /pages/:id').map(({ waitedMs }) => waitedMs)
  return atMost('P90 latency', run.percentile(waitsMs, 0.9), 600, { unit: 'ms' })
}

export default [
  always('90% of the pages arrive within 600 ms', checkLatency, {
    id: 'pages-are-fast',
    role: 'performance',
  }),
]
