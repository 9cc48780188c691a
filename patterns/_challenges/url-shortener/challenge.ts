import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'URL shortener',
  summary: 'Serve a read-heavy workload, take abusive links down quickly, and survive a lost zone.',
  order: 1,
  questions: [
    {
      question: 'What is the mix of reads and writes?',
      answer:
        'About 94% of user actions resolve an existing link, and a few popular links get most of them (a Zipf distribution). Another 5% create a link and try it immediately, and 1% ask for a code that does not exist.',
    },
    {
      question: 'How stale may a disabled link be?',
      answer:
        'It may still resolve for 3 s after `disable` returns. Nothing else may be stale: a new link must resolve immediately.',
    },
    {
      question: 'How much data is there?',
      answer:
        'A URL has about 125 characters. There are 20 links at the start of most trials, and 150 at the start of the peak, which is more than a small instance can keep in memory.',
    },
  ],
  remedies: {
    'unique-codes': 'idempotency',
    'confirmed-links': 'stateless-services',
    'disabled-links': 'caching',
  },
  stages: [
    {
      title: 'It works',
      about: 'Implement the API, and keep the links across a restart.',
      trials: ['basic', 'isolation'],
      budget: 60,
      hints: [
        'A retry of `shorten` has the same key. What must the second attempt find?',
        'Store the links in the database, because a restart erases memory. Let a constraint, and not a check in your code, keep keys and codes unique.',
        'Derive the code from a hash of the key, and insert with `on conflict do nothing`. If the existing row belongs to another key, hash again with a different suffix.',
      ],
      explanation:
        'One instance stores the links in PostgreSQL. The code is a hash of the idempotency key, so a retry finds its own row, and the primary key detects a collision.',
    },
    {
      title: 'Any one machine crashes',
      about: 'The service must stay available while any one machine is down.',
      trials: ['crashes'],
      budget: 70,
      hints: [
        'A crashed instance is down for longer than the clients keep retrying. Which machine handles their requests until it restarts?',
        "A database recovers within the clients' retries, so only the service needs a spare. Check that it keeps nothing in memory that a request depends on.",
        'Give `api` two replicas, and keep all links in the database.',
      ],
      explanation:
        'The service is stateless, so a second instance is enough. The database recovers before the clients run out of attempts.',
    },
    {
      title: 'Ten times the load',
      about: 'A campaign multiplies the traffic by ten. One database cannot serve all the reads.',
      trials: ['peak'],
      budget: 90,
      hints: [
        'Compare the reads per second with what one database can serve. Which links are read most often?',
        'A disabled link may still resolve for a short time. You can use that time to answer from memory.',
        'Cache links in each instance with `blocks/cache.ts`, and let them expire just before the deadline for disabled links. Do not cache misses, because a new link must resolve immediately.',
      ],
      explanation:
        'Each instance caches the popular links. Entries expire after 2.9 s, which meets the deadline for disabled links without any invalidation. Misses are not cached, so a new link resolves immediately.',
    },
    {
      title: 'Any one zone is lost',
      about: 'A printed link must survive the permanent loss of any one zone.',
      trials: ['zone'],
      budget: 200,
      hints: [
        'List the machines in each zone. What remains if that zone never returns?',
        'A link must be stored in two zones before you confirm it, and the instances in the remaining zones must carry the whole load.',
        'Give the database a standby in another zone, and spread the replicas of `api` over the zones. Alternatively, write to and read from a majority of three stores with `blocks/quorum.ts`.',
      ],
      explanation:
        'Three stores in three zones hold the links. Writes and reads both use a majority, so every read sees every confirmed write. This is simple here because a link changes only once, when it is disabled. The stores can still disagree if two keys have the same hash, and preventing that requires consensus. A database with a standby in another zone also passes, and it costs less.',
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 20,
      seconds: 6,
      setup: 20,
      ending: 'restart',
      p99Ms: 300,
      success: 0.995,
      remedy: 'indexing',
    },
    isolation: {
      title: 'Simultaneous writes',
      rate: 5,
      seconds: 2,
      setup: 5,
      overlappingTransactions: true,
      ending: 'restart',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { simultaneous: 0.5 },
    },
    crashes: {
      title: 'Crashes',
      rate: 20,
      seconds: 6,
      setup: 20,
      faults: ['each-machine'],
      ending: 'power-cut',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
    },
    peak: {
      title: 'Peak load',
      rate: 200,
      seconds: 7,
      setup: 150,
      ending: 'power-cut',
      p99Ms: 300,
      success: 0.995,
      remedy: 'caching',
    },
    zone: {
      title: 'Zone loss',
      rate: 20,
      seconds: 6,
      setup: 20,
      faults: ['each-zone'],
      ending: 'power-cut',
      p99Ms: 1200,
      success: 0.995,
      remedy: 'replication',
    },
  },
} satisfies ChallengeSpec
