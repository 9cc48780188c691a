import type { CallView, SplitData, SplitField, SplitRequest, ViewRun, ViewSpec } from 'orrery'
import {
  findCutover,
  findRollback,
  getVersion,
  listFailed,
  listForwarded,
  listUnreadable,
} from './checks.ts'

const initialInstances = ['shop#1', 'shop#2', 'shop#3']
const getGroup = (version: string) => (version === 'v2' ? 'Green' : 'Blue')
const findPhase = (run: ViewRun, phase: string) =>
  run.stateChanges('phase').find(({ payload }) => payload === phase)

/** A request is lost when its instance stops, just before the router learns of it. */
function getEndEvent(run: ViewRun, { event, endEvent, outcome, to }: CallView): number {
  const stops = outcome === 'lost' ? run.events('stop') : []
  const stop = stops.find((it) => it.instance === to && it.event > event && it.event < endEvent)
  return stop?.event ?? endEvent
}

/** Lists each request at the instance that the router tried last. */
function listRequests(run: ViewRun): SplitRequest[] {
  const attempts = new Map<number, CallView>(listForwarded(run).map((call) => [call.request, call]))
  return run.requests().map(({ event, request, endEvent, failed }) => {
    const attempt = attempts.get(request)
    const end = attempt && attempt.endEvent > 0 ? getEndEvent(run, attempt) : endEvent
    return {
      event: attempt?.event ?? event,
      target: attempt?.to,
      group: attempt && getGroup(getVersion(run, attempt.to, attempt.event)),
      endEvent: end < 0 ? undefined : end,
      outcome: failed ? 'failed' : undefined,
    }
  })
}

/** Counts the orders with each status, and marks those that are abandoned or unreadable. */
function listStatuses(run: ViewRun): SplitField[] {
  const rows = run.hasTable('shop', 'orders') ? run.rowChanges('shop', 'orders') : []
  const failures = listFailed(run).filter(
    ({ method, endEvent }) => method === 'pay' && endEvent > 0,
  )
  const unreadableEvent = listUnreadable(run)[0]?.event ?? Infinity
  const changes = [
    { event: 0, row: undefined },
    ...rows.filter(({ row }) => row.is_test !== 't'),
    ...failures.map(({ endEvent }) => ({ event: endEvent, row: undefined })),
    ...(unreadableEvent < Infinity ? [{ event: unreadableEvent, row: undefined }] : []),
  ].sort((a, b) => a.event - b.event)
  const statuses = new Map<unknown, string>()
  return changes.flatMap(({ event, row }) => {
    if (row) statuses.set(row.id, String(row.status))
    const all = [...statuses.values()]
    const abandoned = failures.filter(
      ({ endEvent, payload }) => endEvent <= event && statuses.get(payload.id) === 'pending',
    ).length
    return [...new Set(['pending', 'paid', ...all])].map((name): SplitField => {
      const count = all.filter((status) => status === name).length
      if (name === 'pending' && abandoned > 0)
        return { event, name, detail: `${abandoned} never completed`, state: 'violation' }
      if (name !== 'pending' && name !== 'paid' && event >= unreadableEvent)
        return { event, name, detail: `${count} unreadable by v1`, state: 'violation' }
      return { event, name, detail: `${count} ${count === 1 ? 'order' : 'orders'}` }
    })
  })
}

function describeEnvironments(run: ViewRun): SplitData {
  const commands = run.calls('router', 'setRoute')
  const routes = run.stateChanges('live').map(({ event, payload: color }) => ({
    event,
    router: 'router',
    key: 'live',
    label: `live: ${color}`,
    targets:
      commands.findLast((call) => call.event < event && call.payload?.color === color)?.payload
        .targets ?? initialInstances,
  }))
  const steps = [
    { event: run.events('launch')[0]?.event, text: 'Green starts' },
    { event: findCutover(run)?.event, text: 'Cutover' },
    { event: findRollback(run)?.event, text: 'Rollback' },
    { event: findPhase(run, 'promoted')?.event, text: 'Green is promoted' },
  ]
  return {
    tally: run.scenario === 'crash' ? 'requests failed' : 'payments failed',
    groups: [
      { name: 'Blue', color: 'subject', detail: 'v1' },
      { name: 'Green', color: 'third', detail: 'v2' },
    ],
    hasFrames: true,
    routers: [{ name: 'router', detail: `${run.knobs.rate} payments/s` }],
    routes,
    targets: [
      ...initialInstances.map((name) => ({ event: 0, name, group: 'Blue' })),
      ...run.events('launch').map(({ event, peer, payload }) => ({
        event,
        name: peer,
        group: getGroup(payload?.version),
      })),
    ],
    requests: listRequests(run),
    marks: steps.flatMap(({ event, text }) => (event === undefined ? [] : { event, text })),
    history: 'bars',
    store: { name: 'Orders by status', fields: listStatuses(run) },
    period: { fromMs: 0, toMs: Math.max(...run.requests().map(({ endMs = run.endMs }) => endMs)) },
  }
}

const listOpening = (run: ViewRun) => [
  { event: 0, text: 'Blue runs version 1 and handles all payments.' },
  {
    event: run.events('launch')[0]!.event,
    text: 'Green starts with version 2, but the router sends it no customers yet.',
  },
  { event: findCutover(run)!.event, text: 'The router now sends every new payment to green.' },
]

export default [
  {
    kind: 'split',
    title: 'Environments',
    scenarios: ['switch', 'vouchers'],
    variants: { naive: 'Stop blue immediately', pattern: 'Keep blue running' },
    knob: 'watchMs',
    knobLabel: 'Observation period',
    data: describeEnvironments,
    captions: {
      'switch/naive': (run) => [
        ...listOpening(run),
        {
          event: run.events('stop')[0]!.event,
          text: 'Blue has stopped in the middle of its payments, so they fail.',
        },
      ],
      'switch/pattern': (run) => [
        ...listOpening(run),
        {
          event: findPhase(run, 'observing')!.event,
          text: 'Blue finishes its payments and keeps running while green is observed.',
        },
        {
          event: findPhase(run, 'promoted')!.event,
          text: 'Green has stayed healthy, so the deployer stops blue. No payment has failed.',
        },
      ],
      'vouchers/naive': (run) => [
        ...listOpening(run),
        {
          event: run.events('launch')[3]!.event,
          text: 'Blue must start again, and green keeps failing payments until it is ready.',
        },
      ],
      'vouchers/pattern': (run) => [
        ...listOpening(run),
        { event: run.events('fail')[0]!.event, text: 'Green fails a payment with a voucher.' },
        {
          event: findRollback(run)!.event,
          text: 'Blue is still running, so the rollback is one switch.',
        },
      ],
      'vouchers/pattern?defect=voucher-hang': (run) => [
        ...listOpening(run),
        {
          event: findRollback(run)!.event,
          text: 'The first hanging payment times out during the observation, so blue returns.',
        },
      ],
    },
  },
  {
    kind: 'split',
    title: 'Stored orders',
    scenarios: ['crash'],
    variants: { 'new-status': 'New status', pattern: 'New column' },
    knob: 'watchMs',
    knobLabel: 'Observation period',
    data: describeEnvironments,
    captions: {
      'crash/new-status': (run) => [
        ...listOpening(run),
        {
          event: findRollback(run)!.event,
          text: 'The traffic is back on blue, but the orders that green wrote remain.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
