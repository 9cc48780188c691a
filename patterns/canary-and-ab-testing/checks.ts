import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
} from 'orrery'
import { countCustomers } from './lab.ts'

export const requestRules: RequestRules = {
  buy: {
    isValid: ({ body }) =>
      typeof body.customer === 'string' && Number.isInteger(body.books) && body.books >= 1,
  },
  visit: { isValid: ({ body }) => typeof body.visitor === 'string' },
  release: { isValid: ({ body }) => body.version === 'v2' },
}

const releases = ['canary', 'crash', 'good']

const listNewInstances = (run: Run) => new Set(run.events('launch').map(({ peer }) => peer))

/** Lists the purchases that the router sent to v2, except those that were refused. */
export function listCanaryCalls(run: Run): CallView[] {
  const names = listNewInstances(run)
  return run
    .calls('shop', 'buy')
    .filter(({ to, outcome }) => names.has(to) && outcome !== 'refused')
}

/** Maps each customer who reached v2 before `untilMs` to the event of the first such call. */
export function listExposed(run: Run, untilMs = run.endMs): Map<string, number> {
  const exposed = new Map<string, number>()
  for (const { payload, event, sentMs } of listCanaryCalls(run)) {
    if (sentMs < untilMs && !exposed.has(payload.customer)) exposed.set(payload.customer, event)
  }
  return exposed
}

/** Returns the version of each instance that exists at the end. */
function listFinalVersions(run: Run): string[] {
  const fleet = new Map([1, 2].map((n) => [`shop#${n}`, 'v1']))
  const events = [...run.events('launch'), ...run.events('drain')].sort((a, b) => a.event - b.event)
  for (const { kind, peer, payload } of events) {
    if (kind === 'launch') fleet.set(peer, payload?.version ?? 'v1')
    else fleet.delete(peer)
  }
  return [...fleet.values()]
}

export function findOtherFleet(run: Run, expected: string) {
  const versions = listFinalVersions(run)
  if (versions.join() === `${expected},${expected}`) return undefined
  return {
    because: `At the end, the shop runs ${versions.join(', ') || 'no instance'}. Expected two instances of ${expected}.`,
  }
}

export const isPromoted = (run: Run) => findOtherFleet(run, 'v2') === undefined
const getRelease = (run: Run) => run.calls('controller', 'release')[0]
const countFailed = (run: Run) => run.requests().filter(({ outcome }) => outcome !== 'ok').length
const isDefective = ({ knobs }: Run) => knobs.bug >= 30 && knobs.baseErrors <= 1

interface Visit {
  visitor: string
  groups: string
  converted: boolean
}

/** Lists the first recorded visit of each visitor, in the order of the log. */
export function listVisits(run: Run): Visit[] {
  const visits = new Map<string, Visit>()
  for (const { payload } of run.published('visits')) {
    if (!visits.has(payload.visitor)) visits.set(payload.visitor, payload)
  }
  return [...visits.values()]
}

/** Computes the z-score of one test from its first `count` visitors. */
export function computeZ(visits: Visit[], test: number, count: number): number {
  let [sizeA, sizeB, hitsA, hitsB] = [0, 0, 0, 0]
  for (const { groups, converted } of visits.slice(0, count)) {
    if (groups[test] === 'B') {
      sizeB += 1
      hitsB += Number(converted)
    } else {
      sizeA += 1
      hitsA += Number(converted)
    }
  }
  const pooled = (hitsA + hitsB) / (sizeA + sizeB)
  const error = Math.sqrt(pooled * (1 - pooled) * (1 / sizeA + 1 / sizeB))
  return (hitsB / sizeB - hitsA / sizeA) / error || 0
}

export const getReport = (run: Run): { visitors: number; winner?: string }[] =>
  run.calls('analyst', 'report')[0]?.result ?? []

export const hasWinner = ({ winner }: { winner?: string }) => winner === 'A' || winner === 'B'
const countFalsePositives = (run: Run) => getReport(run).slice(1).filter(hasWinner).length

