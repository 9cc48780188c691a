import type { ChallengeSpec } from '../../../app/challenge/challenge-types.ts'

export default {
  title: 'Online shop',
  summary: 'Grow a shop to a national sale, and keep selling while the payment provider stalls.',
  order: 4,
  externalServices: ['payments'],
  questions: [
    {
      question: 'What do the customers do?',
      answer:
        'Of the user actions, 75% browse a brand, 15% add an item, 4% check out, and 6% read the order history, sometimes directly after a checkout. About 5% of the items and checkouts are sent twice at the same instant, with the same key.',
    },
    {
      question: 'How much data is there?',
      answer:
        'The first two stages start with up to 12 products and 8 regular customers, and the last two start with 40 products and 30 customers. A brand has four products, and about a quarter of the products have so little stock that they can sell out. A typical order has two to five items. During a trial, one brand gets a fifth product, and a few prices change, each at most once. A price can change while the product is in a cart.',
    },
    {
      question: 'What is a race?',
      answer:
        'The shop adds a product with one or two units under a new brand. Two new customers add three units at the same instant and then check out at the same instant. One of them sends two checkouts, with the same key or with different keys. Then `setProduct` and one `add` are repeated, and that customer adds another unit, repeats the first checkout, and places another order. A race has 14 requests.',
    },
    {
      question: 'Must checkout wait for the payment?',
      answer:
        'No. In every stage, it may return a `pending` order that is paid later. The items and their prices must be final in the response, and the latency limit applies to all requests, including checkouts.',
    },
    {
      question: 'What does the audit read?',
      answer:
        'It checks out every cart that may still contain items, reads the orders of every customer, and browses every brand, with three requests at a time. A failed checkout whose order is not listed by then counts as not having happened.',
    },
  ],
  remedies: {
    stock: 'acid-transactions',
    'sold-out': 'acid-transactions',
    'cart-items': 'idempotency',
    'order-history': 'eventual-consistency',
    'charged-once': 'idempotency',
    'payment-deadline': 'transactional-outbox',
    'fresh-prices': 'caching',
  },
  stages: [
    {
      title: 'It works',
      about: 'Implement the API. Some customers compete for the last unit of a product.',
      trials: ['basic', 'isolation'],
      budget: 60,
      hints: [
        'Two customers check out the last unit at the same instant. Which of them may be charged?',
        'Take the stock before you charge, and commit before you call the payment provider.',
        "In one transaction, decrement the stock if enough is left and record a pending order. Then charge with the order's key, and mark the order as paid.",
      ],
      explanation:
        'One instance uses one database. A stored function takes the stock and records a pending order in one transaction. The charge follows the commit and uses the key of the order, so a retry cannot charge twice, and no charge ever needs a refund.',
    },
    {
      title: 'Any one machine crashes',
      about: 'The traffic grows, and the shop must stay open while any one machine is down.',
      trials: ['crashes'],
      budget: 90,
      hints: [
        'An instance crashes after it has committed an order but before it has charged for it. Who finishes that order?',
        'The client may stop retrying, so the system must find unpaid orders itself. A repeated charge with the same key is harmless.',
        'Add a second replica, and run a background job that charges the orders that are still pending.',
      ],
      explanation:
        'A second instance covers a crash. A crash between the commit and the charge leaves a pending order, and the client may stop retrying, so a background job pays the orders that are still pending.',
    },
    {
      title: 'A national sale',
      about: 'One database can no longer execute a separate statement for each request.',
      trials: ['peak'],
      budget: 220,
      hints: [
        'Which requests are the most frequent, and which of them write? How old may a price be?',
        'Browsing can come from memory. Carts cause most of the writes, and checkout only needs to read them.',
        'Cache products for slightly less than the permitted staleness. Move the carts to a service with its own database, and commit their writes in groups with `blocks/batcher.ts`.',
      ],
      explanation:
        'A cache with a lifetime of 4 s takes most browsing off the database. Carts cause most of the writes, so they move to a service with its own database and group commit. Checkout only reads the cart, and the orders record which items they contain, so no transaction spans the two databases.',
    },
    {
      title: 'The payment provider stalls',
      about:
        'The payment provider stops responding during the sale. Orders may stay pending, but all requests must stay fast.',
      trials: ['stall'],
      budget: 320,
      hints: [
        'Which requests wait for the payment provider, and do they have to?',
        'An order may stay pending. The pending orders already form a durable list of the charges that are due.',
        'Return a pending order without calling the provider. Let a background job charge a limited number of orders at a time, with a timeout.',
      ],
      explanation:
        'Checkout returns a pending order without calling the provider. The pending orders act as a transactional outbox: a background job charges a limited number at a time, with a timeout, and marks them as paid in one commit. A stall delays only that job.',
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 20,
      seconds: 5,
      setup: 12,
      streams: { races: 0.4 },
      ending: 'restart',
      auditSeconds: 10,
      p99Ms: 500,
      success: 0.995,
      remedy: 'monolith-and-microservices',
      workload: { customers: 8 },
    },
    isolation: {
      title: 'Simultaneous checkouts',
      rate: 4,
      seconds: 1,
      setup: 4,
      streams: { races: 2 },
      overlappingTransactions: true,
      ending: 'restart',
      auditSeconds: 10,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'acid-transactions',
      workload: { customers: 2 },
    },
    crashes: {
      title: 'Crashes',
      rate: 40,
      seconds: 5,
      setup: 12,
      faults: ['each-machine'],
      ending: 'power-cut',
      settleSeconds: 6,
      auditSeconds: 10,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
      workload: { customers: 8 },
    },
    peak: {
      title: 'Peak load',
      rate: 200,
      seconds: 4,
      setup: 40,
      ending: 'power-cut',
      settleSeconds: 6,
      auditSeconds: 10,
      p99Ms: 500,
      success: 0.995,
      remedy: 'shop-evolution',
      workload: { customers: 30 },
    },
    stall: {
      title: 'Stalled payments',
      rate: 200,
      seconds: 6,
      setup: 40,
      stall: { service: 'payments', ms: 5000 },
      ending: 'power-cut',
      settleSeconds: 6,
      auditSeconds: 10,
      p99Ms: 300,
      success: 0.995,
      remedy: 'async-api',
      workload: { customers: 30 },
    },
  },
} satisfies ChallengeSpec
