import type { ChallengeCases } from '../design-cases.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const steps = 'lib/transfer-steps.ts'
const accounts = 'lib/accounts.ts'
const post = "if (status === 'accepted') await postEntries(tx, transfer)"
const basic = { base: 1, stage: 1, trial: 'basic' }
const crashes = { base: 2, stage: 2 }

/** Commits the debit and the credit separately, and keeps the pending credit only in memory. */
const creditWithoutOutbox = `import { db, handle, sleep } from 'orrery'
  import { open, readStatement, readStatus, readSummary } from './lib/accounts.ts'
  handle('open', open)
  handle('status', ({ key }) => readStatus(key))
  handle('statement', readStatement)
  handle('summary', readSummary)
  const post = \`posted as (insert into entries select $2, $1, $3 from decided
      where status = 'accepted' on conflict do nothing returning cents),
    updated as (update accounts set balance = balance + cents from posted where id = $2)
    select status from decided\`
  async function credit({ key, to, cents }) {
    const sql = "with decided as (select 'accepted' as status), " + post
    while (!(await db.query(sql, [key, to, cents]).catch(() => null))) await sleep(100)
  }
  handle('transfer', async (transfer) => {
    const { rows } = await db.query(
      \`with decided as (insert into transfers select $1,
         case when kind <> 'savings' or balance + $3::int >= 0 then 'accepted' else 'declined' end
         from accounts where id = $2 for update on conflict do nothing returning status), \` + post,
      [transfer.key, transfer.from, -transfer.cents])
    const outcome = rows[0] ?? (await readStatus(transfer.key))
    if (outcome.status === 'accepted') await credit(transfer)
    return outcome
  })`

