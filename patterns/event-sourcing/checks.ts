import {
  always,
  type CallView,
  compare,
  eventually,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { runStartMs } from './lab.ts'

export const explicitSubjects = true

export interface EventRow {
  position: number
  id: string
  entity: string
  version: number
  type: string
  amount: number
  recorded_at: string | Date
}

/** The `naive` variant has no events table. */
function listEvents(run: Run): readonly EventRow[] {
  try {
    return run.table<EventRow>('ledger', 'events')
  } catch {
    return []
  }
}

const storesEvents = (run: Run): boolean => listEvents(run).length > 0

export const listEntities = (run: Run): string[] => [
  ...new Set(listEvents(run).map(({ entity }) => entity)),
]

export const readStream = (run: Run, entity: string, untilVersion = Infinity): EventRow[] =>
  listEvents(run).filter((row) => row.entity === entity && row.version <= untilVersion)

export const isDebit = ({ type }: EventRow): boolean => type === 'withdrawn' || type === 'sold'

const sum = (rows: readonly EventRow[]): number =>
  rows.reduce((total, row) => total + (isDebit(row) ? -row.amount : row.amount), 0)

const listAnswered = (run: Run, ...methods: string[]): CallView[] =>
  run.requests().filter(({ method, outcome }) => methods.includes(method) && outcome === 'ok')

const isRefused = ({ result }: CallView): boolean => typeof result?.refused === 'string'

export const listAccepted = (run: Run, ...methods: string[]): CallView[] =>
  listAnswered(run, ...methods).filter((request) => !isRefused(request))

/** Requests with the same description are repetitions of one command. */
const describeCommand = ({ method, payload }: CallView): string =>
  method === 'reverse'
    ? `the reversal of version ${payload.version} of ${payload.entity}`
    : `${payload.id} (${payload.type} ${payload.amount})`

/** Returns each history of a stream that can have been current between two times. */
function listHistories(run: Run, entity: string, fromMs: number, toMs: number): EventRow[][] {
  const acknowledged = listAccepted(run, 'change', 'reverse')
    .filter(({ payload, endMs }) => payload.entity === entity && endMs! < fromMs)
    .map(({ result }) => Number(result?.version) || 0)
  const known = Math.max(0, ...acknowledged)
  const recorded = readStream(run, entity).filter(
    (row) => row.version <= known || new Date(row.recorded_at).getTime() - runStartMs <= toMs,
  )
  const histories = [[], ...recorded.map((_row, index) => recorded.slice(0, index + 1))]
  return histories.slice(known)
}

function wouldOverdraw({ method, payload }: CallView, history: EventRow[]): boolean {
  if (method === 'change') return sum([...history, payload]) < 0
  const original = history[payload.version - 1]
  return original !== undefined && sum(history) - sum([original]) < 0
}

const reusesId = ({ payload }: CallView, row: EventRow): boolean =>
  row.id === payload.id && (row.type !== payload.type || row.amount !== payload.amount)

function mustRefuse(request: CallView, history: EventRow[]): boolean {
  const original = history[request.payload.version - 1]
  const isInvalid =
    request.method === 'reverse'
      ? !original || original.type === 'reversed'
      : request.payload.id.startsWith('internal:') || history.some((row) => reusesId(request, row))
  return isInvalid || wouldOverdraw(request, history)
}

/** Finds refusals that neither the ledger's rules nor `extraRule` can explain. */
export function findWrongRefusals(
  run: Run,
  extraRule?: (request: CallView, history: EventRow[]) => boolean,
): Witness[] {
  const refused = listAnswered(run, 'change', 'reverse').filter(isRefused)
  return refused.flatMap((request) => {
    const { event, payload, sentMs, endMs } = request
    const command = describeCommand(request)
    const wasAccepted = listAccepted(run, 'change', 'reverse').some(
      (other) => describeCommand(other) === command && other.endMs! < sentMs,
    )
    if (wasAccepted)
      return {
        event,
        because: `a repetition of ${command} was refused; expected the first result`,
        requirement: ['repeat-is-idempotent', 'responses-unchanged'],
        subject: payload.entity,
      }
    const isJustified = listHistories(run, payload.entity, sentMs, endMs!).some(
      (history) => mustRefuse(request, history) || extraRule?.(request, history),
    )
    return isJustified
      ? []
      : {
          event,
          because: `${command} was refused; expected it to succeed`,
          requirement: ['refuses-only-invalid', 'commands-succeed'],
          highlights: [payload.version && `version ${payload.version}`],
          subject: payload.entity,
        }
  })
}

export function findUnrecordedCommands(run: Run): Witness[] {
  const missing = listAccepted(run, 'change').flatMap((request) => {
    const { event, payload, result } = request
    const row = readStream(run, payload.entity).find(({ version }) => version === result?.version)
    if (row && reusesId(request, row)) {
      const because = `${describeCommand(request)} was accepted with the ID of another command; expected a refusal`
      return {
        event,
        because,
        requirement: ['refuses-only-invalid', 'responses-unchanged'],
        subject: [payload.id, payload.entity],
      }
    }
    if (row && row.id === payload.id) return []
    const because = `${describeCommand(request)} was accepted; expected its event at version ${result?.version}`
    return { event, because, subject: [payload.id, payload.entity] }
  })
  const fields = ['id', 'entity', 'type', 'amount'] as const
  const altered = listEvents(run)
    .filter(({ type }) => type !== 'reversed')
    .filter(
      (row) => !run.requests().some(({ payload }) => fields.every((f) => payload?.[f] === row[f])),
    )
    .map(({ entity, version, type, amount }) => ({
      because: `version ${version} of ${entity} is ${type} ${amount}; expected an event that a client requested`,
      subject: entity,
    }))
  return [...missing, ...altered]
}

export function findWrongReversals(run: Run): Witness[] {
  const accepted = listAccepted(run, 'reverse')
  const incorrect = accepted.flatMap((request) => {
    const { event, payload, result } = request
    const command = describeCommand(request)
    const stream = readStream(run, payload.entity)
    const [original, reversal] = [stream[payload.version - 1], stream[result?.version - 1]]
    if (!original || original.type === 'reversed')
      return {
        event,
        because: `${command} was accepted; expected a refusal`,
        requirement: 'refuses-only-invalid',
        subject: payload.entity,
      }
    if (reversal?.type !== 'reversed' || reversal.amount !== -sum([original])) {
      const actual = reversal ? `${reversal.type} ${reversal.amount}` : 'no event'
      return {
        event,
        because: `${command} produced ${actual}; expected reversed ${-sum([original])}`,
        subject: payload.entity,
      }
    }
    const owner = accepted.find(
      (other) =>
        other.payload.entity === payload.entity && other.result?.version === result.version,
    )!
    if (describeCommand(owner) !== command)
      return {
        event,
        because: `${command} returned another reversal; expected its own event`,
        subject: payload.entity,
      }
    const first = accepted.find((other) => describeCommand(other) === command)!
    if (first.result?.version === result.version) return []
    return {
      event,
      because: `${command} was appended twice; expected once`,
      requirement: 'repeat-is-idempotent',
      subject: payload.entity,
    }
  })
  const extra = listEntities(run).flatMap((entity) => {
    const requests = run
      .calls('ledger', 'reverse')
      .filter((request) => request.payload.entity === entity)
    // A duplicate of a refused request is validated again, so it can succeed unnoticed.
    const possible = requests.filter((it) => !isRefused(it) || run.events('duplicate').length > 0)
    const limit = new Set(possible.map(describeCommand)).size
    const count = readStream(run, entity).filter(({ type }) => type === 'reversed').length
    if (count <= limit) return []
    return {
      because: `${entity} has ${count} reversals; expected at most ${limit}`,
      requirement: 'repeat-is-idempotent',
      subject: entity,
    }
  })
  return [...incorrect, ...extra]
}

const findOverdrafts = (run: Run): Witness[] =>
  listEvents(run).flatMap(({ id, entity, version }) => {
    const balance = sum(readStream(run, entity, version))
    if (balance >= 0) return []
    const event = run.requests().find(({ payload }) => payload?.id === id)?.endEvent
    return {
      event,
      because: `${entity} has ${balance} at version ${version}; expected at least 0`,
      requirement: 'refuses-only-invalid',
      subject: entity,
    }
  })

const findFailedAudits = (run: Run): Witness[] =>
  run
    .calls('ledger', 'amountAt')
    .filter(({ outcome }) => outcome !== 'ok')
    .map(({ endEvent, error }) => ({
      event: endEvent,
      because: `the query failed with "${error}"; expected a balance`,
    }))

export const findWrongPastBalances = (run: Run): Witness[] =>
  listAnswered(run, 'amountAt').flatMap(({ endEvent, payload, result }) => {
    const atMs = new Date(payload.at).getTime() - runStartMs
    const histories = listHistories(run, payload.entity, atMs, atMs)
    if (histories.map(sum).includes(result?.amount)) return []
    const expected = histories.at(-1) ?? []
    return {
      event: endEvent,
      because: `the query for ${atMs} ms replayed up to version ${result?.version} and returned ${result?.amount}; expected ${sum(expected)}, from the events up to version ${expected.length}`,
      highlights: [result?.amount, `version ${expected.length}`, `version ${result?.version}`],
    }
  })

const measureLongestReplay = (run: Run): number => run.metric('ledger.replayed').max ?? 0

export default [
  always(
    'the balance after 0 + 50 + 60 − 10 is 100',
    (run) =>
      listAnswered(run, 'change')
        .filter(({ from, payload }) => from === 'bob' && payload.type === 'withdrawn')
        .filter(({ result }) => result?.amount !== 100)
        .map(({ event, result }) => ({
          event,
          because: `the balance is ${result?.amount}; expected 100`,
        })),
    { id: '0-50-60-10', role: 'demonstration', scenarios: ['yesterday'] },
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
      listAccepted(run, 'change', 'reverse').flatMap(({ event, payload, result }) => {
        const expected = sum(readStream(run, payload.entity, result?.version))
        if (result?.amount === expected) return []
        return {
          event,
          because: `the balance of ${payload.entity} is ${result?.amount}; expected ${expected}`,
          subject: payload.entity,
        }
      }),
    { id: 'every-answer-sum-events', role: 'invariant', when: storesEvents },
  ),

  always(
    'only one command succeeds at each version of a stream',
    (run) => {
      const accepted = listAccepted(run, 'change')
      return accepted.flatMap(({ event, payload, result }) => {
        const first = accepted.find(
          (other) =>
            other.payload.entity === payload.entity && other.result?.version === result?.version,
        )!
        if (first.payload.id === payload.id) return []
        return {
          event,
          because: `two commands received version ${result?.version} of ${payload.entity}; expected one`,
          subject: payload.entity,
        }
      })
    },
    { id: 'two-changes-version-wins', role: 'invariant' },
  ),

  always('every accepted command is stored once and never changed', findUnrecordedCommands, {
    id: 'written-event-neither-changed',
    role: 'invariant',
    when: storesEvents,
  }),

  always('only commands that violate a rule are refused', (run) => findWrongRefusals(run), {
    id: 'refusals-are-justified',
    role: 'invariant',
    when: storesEvents,
  }),

  always('a reversal cancels its original event exactly once', findWrongReversals, {
    id: 'reversals-apply-once',
    role: 'invariant',
    scenarios: ['rewrite'],
  }),

  always(
    'events commit in position order without gaps',
    (run) =>
      run.calls('ledger', 'read').flatMap(({ event, payload, result }) => {
        const positions: number[] = (result ?? []).map((row: EventRow) => row.position)
        const index = positions.findIndex((position, n) => position !== payload.after + n + 1)
        if (index < 0) return []
        return {
          event,
          because: `a read returned position ${positions[index]}; expected ${payload.after + index + 1}`,
        }
      }),
    { id: 'reads-have-no-gaps', role: 'invariant', when: storesEvents },
  ),

  eventually(
    'the projection applies every event exactly once',
    (run) =>
      listEntities(run).flatMap((entity) => {
        const stream = readStream(run, entity)
        const row = run.table('statements', 'amounts').find((it) => it.entity === entity)
        const actual = row ? `${row.amount} at version ${row.version}` : 'no row'
        const expected = `${sum(stream)} at version ${stream.length}`
        if (actual === expected) return []
        return {
          because: `the projection has ${actual} for ${entity}; expected ${expected}`,
          subject: entity,
        }
      }),
    { id: 'projection-sum-events-each', role: 'invariant', when: storesEvents },
  ),

  always(
    'a command replays at most one snapshot interval of events',
    (run) => {
      const [actual, limit] = [measureLongestReplay(run), run.knobs.snapshotEvery]
      if (actual > limit)
        return { because: `a command replayed ${actual} events; expected at most ${limit}` }
      return listEntities(run).flatMap((entity) => {
        const snapshot = run.table('ledger', 'snapshots').find((row) => row.entity === entity)
        const lag = readStream(run, entity).length - (snapshot?.version ?? 0)
        if (lag <= limit) return []
        return {
          because: `${entity} has ${lag} events that no snapshot covers; expected at most ${limit}`,
          subject: entity,
        }
      })
    },
    {
      id: 'change-reads-hardly-more',
      role: 'performance',
      scenarios: ['long-history'],
      when: storesEvents,
    },
  ),

  sometimes(
    'an append fails with a version conflict',
    (run) => {
      const conflict = run
        .events('refuse')
        .find(({ payload }) => /23505/.test(JSON.stringify(payload)))
      return (
        conflict && { event: conflict.event, because: 'another command took the version first' }
      )
    },
    {
      id: 'append-finds-version-taken',
      role: 'demonstration',
      scenarios: ['two-tellers'],
      when: (run) => run.knobs.tellers > 1 && storesEvents(run),
    },
  ),

  sometimes(
    'the database rejects an update and a deletion of an event',
    (run) => {
      const refused = listAnswered(run, 'rewrite', 'erase').filter(isRefused)
      return refused[1] && { event: refused[1].endEvent, because: refused[1].result.refused }
    },
    { id: 'database-refuses-change-event', role: 'demonstration', scenarios: ['rewrite'] },
  ),

  sometimes(
    'the projection replays the log from the beginning',
    (run) => {
      const reset = listAnswered(run, 'rebuild')[0]
      const read = run
        .calls('ledger', 'read')
        .find(
          ({ event, payload, result }) =>
            reset && event > reset.event && payload.after === 0 && result?.length,
        )
      return (
        read && {
          event: read.endEvent,
          because: `it read ${read.result.length} events from position 1`,
        }
      )
    },
    { id: 'projection-rebuilt', role: 'demonstration', scenarios: ['rebuild'] },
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
