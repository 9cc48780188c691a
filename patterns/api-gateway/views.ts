import type {
  BoundariesData,
  BoundaryNode,
  BoundaryRequest,
  CallView,
  ViewRun,
  ViewSpec,
} from 'orrery'
import {
  createStatusModel,
  findBypasses,
  findDefect,
  findWrongContent,
  findWrongStatuses,
} from './checks.ts'

const services = ['videos', 'suggestions', 'comments']
const clientNames: Record<string, string> = {
  visitors: 'users',
  editors: 'users',
  impostors: 'impostor',
}
const getClient = ({ from, http }: CallView) => (http ? 'script' : (clientNames[from] ?? from))
const getNode = ({ service, to }: CallView) => (service === 'gateway' && to) || service

function describeCredentials(request: CallView, expectedStatuses: () => number[]): string {
  if (request.http) return 'x-user-id'
  const defect = findDefect(request)
  if (defect !== undefined) return defect.includes('another key') ? 'forged token' : 'bad token'
  return expectedStatuses().includes(403) ? 'not the author' : 'valid token'
}

/** Follows each request to the gateway or the services that decided its outcome. */
function listRequests(run: ViewRun, hasLatency: boolean): BoundaryRequest[] {
  const calls = ['gateway', ...services].flatMap((service) => run.calls(service))
  const callsByRequest = Map.groupBy(calls, ({ request }) => request)
  const visits = new Map(
    ['gateway', ...services].flatMap((it) => run.visits(it)).map((it) => [it.call.event, it]),
  )
  const witnesses = [findWrongStatuses, findWrongContent, findBypasses].flatMap((find) => find(run))
  const wrongEvents = new Set(witnesses.map(({ event }) => event))
  const expectedStatuses = createStatusModel(run)
  return run.requests().flatMap((request) => {
    const own = callsByRequest.get(request.request) ?? []
    const client = getClient(request)
    const label = ['forged-token', 'expired'].includes(run.scenario)
      ? describeCredentials(request, () => expectedStatuses(request))
      : 'call'
    const lastCalls = own.filter(({ event }) => !own.some(({ parent }) => parent?.event === event))
    return lastCalls.map((call): BoundaryRequest => {
      const via = call.parent?.service === 'gateway' ? call.parent : undefined
      const visit = visits.get(call.event)
      const status = call.http?.status
      const isServed = status !== undefined && status < 400
      const isWrong = isServed && wrongEvents.has(request.endEvent)
      const failure = call.outcome === 'pending' ? 'lost' : call.outcome
      const action = call.http?.method === 'DELETE' ? 'deleted' : 'served'
      return {
        event: visit?.event ?? call.lastEvent,
        endEvent: call.failed ? call.lastEvent : visit?.endEvent,
        path: [client, ...(via ? [getNode(via)] : []), getNode(call)],
        label,
        forwardedLabel: `as ${call.http?.request.headers['x-user-id'] ?? '?'}`,
        isContrasted: ['impostor', 'script', 'scraper', 'readers'].includes(client),
        status: isServed ? action : String(status ?? via?.http?.status ?? failure),
        verdict: call.failed ? 'failed' : isWrong ? 'violation' : isServed ? undefined : 'blocked',
        latencyMs: hasLatency ? request.latencyMs : undefined,
      }
    })
  })
}

