import {
  always,
  compare,
  eventually,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'
import { runStartMs } from './lab.ts'

function isCommand({ body: { id, account, type, amount } }: SentRequest): boolean {
  if (typeof id !== 'string' || typeof account !== 'string') return false
  if (type === 'open') return amount === 0
  const isAmount = Number.isInteger(amount) && amount > 0 && amount < 2 ** 31
  return isAmount && ['deposit', 'withdraw'].includes(type)
}

/** The checks follow the past balances of only one account. */
function isKnownQuery({ path }: SentRequest): boolean {
  const at = new URLSearchParams(path.split('?')[1]).get('at')
  return at === null || (path.startsWith('/accounts/bob?') && !Number.isNaN(Date.parse(at)))
}

export const requestRules: RequestRules = {
  'POST /commands': { isValid: isCommand, identify: ({ body }) => [body.account, body.id] },
  'GET /accounts/:id': { isValid: isKnownQuery },
}

export interface EventRow {
  account: string
  version: number
  command_id: string
  type: string
  amount: number
  recorded_at: string | Date
}

/** The `naive` variant has no events table. */
export function listEvents(run: Run): readonly EventRow[] {
  try {
    return run.table<EventRow>('ledger', 'events')
  } catch {
    return []
  }
}

const storesEvents = (run: Run): boolean => listEvents(run).length > 0

export const listAccounts = (run: Run): string[] => [
  ...new Set(listEvents(run).map(({ account }) => account)),
]

export const readStream = (run: Run, account: string, untilVersion = Infinity): EventRow[] =>
  listEvents(run)
    .filter((row) => row.account === account && row.version <= untilVersion)
    .sort((a, b) => a.version - b.version)

const sum = (rows: readonly EventRow[]): number =>
  rows.reduce((total, { type, amount }) => total + (type === 'withdrawn' ? -amount : amount), 0)

export const listCommands = (run: Run) =>
  run.requests('POST /commands').map((call) => {
    const { id, account, type, amount } = call.http!.request.json
    const { version, balance } = call.http!.response?.json ?? {}
    const { event, lastEvent, sentMs, endMs = run.endMs, request, from, failed } = call
    const times = { event, lastEvent, sentMs, endMs, request, from, failed }
    return {
      ...times,
      id,
      account,
      type,
      amount,
      version,
      balance,
      isRefused: [409, 422].includes(call.http!.status ?? 0),
    }
  })
export type Command = ReturnType<typeof listCommands>[number]

const listAccepted = (run: Run): Command[] =>
  listCommands(run).filter(({ failed, isRefused }) => !failed && !isRefused)

export const listAudits = (run: Run) =>
  run.requests('GET /accounts/:id').flatMap((call) => {
    const at = decodeURIComponent(/at=([^&]*)/.exec(call.http!.path)?.[1] ?? '')
    if (at === '') return []
    return { call, atMs: Date.parse(at) - runStartMs, result: call.http!.response?.json }
  })

/** Returns each history of a stream that can have been current between two times. */
function listHistories(run: Run, account: string, fromMs: number, toMs: number): EventRow[][] {
  const acknowledged = listAccepted(run).filter((it) => it.account === account && it.endMs < fromMs)
  const known = Math.max(0, ...acknowledged.map(({ version }) => Number(version) || 0))
  const recorded = readStream(run, account).filter(
    (row) => row.version <= known || new Date(row.recorded_at).getTime() - runStartMs <= toMs,
  )
  return [[], ...recorded.map((_row, index) => recorded.slice(0, index + 1))].slice(known)
}

/** Finds refusals that neither the ledger's rules nor `extraRule` can explain. */
export function findWrongRefusals(
  run: Run,
  extraRule?: (command: Command, history: EventRow[]) => boolean,
): Witness[] {
  return listCommands(run).flatMap((command) => {
    const { id, account, type, amount, isRefused, sentMs, endMs, lastEvent: event } = command
    const mustRefuse = (history: EventRow[]) =>
      history.every((row) => row.command_id !== id) &&
      ((history.length === 0 && type !== 'open') ||
        (history.length > 0 && type === 'open') ||
        (type === 'withdraw' && amount > sum(history)) ||
        extraRule?.(command, history))
    if (!isRefused || listHistories(run, account, sentMs, endMs).some(mustRefuse)) return []
    const because = `${id} (${type} ${amount}) was refused; expected it to succeed`
    return { event, because, requirement: 'commands-succeed', subject: account }
  })
}

const findUnrecordedCommands = (run: Run): Witness[] =>
  listAccepted(run).flatMap(({ lastEvent: event, id, account, type, amount, version }) => {
    const rows = readStream(run, account).filter((row) => row.command_id === id)
    const [row] = rows
    if (rows.length === 1 && row!.version === version && row!.amount === amount) return []
    const because = `${id} (${type} ${amount}) was accepted at version ${version}; expected exactly one event with that version and amount`
    return { event, because, subject: [id, account] }
  })

export const findOverdrafts = (run: Run): Witness[] =>
  listEvents(run).flatMap(({ command_id: id, account, version }) => {
    const balance = sum(readStream(run, account, version))
    if (balance >= 0) return []
    const event = listCommands(run).find((command) => command.id === id)?.lastEvent
    const because = `${account} has ${balance} at version ${version}; expected at least 0`
    return { event, because, subject: account }
  })

const findFailedAudits = (run: Run): Witness[] =>
  listAudits(run)
    .filter(({ call }) => call.failed)
    .map(({ call, atMs }) => ({
      event: call.lastEvent,
      because: `the query for ${atMs} ms failed; expected a balance`,
    }))

export const findWrongPastBalances = (run: Run): Witness[] =>
  listAudits(run).flatMap(({ call, atMs, result }) => {
    const histories = listHistories(run, 'bob', atMs, atMs)
    if (call.failed || histories.map(sum).includes(result?.balance)) return []
    const expected = histories.at(-1) ?? []
    return {
      event: call.endEvent,
      because: `the query for ${atMs} ms replayed up to version ${result?.version} and returned ${result?.balance}; expected ${sum(expected)}, from the events up to version ${expected.length}`,
      highlights: [result?.balance, `version ${expected.length}`, `version ${result?.version}`],
    }
  })

/** Returns the statements with which commands start again after they have tried to append. */
export function listConflicts(run: Run) {
  const queries = run.events('query')
  return queries
    .filter(({ name }) => /\binsert\s+into\s+\S*events/i.test(name))
    .flatMap(
      (append) =>
        queries.find((it) => it.request === append.request && it.event > append.event) ?? [],
    )
}

const measureLongestReplay = (run: Run): number => run.metric('ledger.replayed').max ?? 0

export default [
  always(
    'the balance after 0 + 50 + 60 − 10 is 100',
    (run) =>
      listCommands(run)
        .filter(({ type, failed, balance }) => type === 'withdraw' && !failed && balance !== 100)
        .map(({ event, balance }) => ({
          event,
          because: `the balance is ${balance}; expected 100`,
        })),
    {
      id: '0-50-60-10',
      role: 'demonstration',
      scenarios: ['yesterday'],
      // Another command would change the sum.
      when: (run) => listCommands(run).every(({ from }) => from !== 'you'),
    },
  ),

  always('the ledger answers every query about a past balance', findFailedAudits, {
    id: 'audits-succeed',
    role: 'demonstration',
    scenarios: ['yesterday'],
  }),

  always(
    'a past balance is the sum of the events recorded until that time',
    findWrongPastBalances,
    {
      id: 'question-about-past-answered',
      role: 'invariant',
      scenarios: ['yesterday'],
      when: storesEvents,
    },
  ),

  always('no balance is negative', findOverdrafts, {
    id: 'nothing-falls-below-zero',
    role: 'invariant',
    when: storesEvents,
  }),

  always(
    'every response equals the sum of the events up to its version',
    (run) =>
      listAccepted(run).flatMap(({ event, account, version, balance }) => {
        const expected = sum(readStream(run, account, version))
        if (balance === expected) return []
        const because = `the balance of ${account} is ${balance}; expected ${expected}`
        return { event, because, subject: account }
      }),
    {
      id: 'every-answer-sum-events',
      role: 'invariant',
      precondition: 'the events table has a row',
      when: storesEvents,
    },
  ),

  always(
    'only one command succeeds at each version of a stream',
    (run) =>
      listAccepted(run).flatMap(({ event, id, account, version }, _index, accepted) => {
        const first = accepted.find((it) => it.account === account && it.version === version)!
        if (first.id === id) return []
        const because = `two commands received version ${version} of ${account}; expected one`
        return { event, because, subject: account }
      }),
    { id: 'two-changes-version-wins', role: 'invariant' },
  ),

  always('every accepted command is stored once and never changed', findUnrecordedCommands, {
    id: 'written-event-neither-changed',
    role: 'invariant',
    precondition: 'the events table has a row',
    when: storesEvents,
  }),

  always('only commands that violate a rule are refused', (run) => findWrongRefusals(run), {
    id: 'refusals-are-justified',
    role: 'invariant',
    cannotJudge: ['repeats'],
    when: storesEvents,
  }),

  eventually(
    'the projection applies every event exactly once',
    (run) =>
      listAccounts(run).flatMap((account) => {
        const stream = readStream(run, account)
        const row = run.table('statements', 'balances').find((it) => it.account === account)
        const actual = row ? `${row.balance} at version ${row.version}` : 'no row'
        const expected = `${sum(stream)} at version ${stream.length}`
        if (actual === expected) return []
        const because = `the projection has ${actual} for ${account}; expected ${expected}`
        return { because, subject: account }
      }),
    {
      id: 'projection-sum-events-each',
      role: 'invariant',
      precondition: 'the events table has a row',
      when: storesEvents,
    },
  ),

  always(
    'a command replays at most one snapshot interval of events',
    (run) => {
      const [actual, limit] = [measureLongestReplay(run), run.knobs.snapshotEvery]
      const because = `a command replayed ${actual} events; expected at most ${limit}`
      return actual > limit ? { because } : undefined
    },
    {
      id: 'change-reads-hardly-more',
      role: 'performance',
      scenarios: ['long-history'],
      precondition: 'the events table has a row',
      when: storesEvents,
    },
  ),

  sometimes(
    'an append fails with a version conflict',
    (run) =>
      listConflicts(run).map(({ event }) => ({
        event,
        because: 'another command took the version first',
      })),
    {
      id: 'append-finds-version-taken',
      role: 'demonstration',
      scenarios: ['two-tellers'],
      when: (run) => run.knobs.tellers > 1 && storesEvents(run),
      never: 'No append failed with a version conflict',
    },
  ),

  sometimes(
    'the projection replays the log from the beginning',
    (run) => {
      const resetEvent = run.requests('POST /rebuild')[0]!.event
      const read = run
        .calls('ledger', 'GET /events')
        .find(({ event, http }) => event > resetEvent && http?.response?.json?.[0]?.version === 1)
      return read && { event: read.endEvent, because: 'it read the first event again' }
    },
    {
      id: 'projection-rebuilt',
      role: 'demonstration',
      scenarios: ['rebuild'],
      never: 'The projection never replayed the log from the beginning',
    },
  ),

  compare('a current-state table cannot answer queries about the past, but an event store can', {
    id: 'events-keep-history',
    runs: { naive: { variant: 'naive' }, events: {} },
    measure: (run) => findFailedAudits(run).length,
    unit: 'failed queries',
    holds: ({ naive, events }) => naive > 0 && events === 0,
  }),

  compare('concurrent commands overdraw an account unless the append checks the version', {
    id: 'version-check-prevents-overdraft',
    runs: {
      unchecked: { variant: 'unchecked-append', scenario: 'two-tellers' },
      checked: { scenario: 'two-tellers' },
    },
    measure: (run) => findOverdrafts(run).length,
    unit: 'negative balances',
    holds: ({ unchecked, checked }) => unchecked > 0 && checked === 0,
  }),

  compare('snapshots shorten the longest replay', {
    id: 'snapshot-saves-reading',
    runs: {
      snapshots: { scenario: 'long-history' },
      none: { scenario: 'long-history', knobs: { snapshotEvery: 100 } },
    },
    measure: measureLongestReplay,
    unit: 'events',
    holds: ({ snapshots, none }) => snapshots * 3 <= none,
  }),
]
