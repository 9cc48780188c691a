import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'Ticket sale',
  summary: 'Sell each seat exactly once, despite retries, crashes, and a rush on one show.',
  order: 2,
  questions: [
    {
      question: 'Can buyers choose their seats?',
      answer: 'No. Any free seat of the show is acceptable.',
    },
    {
      question: 'What happens if a buyer clicks twice?',
      answer:
        'Both requests have the same key, and they can arrive at the same time at different instances. From stage 2 on, up to 15% of buyers click twice, and 80% do so in the trial with simultaneous double clicks. A key can also be repeated much later, after its show has sold out.',
    },
    {
      question: 'Is the demand spread evenly?',
      answer:
        'There are 3 shows in the first two stages and 30 after that, and about a third of them sell out. In stage 4, 90% of the buyers want one show, and you are not told which one.',
    },
    {
      question: 'How large are the shows?',
      answer:
        'A show has at most about 600 seats. The setup requests open all shows before the first buyer arrives. They also open one additional show with 200 seats, which receives four purchases around each crash and each power cut.',
    },
    {
      question: 'What does the audit read?',
      answer:
        'It calls `ticket` for up to five confirmed orders and one unknown order, and `sales` for every show. It also opens one show again and sends a new order for it. From stage 2 on, it repeats those confirmed orders. Only the audit calls `sales`.',
    },
  ],
  remedies: {
    'seat-sold-once': 'acid-transactions',
    'one-seat-per-order': 'idempotency',
    'confirmed-tickets': 'acid-transactions',
    'sold-out': 'acid-transactions',
  },
  stages: [
    {
      title: 'It works',
      about: 'Sell the seats of three shows. Some buyers arrive at the same instant.',
      trials: ['basic', 'isolation'],
      budget: 60,
      hints: [
        'Two buyers read the number of sold seats at the same instant. What does each of them do next?',
        'The check for a free seat and its allocation must be one atomic step.',
        'In one transaction, run `update … set sold = sold + 1 where … and sold < capacity returning sold`, and insert the ticket with the returned number. If no row is returned, the show is sold out.',
      ],
      explanation:
        'One transaction increments the number of sold seats and inserts the ticket. The update locks the row of the show and checks the capacity again after any wait, so concurrent buyers cannot get the same seat.',
    },
    {
      title: 'Crashes, retries, and double clicks',
      about: 'Machines crash, clients retry, and some buyers click twice.',
      trials: ['crashes', 'double-clicks'],
      budget: 70,
      hints: [
        'A purchase commits, but its response is lost. What does the retry do?',
        "Store the order's key with the ticket, and return the same seat for the same key. Two requests with one key can overlap, so looking the key up first is not enough.",
        'Make the show and the order key a primary key, and return the existing ticket after a conflict. Add a second replica of `api`.',
      ],
      explanation:
        'The primary key on the show and the order key makes a purchase idempotent, even if two requests with one key overlap. A second instance covers a crash. One statement does all the work, which also shortens the time for which the row is locked.',
    },
    {
      title: 'Ten times the load',
      about:
        'Ticket sales open for thirty shows. One database cannot commit each purchase separately.',
      trials: ['peak'],
      budget: 220,
      hints: [
        'Compare the purchases per second with the commits that one database can make. Does any purchase involve two shows?',
        'Either spread the commits over several databases, or make fewer commits.',
        'Move the purchase into a service with three shards, and route by show with `blocks/shard-router.ts`.',
      ],
      explanation:
        'No purchase involves two shows, so the shows are sharded over three databases. Each shard runs the code of stage 2.',
    },
    {
      title: 'One popular show',
      about: 'The load is the same, but 90% of it is for one show.',
      trials: ['hot'],
      budget: 220,
      hints: [
        'Which shard receives the popular show, and would more shards help it?',
        'The commit is the expensive part of a purchase, and many purchases for that show are waiting at the same time.',
        'Collect the waiting orders with `blocks/batcher.ts`, and allocate their seats in one statement. Respond only after it has committed.',
      ],
      explanation:
        'Sharding by show cannot spread a hot key. Group commit can absorb it: all orders that wait at an instance share one statement and one commit. With group commit, a single database also passes, for $60.',
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 9,
      seconds: 8,
      setup: 3,
      ending: 'restart',
      p99Ms: 500,
      success: 0.995,
      remedy: 'degradation-point',
      workload: { rivals: 0.1 },
    },
    isolation: {
      title: 'Simultaneous buyers',
      rate: 5,
      seconds: 3,
      setup: 3,
      overlappingTransactions: true,
      ending: 'restart',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { rivals: 0.8 },
    },
    crashes: {
      title: 'Crashes',
      rate: 9,
      seconds: 8,
      setup: 3,
      faults: ['each-machine'],
      ending: 'power-cut',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
      workload: { rivals: 0.1, doubleClicks: 0.15 },
    },
    'double-clicks': {
      title: 'Simultaneous double clicks',
      rate: 5,
      seconds: 3,
      setup: 3,
      overlappingTransactions: true,
      ending: 'restart',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'idempotency',
      workload: { doubleClicks: 0.8 },
    },
    peak: {
      title: 'Peak load',
      rate: 90,
      seconds: 6,
      setup: 30,
      ending: 'power-cut',
      p99Ms: 500,
      success: 0.995,
      remedy: 'sharding',
      workload: { doubleClicks: 0.05 },
    },
    hot: {
      title: 'Hot show',
      rate: 90,
      seconds: 6,
      setup: 30,
      ending: 'power-cut',
      p99Ms: 500,
      success: 0.995,
      remedy: 'sharding',
      workload: { doubleClicks: 0.05, hotShare: 0.9 },
    },
  },
} satisfies ChallengeSpec
