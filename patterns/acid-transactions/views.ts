import type {
  HistoryData,
  HistoryMark,
  HistoryPhase,
  HistoryValue,
  RowChange,
  ViewRun,
  ViewSpec,
} from 'orrery'
import {
  bankScenarios,
  type ClientRequest,
  capacity,
  listRequests,
  listSales,
  rotaScenarios,
  ticketScenarios,
} from './checks.ts'

/** `unknown` is an edited statement whose result does not show what it did. */
type Action = 'begin' | 'commit' | 'rollback' | 'read' | 'lock' | 'write' | 'other' | 'unknown'

interface Statement {
  action: Action
  /** False if the action follows only from the result, so that the table is unknown. */
  isOriginal: boolean
  params: unknown[]
  sentEvent: number
  /** The event at which it took effect or failed, or undefined if it never did. */
  event: number | undefined
  rowCount: number
  rows: Record<string, unknown>[]
  errorCode: string | undefined
  /** The event at which it began to wait for a lock, if it did. */
  blockEvent: number | undefined
  isSlow: boolean
}

interface Client {
  name: string
  call: ClientRequest
  statements: Statement[]
}

/** If a fault slows the database, a statement that takes longer than this is drawn as waiting. */
const maxTransitMs = 0.25
const errorNames: Record<string, string> = {
  '40001': 'conflict',
  '40P01': 'deadlock',
  '23514': 'constraint',
  '23505': 'duplicate',
}

/** The trace records only waits for locks, so this table states what each statement does. */
const originalActions = new Map<string, Action>([
  ['begin', 'begin'],
  ['commit', 'commit'],
  ['rollback', 'rollback'],
  ['select seats from shows where id = $1', 'read'],
  ['select seats from shows where id = $1 for update', 'lock'],
  ['update shows set seats = $1 where id = $2', 'write'],
  ['update shows set seats = seats - 1 where id = $1 and seats > 0 returning seats', 'write'],
  ['select (select show from tickets where id = $1) as bought from shows where id = $2', 'other'],
  ['insert into tickets (id, show, price) values ($1, $2, $3)', 'other'],
  ['select id from accounts where id in ($1, $2) order by id for update', 'lock'],
  ['update accounts set balance = balance - $1 where id = $2', 'write'],
  ['update accounts set balance = balance + $1 where id = $2', 'write'],
  ['select payer, payee, amount, status from transfers where id = $1', 'other'],
  [
    "insert into transfers (id, payer, payee, amount, status) select $1, $2, id, $4, 'declined' from accounts where id = $3 on conflict do nothing",
    'other',
  ],
  ['insert into transfers (id, payer, payee, amount) values ($1, $2, $3, $4)', 'other'],
  ['select name from doctors where shift = $1 and on_call', 'read'],
  ['update doctors set on_call = false where shift = $1 and name = $2', 'write'],
])

const capitalize = (name: string) => name.charAt(0).toUpperCase() + name.slice(1)
const isEnd = ({ action }: Statement) => action === 'commit' || action === 'rollback'
const listChanges = (run: ViewRun, service: string, table: string): readonly RowChange[] =>
  run.hasTable(service, table) ? run.rowChanges(service, table) : []

