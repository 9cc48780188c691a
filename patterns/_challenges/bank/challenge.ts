import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'Bank',
  summary: 'Move money between accounts without losing a cent, even during faults at peak load.',
  order: 3,
  confirmingMethods: ['transfer'],
  questions: [
    {
      question: 'How many accounts are there?',
      answer:
        'Each customer has a savings account, a card, and a loan. The first two stages start with 4 customers, and the last two start with 30. The setup opens 30 accounts per second. During a trial, each race adds a new customer with one savings account.',
    },
    {
      question: 'What does a user action consist of?',
      answer:
        "Most actions are one transfer. About 30% of these pay the customer's own card or loan, and the rest go to another customer, sometimes from a card or a loan. About 4% exceed the balance. In the first two stages, 25% of the transfers are followed by `status`, 25% by the sender's `statement`, and 25% by the recipient's `statement` 5 s later. In the last two stages, each of these shares is 4%. Summaries arrive separately, for random customers.",
    },
    {
      question: 'Do transfers compete for the same money?',
      answer:
        'Yes. In a race, a new customer opens an account, sends two simultaneous transfers that it cannot both cover, spends the exact remainder, and repeats `open`. From stage 2 on, the customer then receives money and repeats the declined transfer. Races are 15% of the actions in the first two stages and 2% in the last two. In the trial with overlapping transactions, they are 60%, and customers also pay each other at the same instant.',
    },
    {
      question: 'Are transfers repeated?',
      answer:
        'Yes, from stage 2 on. In stage 2, 15% of the transfers are sent twice, and in later stages 5% are. The second request arrives either at the same time, possibly at another instance, or after the first response.',
    },
    {
      question: 'Is the traffic spread evenly?',
      answer:
        "Yes, until stage 4. There, 70% of the transfers go to one merchant's savings account, and you are not told which one. Its statement grows to about 300 entries.",
    },
    {
      question: 'What does the audit read?',
      answer:
        'It reads the statement of every account, the status of every unanswered transfer and of the last 20 answered ones, 10 summaries, and one unknown account, key, and customer. It sends four requests at a time. From stage 2 on, it first repeats three answered transfers.',
    },
  ],
  remedies: {
    'one-outcome': 'idempotency',
    'posted-once': 'idempotency',
    'confirmed-data': 'acid-transactions',
    'credit-deadline': 'transactional-outbox',
    'money-conserved': 'transactional-outbox',
    'no-overdraft': 'acid-transactions',
    'true-declines': 'acid-transactions',
    'statement-adds-up': 'acid-transactions',
    'fresh-summaries': 'cqrs-with-materialized-view',
  },
  stages: [
    {
      title: 'It works',
      about: 'Four customers transfer money. Some transfers compete for the same savings.',
      trials: ['basic', 'isolation'],
      budget: 60,
      hints: [
        'Two transfers read the same savings balance at the same instant. What prevents both from spending it?',
        'Check the balance and post both entries in one transaction that locks the accounts. Consider two customers who pay each other.',
        "Lock both accounts with `select … order by id for update`, which avoids a deadlock. Read a statement's balance and entries with one query, so that they come from one snapshot.",
      ],
      explanation:
        'One transaction locks both accounts, checks the balance, records the outcome, and posts both entries. Locking the accounts in the order of their IDs prevents a deadlock when two customers pay each other. A statement is one query, so its balance and its entries come from the same snapshot.',
    },
    {
      title: 'Crashes and repeated requests',
      about: 'Machines crash, clients retry, and some transfers are sent twice.',
      trials: ['crashes'],
      budget: 70,
      hints: [
        'A transfer is declined, money arrives, and the client repeats the request. What must it receive?',
        'Store the outcome under the idempotency key, including a decline.',
        'Insert the outcome in the same transaction as the entries, and return the stored one after a conflict on the key. Add a second replica of `api`.',
      ],
      explanation:
        'The outcome is stored under the idempotency key, in the same transaction as the entries. A repeated request returns the stored outcome, which includes a decline. A second instance covers a crash.',
    },
    {
      title: 'Payday',
      about:
        'Thirty customers keep checking their balances. One database cannot run a transaction for each transfer and a query for each summary.',
      trials: ['peak'],
      budget: 220,
      hints: [
        'Estimate the database time for the summaries and for the transfers separately. How old may a summary be?',
        'Cache the summaries, and shard by customer so that a summary reads one shard. A transfer between shards has 5 s to deliver its credit.',
        "Debit the sender and write the credit to an outbox in one statement. A relay sends it to the recipient's shard, which ignores a key that it has already posted.",
      ],
      explanation:
        "Customers are sharded over two databases, so a summary reads one shard, and the API caches it for 2 s. A transfer can span two shards, so it becomes a saga. One statement debits the sender and writes the credit to an outbox. A relay delivers each credit at least once, and the recipient's shard ignores duplicates. A credit cannot be refused, so no compensation is needed.",
    },
    {
      title: 'One merchant, and faults at peak load',
      about:
        'A sale adds transfers, and one merchant receives 70% of them. Machines fail and the network is partitioned under this load.',
      trials: ['merchant'],
      budget: 260,
      hints: [
        "Which shard receives the merchant's credits, and how many commits per second does that need?",
        'One account cannot be sharded, but its credits may wait. Also check that the remaining instances can carry the load if one crashes.',
        'Let the relay send each shard one batch of credits, which that shard posts with one commit. Keep each transaction to one statement, so that a partitioned instance holds no locks.',
      ],
      explanation:
        "Sharding cannot spread the credits of one account, and a commit for each credit overloads the merchant's shard. The relay now sends one batch to each shard, which posts it with one commit. Larger API instances leave enough capacity when one of them crashes. No transaction spans several statements, so a partitioned instance holds no locks. With group commit, a single database also passes, for $84.",
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 4,
      streams: { summaries: 10 },
      seconds: 6,
      setup: 12,
      setupRate: 30,
      ending: 'restart',
      auditSeconds: 8,
      p99Ms: 400,
      success: 0.995,
      remedy: 'degradation-point',
      workload: { races: 0.15, followUps: 0.25 },
    },
    isolation: {
      title: 'Simultaneous transfers',
      rate: 4,
      streams: { summaries: 2 },
      seconds: 3,
      setup: 12,
      setupRate: 30,
      overlappingTransactions: true,
      ending: 'restart',
      auditSeconds: 8,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { races: 0.6, mutualPayments: 0.6, followUps: 0.25 },
    },
    crashes: {
      title: 'Crashes',
      rate: 4,
      streams: { summaries: 10 },
      seconds: 6,
      setup: 12,
      setupRate: 30,
      faults: ['each-machine'],
      ending: 'power-cut',
      settleSeconds: 7,
      auditSeconds: 8,
      p99Ms: 1500,
      success: 0.995,
      remedy: 'redundancy',
      workload: { races: 0.15, followUps: 0.25, repeats: 0.15 },
    },
    peak: {
      title: 'Peak load',
      rate: 24,
      streams: { summaries: 100 },
      seconds: 5,
      setup: 90,
      setupRate: 30,
      ending: 'power-cut',
      settleSeconds: 7,
      auditSeconds: 8,
      p99Ms: 500,
      success: 0.995,
      remedy: 'sharding',
      workload: { races: 0.02, followUps: 0.04, repeats: 0.05 },
    },
    merchant: {
      title: 'Busy merchant',
      rate: 40,
      streams: { summaries: 40 },
      seconds: 6,
      setup: 90,
      setupRate: 30,
      faults: ['partition', 'one-database', 'one-instance'],
      ending: 'power-cut',
      settleSeconds: 7,
      auditSeconds: 8,
      p99Ms: 1500,
      success: 0.995,
      remedy: 'transactional-outbox',
      workload: { races: 0.02, followUps: 0.04, repeats: 0.05, merchantShare: 0.7 },
    },
  },
} satisfies ChallengeSpec
