import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'Ride sharing',
  summary: 'Match riders with moving drivers, and charge each ride exactly once.',
  order: 5,
  externalServices: ['payments'],
  questions: [
    {
      question: 'What does a user action consist of?',
      answer:
        'A rider requests a ride and finishes it 1.5 to 2.5 s later. Half of the riders call `nearby` first, and a tenth of the rides are followed by `receipt` and `earnings`. A rider can have several rides, even at the same time. In stages 1 and 2, some riders request a ride at the same place and instant.',
    },
    {
      question: 'How many drivers are there, and how do they move?',
      answer:
        'There are 15 drivers at a time in stages 1 and 2, and 60 after that. They are spread over the whole city and move up to half a mile between reports. Their first reports are the setup requests. During a trial, a fifth of them stop reporting without notice, and new drivers replace them. One additional `nearby` request checks that each of those positions has expired.',
    },
    {
      question: 'Can positions be lost in a crash?',
      answer:
        'Yes. Positions need not be durable, and after the final crash of all machines, any driver can be overlooked. After the crash of one machine, the invariants still apply: an instance that has lost its positions must recover them, wait for new reports, or fail the request, instead of claiming that there is no driver.',
    },
    {
      question: 'Are requests repeated?',
      answer:
        'From stage 2 on, up to 15% of the `request` and `finish` calls are sent twice, either at the same instant or up to 1 s later, when the driver may already have another ride. In the trial with simultaneous repeats, 90% are sent twice.',
    },
    {
      question: 'What happens at the stadium?',
      answer:
        'In stage 4, 80% of the riders are in one square mile, and you are not told which one. There are not enough drivers for them, so many are refused. A true refusal counts as a successful request.',
    },
    {
      question: 'What does the audit read?',
      answer:
        'Over four connections, it reads the receipt of every ride and the earnings of every driver who had one, which takes up to 250 requests. Some rides are still active at that time. It also asks for an unknown ride and an unknown driver, and from stage 2 on, it repeats five successful ride requests.',
    },
  ],
  remedies: {
    'offered-drivers': 'eventual-consistency',
    'overlooked-drivers': 'scatter-gather',
    'one-ride-per-driver': 'acid-transactions',
    'one-ride-per-key': 'idempotency',
    'confirmed-rides': 'acid-transactions',
    'charged-once': 'idempotency',
    'charge-deadline': 'transactional-outbox',
    earnings: 'idempotency',
  },
  stages: [
    {
      title: 'It works',
      about: 'Match riders with 15 drivers. Some riders compete for the same driver.',
      trials: ['basic', 'isolation'],
      budget: 60,
      hints: [
        'Two riders find the same free driver at the same instant. What decides who gets that driver?',
        'The check that a driver is free must still be true when the ride commits.',
        'Lock the rows of the nearby drivers, and then look for a free one in a second statement, which sees the rides that committed while you waited.',
      ],
      explanation:
        'Positions and rides are stored in one database. A request locks the rows of the nearby drivers and then looks for a free one in a second statement, which sees every ride that was committed while it waited for the locks.',
    },
    {
      title: 'Crashes and repeated requests',
      about: 'Machines crash, clients retry, and some requests are sent twice.',
      trials: ['crashes', 'repeats'],
      budget: 90,
      hints: [
        'What happens if a request for a ride is sent twice, or if an instance crashes between finishing a ride and charging for it?',
        'Let constraints enforce one ride per key and one active ride per driver. Record the fare in the transaction that finishes the ride.',
        "Use the key as the ride's ID, and add a partial unique index on the driver of active rides. Charge fares from an outbox with the ride's ID as the payment key, and add a second replica.",
      ],
      explanation:
        'The idempotency key is the ID of the ride, and a partial unique index allows one active ride per driver. The statement that finishes a ride also writes the fare to an outbox, from which it is charged with the ride ID as the payment key. Charging inside `finish` also passes, because these clients keep retrying, but the outbox also charges a rider whose phone has gone offline. A second instance covers a crash.',
    },
    {
      title: 'The whole city',
      about:
        'There are 60 drivers, and one database cannot commit each of their reports separately.',
      trials: ['peak'],
      budget: 220,
      hints: [
        'Compare the position reports per second with the commits that one database can make. How long is a position useful?',
        'Positions do not need to be durable, but every instance that matches riders needs recent ones. Rides still belong in the database.',
        'Keep the positions in memory, send new reports to the other instances in batches, and copy the positions from another instance after a restart.',
      ],
      explanation:
        'A position is replaced after a second, so it does not need a database. Each instance keeps all positions in memory, sends new reports to its peer in batches, and copies the positions of its peer after a restart. Only rides are stored in the database, which still decides who gets a driver.',
    },
    {
      title: 'A stadium empties',
      about: 'A crowd joins the usual riders, and 80% of all requests come from one square mile.',
      trials: ['stadium'],
      budget: 240,
      hints: [
        'The crowd competes for the same few drivers. Would sharding by area spread that load?',
        'Many requests wait at the same time, and most of them will be refused. A refusal needs no write.',
        'Match riders in batches with `blocks/batcher.ts`: one read finds the busy drivers, and one insert starts all the rides. Cache the busy drivers briefly for `nearby`.',
      ],
      explanation:
        'Sharding by area would not spread the crowd, which competes for the same few drivers. Instead, riders are matched in batches: one read finds the busy drivers, and one insert starts all rides of the batch. A refusal needs no write. Finishes share a commit as well, and `nearby` caches the busy drivers for 400 ms.',
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 2,
      seconds: 6,
      setup: 15,
      setupRate: 15,
      streams: { 'position reports': 15 },
      ending: 'restart',
      auditSeconds: 6,
      p99Ms: 500,
      success: 0.995,
      remedy: 'degradation-point',
      workload: { rivals: 0.2 },
    },
    isolation: {
      title: 'Competing riders',
      rate: 3,
      seconds: 3,
      setup: 15,
      setupRate: 15,
      streams: { 'position reports': 15 },
      overlappingTransactions: true,
      ending: 'restart',
      auditSeconds: 6,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { rivals: 0.9 },
    },
    crashes: {
      title: 'Crashes',
      rate: 2,
      seconds: 6,
      setup: 15,
      setupRate: 15,
      streams: { 'position reports': 15 },
      faults: ['each-machine'],
      ending: 'power-cut',
      auditSeconds: 6,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
      workload: { rivals: 0.1, repeats: 0.15 },
    },
    repeats: {
      title: 'Simultaneous repeats',
      rate: 3,
      seconds: 3,
      setup: 15,
      setupRate: 15,
      streams: { 'position reports': 15 },
      overlappingTransactions: true,
      ending: 'restart',
      auditSeconds: 6,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'idempotency',
      workload: { repeats: 0.9 },
    },
    peak: {
      title: 'Peak load',
      rate: 14,
      seconds: 3,
      setup: 60,
      setupRate: 60,
      streams: { 'position reports': 60 },
      ending: 'power-cut',
      auditSeconds: 6,
      p99Ms: 500,
      success: 0.995,
      remedy: 'polyglot-persistence',
      workload: { repeats: 0.05 },
    },
    stadium: {
      title: 'Stadium',
      rate: 70,
      seconds: 3,
      setup: 60,
      setupRate: 60,
      streams: { 'position reports': 60 },
      ending: 'power-cut',
      auditSeconds: 6,
      p99Ms: 800,
      success: 0.995,
      remedy: 'degradation-point',
      workload: { repeats: 0.05, stadiumShare: 0.8 },
    },
  },
} satisfies ChallengeSpec