export const cases: ChallengeCases = {
  nextStageFailures: ['availability', 'latency', 'latency'],
  designs: [
    { name: 'one-database-batched', base: 2, stage: 3 },
    { name: 'one-database-batched', base: 2, stage: 4, fails: 'latency', variable: 'batch' },
    { name: 'stage-2', ...crashes, variable: 'sql' },
    { name: 'stage-3', base: 3, stage: 3, variable: 'lock' },
    {
      name: 'six-shards-with-transactions',
      base: 3,
      stage: 4,
      edits: [
        ['system.ts', 'shards: 3', 'shards: 6'],
        ['system.ts', "main: { zone: 'a'", "main: { zone: 'a', standby: 'b'"],
        [
          'system.ts',
          "api: { replicas: 2, size: 'small' }",
          "api: { replicas: 2, size: 'medium' }",
        ],
        ['lib/shards.ts', '[0, 1, 2]', '[0, 1, 2, 3, 4, 5]'],
        ['ledger.ts', 'getAccountShard }', 'getAccountShard, shards }'],
        [
          'ledger.ts',
          'credits.map(async (credit) => {',
          `shards.map(async (shard) => {
          const batch = credits.filter(({ account }) => getAccountShard(account) === shard)`,
        ],
        [
          'ledger.ts',
          "await callShard(getAccountShard(credit.account), 'credit', [credit])",
          "if (batch.length > 0) await callShard(shard, 'credit', batch)",
        ],
        ['ledger.ts', 'return [credit]', 'return batch'],
      ],
    },
    { name: 'stage-1', base: 1, stage: 2, fails: 'availability', variable: 'tx' },
    {
      name: 'responds-inside-transaction',
      ...crashes,
      fails: 'confirmed-data',
      variable: 'sql',
      edits: [
        ['api.ts', '  db.transaction(', '  new Promise((resolve, reject) => db.transaction('],
        ['api.ts', post, `resolve({ status })\n${post}`],
        ['api.ts', '  }),\n)', '  }).then(resolve, reject)),\n)'],
      ],
    },
    {
      name: 'torn-statement',
      ...crashes,
      trial: 'isolation',
      fails: 'statement-adds-up',
      variable: 'sql',
      edits: [
        [
          'api.ts',
          "handle('statement', readStatement)",
          `handle('statement', async (request) => {
            const { balance } = await readStatement(request)
            return { balance, entries: (await readStatement(request)).entries }
          })`,
        ],
      ],
    },
    {
      name: 'invalidation-without-ttl',
      base: 3,
      stage: 2,
      trial: 'interruptions',
      fails: 'fresh-summaries',
      edits: [
        ['api.ts', 'maxAgeMs = 2500', 'maxAgeMs = 7000'],
        [
          'api.ts',
          "'transfer', transfer),",
          `'transfer', transfer).then(async (outcome) => {
            await cache.del('summary:' + Math.floor(transfer.from / 10)).catch(() => {})
            return outcome
          }),`,
        ],
      ],
    },
    {
      name: 'one-statement-per-request',
      base: 2,
      stage: 3,
      fails: 'latency',
      files: {
        'api.ts': `import { db, handle } from 'orrery'
          import { open, readStatement, readStatus, readSummary } from './lib/accounts.ts'
          await db.migrate(\`create function transfer(k text, source int, target int, amount int)
            returns text language plpgsql as $$ begin
              perform from accounts where id in (source, target) order by id for update;
              insert into transfers select k,
                case when kind <> 'savings' or balance >= amount then 'accepted' else 'declined' end
              from accounts where id = source on conflict do nothing;
              if found and (select status from transfers where key = k) = 'accepted' then
                with posted as (insert into entries values (source, k, -amount), (target, k, amount) returning *)
                update accounts set balance = balance + cents from posted where id = account;
              end if;
              return (select status from transfers where key = k);
            end $$\`)
          handle('open', open)
          handle('status', ({ key }) => readStatus(key))
          handle('statement', readStatement)
          handle('summary', readSummary)
          handle('transfer', async ({ key, from, to, cents }) =>
            (await db.query('select transfer($1, $2, $3, $4) as status', [key, from, to, cents])).rows[0])`,
      },
    },
    {
      name: 'memory-only',
      ...basic,
      fails: 'confirmed-data',
      files: {
        'api.ts': `import { handle } from 'orrery'
          const accounts = new Map()
          const outcomes = new Map()
          const post = (account, key, cents) => {
            accounts.get(account).balance += cents
            accounts.get(account).entries.push({ key, cents })
          }
          handle('open', (row) => (accounts.has(row.account) || accounts.set(row.account, { ...row, entries: [] }), {}))
          handle('transfer', ({ key, from, to, cents }) => {
            const { kind, balance } = accounts.get(from)
            const isCovered = kind !== 'savings' || balance >= cents
            if (isCovered) post(from, key, -cents), post(to, key, cents)
            outcomes.set(key, isCovered ? 'accepted' : 'declined')
            return { status: outcomes.get(key) }
          })
          handle('status', ({ key }) => ({ status: outcomes.get(key) ?? 'unknown' }))
          handle('statement', ({ account }) => accounts.get(account) ?? { balance: null, entries: [] })
          handle('summary', ({ customer }) => ({
            accounts: [...accounts.values()].filter(({ account }) => Math.floor(account / 10) === customer),
          }))`,
      },
    },
    {
      name: 'drops-requests',
      ...basic,
      fails: 'availability',
      edits: [
        ['api.ts', post, `if (status === 'declined') throw new Error('Try again later.')\n${post}`],
      ],
    },
    {
      name: 'declines-on-error',
      ...crashes,
      fails: 'true-declines',
      edits: [['api.ts', '  }),\n)', "  }).catch(() => ({ status: 'declined' })),\n)"]],
    },
    {
      name: 'keeps-last-cent',
      ...basic,
      fails: 'true-declines',
      edits: [[steps, 'balance >= cents', 'balance > cents']],
    },
    {
      name: 'declines-loans',
      ...basic,
      fails: 'true-declines',
      edits: [[steps, "kind !== 'savings'", "kind === 'card'"]],
    },
    {
      name: 'status-never-found',
      ...basic,
      fails: 'one-outcome',
      edits: [[accounts, "rows[0] ?? { status: 'unknown' }", "{ status: 'unknown' }"]],
    },
    {
      name: 'forgets-declines',
      ...crashes,
      fails: 'one-outcome',
      edits: [
        ['api.ts', 'const sql =', "if (status === 'declined') return { status }\nconst sql ="],
      ],
    },
    {
      name: 'posts-repeats',
      ...crashes,
      fails: 'posted-once',
      edits: [
        [accounts, ', primary key (account, key)', ''],
        ['api.ts', 'if (rowCount === 0) return readStatus(transfer.key, tx)', ''],
      ],
    },
    {
      name: 'overdraws',
      ...basic,
      fails: 'no-overdraft',
      edits: [[steps, 'balance >= cents', 'balance > 0']],
    },
    {
      name: 'unlocked-check',
      ...basic,
      trial: 'isolation',
      fails: 'no-overdraft',
      variable: 'tx',
      edits: [[steps, ' for update', '']],
    },
    {
      name: 'lost-update',
      ...basic,
      trial: 'isolation',
      fails: 'statement-adds-up',
      files: {
        [steps]: `const read = async (tx, id) =>
            (await tx.query('select * from accounts where id = $1', [id])).rows[0]
          export async function lockAndDecide(tx, transfer) {
            const { kind, balance } = await read(tx, transfer.from)
            transfer.remainder = balance - transfer.cents
            return kind !== 'savings' || transfer.remainder >= 0 ? 'accepted' : 'declined'
          }
          export async function postEntries(tx, { key, from, to, cents, remainder }) {
            await tx.query('insert into entries values ($2, $1, -$4::int), ($3, $1, $4)', [key, from, to, cents])
            await tx.query(
              'update accounts set balance = case id when $1 then $2 else balance + $4 end where id in ($1, $3)',
              [from, remainder, to, cents])
          }`,
      },
    },
    {
      name: 'empty-statements',
      ...basic,
      fails: 'statement-adds-up',
      edits: [[accounts, 'from entries where account = $1', 'from entries where false']],
    },
    {
      name: 'late-credits',
      base: 3,
      stage: 1,
      trial: 'basic',
      fails: 'credit-deadline',
      edits: [['lib/saga.ts', "default '-infinity'", "default now() + interval '5.5 seconds'"]],
    },
    {
      name: 'credits-at-most-once',
      base: 3,
      stage: 3,
      fails: 'money-conserved',
      edits: [
        [
          'lib/saga.ts',
          "update outbox set leased_until = now() + interval '1 second'",
          'delete from outbox',
        ],
        ['lib/saga.ts', 'const results =', 'await sleep(400)\nconst results ='],
      ],
    },
    {
      name: 'relies-on-retries',
      ...crashes,
      trial: 'interruptions',
      fails: 'money-conserved',
      variable: 'outcome',
      files: { 'api.ts': creditWithoutOutbox },
    },
    {
      name: 'stale-summaries',
      base: 3,
      stage: 1,
      trial: 'basic',
      fails: 'fresh-summaries',
      variable: 'cached',
      edits: [['api.ts', 'maxAgeMs = 2500', 'maxAgeMs = 3300']],
    },
    {
      name: 'empty-summaries',
      ...basic,
      fails: 'fresh-summaries',
      edits: [[accounts, '{ accounts: rows }', '{ accounts: [] }']],
    },
    {
      name: 'malformed-responses',
      ...basic,
      fails: 'one-outcome',
      edits: [['api.ts', 'return { status }', 'return status']],
    },
  ],
}

export const arrows: ArrowVerdicts = {
  'cached-findOutcome': 'An outcome never changes, and the cache stores no empty result.',
  'cached-readStatement': ['read-back', 'confirmed-data'],
  'cached-listAccounts': ['read-back', 'fresh-summaries'],
  'background-saveAccounts': ['interruptions', 'confirmed-data'],
  'background-credit': ['interruptions', 'credit-deadline'],
  'queued-credit': ['interruptions', 'money-conserved'],
}
