import { burst, type Chance, constant, type Knobs, type Load, lab, scenario } from 'orrery'

const accounts = ['ann', 'bob', 'eve']

const transfers = (untilMs: number): Load =>
  constant({
    from: 'customers',
    to: 'bank',
    method: 'POST /transfers',
    rate: 8,
    startMs: 100,
    untilMs,
    http: (n, chance) => ({
      json: {
        id: chance.id('tr'),
        from: accounts[n % accounts.length],
        to: accounts[(n + 1) % accounts.length],
        amount: chance.integer(1, 9),
      },
    }),
  })

const staffRequest = (method: string, startMs: number, json: object): Load =>
  burst({ from: 'staff', to: 'bank', method, size: 1, count: 1, startMs, http: () => ({ json }) })

const createRun = (months: number, name: string, loadEndMs: number) => ({
  endMs: loadEndMs + 2_500,
  load: (_knobs: Knobs, chance: Chance) => [
    transfers(loadEndMs),
    staffRequest('POST /reports', 1_500, { months }),
    staffRequest('POST /admin/changes', chance.integer(2_200, 2_400), { name }),
  ],
})

export default lab({
  services: { bank: { database: true } },
  env: { PORT: '3000', DATABASE_URL: 'postgres://localhost' },
  links: [{ from: '*', to: '*', latencyMs: [0.1, 0.3] }],
  scenarios: {
    monday: scenario({
      title: 'Monday',
      about: 'Customers send eight transfers per second, and the staff does its usual work.',
      ...createRun(7, 'nickname', 6_500),
    }),
    friday: scenario({
      title: 'Friday',
      about: 'The bank has another day with the usual traffic.',
      ...createRun(12, 'branch', 7_700),
    }),
  },
})
