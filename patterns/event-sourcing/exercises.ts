import { always, crash, eventually, exercise, type Run, skew, type Witness } from 'orrery'
import {
  type EventRow,
  findUnrecordedCommands,
  findWrongPastBalances,
  findWrongRefusals,
  findWrongReversals,
  isDebit,
  listAccepted,
  listEntities,
  readStream,
} from './checks.ts'

const endsWithWithdrawals = (history: EventRow[], count: number): boolean =>
  history.length >= count && history.slice(-count).every(({ type }) => type === 'withdrawn')

function findThirdWithdrawals(run: Run): Witness[] {
  return listEntities(run).flatMap((entity) =>
    readStream(run, entity)
      .filter(({ version }) => endsWithWithdrawals(readStream(run, entity, version), 3))
      .map(({ id, version }) => ({
        event: run.requests().find(({ payload }) => payload?.id === id)?.lastEvent,
        because: `version ${version} of ${entity} is a third consecutive withdrawal; expected a refusal`,
        subject: entity,
      })),
  )
}

function findNeedlessRefusals(run: Run): Witness[] {
  return findWrongRefusals(
    run,
    ({ payload }, history) => payload.type === 'withdrawn' && endsWithWithdrawals(history, 2),
  )
}

function findChangedResponses(run: Run): Witness[] {
  return listAccepted(run, 'change').flatMap(({ event, result }) => {
    const fields = Object.keys(result ?? {})
      .sort()
      .join(', ')
    if (fields === 'amount, version') return []
    return {
      event,
      because: `a response has the fields ${fields}; expected only amount and version`,
      requirement: 'responses-unchanged',
    }
  })
}

function findWithdrawalRuleViolations(run: Run): Witness[] {
  return [
    ...findThirdWithdrawals(run),
    ...findNeedlessRefusals(run),
    ...findUnrecordedCommands(run),
    ...findChangedResponses(run),
  ]
}

/** A client that takes the ID of a reversal first blocks that reversal permanently. */
function findUnreservedReversalIds(run: Run): Witness[] {
  return listEntities(run)
    .flatMap((entity) => readStream(run, entity))
    .filter(({ type, id }) => type === 'reversed' && !id.startsWith('internal:'))
    .map(({ id }) => ({
      because: `a reversal has the ID ${id}, which a client could use; expected a reserved ID`,
      requirement: 'reserved-id',
      subject: id,
    }))
}

function findWrongLargestDebits(run: Run): Witness[] {
  return listEntities(run).flatMap((entity) => {
    const debits = readStream(run, entity).filter(isDebit)
    const expected = Math.max(0, ...debits.map(({ amount }) => amount))
    const actual = run.table('statements', 'amounts').find((row) => row.entity === entity)?.largest
    if (actual === expected) return []
    const source = readStream(run, entity).find(({ amount }) => Math.abs(amount) === actual)
    const origin = source
      ? `, the amount of its \`${source.type}\` event at version ${source.version}`
      : ''
    return {
      because: `\`largest\` for ${entity} is ${actual ?? 'missing'}${origin}; expected ${expected}`,
      subject: entity,
      highlights: [expected],
    }
  })
}