function describeRequests(run: ViewRun, tally: BoundariesData['tally']): BoundariesData {
  const requests = listRequests(run, ['ranking', 'page', 'flood'].includes(run.scenario))
  const order = ['users', 'impostor', 'readers', 'scraper', 'script']
  const clients = order.filter((name) => requests.some(({ path }) => path[0] === name))
  const count = run.calls('gateway').length > 0 ? run.knobs.gateways : 0
  // A script that avoids the gateway needs the last row for its wire.
  const rows = (clients.includes('script') ? 2 : 3) / count
  const gateways = Array.from(
    { length: count },
    (_, i): BoundaryNode => ({
      name: count > 1 ? `gateway#${i + 1}` : 'gateway',
      column: 1,
      row: i * rows,
      rows,
    }),
  )
  const boundary = count > 0 ? 'Internal services' : 'Public services'
  return {
    nodes: [
      ...clients.map((name, i) => ({
        name,
        isClient: true,
        column: 0,
        row: name === 'script' ? 2 : i + (3 - clients.length) / 2,
      })),
      ...gateways,
      ...services.map((name, row) => {
        const instance = name === 'suggestions' ? 'suggestions#1' : name
        return { name, instance, column: 2, row, boundary }
      }),
    ],
    requests,
    work: ['gateway', ...services]
      .flatMap((service) => run.visits(service))
      .map(({ call, event, endEvent = call.lastEvent }) => ({
        event,
        endEvent,
        node: getNode(call),
      })),
    tally,
    period: {
      fromMs: 0,
      toMs: Math.max(...run.requests().map(({ sentMs, waitedMs }) => sentMs + waitedMs)) + 100,
    },
  }
}

/** Returns a caption that appears when the nth request is sent. */
const from = (run: ViewRun, nth: number, text: string) => ({
  event: run.requests()[nth - 1]!.event,
  text,
})

const afterCrash = (run: ViewRun, text: string) => ({ event: run.events('crash')[0]!.event, text })

const counting = (label: string, verdict?: BoundaryRequest['verdict']) =>
  ({
    kind: 'boundaries',
    data: (run: ViewRun) => describeRequests(run, { label, verdict }),
  }) as const
const security = counting('wrongly accepted', 'violation')

const withGateway = (run: ViewRun) => [
  { event: 0, text: 'The gateway verifies each token and tells the service who the user is.' },
  from(run, 3, 'The forged token stops at the gateway, whichever service it is meant for.'),
]

export default [
  {
    ...security,
    title: 'Entry points',
    scenarios: ['forged-token'],
    variants: { naive: 'No gateway', trusting: 'First gateway', pattern: 'Final gateway' },
    captions: {
      'forged-token/naive': (run) => [
        {
          event: 0,
          text: 'Clients call the services directly, so each service checks tokens itself.',
        },
        from(run, 5, 'Two services reject the forged token, but the third accepts it.'),
      ],
      'forged-token/trusting': (run) => [
        ...withGateway(run),
        from(run, 6, 'The script avoids the gateway, and the service believes its header.'),
      ],
      'forged-token/pattern': (run) => [
        ...withGateway(run),
        from(run, 6, 'The service rejects every request that lacks the gateway’s secret.'),
      ],
    },
  },
  {
    ...security,
    title: 'Invalid tokens',
    scenarios: ['expired'],
    variants: { naive: 'No gateway', pattern: 'Gateway' },
    knob: 'scripts',
    knobLabel: 'Bypasses',
  },
  {
    ...counting('responses'),
    title: 'Pages',
    scenarios: ['page'],
    variants: { naive: 'No gateway', pattern: 'Gateway' },
    knob: 'keepMs',
    knobLabel: 'Cache TTL',
  },
  {
    ...counting('responses'),
    title: 'Ranking',
    scenarios: ['ranking'],
    variants: { 'logic-inside': 'Ranking in the gateway', pattern: 'Ranking in a service' },
    knob: 'rankMs',
    knobLabel: 'Ranking time',
    captions: {
      'ranking/logic-inside': () => [
        {
          event: 0,
          text: 'All requests wait for the gateway’s CPU, including those of the readers.',
        },
      ],
      'ranking/pattern': () => [
        {
          event: 0,
          text: 'The suggestions service does the ranking, so readers do not wait for it.',
        },
      ],
    },
  },
  { ...counting('rejected', 'blocked'), title: 'Flood', scenarios: ['flood'], knob: 'gateways' },
  {
    ...counting('failed attempts', 'failed'),
    title: 'Failures',
    scenarios: ['gateway-dies', 'service-outage'],
    knob: 'gateways',
    captions: {
      'gateway-dies/pattern?gateways=1': (run) => [
        afterCrash(run, 'While the only gateway is down, no request reaches any service.'),
      ],
      'gateway-dies/pattern': (run) => [
        afterCrash(run, 'One gateway crashes, and the browser repeats each attempt at the other.'),
      ],
    },
  },
] satisfies ViewSpec[]
