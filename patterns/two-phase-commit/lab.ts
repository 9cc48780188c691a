import {
  type Chance,
  constant,
  crash,
  type Knobs,
  type Load,
  lab,
  partition,
  scenario,
} from 'orrery'

export const banks = ['bank#1', 'bank#2']
export const accounts = ['checking', 'savings']
export const openingBalance = 1_000

export const intervalMs = 350
const count = 6

/** In the `conflicts` scenario, a valid transfer starts at this time and is retried at 2,000 ms. */
export const retriedTransferMs = 1_500

// The load stops well before the run ends, so a change that is missing at the end is lost.
const endMs = (knobs: Knobs): number => Math.max(3_000, knobs.outageMs + 2_000)

/** A time at which the first calls of a transfer have committed but not yet returned. */
export const getMidTransferMs = (sentMs: number, latencyMs: number): number =>
  sentMs + 1.5 * latencyMs + 2

const drawFaultMs = (knobs: Knobs, chance: Chance): number =>
  getMidTransferMs(chance.integer(2, 3) * intervalMs, knobs.latencyMs)

/** Amounts are small enough that the whole load cannot empty an account. */
function drawTransfers(chance: Chance, length: number) {
  const firstId = 100 * chance.integer(1, 9)
  return Array.from({ length }, (_, index) => {
    const source = chance.integer(0, 1)
    return {
      id: `t-${firstId + index + 1}`,
      from: { bank: banks[source], account: chance.pick(accounts) },
      to: { bank: banks[1 - source], account: chance.pick(accounts) },
      amount: chance.integer(10, 60),
    }
  })
}

function send(transfers: object[], firstMs: number, everyMs: number, from = 'customers'): Load {
  return constant({
    from,
    to: 'coordinator',
    method: 'transfer',
    rate: 1_000 / everyMs,
    // A constant load sends its first request one interval after it starts.
    startMs: firstMs - everyMs,
    count: transfers.length,
    payload: (n) => transfers[n - 1],
  })
}

const createTransfers = (_knobs: Knobs, chance: Chance): Load[] => [
  send(drawTransfers(chance, count), intervalMs, intervalMs),
]

/** Withdrawals go directly to a bank and do not involve the coordinator. */
const createTransfersAndWithdrawals = (knobs: Knobs, chance: Chance): Load[] => [
  ...createTransfers(knobs, chance),
  constant({
    from: 'atm',
    to: 'bank#1',
    method: 'apply',
    rate: 1_000 / intervalMs,
    startMs: chance.integer(160, 220),
    count: 5,
    payload: (n, chance) => ({
      id: `w-${n}`,
      account: accounts[n % 2],
      amount: -chance.integer(5, 20),
    }),
  }),
]

/** The second of these two transfers starts at this time. */
const secondTransferMs = 700

function createTwoTransfers(): Load[] {
  const [from, to] = banks.map((bank) => ({ bank, account: 'checking' }))
  const transfers = [200, 300].map((amount, index) => ({ id: `t-${index + 1}`, from, to, amount }))
  return [send(transfers, secondTransferMs - intervalMs, intervalMs)]
}

function createConflicts(_knobs: Knobs, chance: Chance): Load[] {
  const transfers = drawTransfers(chance, 5)
  const [contested, overdraft, misdirected, retried, competing] = transfers
  // These two transfers have the same direction, so each bank rejects one of them.
  overdraft!.amount = chance.integer(2_000, 9_000)
  Object.assign(misdirected!, {
    from: overdraft!.from,
    to: { ...overdraft!.to, account: 'closed' },
  })
  Object.assign(competing!, {
    from: contested!.from,
    to: { ...competing!.to, bank: contested!.to.bank },
  })
  const firstMs = retriedTransferMs - 3 * intervalMs
  return [
    send(transfers.slice(0, 4), firstMs, intervalMs),
    send([competing!], firstMs + chance.integer(6, 12), intervalMs, 'competitors'),
    send([retried!, competing!], 2_000, 150, 'retries'),
  ]
}

