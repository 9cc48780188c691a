import type { CallView, SplitData, SplitRoute, SplitScore, ViewRun, ViewSpec } from 'orrery'
import { computeZ, getReport, hasWinner, listVisits } from './checks.ts'
import { countPlannedVisitors } from './lab.ts'

const listPhases = (run: ViewRun) => run.stateChanges('phase')
const findPhase = (run: ViewRun, phase: string) =>
  listPhases(run).find(({ payload }) => payload === phase)!.event

/** Lists the tables that the routers have acknowledged. */
function listRoutes(run: ViewRun): SplitRoute[] {
  let revision = 0
  return run.calls('router', 'configure').flatMap(({ payload, failed, endEvent: event }) => {
    if (failed || !(payload?.revision > revision)) return []
    revision = payload.revision
    const share = payload.percent / 100
    return [
      { event, router: 'router', key: 'stable', targets: payload.stable, share: 1 - share },
      { event, router: 'router', key: 'canary', targets: payload.canary, share },
    ]
  })
}

function describeRelease(run: ViewRun): SplitData {
  const launches = run.events('launch')
  const getVersion = ({ to, event }: CallView) =>
    launches.some((launch) => launch.peer === to && launch.event < event) ? 'v2' : 'v1'
  // A refused call had no effect, so a request belongs to the instance that accepted it.
  const attempts = new Map<number, CallView>()
  for (const call of run.calls('shop', 'buy'))
    if (call.outcome !== 'refused' || !attempts.has(call.request)) attempts.set(call.request, call)
  const purchases = run.requests('buy')
  const requests = purchases.flatMap(({ request, payload, endEvent, failed }) => {
    const attempt = attempts.get(request)
    if (attempt === undefined) return []
    return {
      event: attempt.event,
      client: String(payload.customer),
      group: getVersion(attempt),
      endEvent: endEvent < 0 ? undefined : endEvent,
      outcome: failed ? ('failed' as const) : undefined,
    }
  })
  const steps: Record<string, string> = {
    rollback: 'Verdict: roll back v2',
    promoted: 'Verdict: promote v2',
  }
  const marks = listPhases(run).map(({ event, payload }) => ({
    event,
    text:
      steps[payload] ??
      (/^canary-/.test(payload) ? 'The controller observes the canary' : `Phase: ${payload}`),
  }))
  const verdict = listPhases(run).find(({ payload }) => payload in steps)
  const lastMs = purchases.at(-1)?.sentMs ?? run.endMs
  const afterMs = verdict?.payload === 'rollback' ? 300 : 2_000
  const clients = [...new Set(purchases.map(({ payload }) => String(payload.customer)))]
  const hasDefect =
    (run.setting('bug') ?? 0) > (run.setting('baseErrors') ?? 100) ||
    (run.setting<string>('crashes') ?? 'no') !== 'no'
  const policy = run.variant === 'naive' ? 'splits by request' : 'splits by customer'
  return {
    layout: 'clients',
    tally: 'customers have reached v2',
    // About ten customers are in the first step. A defect should reach no later one.
    tallyLimit: hasDefect ? 22 : clients.length,
    groups: [
      { name: 'v1', color: 'subject', detail: 'stable' },
      { name: 'v2', color: 'other', detail: 'canary' },
    ],
    routers: [
      {
        name: 'router',
        detail: run.isEdited('router.ts', 'lib/assignment.ts', 'lib/routing.ts')
          ? 'edited code'
          : policy,
      },
    ],
    routes: listRoutes(run),
    targets: [
      ...['shop#1', 'shop#2'].map((name) => ({ event: 0, name, group: 'v1' })),
      ...launches.map(({ event, peer }) => ({ event, name: peer, group: 'v2' })),
    ],
    requests,
    clients,
    marks,
    period: { fromMs: 0, toMs: verdict ? verdict.atMs + afterMs : lastMs + 100 },
  }
}

function describeTests(run: ViewRun): SplitData {
  const visits = listVisits(run)
  const firstEvents = new Map<string, number>()
  for (const { payload, event } of run.published('visits'))
    if (!firstEvents.has(payload.visitor)) firstEvents.set(payload.visitor, event)
  const events = [...firstEvents.values()]
  const step = Math.ceil(countPlannedVisitors(run.knobs) / 10)
  const scores = getReport(run).flatMap((result, test): SplitScore[] => {
    const end = Math.min(result.visitors, visits.length)
    return Array.from({ length: Math.ceil(end / step) }, (_, look) => {
      const size = Math.min(end, (look + 1) * step)
      const score = computeZ(visits, test, size)
      const event = events[size - 1]!
      return { event, test, size, score, hasWinner: size === end && hasWinner(result) }
    })
  })
  return {
    layout: 'tests',
    tally: 'tests of identical designs have reported a winner',
    tallyLimit: 0.12 * Math.max(0, getReport(run).length - 1),
    scores,
    omissions: [
      ...(scores.length > 0 ? [] : ['The analyst returned no report, so no test is drawn.']),
      ...(run.isEdited('analyst.ts', 'lib/statistics.ts')
        ? [
            'The lines are the standard z-scores of the visits. Only their ends and the winners come from the edited code.',
          ]
        : []),
    ],
  }
}

const beforeRelease = { event: 0, text: 'Each of 100 customers makes one purchase per second.' }

export default [
  {
    kind: 'split',
    title: 'Customers',
    scenarios: ['canary', 'good'],
    variants: { naive: 'Split by request', pattern: 'Split by customer' },
    knob: 'bug',
    knobLabel: 'Error rate of v2',
    data: describeRelease,
    captions: {
      'canary/naive': (run) => [
        beforeRelease,
        {
          event: findPhase(run, 'canary-10'),
          text: 'The router sends a random tenth of the purchases to v2.',
        },
        {
          event: run.eventAt(4_000),
          text: 'A tenth of the requests, chosen at random, exposes a third of the customers.',
        },
      ],
      'canary/pattern': (run) => [
        beforeRelease,
        {
          event: findPhase(run, 'canary-10'),
          text: 'A hash sends the same customers to v2 every time, so the others never see it.',
        },
        {
          event: findPhase(run, 'rollback'),
          text: 'Version 2 fails far more often than v1, so the controller rolls it back.',
        },
      ],
      'good/pattern': (run) => [
        { event: 0, text: 'Version 2 has the same error rate as v1.' },
        {
          event: findPhase(run, 'canary-50'),
          text: 'The canary has passed its first step, so it now serves half of the customers.',
        },
        {
          event: findPhase(run, 'promoted'),
          text: 'Version 2 has passed both steps and replaces v1.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Crashing canary',
    scenarios: ['crash'],
    variants: { 'errors-only': 'Error rates only', pattern: 'With health checks' },
    knob: 'crashAfter',
    knobLabel: 'Requests until v2 crashes',
    data: describeRelease,
    captions: {
      'crash/errors-only': (run) => [
        { event: 0, text: 'Each instance of v2 crashes after 50 requests.' },
        {
          event: findPhase(run, 'promoted'),
          text: 'The error rate looked normal, so the controller promoted a version that crashes.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Tests',
    scenarios: ['ab'],
    variants: { peeking: 'Ten looks', pattern: 'One look' },
    knob: 'lift',
    knobLabel: 'Advantage of design B',
    data: describeTests,
    captions: {
      'ab/pattern': () => [
        { event: 0, text: 'Each line is one test, and only its final score decides the result.' },
      ],
      'ab/peeking': () => [
        { event: 0, text: 'Each line is one test, which stops at its first significant score.' },
      ],
    },
  },
] satisfies ViewSpec[]
