import { burst, type Chance, constant, crash, type Knobs, type Load, lab, scenario } from 'orrery'

const replicas = (knobs: Knobs): number => knobs.instances

const dayShift = ['ann', 'bob']
const nightShift = ['eve', 'ian', 'joy', 'kim', 'leo']

/** Returns the items in the same cyclic order, starting at a random one. */
function rotate(items: string[], chance: Chance): string[] {
  const start = chance.integer(0, items.length - 1)
  return [...items.slice(start), ...items.slice(0, start)]
}

const purchases = (count: number, startMs: number): Load =>
  burst({
    from: 'buyers',
    to: 'tickets',
    method: 'POST /tickets',
    size: count,
    count,
    startMs,
    http: (_n, chance) => ({ json: { id: chance.id('t'), show: 'opera' } }),
  })

/** Sends a transfer from Ann to Bob every 50 ms. */
const transfers = (count: number, amount: (n: number, chance: Chance) => number): Load =>
  constant({
    from: 'customers',
    to: 'bank',
    method: 'POST /transfers',
    rate: 20,
    count,
    startMs: 100,
    http: (n, chance) => ({
      json: {
        id: chance.id('tr'),
        from: 'ann',
        to: 'bob',
        amount: amount(n, chance),
      },
    }),
  })

/** Sends concurrent transfers in which each account pays the next, and the last pays the first. */
const transferCycle = (accounts: string[], startMs: number): Load =>
  burst({
    from: 'customers',
    to: 'bank',
    method: 'POST /transfers',
    size: accounts.length,
    count: accounts.length,
    startMs,
    http: (n, chance) => ({
      json: {
        id: chance.id('tr'),
        from: accounts[(n - 1) % accounts.length],
        to: accounts[n % accounts.length],
        amount: chance.integer(5, 30),
      },
    }),
  })

const leaveRequests = (shift: string, names: string[], startMs: number): Load =>
  burst({
    from: 'doctors',
    to: 'rota',
    method: 'POST /leaves',
    size: names.length,
    count: names.length,
    startMs,
    http: (n) => ({ json: { name: names[(n - 1) % names.length], shift } }),
  })

export default lab({
  services: {
    tickets: { database: 'main', replicas, restartAfterMs: 300 },
    pricing: { restartAfterMs: 300 },
    bank: { database: 'main', replicas, restartAfterMs: 300 },
    rota: { database: 'main', replicas, restartAfterMs: 300 },
  },
  env: { PORT: '3000', DATABASE_URL: 'postgres://localhost', PRICING_URL: 'http://pricing:3000' },
  links: [{ from: '*', to: '*', latencyMs: [0.1, 0.3] }],
  knobs: {
    buyers: { about: 'Concurrent buyers', unit: 'buyers', min: 1, max: 30, default: 10 },
    checkMs: { about: 'Duration of a price quote', unit: 'ms', min: 0, max: 50, default: 10 },
    instances: {
      about: 'Instances of each service that uses the database',
      unit: 'instances',
      min: 1,
      max: 2,
      step: 1,
      default: 1,
    },
  },
  scenarios: {
    'last-seats': scenario({
      title: 'Concurrent buyers for five seats',
      about:
        'Ten buyers request a ticket at the same time, and each purchase runs in a transaction. Compare the tickets sold with the seats left.',
      endMs: 1_000,
      load: ({ buyers }) => [purchases(buyers, 100)],
      variant: 'naive',
    }),
    'late-buyers': scenario({
      title: 'Buyers after the last sale',
      about:
        'Two more buyers arrive 500 ms after the first group. Compare the response times of the two groups.',
      endMs: 1_500,
      load: ({ buyers }) => [purchases(buyers, 100), purchases(2, 600)],
    }),
    'bank-dies': scenario({
      title: 'Crash between debit and credit',
      about:
        'The bank service crashes between the debit and the credit of a transfer and restarts 300 ms later. Add up the balances, which start at a total of 300.',
      endMs: 1_500,
      load: [transfers(10, (_n, chance) => chance.integer(5, 10))],
      // This statement is a credit with or without a transaction.
      faults: [crash('bank').before('query', 11)],
      variant: 'two-steps',
    }),
    overdraft: scenario({
      title: 'Insufficient funds',
      about:
        'Ann has a balance of 100 and sends 50, 100, and 50 to Bob. Watch the second transfer and her balance.',
      endMs: 1_000,
      load: [transfers(3, (n) => (n === 2 ? 100 : 50))],
      variant: 'no-constraint',
    }),
    'crash-after-confirmation': scenario({
      title: 'Crash of the bank and its database',
      about:
        'The bank service and the database both crash after five transfers have been confirmed. Count the rows in the transfers table after the restart.',
      endMs: 1_500,
      load: [transfers(6, (_n, chance) => chance.integer(5, 15))],
      faults: [crash('bank').at(390), crash('database/main').at(390, { restartAfterMs: 100 })],
      variant: 'buffered',
    }),
    crossing: scenario({
      title: 'Transfers in opposite directions',
      about:
        'Ann pays Bob while Bob pays Ann. Later, three accounts pay each other in a cycle. Watch the latency and the errors.',
      endMs: 3_000,
      load: (_knobs, chance) => [
        transferCycle(['ann', 'bob'], 100),
        transferCycle(rotate(['eve', 'bob', 'ann'], chance), 1_300),
      ],
      variant: 'any-order',
    }),
    'same-payee': scenario({
      title: 'Two transfers to one account',
      about: 'Bob and Eve pay Ann at the same time. Add up the balances, which start at 300.',
      endMs: 500,
      load: [
        burst({
          from: 'customers',
          to: 'bank',
          method: 'POST /transfers',
          size: 2,
          count: 2,
          startMs: 100,
          http: (n, chance) => ({
            json: {
              id: chance.id('tr'),
              from: n === 1 ? 'bob' : 'eve',
              to: 'ann',
              amount: chance.integer(5, 30),
            },
          }),
        }),
      ],
    }),
    'on-call': scenario({
      title: 'Two doctors leave at the same time',
      about:
        'A doctor may leave if a colleague on the same shift stays on call. Both doctors of the day shift request to leave at the same time. Check who remains on call.',
      endMs: 1_000,
      load: [leaveRequests('day', dayShift, 100)],
      variant: 'snapshot',
    }),
    'two-shifts': scenario({
      title: 'Leave requests from two shifts',
      about:
        'All five doctors of the night shift request to leave at the same time, and the two doctors of the day shift do so one after the other. The first of those two then repeats the request. Watch the retries.',
      endMs: 2_000,
      load: (_knobs, chance) => {
        const night = rotate(nightShift, chance)
        const day = rotate(dayShift, chance)
        return [
          leaveRequests('night', night, 100),
          ...day.map((name, n) => leaveRequests('day', [name], 300 + 200 * n)),
          leaveRequests('day', day.slice(0, 1), 700),
        ]
      },
      variant: 'snapshot',
    }),
  },
  charts: [{ title: 'Purchase attempts', unit: '1/s', series: ['tickets.attempts'] }],
})