export default [
  always(
    'A defective release reaches only its share of the customers',
    (run) => {
      // A hash selects a random sample, so allow four standard deviations.
      const customers = countCustomers(run.knobs)
      const expected = (customers * run.knobs.share) / 100
      const limit = Math.floor(expected + 4 * Math.sqrt(expected))
      const events = [...listExposed(run).values()]
      if (events.length <= limit) return undefined
      const firstCalls = listCanaryCalls(run).filter(({ event }) => events.includes(event))
      return {
        event: events.at(-1)!,
        ...evidence.count('Customers who reached v2', firstCalls, { atMost: limit }),
        because: `${events.length} of ${customers} customers reached v2. Expected about ${Math.round(expected)}, and at most ${limit}.`,
      }
    },
    {
      id: 'only-chosen-share-customers',
      role: 'invariant',
      scenarios: releases,
      when: isDefective,
    },
  ),

  always(
    'A customer stays on the canary until the rollback',
    (run) => {
      const calls = run.calls('shop', 'buy')
      const rerouted = new Set(calls.filter((c) => c.outcome === 'refused').map((c) => c.request))
      const names = listNewInstances(run)
      const exposed = listExposed(run)
      const lastMs = listCanaryCalls(run).at(-1)?.sentMs ?? 0
      const moved = calls.find(
        ({ to, payload, event, sentMs, request }) =>
          sentMs < lastMs &&
          !names.has(to) &&
          !rerouted.has(request) &&
          event > (exposed.get(payload.customer) ?? event),
      )
      return (
        moved && {
          event: moved.event,
          because: `${moved.payload.customer} moved from v2 back to v1 while v2 was in service. Expected the customer to stay on v2.`,
          subject: moved.payload.customer,
        }
      )
    },
    { id: 'sticky-assignment', role: 'invariant', scenarios: releases },
  ),

  eventually(
    'A release with a high error rate is rolled back',
    (run) => findOtherFleet(run, 'v1'),
    {
      id: 'broken-version-taken-back',
      role: 'invariant',
      scenarios: releases,
      when: isDefective,
    },
  ),

  eventually(
    'A release that crashes is rolled back completely',
    (run) => findOtherFleet(run, 'v1'),
    {
      id: 'crash-rolls-back',
      role: 'invariant',
      scenarios: releases,
      when: ({ knobs }) => knobs.crashes === 'yes',
    },
  ),

  eventually(
    'Two instances run the version that the controller reported',
    (run) => {
      const promoted = getRelease(run)?.result?.promoted ?? isPromoted(run)
      return findOtherFleet(run, promoted ? 'v2' : 'v1')
    },
    { id: 'one-version', role: 'invariant', scenarios: releases },
  ),

  always(
    'The controller stops an instance only after the routers have stopped using it',
    (run) => {
      const drains = run.events('drain').filter(({ instance }) => instance === 'controller')
      const updates = run.calls('router', 'configure')
      for (const { peer, event } of drains) {
        const routes = updates.filter(({ endEvent }) => endEvent < event).at(-1)?.payload
        if (![...(routes?.stable ?? []), ...(routes?.canary ?? [])].includes(peer)) continue
        return {
          event,
          because: `The controller stopped ${peer} while the routes still listed it. Expected the routes to change first.`,
          subject: peer,
        }
      }
      const late = run
        .calls('shop', 'buy')
        .find(({ to, event }) => drains.some((drain) => drain.peer === to && drain.event < event))
      return (
        late && {
          event: late.event,
          because: `A router called ${late.to} after the controller had stopped it. Expected the routes to change first.`,
        }
      )
    },
    { id: 'nobody-sent-version-gone', role: 'demonstration', scenarios: releases },
  ),

  sometimes(
    'The canary fails a purchase before the analysis has enough data',
    (run) => {
      const calls = listCanaryCalls(run).slice(0, 39)
      const index = calls.findIndex(({ outcome }) => outcome === 'failed')
      if (index < 0) return undefined
      return { event: calls[index]!.endEvent, because: `Purchase ${index + 1} of v2 failed.` }
    },
    {
      id: 'purchase-fails-too-early',
      scenarios: ['canary'],
      when: isDefective,
      never: 'The canary failed no purchase before the analysis had enough data',
    },
  ),

  always(
    'A visitor always sees the same design, and the log records that design',
    (run) => {
      const designs = new Map(listVisits(run).map(({ visitor, groups }) => [visitor, groups[0]]))
      const other = run.calls('router', 'visit').find(({ payload, result }) => {
        return result && result.design !== (designs.get(payload.visitor) ?? result.design)
      })
      return (
        other && {
          event: other.endEvent,
          because: `${other.payload.visitor} saw design ${other.result.design}. Expected ${designs.get(other.payload.visitor)}.`,
        }
      )
    },
    { id: 'stable-design', role: 'invariant', scenarios: ['ab'] },
  ),

  always(
    'Each reported winner is significant in the recorded visits',
    (run) => {
      const visits = listVisits(run)
      for (const [test, result] of getReport(run).entries()) {
        if (!hasWinner(result)) continue
        const z = computeZ(visits, test, result.visitors)
        if ((result.winner === 'B' ? z : -z) >= 1.959) continue
        return {
          because: `Test ${test + 1} reported ${result.winner} as the winner at z = ${z.toFixed(2)}. Expected at least 1.96 in favor of the winner.`,
          subject: `test ${test + 1}`,
        }
      }
      return undefined
    },
    { id: 'significant-winners', role: 'invariant', scenarios: ['ab'] },
  ),

  always(
    'At most 12% of the A/A tests report a winner',
    (run) => {
      const count = countFalsePositives(run)
      if (count <= 0.12 * run.knobs.aaTests) return undefined
      return {
        event: run.calls('analyst', 'report')[0]!.endEvent,
        because: `${count} of ${run.knobs.aaTests} A/A tests reported a winner. Expected about 5%, and at most 12%.`,
      }
    },
    {
      id: 'two-equal-versions-seldom',
      role: 'invariant',
      scenarios: ['ab'],
      when: ({ knobs }) => knobs.aaTests >= 150,
    },
  ),

  sometimes(
    'An A/A test reports a winner by chance',
    (run) => {
      const count = countFalsePositives(run)
      return count > 0 ? { because: `${count} A/A tests reported a winner.` } : undefined
    },
    {
      id: 'chance-alone-makes-winner',
      scenarios: ['ab'],
      when: ({ knobs }) => knobs.aaTests >= 150,
      never: 'The A/A test never reported a winner',
    },
  ),

  compare('Splitting by request exposes far more customers than splitting by customer', {
    id: 'smaller-blast-radius',
    runs: { naive: { variant: 'naive' }, pattern: {} },
    measure: (run) => listExposed(run).size,
    unit: 'customers',
    seeds: 2,
    holds: ({ naive, pattern }) => naive >= 1.7 * pattern && pattern > 0,
  }),

  compare('A defective 1% canary reaches at most 1.5% of the customers', {
    id: 'one-percent-canary',
    runs: { naive: { variant: 'naive', knobs: { share: 1 } }, pattern: { knobs: { share: 1 } } },
    measure: (run) => (100 * listExposed(run).size) / countCustomers(run.knobs),
    unit: '%',
    seeds: 5,
    holds: ({ naive, pattern }) => naive > 3 && pattern <= 1.5,
  }),

  compare('Without health checks, a release that crashes fails far more purchases', {
    id: 'health-checks-prevent-outage',
    runs: {
      errorsOnly: { scenario: 'crash', variant: 'errors-only' },
      pattern: { scenario: 'crash' },
    },
    measure: countFailed,
    unit: 'failed requests',
    seeds: 4,
    holds: ({ errorsOnly, pattern }) => errorsOnly > 2 * pattern,
  }),

  compare('At least 90% of healthy releases are promoted, and defective releases are not', {
    id: 'promotion',
    runs: { healthy: { scenario: 'good' }, defective: {} },
    measure: (run) => (isPromoted(run) ? 100 : 0),
    unit: '% promoted',
    seeds: 10,
    holds: ({ healthy, defective }) => healthy >= 90 && defective === 0,
  }),

  compare('Ten looks produce more than twice as many false positives as one', {
    id: 'peeking-inflates-errors',
    runs: { peeking: { scenario: 'ab', variant: 'peeking' }, pattern: { scenario: 'ab' } },
    measure: (run) => countFalsePositives(run) / 2,
    unit: '%',
    seeds: 2,
    holds: ({ peeking, pattern }) => peeking > 2 * pattern,
  }),

  compare('At the planned size, most tests detect the better design, whatever the lift', {
    id: 'statistical-power',
    runs: {
      twelvePoints: { scenario: 'ab', knobs: { aaTests: 0 } },
      twentyPoints: { scenario: 'ab', knobs: { aaTests: 0, lift: 20 } },
    },
    measure: (run) => (getReport(run)[0]?.winner === 'B' ? 100 : 0),
    unit: '% of tests',
    seeds: 20,
    holds: ({ twelvePoints, twentyPoints }) => Math.min(twelvePoints, twentyPoints) >= 50,
  }),

  compare('A test of 5% against 6% needs more than 16,000 visitors', {
    id: 'sample-size',
    runs: {
      small: { scenario: 'ab', knobs: { conversion: 5, lift: 1, aaTests: 0 } },
      large: { scenario: 'ab', knobs: { aaTests: 0 } },
    },
    measure: (run) => (getReport(run)[0]?.winner ? getReport(run)[0]!.visitors : 0),
    unit: 'visitors',
    holds: ({ small, large }) => small > 16_000 && large > 0 && large < 500,
  }),
]
