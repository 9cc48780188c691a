import { always, crash, eventually, exercise, type Run, type Witness } from 'orrery'
import {
  type EventRow,
  findUnrecordedCommands,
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
      .map(({ version }) => ({
        because: `version ${version} of ${entity} is a third consecutive withdrawal; expected a refusal`,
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
    }))
}

function findWrongLargestDebits(run: Run): Witness[] {
  return listEntities(run).flatMap((entity) => {
    const debits = readStream(run, entity).filter(isDebit)
    const expected = Math.max(0, ...debits.map(({ amount }) => amount))
    const actual = run.table('statements', 'amounts').find((row) => row.entity === entity)?.largest
    if (actual === expected) return []
    return { because: `\`largest\` for ${entity} is ${actual ?? 'missing'}; expected ${expected}` }
  })
}

export default [
  exercise({
    id: 'a-new-question',
    title: 'Add a column to the projection',
    task: 'The `amounts` table holds the balance and version of each entity. In `lib/projection.ts`, add an integer column `largest` with the highest amount of any `withdrawn` or `sold` event of that entity, or 0 if it has none. A reversal does not count and does not remove an earlier event from consideration. All columns must be correct after a rebuild and after a crash of the service or its database. How would you fill the new column in a system that has been running for a year?',
    hint: '`project` receives each event inside the transaction that moves the checkpoint. Anything outside that transaction can disagree with the checkpoint after a crash.',
    answer:
      'Replay the log from the beginning, because it contains every withdrawal and sale. To keep serving queries, build a second table with its own checkpoint, and switch the readers when it has caught up. A table of current balances could provide the value only for future changes.',
    scenario: 'rebuild',
    editable: ['lib/projection.ts'],
    trials: [
      { faults: [crash('database/statements').at(1_510, { restartAfterMs: 100 })], seeds: 1 },
    ],
    check: eventually('`largest` is the largest withdrawal or sale', findWrongLargestDebits, {
      id: 'largest-debit',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'correct-by-appending',
    title: 'Reverse an event exactly once',
    task: 'The ledger refuses every reversal. Implement `reverse` in `lib/reversal.ts`. It must append an event of the type `reversed` whose signed `amount` cancels the given event, and return the resulting `{ version, amount }` of the stream. Repeated requests for the same event must return the first result and append nothing, even if they reach two instances at the same time or follow a restart. Return `{ refused: reason }` only if the event does not exist, is itself a reversal, or would leave a negative balance when reversed. The new event must have an ID that the ledger refuses from clients, so that no other command can take it first. Stored events must not change. After a reversal, what does a query for an earlier balance return?',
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
    id: 'a-rule-over-history',
    title: 'Enforce a rule that depends on history',
    task: 'The ledger accepts any withdrawal that the balance covers. Add a fraud rule: return `{ refused: reason }` for a `withdrawn` command if the last two events of its stream are both `withdrawn`. Refuse no other command that succeeds today. The rule must hold with 12 concurrent commands, with two ledger instances, with any snapshot interval, and after a restart. Keep the responses, the snapshots, and the handling of repeated command IDs as they are. What must happen to existing snapshots when you deploy a new field in the state?',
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