/** Pairs each request with the statements that it caused. */
function listClients(
  run: ViewRun,
  getName: (call: ClientRequest, index: number) => string,
): Client[] {
  const byParent = (...kinds: string[]) =>
    new Map(kinds.flatMap((kind) => run.events(kind)).map((e) => [run.parentOf(e.event), e]))
  const [executions, results] = [byParent('execute'), byParent('rows', 'refuse')]
  const findResult = (query: number) => results.get(executions.get(query)?.event ?? query)
  const blocks = Map.groupBy(run.events('block'), ({ event }) => run.parentOf(event))
  const queries = run.events('query')
  const toArray = (value: unknown) => (Array.isArray(value) ? value : [])
  return listRequests(run).map((call, index) => ({
    name: getName(call, index),
    call,
    statements: queries
      .filter(({ request }) => request === call.request)
      .map((query, position, own) => {
        const execution = executions.get(query.event)
        const result = findResult(query.event)
        const effect = execution ?? result
        // Without `await`, a statement first waits for the previous one on its connection.
        const previous = own[position - 1] && findResult(own[position - 1]!.event)
        const isQueued =
          previous && query.event < previous.event && previous.event < (effect?.event ?? Infinity)
        const sent = isQueued ? previous : query
        const original = originalActions.get(query.name.replace(/\s+/g, ' ').trim().toLowerCase())
        const rowCount = execution?.value ?? 0
        const rows = toArray(result?.payload)
        // Only a write counts rows without returning them.
        const isWrite = result?.kind === 'rows' && rowCount > 0 && rows.length === 0
        return {
          action: original ?? (isWrite ? 'write' : 'unknown'),
          isOriginal: original !== undefined,
          params: toArray(query.payload),
          sentEvent: sent.event,
          event: effect?.event,
          rowCount,
          rows,
          errorCode: result?.kind === 'refuse' ? String(result.payload?.code) : undefined,
          blockEvent: blocks.get(query.event)?.[0]?.event,
          isSlow: (effect?.atMs ?? run.endMs) - sent.atMs > maxTransitMs,
        }
      }),
  }))
}

/** Lists a client's waits, and the time from each transaction's first row lock to its end. */
function listPhases(run: ViewRun, { name: client, call, statements }: Client): HistoryPhase[] {
  const getMs = (event?: number) => (event === undefined ? call.endMs : run.timeOf(event))
  const hasSlowDatabase = [...run.events('pause'), ...run.events('slow')].length > 0
  const locks: HistoryPhase[] = []
  let state: 'outside' | 'open' | 'locked' = 'outside'
  for (const [index, statement] of statements.entries()) {
    const { action, event, rowCount } = statement
    if (action === 'begin') state = 'open'
    if (isEnd(statement)) state = 'outside'
    const isLocking = (action === 'write' || action === 'lock') && rowCount > 0
    if (state !== 'open' || !isLocking || event === undefined) continue
    state = 'locked'
    // An error aborts the transaction, which releases its locks before the rollback arrives.
    const end = statements.slice(index).find((later) => isEnd(later) || later.errorCode)
    const endMs = getMs(end?.event)
    locks.push({ event, client, style: 'lock', label: 'holds a row lock', endMs })
  }
  const quotes = run
    .calls('pricing', 'POST /quotes')
    .filter(({ request }) => request === call.request)
  return [
    ...locks,
    ...quotes.map(({ event, endMs }): HistoryPhase => {
      const isLocked = locks.some((lock) => lock.event < event && getMs(event)! < lock.endMs!)
      return { event, client, style: isLocked ? 'lock' : 'work', label: 'price quote', endMs }
    }),
    ...statements.flatMap(({ sentEvent, blockEvent, isSlow, event }): HistoryPhase | [] => {
      const wait = { client, style: 'wait', endMs: getMs(event) } as const
      if (blockEvent !== undefined)
        return { ...wait, event: blockEvent, label: 'waits for the lock' }
      return hasSlowDatabase && isSlow
        ? { ...wait, event: sentEvent, label: 'waits for the database' }
        : []
    }),
  ]
}

/** Groups the requests that overlap, and returns a period for each group. */
function listPeriods(run: ViewRun, minMs: number) {
  const groups: { fromMs: number; toMs: number }[] = []
  for (const { sentMs, endMs = run.endMs } of listRequests(run)) {
    const last = groups.at(-1)
    if (last && sentMs <= last.toMs) last.toMs = Math.max(last.toMs, endMs)
    else groups.push({ fromMs: sentMs, toMs: endMs })
  }
  return groups.map(({ fromMs, toMs }, index) => {
    const limitMs = (groups[index + 1]?.fromMs ?? Infinity) - 1
    const spanMs = Math.max(minMs, toMs - fromMs)
    return {
      fromMs: fromMs - spanMs / 50,
      toMs: Math.max(toMs, Math.min(limitMs, fromMs + spanMs * 1.2)),
    }
  })
}