export default lab({
  services: {
    coordinator: { database: true, restartAfterMs: 300 },
    bank: { replicas: 2, database: { each: 'instance' }, restartAfterMs: 300 },
  },
  links: ({ latencyMs }) => [
    { from: 'coordinator', to: 'bank', latencyMs: [0.9 * latencyMs, 1.1 * latencyMs] },
  ],
  knobs: {
    outageMs: {
      about: 'Duration of the crash or partition',
      unit: 'ms',
      min: 500,
      max: 10_000,
      step: 100,
      default: 1_000,
    },
    latencyMs: {
      about: 'One-way latency between the coordinator and a bank',
      unit: 'ms',
      min: 5,
      max: 40,
      default: 10,
    },
    timeoutMs: {
      about: 'Timeout of a call between services',
      unit: 'ms',
      min: 120,
      max: 400,
      step: 10,
      default: 150,
    },
  },
  scenarios: {
    'two-transfers': scenario({
      title: 'Two transfers',
      about:
        'The first transfer completes, and the coordinator crashes in the middle of the second. ' +
        'Watch the sum of the two balances.',
      endMs: ({ outageMs }) => outageMs + 2_000,
      load: createTwoTransfers,
      knobs: { latencyMs: 30, outageMs: 500 },
      faults: ({ latencyMs, outageMs }) => [
        crash('coordinator').at(getMidTransferMs(secondTransferMs, latencyMs), {
          restartAfterMs: outageMs,
        }),
      ],
      variant: 'naive',
    }),
    'coordinator-crash': scenario({
      title: 'Coordinator crash during a transfer',
      about:
        'The coordinator crashes in the middle of a transfer, while an ATM keeps withdrawing ' +
        'from bank#1. Compare the transactions tables of the two banks.',
      endMs,
      load: createTransfersAndWithdrawals,
      faults: (knobs, chance) => [
        crash('coordinator').at(drawFaultMs(knobs, chance), { restartAfterMs: knobs.outageMs }),
      ],
      variant: 'naive',
      crashPoints: true,
    }),
    'crash-after-decision': scenario({
      title: 'Coordinator crash after the decision',
      about:
        'The coordinator records a commit, sends it to one bank, and crashes. Watch how the ' +
        'other bank learns the decision after the restart.',
      // An additional fault can postpone this crash until the last transfer.
      endMs: ({ outageMs }) => outageMs + 3_000,
      load: createTransfers,
      faults: (knobs, chance) => [
        crash('coordinator').before('call:finish', 2 * chance.integer(2, 3), {
          restartAfterMs: knobs.outageMs,
        }),
      ],
    }),
    'partition-after-vote': scenario({
      title: 'Network partition after a vote',
      about:
        'A partition separates bank#2 from the coordinator just after the bank votes yes, so ' +
        'only bank#1 receives the decision. Watch what bank#2 does with its prepared change.',
      endMs,
      load: createTransfers,
      faults: (knobs, chance) => {
        const fromMs = drawFaultMs(knobs, chance)
        const untilMs = fromMs + knobs.outageMs
        return [partition('coordinator', 'bank#2').from(fromMs).until(untilMs)]
      },
      variant: 'unilateral-abort',
    }),
    'bank-crash': scenario({
      title: 'Bank crash after a vote',
      about:
        'The second bank crashes just after it votes yes. Watch its prepared change after the ' +
        'restart, and the transfers that arrive while it is down.',
      endMs,
      load: createTransfers,
      faults: (knobs, chance) => [
        crash('bank#2').at(drawFaultMs(knobs, chance), { restartAfterMs: knobs.outageMs }),
      ],
    }),
    conflicts: scenario({
      title: 'Conflicts, rejections, and retries',
      about:
        'Two transfers compete for an account, one exceeds the balance, and one names a ' +
        'closed account. Clients then repeat some requests. No component fails.',
      endMs,
      load: createConflicts,
    }),
  },
  charts: [
    { title: 'Lock time', unit: 'ms', series: ['bank.lockTime'] },
    { title: 'In-doubt transactions', unit: 'transactions', series: ['bank.inDoubt'] },
  ],
})
