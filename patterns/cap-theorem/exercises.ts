import {
  always,
  crash,
  delay,
  exercise,
  partition,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  analyzeOutages,
  findLinearizabilityViolation,
  findOversoldLamps,
  findStaleCounts,
  findStaleStockReads,
  formatResult,
  getEvent,
} from './checks.ts'
import { isOk, listOrders, listRequests } from './lab.ts'

const restart = { restartAfterMs: 250 }

/** Interrupts each node in turn, before and after the scenario's partition. */
const createFaultTrials = (knobs: Record<string, number>): Trial[] =>
  [
    {
      knobs: { ...knobs, patienceMs: 300, cutMs: 500 },
      faults: [pause('shop#1').from(190).until(330), pause('shop#2').from(1_230).until(1_370)],
    },
    {
      knobs: { ...knobs, patienceMs: 30, cutMs: 200 },
      faults: [
        pause('shop#1').from(180).until(380),
        partition('shop#1', 'shop#2').from(950).until(1_250),
      ],
    },
    {
      knobs: { ...knobs, cutMs: 200 },
      faults: [crash('shop#1').at(440, restart), crash('shop#2').at(1_040, restart)],
    },
    {
      knobs: { ...knobs, cutMs: 200 },
      faults: [crash('shop#2').at(440, restart), crash('shop#1').at(940, restart)],
    },
    {
      knobs: { ...knobs, cutMs: 100 },
      faults: [
        crash('database/shop#1').at(190, restart),
        crash('database/shop#2').at(850, restart),
      ],
    },
  ].map((trial) => ({ ...trial, seeds: 1 }))

/** The west node responds shortly before the timeout, so the east node must keep waiting. */
const createSlowPeerTrial = (knobs: Record<string, number>): Trial => ({
  knobs: { ...knobs, patienceMs: 400, cutMs: 100 },
  faults: [pause('shop#1').from(795).until(1_135)],
  seeds: 2,
})

/** Delays every second message in one direction, so that replication can overtake a read. */
const createReorderingTrial = (from: string, to: string): Trial => ({
  scenario: 'whole',
  knobs: { patienceMs: 500 },
  faults: Array.from({ length: 30 }, (_, index) => delay(from, to, 2 * (index + 1), 120)),
  seeds: 3,
})

const stockTrials: Trial[] = [
  createSlowPeerTrial({ stock: 3 }),
  // The west node sells a delayed order from the east and rejects the next one. The link fails
  // again before that sale has been replicated, and the first buyer retries.
  {
    knobs: { stock: 4, demand: 'east', cutMs: 200, patienceMs: 300 },
    faults: [
      pause('shop#2').from(795).until(850),
      partition('shop#1', 'shop#2').from(885).until(1_280),
    ],
    seeds: 2,
  },
  // The west node responds with errors while the east node depends on it.
  {
    knobs: { stock: 3, cutMs: 100 },
    faults: [crash('database/shop#1').at(690, { restartAfterMs: 400 })],
    seeds: 2,
  },
  { knobs: { stock: 25, cutMs: 2_000 }, seeds: 1 },
  { knobs: { stock: 9, demand: 'east' }, seeds: 1 },
  { knobs: { stock: 6, demand: 'west' }, seeds: 1 },
  { scenario: 'whole', knobs: { stock: 9, demand: 'east' }, seeds: 2 },
  { scenario: 'whole', knobs: { stock: 11, demand: 'west' }, seeds: 2 },
  ...createFaultTrials({ stock: 13 }),
]

/** Finds the purchases that failed although their node's share cannot have been sold out. */
function findFailuresWithinShare(run: Run): Witness[] {
  const { isNodeDown } = analyzeOutages(run)
  const share = Math.floor(run.knobs.stock / 2)
  const orders = listOrders(run)
  return listRequests(run, 'buy').flatMap((buy) => {
    if (isOk(buy) || isNodeDown(buy)) return []
    const earlier = orders.filter(
      ({ id, request }) => id !== buy.payload.orderId && request.event < getEvent(buy),
    )
    const local = earlier.filter(({ request }) => request.to === buy.to).length
    // The other node's buyers can use this share after their own is sold out.
    const used = local + Math.max(0, earlier.length - local - share)
    if (used >= share) return []
    const because =
      `A purchase on ${buy.to} failed after at most ${used} of the ${share} lamps in its share ` +
      'were sold; expected {"sold":true}.'
    return { event: getEvent(buy), because, subject: buy.to }
  })
}