type Describe = (statement: Statement, client: Client) => Partial<HistoryMark> | undefined

function describeResult({ action, params, rows, rowCount }: Statement) {
  if (action === 'write') return { label: 'write' }
  if (rowCount === 0) return params.length > 0 ? { label: 'no row' } : undefined
  const [value, ...others] = rows.flatMap((row) => Object.values(row))
  if (typeof value === 'number' && others.length === 0) return { label: `returns ${value}` }
  return { label: `${rowCount} ${rowCount === 1 ? 'row' : 'rows'}` }
}

const hasUnknownLocks = ({ statements }: Client) =>
  statements.some(({ action, rowCount }) => action === 'unknown' && rowCount > 0)

/** Describes what all three services share: one row for each request, with its statements. */
function describeClients(
  run: ViewRun,
  clients: Client[],
  describe: Describe,
  isWrong: (call: ClientRequest) => boolean,
) {
  return {
    clients: clients.map(({ name }) => ({ name })),
    operations: clients.map(({ name, call }) => ({
      event: call.event,
      client: name,
      label: '',
      tone: 'context' as const,
      startMs: call.sentMs,
      ...(call.endMs !== undefined && { endMs: call.endMs, endEvent: call.endEvent }),
      outcome: call.failed ? 'error' : String(call.result),
      isFailure: call.failed || isWrong(call),
    })),
    omissions: clients.some(hasUnknownLocks)
      ? ['The locks of an edited statement that returns rows are unknown, so they are not drawn.']
      : [],
    phases: clients.flatMap((client) => listPhases(run, client)),
    marks: clients.flatMap((client) =>
      client.statements.flatMap((statement): HistoryMark | [] => {
        const { event, errorCode } = statement
        const mark: Partial<HistoryMark> | undefined = errorCode
          ? {
              label: errorNames[errorCode] ?? 'error',
              status: errorCode in errorNames && errorCode !== '40P01' ? 'rejected' : 'failed',
            }
          : (statement.isOriginal ? describe : describeResult)(statement, client)
        return event === undefined || !mark ? [] : { ...mark, event, client: client.name }
      }),
    ),
  }
}

const findWriter = (clients: Client[], event: number) =>
  clients.find(({ statements }) => statements.some((statement) => statement.event === event))

function describeTickets(run: ViewRun): HistoryData {
  // The buyers are numbered by their responses, which usually follow the order of the lock.
  const getEnd = ({ call }: Client) => call.endMs ?? run.endMs
  const clients = listClients(run, () => '')
    .sort((a, b) => getEnd(a) - getEnd(b))
    .map((client, index) => ({ ...client, name: `Buyer ${index + 1}` }))
  const hasArrows = clients.length <= 3
  const track = 'Seats left'
  const shows = listChanges(run, 'tickets', 'shows')
  const tickets = listChanges(run, 'tickets', 'tickets').filter(({ op }) => op === 'insert')
  const getLeft = (event: number) =>
    Number(shows.findLast((change) => change.event <= event)?.row.seats ?? capacity)
  const getSold = (event: number) => tickets.filter((change) => change.event <= event).length
  const describe: Describe = ({ action, params, rows, rowCount, event = 0 }) => {
    const returned = rows[0]?.seats
    if (action === 'read' || action === 'lock') {
      const label = returned === undefined ? 'read' : `read ${returned}`
      return { label, from: hasArrows ? track : undefined }
    }
    if (action !== 'write') return undefined
    if (rowCount === 0) return { label: 'no row', status: 'rejected' }
    // One original update returns the new count, and the other receives it as a parameter.
    const written = returned ?? params[0]
    if (!Number.isFinite(Number(written))) return { label: 'write' }
    const isLost = Number(written) >= getLeft(event - 1)
    return { label: `write ${written}`, status: isLost ? 'wrong' : undefined }
  }
  const oversold = listSales(run).slice(capacity)
  const events = [...new Set([0, ...[...shows, ...tickets].map(({ event }) => event)])]
  const counts = events.map((event) => ({ event, sold: getSold(event), left: getLeft(event) }))
  const periods = listPeriods(run, run.knobs.checkMs + 2 + 1.9 * Math.min(10, run.knobs.buyers))
  return {
    ...describeClients(run, clients, describe, (call) =>
      oversold.some(({ event }) => event === call.event),
    ),
    values: shows.map(({ event, row }, index) => ({
      event,
      name: track,
      text: String(row.seats),
      isFailure: index > 0 && Number(row.seats) >= Number(shows[index - 1]!.row.seats),
      from: hasArrows ? findWriter(clients, event)?.name : undefined,
    })),
    tally: {
      title: 'Tickets sold',
      capacity,
      items: tickets.map(({ event }, index) => ({
        event,
        slot: index + 1,
        text: String(index + 1),
        status: index < capacity ? undefined : 'wrong',
      })),
    },
    scores: counts.map(({ event, sold, left }) => ({
      event,
      value: `${sold} sold + ${left} left`,
      label: `in a show with ${capacity} seats`,
      isFailure: sold + left !== capacity || left < 0,
    })),
    annotations: counts.map(({ event, sold, left }) => ({
      event,
      text: `Of ${capacity} seats, the tables show ${sold} as sold and ${left} as free.`,
    })),
    periods,
    ...(periods[0] && { period: periods[0] }),
  }
}

