import type {
  BoundariesData,
  BoundaryCard,
  BoundaryCrossing,
  BoundaryRequest,
  CallView,
  ViewRun,
  ViewSpec,
} from 'orrery'
import { findRename, limits, listPurchases, listReports, readTotals } from './checks.ts'

/** Returns the table that each report read, by request. A report is absent if that is unknown. */
function findReadTables(run: ViewRun): Map<number, string> {
  const accesses = new Map(run.pageAccesses('reports').map((it) => [it.event, it.relations]))
  const requests = new Set(listReports(run).map(({ request }) => request))
  const executions = run.events('execute').filter(({ request }) => requests.has(request))
  // A failed statement records no accesses, but another execution of it can have them.
  const byStatement = new Map<string, string>()
  for (const { event, name, payload } of executions) {
    const own = accesses
      .get(event)
      ?.filter((it) => it.accesses > 0)
      .map((it) => it.index?.table ?? it.name)
    // Only a service's own tables are listed, so any other pages belong to checkout.
    const isForeign = own?.length === 0 && payload?.pages > 0
    const table = isForeign ? 'checkout.orders' : own?.[0]
    if (table !== undefined) byStatement.set(name, table)
  }
  const original = run.variant === 'naive' && !run.isEdited('reports.ts') && 'checkout.orders'
  return new Map(
    executions.flatMap(({ request, name }) => {
      const table = byStatement.get(name) ?? original
      return table ? [[request, table] as const] : []
    }),
  )
}

const listInserts = (run: ViewRun): number[] =>
  run.rowChanges('checkout', 'orders').flatMap(({ op, event }) => (op === 'insert' ? event : []))

function listServers(run: ViewRun): BoundaryCard[] {
  const frame = { event: 0, shape: 'frame' } as const
  if (run.knobs.databases === 'one')
    return [{ ...frame, id: 'server', title: 'One database server', box: [0, 39, 100, 61] }]
  return [
    { ...frame, id: 'left', title: "Checkout's database server", box: [0, 39, 34, 61] },
    { ...frame, id: 'right', title: "Reports' database server", box: [66, 39, 34, 61] },
  ]
}

function listCheckoutCards(run: ViewRun): BoundaryCard[] {
  const table = (event: number, isRenamed: boolean): BoundaryCard => ({
    event,
    id: 'checkout.orders',
    shape: 'table',
    title: 'Table checkout.orders',
    box: [3, 45, 28, 44],
    lines: [
      { key: 'id' },
      { key: 'item' },
      isRenamed ? { key: 'price', value: 'was amount', state: 'changed' } : { key: 'amount' },
      { key: 'invoice' },
    ],
  })
  const rename = findRename(run)
  const inserts = listInserts(run)
  const stored = inserts.filter((event) => event > 0)
  const services = [0, ...stored].map(
    (event, count): BoundaryCard => ({
      event,
      id: 'checkout',
      shape: 'service',
      title: 'checkout',
      box: [3, 0, 28, 19],
      lines: [{ key: 'orders stored', value: String(inserts.length - stored.length + count) }],
    }),
  )
  return [table(0, false), ...(rename ? [table(rename, true)] : []), ...services]
}

function listReportCards(run: ViewRun, reports: readonly CallView[]): BoundaryCard[] {
  const service = {
    id: 'reports',
    shape: 'service',
    title: 'reports',
    box: [69, 0, 28, 19],
  } as const
  const results = reports.map((report): BoundaryCard => {
    const { endEvent, failed } = report
    const value = String(readTotals(report).reduce((sum, row) => sum + Number(row?.orders), 0))
    return {
      ...service,
      event: endEvent,
      lines: [
        failed ? { key: 'report failed', state: 'wrong' } : { key: 'orders reported', value },
      ],
    }
  })
  const name = [...findReadTables(run).values()].find((table) => run.hasTable('reports', table))
  const tables = (name === undefined ? [] : [name]).map(
    (id): BoundaryCard => ({
      event: 0,
      id,
      shape: 'table',
      title: `Table reports.${id}`,
      box: [69, 45, 28, 44],
      lines: Object.keys(run.table('reports', id)[0] ?? {}).map((key) => ({ key })),
    }),
  )
  return [{ ...service, event: 0 }, ...results, ...tables]
}