export default [
  exercise({
    id: 'replay-until',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Stop the replay at the requested time',
    task: 'Whichever time the auditor asks about, this ledger returns the current balance. Fix `loadStateAtTime`.',
    checklist: [
      { text: 'The answer includes exactly the events that were recorded up to the time `at`.' },
    ],
    constraints: ['In one run, the clock of the ledger is briefly an hour ahead.'],
    hint: 'The query selects the last version to replay. It needs a second condition.',
    success: 'A past state is a replay that stops early. The ledger stores nothing extra for it.',
    question:
      'Why can the ledger answer a question that was not planned when the events were stored?',
    answer:
      'The events record every change instead of one result. Any function of those changes, such as the lowest balance of a month, can be computed later by another replay.',
    scenario: 'yesterday',
    editable: ['lib/event-store.ts'],
    trials: [
      {
        faults: [
          skew('ledger', { stepMs: 3_600_000 }).at(150),
          skew('ledger', { stepMs: -3_600_000 }).at(350),
        ],
      },
    ],
    check: always(
      'each past balance comes from the events until that time',
      findWrongPastBalances,
      { id: 'replay-stops-in-time', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'correct-by-appending',
    alias: 'reverse-an-event',
    level: 'rebuild',
    section: 'correct-a-mistake',
    title: 'Reverse an event exactly once',
    task: 'The ledger refuses every reversal. Implement `reverse` in `lib/reversal.ts`, so that it cancels an event by appending another one.',
    checklist: [
      {
        text: 'It appends a `reversed` event whose signed `amount` cancels the given event, and returns the resulting `{ version, amount }` of the stream.',
        checks: ['valid-reversals-succeed', 'reversals-apply-once', 'every-answer-sum-events'],
      },
      {
        id: 'repeat-is-idempotent',
        text: 'A repeated request returns the first result and appends nothing, even at the same time on another instance or after a restart.',
        checks: ['valid-reversals-succeed', 'reversals-apply-once', 'refusals-are-justified'],
      },
      {
        id: 'refuses-only-invalid',
        text: 'It returns `{ refused: reason }` only if the event does not exist, is a reversal, or would leave a negative balance when reversed.',
        checks: ['valid-reversals-succeed', 'refusals-are-justified', 'nothing-falls-below-zero'],
      },
      {
        id: 'reserved-id',
        text: 'The new event has an ID that the ledger refuses from clients.',
      },
    ],
    constraints: [
      { text: 'Stored events do not change.', checks: ['written-event-neither-changed'] },
    ],
    success: 'This is a compensating event. The stream keeps both the mistake and its correction.',
    question: 'After a reversal, what does a query for an earlier balance return?',
    hint: 'Read how `execute` in `lib/commands.ts` recognizes a repeated command, and which IDs `ledger.ts` reserves for its own events. `lib/event-store.ts` can find the original event.',
    answer:
      'It returns the balance that the ledger had recorded at that time, including the mistake, because the reversal has a later timestamp. To also report the corrected history, store the time at which each event takes effect in addition to the time at which it was recorded. Such a model is called bitemporal. Note that searching for an earlier reversal and then appending is unsafe by itself, because two overlapping requests can both find none. The unique event ID prevents that race. Give that ID the prefix `internal:`, which the ledger refuses from clients, so that no other command can take it.',
    scenario: 'rewrite',
    editable: ['lib/reversal.ts'],
    trials: [
      { faults: [{ kind: 'start', service: 'ledger', atMs: 100 }], seeds: 2 },
      { faults: [crash('ledger').at(1_250, { restartAfterMs: 20 })], seeds: 1 },
      // The database crashes while the first two reversals are in progress.
      { faults: [crash('database/ledger').at(801, { restartAfterMs: 10 })], seeds: 1 },
      { faults: [crash('database/ledger').at(950, { restartAfterMs: 200 })], seeds: 1 },
    ],
    skip: {
      scenarios: {
        yesterday: 'This scenario has no reversals.',
        'two-tellers': 'This scenario has no reversals.',
        rebuild: 'This scenario has no reversals.',
        'long-history': 'This scenario has no reversals.',
      },
    },
    check: always(
      'every valid reversal is appended once',
      (run) => [
        ...findWrongReversals(run),
        ...findWrongRefusals(run),
        ...findUnrecordedCommands(run),
        ...findUnreservedReversalIds(run),
      ],
      { id: 'valid-reversals-succeed', role: 'invariant' },
    ),
  }),

  exercise({
    id: 'a-new-question',
    alias: 'add-a-projection-column',
    level: 'extension',
    section: 'answer-queries-from-a-projection',
    title: 'Add a column to the projection',
    task: 'The `amounts` table holds the balance and the version of each entity. In `lib/projection.ts`, add an integer column `largest`.',
    checklist: [
      {
        text: '`largest` is the highest amount of any `withdrawn` or `sold` event of the entity, or 0 if it has none.',
        trials: ['main'],
      },
      {
        text: 'It is correct after a rebuild and after a crash of the service or its database.',
        trials: ['database-crash', 'crash'],
      },
      { text: 'A reversal does not count, and the event that it reverses still does.' },
    ],
    constraints: [
      { text: 'The other columns stay correct.', checks: ['projection-sum-events-each'] },
    ],
    success: 'The projection now answers a new question about events that were already stored.',
    question: 'How would you fill the new column in a system that has been running for a year?',
    hint: '`project` receives each event inside the transaction that moves the checkpoint. Anything outside that transaction can disagree with the checkpoint after a crash.',
    answer:
      'Replay the log from the beginning, because it contains every withdrawal and sale. To keep serving queries, build a second table with its own checkpoint, and switch the readers when it has caught up. A table of current balances could provide the value only for future changes.',
    scenario: 'rebuild',
    editable: ['lib/projection.ts'],
    trials: [
      {
        name: 'database-crash',
        faults: [crash('database/statements').at(1_510, { restartAfterMs: 100 })],
        seeds: 1,
      },
    ],
    check: eventually('`largest` is the largest withdrawal or sale', findWrongLargestDebits, {
      id: 'largest-debit',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'a-rule-over-history',
    level: 'extension',
    section: 'concurrent-commands',
    title: 'Enforce a rule that depends on history',
    task: 'The ledger accepts any withdrawal that the balance covers. Add a fraud rule that refuses a third withdrawal in a row.',
    checklist: [
      {
        text: 'A `withdrawn` command returns `{ refused: reason }` if the last two events of its stream are both `withdrawn`.',
        trials: ['main'],
      },
      {
        text: 'This holds with 12 concurrent commands, two ledger instances, any snapshot interval, and restarts.',
      },
      {
        id: 'commands-succeed',
        text: 'No other command that succeeds today is refused.',
      },
    ],
    constraints: [
      {
        id: 'responses-unchanged',
        text: 'The responses and the handling of repeated command IDs stay as they are.',
      },
      { text: 'The ledger still uses snapshots.', checks: ['change-reads-hardly-more'] },
    ],
    success:
      'The rule depends on the history of the stream, and the version check protects it without a lock.',
    question: 'What must happen to existing snapshots when you deploy a new field in the state?',
    hint: 'The version check protects only a decision that is based on the stream at that version. Consider what happens to your decision after a conflict.',
    answer:
      'Existing snapshots lack the field, so they must be discarded. Store a schema version with each snapshot and ignore those with another version. The replay then computes the field from the events. The rule needs no lock, because a command that was validated against an outdated history fails its append and is validated again.',
    scenario: 'two-tellers',
    editable: ['lib/aggregate.ts', 'lib/commands.ts'],
    suspends: ['refusals-are-justified'],
    trials: [
      { knobs: { tellers: 12 }, seeds: 1 },
      {
        knobs: { snapshotEvery: 100 },
        faults: [{ kind: 'start', service: 'ledger', atMs: 100 }],
        seeds: 2,
      },
      {
        knobs: { snapshotEvery: 2 },
        faults: [900, 1_100, 1_300].map((ms) => crash('ledger').at(ms, { restartAfterMs: 20 })),
        seeds: 2,
      },
    ],
    skip: { scenarios: { rebuild: 'The scenario long-history sends the same kinds of commands.' } },
    check: always(
      'exactly the third consecutive withdrawals are refused',
      findWithdrawalRuleViolations,
      {
        id: 'withdrawal-rule',
        role: 'invariant',
      },
    ),
    targets: [
      {
        title: 'Third consecutive withdrawals',
        atMost: 0,
        measure: (run) => findThirdWithdrawals(run).length,
      },
      {
        title: 'Valid commands refused',
        atMost: 0,
        measure: (run) => findNeedlessRefusals(run).length,
      },
    ],
    equivalentMutants: {
      'lib/commands.ts remove-sleep sleep(random.integer(0, Math.min(100, 2 ** attem':
        'The backoff only reduces conflicts. The version check enforces the rule without it.',
    },
  }),
]