function describeTransfers(run: ViewRun): HistoryData {
  const clients = listClients(
    run,
    ({ payload }, index) =>
      `${index + 1}. ${capitalize(payload.from)} pays ${capitalize(payload.to)}`,
  )
  const accounts = listChanges(run, 'bank', 'accounts')
  const stored = listChanges(run, 'bank', 'transfers')
  const parties = listRequests(run).flatMap(({ payload }) => [payload.from, payload.to])
  const crash = run.events('crash').find(({ instance }) => instance.startsWith('bank'))
  const lost = listRequests(run)
    .filter((call) => call.result === 'completed')
    .filter(({ payload }) => !stored.some(({ row }) => row.id === payload.id))
  const isWhole = ['overdraft', 'crash-after-confirmation'].includes(run.scenario)
  const describe: Describe = ({ action, params, rows }, { call }) => {
    const account = params.find((param) => parties.includes(param))
    if (action === 'other' || account === undefined || isWhole) return undefined
    const name = capitalize(String(account))
    if (action === 'write')
      return { label: `${account === call.payload.from ? 'debit' : 'credit'} ${name}` }
    return { label: rows.length > 1 ? 'lock both' : 'lock' }
  }
  const shared = describeClients(run, clients, describe, () => false)
  const crashMarks = clients.flatMap(({ name: client, call }): HistoryMark | [] => {
    if (!crash || crash.event < call.event) return []
    const { event } = crash
    if (event < call.lastEvent) return { event, client, label: 'crash', status: 'failed' }
    const isLost = lost.some((other) => other.event === call.event)
    return isLost ? { event, client, label: 'lost in the crash', status: 'failed' } : []
  })
  const amounts = clients.map(({ name: client, call: { event, payload } }) => ({
    event,
    client,
    label: `sends ${payload.amount}`,
  }))
  const requestedRows = clients.flatMap(({ name: client, statements }) =>
    statements
      .filter(
        ({ action, isOriginal, blockEvent }) => blockEvent && isOriginal && action === 'write',
      )
      .map(({ blockEvent, params }) => ({
        event: blockEvent!,
        client,
        label: `needs ${capitalize(String(params.find((param) => parties.includes(param)) ?? 'a row'))}`,
      })),
  )
  const totals = [...new Set(accounts.map(({ event }) => event))].map((event) => {
    const earlier = accounts.filter((change) => change.event <= event)
    const balances = new Map(earlier.map(({ row }) => [row.id, Number(row.balance)]))
    return { event, total: [...balances.values()].reduce((sum, balance) => sum + balance, 0) }
  })
  const initial = totals[0]?.total
  const periods = isWhole ? [] : listPeriods(run, 4)
  const interrupted = periods.findLast(({ fromMs }) => fromMs <= (crash?.atMs ?? 0))
  const lastMs = listRequests(run).at(-1)?.sentMs ?? run.endMs
  return {
    ...shared,
    marks: [...shared.marks, ...crashMarks, ...(isWhole ? amounts : requestedRows)],
    values: accounts
      .filter(({ row }) => parties.includes(row.id))
      .map(({ event, row }) => ({
        event,
        name: `${capitalize(row.id!)}’s balance`,
        text: String(row.balance),
        isFailure: Number(row.balance) < 0,
      })),
    scores: [
      ...totals.map(({ event, total }) => ({
        event,
        value: String(total),
        label: `in all accounts, which began with ${initial}`,
        isFailure: total !== initial,
      })),
      ...(crash && lost.length > 0 ? [crash] : []).map(({ event }) => ({
        event,
        value: String(lost.length),
        label: 'completed transfers are not stored',
        isFailure: true,
      })),
    ],
    annotations: totals.map(({ event, total }) => ({
      event,
      text: `The committed balances add up to ${total}, and they began at ${initial}.`,
    })),
    periods,
    period: interrupted ?? periods[0] ?? { fromMs: 90, toMs: lastMs * 1.35 },
  }
}