/** Finds the orders that the peer sold although the buyer's node had lamps in its share. */
function findEarlyForwards(run: Run): Witness[] {
  const share = Math.floor(run.knobs.stock / 2)
  const orders = listOrders(run)
  const listSoldBy = (seller: string) => {
    const rows = run.table<{ id: string; node: string }>(seller, 'sales')
    return orders.filter((order) => rows.some(({ id, node }) => id === order.id && node === seller))
  }
  return ['shop#1', 'shop#2'].flatMap((node, index, nodes) => {
    const own = listSoldBy(node)
    return listSoldBy(nodes[1 - index]!).flatMap((order) => {
      if (order.request.to !== node || own.includes(order)) return []
      const endEvent = order.response?.endEvent ?? Infinity
      const used = own.filter(({ request }) => request.event < endEvent).length
      if (used >= share) return []
      const because =
        `A purchase on ${node} used the other share when that node had sold at most ${used} ` +
        `lamps; expected it to sell at least ${share} lamps first.`
      return { event: getEvent(order.response ?? order.request), because, subject: node }
    })
  })
}

function findIncorrectStaleFlags(run: Run): Witness[] {
  const { canReachPeer } = analyzeOutages(run)
  const reads = listRequests(run, 'likes').filter(isOk)
  const mislabeled = reads.flatMap((read) => {
    const stale = read.result?.stale
    if (stale === false || (stale === true && !canReachPeer(read))) return []
    const expected = canReachPeer(read)
      ? '`stale: false`, because the other node could respond in time'
      : '`stale` to be true or false'
    const because = `${read.to} returned ${formatResult(read)}; expected ${expected}.`
    return {
      event: read.endEvent,
      because,
      requirement: 'stale-only-if-unreachable',
      subject: read.to,
    }
  })
  return [...mislabeled, ...findStaleCounts(run, ({ result }) => result?.stale === false)]
}

/** Finds the stale counts that lack a like that the node had stored before the request. */
function findCountsBelowReplica(run: Run): Witness[] {
  const writes = [...listRequests(run, 'like'), ...run.calls('shop', 'replicate')].filter(isOk)
  return listRequests(run, 'likes').flatMap((read) => {
    if (!isOk(read) || read.result?.stale !== true) return []
    const stored = new Set(
      writes
        .filter(({ to, endEvent }) => to === read.to && endEvent < read.event)
        .flatMap(({ method, payload }) => (method === 'like' ? [payload.likeId] : payload.likes)),
    )
    if (read.result.count >= stored.size) return []
    const because =
      `${read.to} returned ${formatResult(read)}; expected at least the ${stored.size} likes ` +
      'in its local replica.'
    return {
      event: read.endEvent,
      because,
      requirement: 'stale-only-if-unreachable',
      subject: read.to,
    }
  })
}

const stockConstraints = [
  '`buy` takes `{ orderId }` and returns `{ sold }`, and `stock` returns `{ left }`.',
  {
    text: 'A running node responds or fails within `patienceMs` plus 30 ms.',
    checks: ['bounded-wait'],
  },
  'The stock and the demand in each data center vary, and either node can crash or pause.',
]
const noLikes = 'This scenario has no likes.'
const skipLikes = { scenarios: { likes: 'The `whole` scenario already tests the likes.' } }

