import type { ReplicaLink, ReplicaRow, ReplicasData, ViewRun, ViewSpec } from 'orrery'
import { subscribers } from './checks.ts'

const keys = Array.from({ length: 8 }, (_, i) => `#${i + 1}`)
const getService = (instance: string) => instance.replace(/#.*/, '')
const listChanges = (run: ViewRun, service: string, table: string) =>
  (run.hasTable(service, table) ? run.rowChanges(service, table) : []).map(
    ({ event, op, row }) => ({
      event,
      service,
      key: `#${row.id}`,
      mobile: op === 'delete' ? undefined : String(row.mobile),
      version: Number(row.version),
    }),
  )

/** Compares each copy with the owner's row after every change and every failed call. */
function compareCopies(run: ViewRun, getHolder: (service: string) => string, sender: string) {
  const changes = [
    ...listChanges(run, 'customers', 'customers'),
    ...subscribers.flatMap((service) => listChanges(run, service, 'contacts')),
  ]
  const failures = subscribers
    .flatMap((service) => run.calls(service, 'customerChanged'))
    .filter(({ failed, endEvent }) => failed && endEvent > 0)
    .map(({ endEvent, service, payload }) => ({
      event: endEvent,
      service,
      key: `#${payload?.id}`,
      version: null,
    }))
  const steps = [...changes, ...failures].sort((a, b) => a.event - b.event)
  const stored = new Map<string, (typeof changes)[number]>()
  const lost = new Set<string>()
  const stale = new Set<string>()
  const rows: ReplicaRow[] = []
  // An update can still be pending at the end only if an outage lasts until then.
  const isSettled = sender === 'broker' && run.outages().every(({ untilMs }) => untilMs < run.endMs)
  const isNeverUpdated = (copy: string, key: string, after: number) =>
    isSettled && !changes.some((it) => it.service === copy && it.key === key && it.event > after)
  const totals = steps.map((step) => {
    const { event, service, key } = step
    const id = service + key
    if (step.version !== null) {
      if (step.version < (stored.get(id)?.version ?? 0)) lost.add(id)
      stored.set(id, step)
    } else lost.add(id)
    const current = stored.get(`customers${key}`)
    const tone = current?.version ? 'subject' : 'context'
    if (service === 'customers')
      rows.push({ event, holder: service, key, text: current?.mobile ?? '', tone })
    for (const copy of service === 'customers' ? subscribers : [service]) {
      const mobile = stored.get(copy + key)?.mobile
      const isCurrent = mobile === current?.mobile
      if (isCurrent) for (const set of [lost, stale]) set.delete(copy + key)
      else stale.add(copy + key)
      if (!isCurrent && mobile !== undefined && isNeverUpdated(copy, key, event))
        lost.add(copy + key)
      const problem = mobile === undefined ? 'missing' : lost.has(copy + key) ? 'wrong' : 'stale'
      rows.push({
        event,
        holder: getHolder(copy),
        key,
        text: mobile ?? 'no number',
        ...(isCurrent ? { tone } : { tone: 'other', state: problem }),
        ...(copy === service && step.version !== null && event > 0 && { from: sender }),
      })
    }
    const label = stale.size === 1 ? 'stale copy' : 'stale copies'
    return { event, value: stale.size, label, isFailure: [...lost].some((id) => stale.has(id)) }
  })
  return { rows, totals }
}

/** An event stays on the bus until its last delivery, if every subscriber receives it. */
function listEvents(run: ViewRun): ReplicaRow[] {
  const deliveries = run.deliveries('customer.changed')
  return run.published('customer.changed').flatMap(({ event, id, payload }): ReplicaRow[] => {
    const own = deliveries.filter((delivery) => delivery.id === id)
    const key = `#${payload?.id} v${payload?.version}`
    const row = { event, holder: 'broker', key, text: '' }
    const isDelivered = subscribers.every((name) => own.some(({ to }) => getService(to) === name))
    const removal = isDelivered
      ? [{ ...row, event: own.at(-1)!.event, state: 'deleted' as const }]
      : []
    return [{ ...row, from: 'customers' }, ...removal]
  })
}

function describeNumbers(run: ViewRun): ReplicasData {
  // The instances of loans share one table, so one box stands for both.
  const getHolder = (service: string) =>
    service === 'loans' && run.knobs.loans > 1 ? 'loans#1' : service
  const calls = subscribers.flatMap((service) => run.calls(service, 'customerChanged'))
  const hasBus = calls.length === 0
  const { rows, totals } = compareCopies(run, getHolder, hasBus ? 'broker' : 'customers')
  const text = hasBus ? 'event' : 'call'
  const ended = calls.filter(({ endEvent }) => endEvent > 0)
  const dropped = ended
    .filter(({ failed }) => failed)
    .map(({ endEvent, payload }): ReplicaRow => {
      const key = `#${payload?.id} v${payload?.version}`
      return { event: endEvent, holder: 'broker', key, text: '', state: 'lost' }
    })
  const links: ReplicaLink[] = [
    { event: 0, from: 'customers', to: 'broker', text },
    ...subscribers.map((service) => ({ event: 0, from: 'broker', to: getHolder(service), text })),
    ...ended.map(({ endEvent, service, failed }) => ({
      event: endEvent,
      from: 'broker',
      to: getHolder(service),
      text: failed ? 'call failed' : text,
      isFailure: failed,
    })),
  ]
  return {
    layout: 'placed',
    holders: [
      {
        name: 'broker',
        box: [0, 0, 100, 20],
        columns: 10,
        ...(hasBus
          ? { title: 'Event bus', note: 'events that a subscriber has not received yet' }
          : {
              title: 'Direct calls',
              note: 'calls that failed',
              isMissing: true,
            }),
      },
      { name: 'customers', title: 'Customers', note: 'owner', box: [0, 29, 24, 71], keys },
      ...subscribers.map((service, i) => ({
        name: getHolder(service),
        title: service[0]!.toUpperCase() + service.slice(1),
        note: 'copy',
        box: [28 + i * 24.5, 29, 23, 71],
        keys,
      })),
    ],
    links,
    legend: [
      { text: 'original phone number', tone: 'context' },
      { text: 'new number' },
      { text: 'stale, update pending', tone: 'other', state: 'stale' },
      { text: 'stale, update lost', state: 'wrong' },
    ],
    rows: [...rows, ...listEvents(run), ...dropped],
    totals,
    clients: ['Number changes'],
    requests: run.requests('changeMobile').map(({ event, endEvent, failed, payload }) => ({
      event,
      ...(endEvent > 0 && { endEvent }),
      client: 'Number changes',
      holder: 'customers',
      key: `#${payload.id}`,
      text: 'change number',
      reply: `#${payload.id}: ${failed ? 'error' : payload.mobile}`,
      ...(failed && { outcome: payload.id > keys.length ? 'rejected' : 'failed' }),
    })),
    annotations: totals.map(({ event, value }) => ({
      event,
      text: `The owner's current number is missing from ${value} of the 24 copies.`,
    })),
    period: { fromMs: 200, toMs: run.scenario === 'correction' ? 1_200 : 2_400 },
  }
}

const captionOutage = (run: ViewRun, normal: string, down: string, restarted: string) => [
  { event: 0, text: normal },
  { event: run.events('crash')[0]!.event, text: down },
  { event: run.events('restart')[0]!.event, text: restarted },
]

export default [
  {
    kind: 'replicas',
    title: 'Phone numbers',
    scenarios: ['cards-away', 'correction'],
    knob: 'awayMs',
    knobLabel: 'Outage of cards',
    variants: {
      naive: 'Direct calls',
      'last-arrival': 'Events without versions',
      pattern: 'Events',
    },
    data: describeNumbers,
    captions: {
      'cards-away/naive': (run) => [
        ...captionOutage(
          run,
          'Customers stores each new number and then calls the three services that keep a copy.',
          'Cards is down, so each call to it fails, and its copies become stale.',
          'Cards is running again, and it has missed six changes.',
        ),
        {
          event: run.requests('changeMobile').at(-1)!.endEvent,
          text: 'Later changes repaired two copies by chance. The other four stay stale.',
        },
      ],
      'cards-away/pattern': (run) => [
        ...captionOutage(
          run,
          'Customers publishes each new number, and the bus delivers it to every subscriber.',
          'Cards is down, so the bus keeps its events.',
          'Cards has restarted, and the bus delivers the events that it kept.',
        ),
        {
          event: run.rowChanges('cards', 'contacts').at(-1)!.event,
          text: 'Every copy matches the owner again.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