function describeRota(run: ViewRun): HistoryData {
  const clients = listClients(run, ({ payload }, index) => {
    const isRepeated =
      listRequests(run).findIndex((call) => call.payload.name === payload.name) < index
    return `${capitalize(payload.name)}${isRepeated ? ' again' : ''}`
  })
  const shifts = new Set(listRequests(run).map(({ payload }) => payload.shift))
  const changes = listChanges(run, 'rota', 'doctors').filter(({ row }) => shifts.has(row.shift))
  const onCall = new Map<string, string | null>()
  const values = changes.map(({ event, row }): HistoryValue => {
    if (row.on_call?.startsWith('t')) onCall.set(row.name!, row.shift!)
    else onCall.delete(row.name!)
    const names = [...onCall].flatMap(([name, shift]) => (shift === row.shift ? name : []))
    const text = names.map(capitalize).join(', ') || 'nobody'
    return { event, name: `On call, ${row.shift}`, text, isFailure: names.length === 0 }
  })
  const describe: Describe = ({ action, rowCount }) => {
    if (action === 'commit') return { label: 'commit' }
    if (action === 'read')
      return { label: `sees ${rowCount}${clients.length > 2 ? '' : ' on call'}` }
    if (action !== 'write') return undefined
    return rowCount > 0 ? { label: 'leaves' } : { label: 'no row', status: 'rejected' }
  }
  const emptied = values.find(({ isFailure }) => isFailure)
  const periods = listPeriods(run, 4)
  return {
    ...describeClients(
      run,
      clients,
      describe,
      ({ event }) =>
        emptied !== undefined && findWriter(clients, emptied.event)?.call.event === event,
    ),
    values,
    scores: values.map(({ event }) => {
      const current = new Map(values.filter((v) => v.event <= event).map((v) => [v.name, v]))
      const count = [...current.values()].filter(({ isFailure }) => isFailure).length
      const label = `${count === 1 ? 'shift' : 'shifts'} without a doctor on call`
      return { event, value: String(count), label, isFailure: count > 0 }
    }),
    annotations: values.map(({ event, name, text }) => ({
      event,
      text: `The ${name.replace('On call, ', '')} shift has ${text} on call.`,
    })),
    periods,
    ...(periods[0] && { period: periods[0] }),
  }
}

/** Returns the event at which the nth original statement with an action was executed. */
const findExecution = (run: ViewRun, action: Action, nth = 1) =>
  run.events('execute').filter(({ name }) => originalActions.get(name) === action)[nth - 1]!.event
const caption = (event: number, text: string) => ({ event, text })
const findCrash = (run: ViewRun) => run.events('crash')[0]!.event