export default [
  exercise({
    id: 'current-stock',
    level: 'warm-up',
    title: 'Stop showing lamps that are sold',
    task: 'Purchases are consistent, but during a partition the east node still reports lamps that the west has sold. Change the `stock` handler to make reads consistent too.',
    checklist: [
      {
        text: 'A stock read reflects every confirmed sale, or it fails.',
        checks: ['current-stock', 'no-stale-stock', 'linearizable'],
      },
      { text: 'The leader still serves its own reads.', checks: ['leader-available'] },
    ],
    hint: 'Only the leader knows every sale. The east node must not use its replica, even if the leader does not respond.',
    success:
      'Stock reads are now CP: during a partition, the east node returns an error instead of an old number.',
    question: 'Would a real shop make this choice for the number on a product page?',
    answer:
      'Often it would not. A stale number on a page costs little, because the purchase checks the stock again at the leader. The shop can keep that read available and require consistency only for the purchase.',
    scenario: 'lamps',
    editable: ['shop.ts'],
    check: always('A stock read reflects every confirmed sale', findStaleStockReads, {
      id: 'current-stock',
    }),
  }),

  exercise({
    id: 'one-decides',
    alias: 'forward-to-leader',
    level: 'rebuild',
    section: 'a-timeout-is-not-a-rejection',
    title: 'Keep the stock consistent',
    task: 'Both nodes sell from their own replicas, so the shop oversells during a partition. Change `shop.ts` so that the shop behaves like a single copy of the stock.',
    checklist: [
      {
        text: 'Purchases and stock reads are linearizable. In particular, `sold` is false only if no lamp is left.',
      },
      {
        text: 'The west node, `shop#1`, serves all of its requests while it is running.',
        checks: ['leader-available'],
      },
      {
        text: "The east node fails a request, by throwing an error, only if the west node does not respond successfully within `knob('patienceMs')`.",
        checks: ['no-errors-while-connected', 'failed-requests'],
      },
    ],
    constraints: [
      {
        text: 'Each sold order is stored once in `sales` under its `orderId`, even if the buyer retries. `sell` already does this. A retry of a sold order never returns `sold: false`.',
        checks: ['sales-stored'],
      },
      ...stockConstraints,
    ],
    success:
      'The stock is now CP, with a fixed leader. Only the side of a partition that has the leader can sell.',
    question: 'Why can the east node not take over when the west node stops responding?',
    hint: "`call('shop#1', method, payload, { timeoutMs })` sends a request to the west node. Consider what the east node knows about the stock after that call fails.",
    answer:
      'The east node cannot distinguish a crash from a partition. If the west node is still selling, a takeover lets both nodes sell the same lamps. Even after a real crash, the east replica can lack the latest sales, because replication is asynchronous. A safe automatic failover needs at least three nodes, a leader that a majority elects, and writes that reach a majority before they are confirmed.',
    scenario: 'lamps',
    variant: 'naive',
    editable: ['shop.ts'],
    suspends: ['stale-without-partition'],
    check: always(
      'The shop behaves like a single copy of the stock',
      findLinearizabilityViolation,
      {
        role: 'invariant',
      },
    ),
    trials: stockTrials,
    skip: skipLikes,
  }),

  exercise({
    id: 'both-sell',
    alias: 'split-the-stock',
    level: 'extension',
    section: 'a-timeout-is-not-a-rejection',
    title: 'Sell in both data centers',
    task: 'The east node sells nothing during a partition. Reserve a share of the stock for each node, so that both can sell without overselling.',
    checklist: [
      {
        text: "Each share is at least half of `knob('stock')`, rounded down. A running node confirms purchases until its share is sold, even if the other node is unreachable. It uses the other share only after that.",
      },
      {
        text: 'Purchases and stock reads remain linearizable. In particular, `sold` is false only if both shares are sold.',
        checks: ['linearizable', 'no-more-sold', 'no-stale-stock'],
      },
      {
        text: 'A retry of a sold order at the same node never returns `sold: false`, and the order is stored once in `sales` under its `orderId`.',
        checks: ['sales-stored'],
      },
    ],
    constraints: [
      'The `node` column of `sales` identifies the node that sold the lamp.',
      {
        text: "A request fails, by throwing an error, only if the other node does not respond successfully within `knob('patienceMs')`.",
        checks: ['no-errors-while-connected', 'failed-requests'],
      },
      ...stockConstraints,
    ],
    success:
      'This is escrow: the nodes divide the stock in advance, so most purchases need no coordination.',
    question: 'Does this design contradict the CAP theorem?',
    hint: 'A node always knows how many lamps it has sold, because it can count its own rows in `sales`. Decide what it must do when its share is empty, and what a stock read needs.',
    answer:
      'No. This technique, called escrow, avoids coordination only while a node has lamps in its share. During a partition, a node with an empty share must still fail new purchases, unless its replica already contains every sale of both shares. Remembering a "sold out" response from the other node is not sufficient, because a request can be a retry of an order that the other node has sold but not yet replicated. Exact stock reads now need both nodes, so they fail in both data centers. Retries must also go to the same node, because a node cannot detect that the other node has sold an order until that sale is replicated. Each node must also keep the lock in `sell`. Two overlapping transactions without the lock could both sell the last lamp of a share.',
    scenario: 'lamps',
    knobs: { stock: 15 },
    editable: ['shop.ts', 'lib/stock.ts'],
    suspends: ['leader-available', 'purchase-fails', 'stale-without-partition'],
    check: always(
      'Each node sells its own share first, and the shop does not oversell',
      (run) => [
        ...findOversoldLamps(run),
        ...findFailuresWithinShare(run),
        ...findEarlyForwards(run),
      ],
      { role: 'invariant' },
    ),
    targets: [
      {
        title: 'Failed purchases',
        atMost: 0,
        measure: (run) => listRequests(run, 'buy').filter((buy) => !isOk(buy)).length,
      },
      { title: 'Oversold lamps', atMost: 0, measure: (run) => findOversoldLamps(run).length },
    ],
    trials: [
      // One node sells many more lamps than the other, and its share covers all of them.
      { scenario: 'whole', knobs: { stock: 19, demand: 'east' }, seeds: 1 },
      { scenario: 'whole', knobs: { stock: 18, demand: 'west' }, seeds: 1 },
      // A buyer retries after both shares are sold, but before the sale has been replicated.
      {
        knobs: { stock: 8 },
        faults: [partition('shop#1', 'shop#2').from(1_600).until(1_950)],
        seeds: 2,
      },
      ...stockTrials,
    ],
    skip: skipLikes,
  }),

  exercise({
    id: 'a-number',
    alias: 'label-stale-counts',
    level: 'extension',
    section: 'choose-availability-for-likes',
    title: 'Keep likes available and label stale counts',
    task: 'The leader handles all likes, so visitors in the east get errors during a partition. Change `lib/likes.ts` so that both nodes always respond and `likes` returns `{ count, stale }`.',
    checklist: [
      {
        text: "A running node serves every `like` and `likes` request within `knob('patienceMs')` plus 30 ms.",
        checks: ['likes-available', 'bounded-wait'],
      },
      {
        text: 'If `stale` is false, `count` includes every like that either node confirmed before the request, even if messages are delayed or arrive out of order.',
      },
      {
        id: 'stale-only-if-unreachable',
        text: '`stale` is true only if the other node does not respond successfully within `patienceMs`. The count then includes every like in the local replica.',
      },
    ],
    constraints: [
      {
        text: 'Each confirmed like is stored in `likes` under its `likeId`. `lib/replica.ts` replicates that table in the background.',
        checks: ['convergence'],
      },
      {
        text: 'A repeated `like` request succeeds, and no like is counted twice.',
        checks: ['valid-counts'],
      },
      'Each visitor always uses the same node, and either node can crash or pause.',
    ],
    success:
      'The count is now current while the nodes can communicate, and it is available and labeled while they cannot.',
    question: 'Which choices does this design make in terms of PACELC?',
    hint: 'Each replica can contain likes that the other has not received yet, so neither total is sufficient. The `node` column records which node accepted each like.',
    answer:
      'It is PA/EC. During a partition, it stays available and returns counts that may be stale. Otherwise, it returns current counts, and every read pays for a round trip to the other node. The reference solution of the lab is PA/EL for likes, because it always reads the local replica.',
    scenario: 'likes',
    variant: 'strict',
    editable: ['lib/likes.ts'],
    suspends: ['stale-without-partition'],
    check: always(
      'A count is current, or it is marked as stale and includes the local replica',
      (run) => [...findIncorrectStaleFlags(run), ...findCountsBelowReplica(run)],
      { role: 'invariant' },
    ),
    trials: [
      // Both nodes restart during the partition, so only their databases know the earlier likes.
      {
        faults: [crash('shop#1').at(700, restart), crash('shop#2').at(800, restart)],
        seeds: 1,
      },
      // The link fails just after a replication round, so a replica can be newer than any read.
      {
        knobs: { cutMs: 100 },
        faults: [partition('shop#1', 'shop#2').from(325).until(500)],
        seeds: 4,
      },
      createSlowPeerTrial({}),
      ...createFaultTrials({}),
      createReorderingTrial('shop#2', 'shop#1'),
      createReorderingTrial('shop#1', 'shop#2'),
    ],
    skip: { scenarios: { lamps: noLikes, 'last-lamp': noLikes } },
  }),
]
