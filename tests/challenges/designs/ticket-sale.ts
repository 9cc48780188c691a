import type { ChallengeCases } from '../design-cases.ts'
import type { ArrowVerdicts } from '../one-arrow.ts'

const buy = "handle('buy', buy)"
const update = "'update shows set sold = sold + 1 where id = $1 and sold < seats returning sold',"
const readThenWrite = [
  ['api.ts', update, "'select sold + 1 as sold from shows where id = $1 and sold < seats',"],
  [
    'api.ts',
    "await tx.query('insert",
    "await tx.query('update shows set sold = $2 where id = $1', [show, rows[0].sold])\nawait tx.query('insert",
  ],
] as const

const rush = { base: 4, stage: 4, trial: 'hot' }
const holds = 'lib/holds.ts'
const room = 'lib/waiting-room.ts'

export const cases: ChallengeCases = {
  nextStageFailures: ['one-seat-per-order', 'latency', 'availability'],
  designs: [
    { name: 'holds-in-cache', base: 4, stage: 4, variable: 'holder' },
    { name: 'one-database-batched', base: 4, stage: 3 },
    { name: 'one-database-batched', ...rush, fails: 'latency' },
    {
      name: 'admits-newest-first',
      ...rush,
      fails: 'fair-admission',
      edits: [[room, 'score: Date.now()', 'score: -Date.now()']],
    },
    {
      name: 'holds-without-admission',
      ...rush,
      fails: 'fair-admission',
      edits: [['api.ts', "status !== 'admitted'", "status === 'waiting'"]],
    },
    {
      name: 'holds-expire-early',
      ...rush,
      fails: 'exclusive-holds',
      edits: [[holds, "interval '2 s'", "interval '1.5 s'"]],
    },
    {
      name: 'holds-sold-seats',
      ...rush,
      fails: 'exclusive-holds',
      edits: [[holds, 'not holds.is_sold and ', '']],
    },
    {
      name: 'confirms-any-hold',
      ...rush,
      fails: 'exclusive-holds',
      edits: [[holds, 'and key = $3 and', "and $3 <> '' and"]],
    },
    {
      name: 'reads-before-holding',
      ...rush,
      fails: 'exclusive-holds',
      trial: 'rival-holds',
      edits: [
        ['sales.ts', 'import { handle }', 'import { db, handle }'],
        [
          'sales.ts',
          "handle('hold', hold)",
          `handle('hold', ({ key, show, seat }) => db.transaction(async (tx) => {
            const { rowCount } = await tx.query(
              'select from holds where seat = $1 and (is_sold or expires_at > now())', [seat])
            if (rowCount > 0) return { held: false }
            await tx.query(
              "insert into holds values ($1, $2, $3, now() + interval '2 s') " +
              'on conflict (show, seat) do update set key = $3, expires_at = excluded.expires_at',
              [show, seat, key])
            return { held: true }
          }))`,
        ],
      ],
    },
    {
      name: 'memory-only',
      base: 1,
      stage: 1,
      fails: 'confirmed-tickets',
      files: {
        'api.ts': `import { handle } from 'orrery'
          const shows = new Map()
          const seatOf = ({ key, show }) => shows.get(show)?.keys.indexOf(key) + 1 || null
          handle('open', ({ show, seats }) => (shows.has(show) || shows.set(show, { seats, keys: [] }), {}))
          handle('buy', (order) => {
            const { seats, keys } = shows.get(order.show)
            if (seatOf(order) === null && keys.length < seats) keys.push(order.key)
            return { seat: seatOf(order) }
          })
          handle('ticket', (order) => ({ seat: seatOf(order) }))
          handle('sales', ({ show }) => shows.get(show)?.keys.map((key, i) => ({ key, seat: i + 1 })) ?? [])`,
      },
    },
    {
      name: 'confirms-before-commit',
      base: 2,
      stage: 2,
      fails: 'confirmed-tickets',
      edits: [
        ['api.ts', 'import { handle }', 'import { db, handle }'],
        [
          'api.ts',
          buy,
          `handle('buy', async ({ key, show }) => {
            const { rows } = await db.query(
              'update shows set sold = sold + 1 where id = $1 and sold < seats returning sold', [show])
            const seat = rows[0]?.sold ?? null
            const store = () => db.query('insert into tickets values ($1, $2, $3)', [show, key, seat])
            if (seat !== null) setTimeout(() => store().catch(() => {}), 100)
            return { seat }
          })`,
        ],
      ],
    },
    {
      name: 'drops-requests',
      base: 2,
      stage: 3,
      fails: 'availability',
      edits: [
        [
          'api.ts',
          buy,
          `let inFlight = 0
          handle('buy', async (order) => {
            if (inFlight >= 2) throw new Error('Overloaded.')
            inFlight++
            return buy(order).finally(() => inFlight--)
          })`,
        ],
      ],
    },
    {
      name: 'sold-out-on-error',
      base: 2,
      stage: 2,
      fails: 'sold-out',
      edits: [
        ['api.ts', buy, "handle('buy', (order) => buy(order).catch(() => ({ seat: null })))"],
      ],
    },
    {
      name: 'ticket-never-found',
      base: 2,
      stage: 2,
      fails: 'confirmed-tickets',
      edits: [['lib/shows.ts', 'rows[0]?.seat ?? null', 'null']],
    },
    {
      name: 'ticket-from-memory',
      base: 1,
      stage: 1,
      fails: 'confirmed-tickets',
      edits: [
        ['api.ts', "handle('open'", "const seatsByKey = new Map()\nhandle('open'"],
        [
          'api.ts',
          "await tx.query('insert",
          "seatsByKey.set(key, rows[0].sold)\nawait tx.query('insert",
        ],
        ['api.ts', 'rows[0]?.seat ?? null', 'seatsByKey.get(key) ?? null'],
      ],
    },
    {
      name: 'reopening-resets-the-show',
      base: 1,
      stage: 1,
      fails: 'seat-sold-once',
      edits: [['api.ts', 'on conflict do nothing', 'on conflict (id) do update set sold = 0']],
    },
    {
      name: 'checks-capacity-before-key',
      base: 2,
      stage: 2,
      fails: 'one-seat-per-order',
      edits: [
        ['api.ts', 'import { handle }', 'import { db, handle }'],
        [
          'api.ts',
          buy,
          `handle('buy', async (order) => {
            const sql = 'select from shows where id = $1 and sold < seats'
            return (await db.query(sql, [order.show])).rowCount > 0 ? buy(order) : { seat: null }
          })`,
        ],
      ],
    },
    {
      name: 'no-unique-key',
      base: 2,
      stage: 2,
      fails: 'one-seat-per-order',
      trial: 'double-clicks',
      edits: [['lib/shows.ts', ', primary key (show, key)', '']],
    },
    {
      name: 'oversells',
      base: 1,
      stage: 1,
      fails: 'seat-sold-once',
      edits: [['api.ts', ' and sold < seats', '']],
    },
    {
      name: 'keeps-last-seat',
      base: 1,
      stage: 1,
      fails: 'sold-out',
      edits: [['api.ts', 'sold < seats', 'sold + 1 < seats']],
    },
    {
      name: 'no-transaction',
      base: 1,
      stage: 1,
      fails: 'seat-sold-once',
      trial: 'basic',
      edits: [...readThenWrite, ['api.ts', 'db.transaction(', '((body) => body(db))(']],
    },
    {
      name: 'lost-update',
      base: 1,
      stage: 1,
      fails: 'seat-sold-once',
      trial: 'isolation',
      edits: readThenWrite,
    },
    {
      name: 'seat-from-count',
      base: 1,
      stage: 1,
      fails: 'seat-sold-once',
      trial: 'isolation',
      edits: [
        [
          'api.ts',
          "handle('buy',",
          `handle('buy', async ({ key, show }) => {
            const { rows } = await db.query(
              \`insert into tickets select $1, $2, count(*) + 1 from tickets where show = $1
               having count(*) < (select seats from shows where id = $1) returning seat\`,
              [show, key],
            )
            return { seat: rows[0]?.seat ?? null }
          })
          handle('unused',`,
        ],
      ],
    },
    {
      name: 'malformed-responses',
      base: 2,
      stage: 1,
      fails: 'seat-sold-once',
      edits: [['api.ts', buy, "handle('buy', async (order) => (await buy(order)).seat)"]],
    },
  ],
}

export const arrows: ArrowVerdicts = {
  'cached-findTicket': 'A ticket never changes, and the cache stores no empty result.',
  'cached-listTickets': ['read-back', 'confirmed-tickets'],
  'cached-findBuyer': ['hot', 'admission-rate'],
  'background-saveShows': ['interruptions', 'sold-out'],
  'background-addBuyers':
    'A crash may lose a place in the waiting room, and the buyer then joins again.',
}