function listCrossings(run: ViewRun, reports: readonly CallView[]): BoundaryCrossing[] {
  const writes = listInserts(run)
    .filter((event) => event > 0)
    .map((event) => ({ event, from: 'checkout', to: 'checkout.orders', label: 'insert' }))
  const tables = findReadTables(run)
  const errors = new Map(run.events('refuse').map(({ request, payload }) => [request, payload]))
  const reads = reports.flatMap(({ request, endEvent: event, failed: isFailure }) => {
    const to = tables.get(request)
    if (to === undefined) return []
    const note = isFailure ? errors.get(request)?.message : undefined
    return { event, from: 'reports', to, label: 'select', isFailure, ...(note && { note }) }
  })
  const rejected = new Set(run.events('nack').map(({ value }) => value))
  const events = run.deliveries('reports.sold').map(({ event, payload }) => ({
    event,
    from: 'checkout',
    to: 'reports',
    label: Object.keys(payload ?? {}).join(', '),
    note: `event with ${
      Object.entries(payload ?? {})
        .find(([, value]) => typeof value === 'number')
        ?.join(' ') ?? 'no number'
    }`,
    isFailure: rejected.has(event),
  }))
  const pages = (run.scenario === 'initial-load' ? run.calls('checkout', 'GET /orders') : []).map(
    ({ event }) => ({
      event,
      from: 'reports',
      to: 'checkout',
      label: 'GET /orders',
      note: 'initial load',
    }),
  )
  return [...writes, ...reads, ...events, ...pages]
}

function describeOwnership(run: ViewRun): BoundariesData {
  const reports = listReports(run).filter(({ endEvent }) => endEvent > 0)
  const isAboutLatency = run.scenario === 'server'
  const describe = (lane: string, call: CallView): BoundaryRequest => {
    const isSlow = isAboutLatency && lane === 'Orders' && call.waitedMs > limits.p95Ms
    const request = {
      event: call.event,
      endEvent: call.lastEvent,
      path: [lane, call.service],
      label: call.method,
    }
    if (call.failed) return { ...request, verdict: 'failed' }
    return isSlow ? { ...request, verdict: 'violation' } : request
  }
  const rename = findRename(run)
  return {
    nodes: ['Orders', 'Reports'].map((name, row) => ({ name, row, column: 0, isClient: true })),
    requests: [
      ...listPurchases(run).map((call) => describe('Orders', call)),
      ...reports.map((call) => describe('Reports', call)),
    ],
    tally: isAboutLatency
      ? { label: `orders slower than ${limits.p95Ms} ms`, verdict: 'violation' }
      : { label: 'failed', verdict: 'failed' },
    ...(isAboutLatency && {
      annotations: [{ event: 0, text: `A red dot is an order that took over ${limits.p95Ms} ms.` }],
    }),
    omissions:
      reports.length > 0 && findReadTables(run).size === 0
        ? ['No report has recorded an access to a table, so reports have no arrow.']
        : [],
    map: {
      cards: [...listServers(run), ...listCheckoutCards(run), ...listReportCards(run, reports)],
      crossings: listCrossings(run, reports),
      marks: rename ? [{ event: rename, text: 'column renamed' }] : [],
    },
  }
}

function findReportAfterRename(run: ViewRun): number {
  return listReports(run).find(({ event }) => event > findRename(run)!)!.endEvent
}

export default [
  {
    kind: 'boundaries',
    title: 'Tables and owners',
    knob: 'everyMs',
    knobLabel: 'Report interval',
    variants: {
      naive: 'Shared table',
      pattern: 'Private tables',
      copy: 'Private copy',
      'load-first': 'Load first',
    },
    data: describeOwnership,
    captions: {
      'rename/naive': (run) => [
        { event: 0, text: "Each report reads checkout's table directly." },
        {
          event: findRename(run)!,
          text: 'The checkout team has renamed amount to price.',
        },
        {
          event: findReportAfterRename(run),
          text: 'Orders still succeed, but every report asks for a column that no longer exists.',
          isFailure: true,
        },
      ],
      'rename/pattern': (run) => [
        { event: 0, text: 'Checkout publishes events, and each report reads a private table.' },
        {
          event: findRename(run)!,
          text: 'The column has a new name, but the events keep the field amount, so reports still work.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
