import type { SplitData, SplitMark, SplitRequest, ViewRun, ViewSpec } from 'orrery'
import { getSuccessRate, indexAttempts, isGood, listOutages, listPageRequests } from './checks.ts'
import { servers } from './lab.ts'

function listAttempts(run: ViewRun): SplitRequest[] {
  const getAttempts = indexAttempts(run)
  return listPageRequests(run).flatMap((request): SplitRequest[] => {
    const attempts = getAttempts(request)
    const outcome = isGood(request) ? undefined : request.failed ? 'failed' : 'wrong'
    if (attempts.length === 0)
      return [{ event: request.event, endEvent: request.lastEvent, outcome }]
    return attempts.map(({ event, to, endEvent, failed }, i) => ({
      event,
      target: to,
      previous: attempts[i - 1]?.to,
      endEvent: endEvent < 0 ? undefined : endEvent,
      outcome: i === attempts.length - 1 ? outcome : failed ? 'retried' : undefined,
    }))
  })
}

/** Faults that begin together are one injection. The results come from the controller. */
function listMarks(run: ViewRun): SplitMark[] {
  const outages = listOutages(run)
  const injections = outages.flatMap((outage, i) => {
    const together = outages.filter(({ fromMs }) => Math.abs(fromMs - outage.fromMs) < 5)
    if (together.at(-1) !== outage) return []
    const { event, kind, fromMs } = outage
    const numbers = together.map(({ server }) => server.replace('server#', ''))
    const names = numbers.length > 1 ? numbers.join(' and ') : `server ${numbers[0]}`
    const previous = outages[i - together.length]
    const isSeries = previous?.kind === kind && fromMs - previous.fromMs < 500
    const label = `${isSeries ? '' : `${kind} `}${numbers.join('+')}`
    return { event, text: `Injected: ${kind} of ${names}`, label }
  })

  return [
    ...injections,
    ...run
      .stateChanges('experiment')
      .filter(({ payload }) => typeof payload === 'string' && payload !== 'running')
      .map(({ event, payload }) => ({ event, text: `Experiment ${payload}`, label: payload })),
  ]
}

function describeExperiment(run: ViewRun): SplitData {
  const requests = listPageRequests(run)
  const guard = run.scenario === 'guarded' && run.setting('guard', 'controller.ts')
  const policy = run.isEdited('balancer.ts', 'lib/routing.ts') ? 'edited code' : 'round robin'
  return {
    tally: 'requests failed',
    routers: [{ name: 'balancer', detail: `${run.knobs.rate} requests/s ${policy}` }],
    routes: [{ event: 0, router: 'balancer', key: 'servers', targets: servers }],
    targets: servers.map((name) => ({ event: 0, name })),
    requests: listAttempts(run),
    marks: listMarks(run),
    gauge: {
      name: 'Success rate',
      points: requests.flatMap(({ endEvent, endMs }) =>
        endMs === undefined ? [] : { event: endEvent, value: getSuccessRate(run, endMs) },
      ),
      limits: [
        { label: 'steady state: 95%', value: 95 },
        ...(guard ? [{ label: `abort below ${guard}%`, value: guard }] : []),
      ],
    },
    period: { fromMs: 0, toMs: requests.at(-1)?.sentMs ?? run.endMs },
  }
}

const findResult = (run: ViewRun, result: string) =>
  run.stateChanges('experiment').find(({ payload }) => payload === result)!.event
const findFailure = (run: ViewRun) => listPageRequests(run).find(({ failed }) => failed)!.endEvent
const listOpening = (run: ViewRun) => [
  { event: 0, text: 'Four servers share the requests, and every request succeeds.' },
  {
    event: listOutages(run)[0]!.event,
    text: 'Each server crashes alone, and the balancer retries its requests on the next one.',
  },
  { event: listOutages(run).at(-1)!.event, text: 'Servers 2 and 3 have crashed together.' },
]
const variants = { naive: 'Retry once', pattern: 'Try every server' }

export default [
  {
    kind: 'split',
    title: 'Injected faults',
    scenarios: ['programme'],
    variants,
    knob: 'partner',
    knobLabel: 'Crashes with server 2',
    data: describeExperiment,
    captions: {
      'programme/naive': (run) => [
        ...listOpening(run),
        {
          event: findFailure(run),
          text: 'The only retry after server 2 goes to server 3, which is also down.',
        },
      ],
      'programme/pattern': (run) => [
        ...listOpening(run),
        {
          event: run.eventAt(listOutages(run).at(-1)!.fromMs + 100),
          text: 'Each request continues until it finds a working server, so the steady state holds.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Abort condition',
    scenarios: ['guarded'],
    variants,
    knob: 'guard',
    knobLabel: 'Abort threshold',
    data: describeExperiment,
    captions: {
      'guarded/naive': (run) => [
        { event: 0, text: 'A controller stops servers and watches the success rate.' },
        { event: findFailure(run), text: 'The second experiment has begun to harm customers.' },
        {
          event: findResult(run, 'aborted'),
          text: 'The success rate has fallen below 90%, so the controller restores the servers.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Other faults',
    scenarios: ['monkey', 'unresponsive'],
    variants,
    knob: 'rate',
    knobLabel: 'Request rate',
    data: describeExperiment,
  },
] satisfies ViewSpec[]