export default [
  {
    kind: 'history',
    title: 'Purchases',
    scenarios: ticketScenarios,
    knob: 'buyers',
    variants: {
      naive: 'Read, then write',
      pattern: 'Conditional update',
      locked: 'Locking read',
      retried: 'Repeatable read',
    },
    data: describeTickets,
    captions: {
      'last-seats/naive?buyers=2&checkMs=2': (run) => [
        caption(0, 'Two buyers start a transaction, and each reads that 5 seats are left.'),
        caption(
          findExecution(run, 'write'),
          'Buyer 1 writes 4 and locks the row, so the update of buyer 2 must wait.',
        ),
        caption(
          findExecution(run, 'write', 2),
          'Buyer 2 also writes 4, so two tickets use up only one seat.',
        ),
      ],
      'last-seats/naive': (run) => [
        caption(0, 'Ten buyers start a transaction, and each reads that 5 seats are left.'),
        caption(
          findExecution(run, 'write', 2),
          'The buyers take turns with the lock, but every one of them writes 4.',
        ),
      ],
      'last-seats/pattern': (run) => [
        caption(0, 'The buyers fetch their prices first and do not read the count.'),
        caption(
          findExecution(run, 'write'),
          'Each update waits for the lock and then subtracts from the latest count.',
        ),
        caption(
          findExecution(run, 'write', 6),
          'Five updates count down to 0, and the other five match no row.',
        ),
      ],
      'last-seats/locked': () => [
        caption(0, 'Each buyer locks the row before reading it, so the quotes run one at a time.'),
      ],
      'last-seats/retried': () => [
        caption(0, 'PostgreSQL rejects each outdated update, and the buyer starts again.'),
      ],
    },
  },
  {
    kind: 'history',
    title: 'Transfers',
    scenarios: bankScenarios,
    data: describeTransfers,
    captions: {
      'bank-dies/two-steps': (run) => [
        caption(findCrash(run), 'The debit has committed, but the credit never runs.'),
      ],
      'bank-dies/pattern': (run) => [
        caption(findCrash(run), 'The debit was never committed, so both balances are unchanged.'),
      ],
      'overdraft/no-constraint': () => [
        caption(0, 'Every transfer commits, even if it makes Ann’s balance negative.'),
      ],
      'overdraft/pattern': () => [
        caption(0, 'The constraint rejects the transfer that Ann cannot afford.'),
      ],
      'crash-after-confirmation/buffered': (run) => [
        caption(
          findCrash(run),
          'Three confirmed transfers existed only in memory, so they are lost.',
        ),
      ],
      'crash-after-confirmation/pattern': (run) => [
        caption(
          findCrash(run),
          'Each transfer was committed before it was confirmed, so none is lost.',
        ),
      ],
      'crossing/any-order': (run) => [
        caption(0, 'Each transfer holds the lock on its payer and waits for the other’s lock.'),
        caption(
          run.events('refuse')[0]!.event,
          'After 1 s, the transfer that waited first finds the cycle and fails, which frees its lock.',
        ),
      ],
      'crossing/pattern': () => [
        caption(0, 'The transfers lock their accounts in the same order, so they take turns.'),
      ],
    },
  },
  {
    kind: 'history',
    title: 'Leave requests',
    scenarios: rotaScenarios,
    variants: { snapshot: 'Repeatable read', pattern: 'Serializable' },
    data: describeRota,
    captions: {
      'on-call/snapshot': (run) => [
        caption(0, 'Ann and Bob request to leave at the same time.'),
        caption(
          findExecution(run, 'write'),
          'Both see two doctors on call and update different rows, so nothing conflicts.',
        ),
      ],
      'on-call/pattern': (run) => [
        caption(0, 'Ann and Bob request to leave at the same time.'),
        caption(
          findExecution(run, 'commit', 2),
          'PostgreSQL rejects the second commit, and the retry sees only one doctor on call.',
        ),
      ],
    },
  },
] satisfies ViewSpec[]
