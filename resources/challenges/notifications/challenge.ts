import type { ChallengeSpec } from '../../../app/design/challenge/challenge-types.ts'

export default {
  title: 'Notifications',
  summary: 'Send each message once, and keep login codes fast during a campaign or an outage.',
  aliases: [
    'notification system',
    'notification service',
    'OneSignal',
    'Amazon SNS',
    'Firebase Cloud Messaging',
    'Twilio',
    'Mailchimp',
  ],
  labs: [
    'idempotency',
    'retry',
    'message-queue',
    'transactional-outbox',
    'backpressure',
    'dead-letter-queue',
  ],
  order: 11,
  externalServices: ['push', 'email'],
  confirmingMethods: ['notify', 'broadcast'],
  promises: [
    { id: 'delivered-once', write: 'notify', read: 'providers', withinMs: 10000 },
    { id: 'status', write: 'notify', read: 'status', withinMs: 10000 },
    { id: 'delivered-once', write: 'broadcast', read: 'providers', withinMs: 10000 },
    { id: 'delivered-once', write: 'subscribe', read: 'broadcast', withinMs: 2000 },
    { id: 'preferences', write: 'setChannels', read: 'notify', withinMs: 2000 },
  ],
  questions: [
    {
      question: 'What does a user action do?',
      answer:
        'It sends one notification to one of 20 users, and 80% of them are urgent. About 10% of the actions repeat their request. In some scenarios, a quarter of them also poll the status.',
    },
    {
      question: 'How large is a campaign?',
      answer:
        'It has 200 subscribers with both channels, so it causes 400 sends. One campaign starts with the measured traffic in stages 2 and 4.',
    },
    {
      question: 'How soon must a notification arrive after a crash?',
      answer:
        'In the scenarios with one write at a time, it must arrive and have its status within 10 s. After any other fault, it must arrive before the audit starts.',
    },
    {
      question: 'Must notifications arrive in order?',
      answer: 'No. They are independent, even if they have the same recipient.',
    },
    {
      question: 'Are there quotas, quiet hours, or templates?',
      answer:
        'No. The providers accept any rate, they know the address of each user, and they remember every idempotency key. An opt-out also applies to urgent notifications.',
    },
    {
      question: 'What does the audit read?',
      answer:
        'It repeats the first notification. It then reads the status of every single notification, and of every tenth subscriber of a campaign.',
    },
  ],
  remedies: {
    'delivered-once': 'transactional-outbox',
    'urgent-deadline': 'message-queue',
    'normal-deadline': 'message-queue',
    'independent-channels': 'backpressure',
    'invalid-addresses': 'dead-letter-queue',
    preferences: 'eventual-consistency',
    status: 'async-api',
  },
  remediesByReason: {
    'arrived twice': 'idempotency',
    'belonged to another message': 'idempotency',
    'had not failed permanently': 'retry',
  },
  stages: [
    {
      title: 'Send each message once',
      about:
        'Clients repeat their requests, and an instance can crash at any point between a request and its last send.',
      checklist: [
        'A request does not wait for a provider.',
        'A confirmed notification arrives once, despite a crash.',
        'A disabled channel gets nothing.',
      ],
      trials: ['basic', 'settings', 'interruptions'],
      budget: 130,
      hints: [
        'If an instance crashes just after it has stored a notification, what sends it? If it crashes just after a send, what prevents a second one?',
        'Store the work durably before you confirm it, and repeat it until it has succeeded. Let the provider recognize a repetition.',
        "Insert the notification and an outbox row in one transaction. A relay claims rows with a lease, calls the providers, stores the results, and deletes the rows. Derive the provider's key from the notification and the user.",
      ],
      explanation:
        'The notification and its outbox row commit together, and the response follows that commit. A relay calls the providers, and it deletes the row only after it has stored their results. After a crash, the lease of the row expires and the work is repeated. Every attempt has the same idempotency key, so the user gets one message.',
      debrief: {
        arithmetic:
          'If the service sends 200 million messages per day, the average is about 2,300 per second. If a provider takes 300 ms, about 700 calls are in progress at any time. At 200 bytes for each result, a day adds 40 GB, so results need a retention period.',
        alternatives: [
          '**Calling the providers within the request.** The caller then waits for the slowest provider, and fails whenever that provider does.',
          '**Committing and then enqueuing.** After a crash between the two, the retry finds the row and starts no work.',
          '**Enqueuing before the commit.** It also passes, because the job contains the whole message. It can send a message whose request has failed, and it keeps a transaction open while it waits for the broker.',
        ],
        followUps: [
          {
            id: 'no-idempotency-keys',
            question: 'What if a provider has no idempotency keys?',
            answer:
              'After a timeout or a crash, you cannot know whether it has sent the message. Retry if a loss is worse than a duplicate, as for a login code, and otherwise record the attempt first and do not repeat it. An app can also discard pushes whose ID it has seen.',
          },
          {
            id: 'sent-or-delivered',
            question: 'Does a successful call mean that the user has the message?',
            answer:
              'In production, it means only that the provider has accepted it. Bounces and delivery reports arrive later through webhooks, and a phone that is offline may never get a push.',
          },
        ],
      },
    },
    {
      title: 'A campaign',
      about:
        'A campaign goes to 200 subscribers while login codes continue, and some subscribers opt out before their turn.',
      checklist: [
        'Urgent messages arrive within 1 s.',
        'The campaign arrives within 20 s.',
        'An opt-out applies within 2 s, even to a waiting message.',
      ],
      trials: ['campaign', 'campaign-crashes'],
      budget: 170,
      hints: [
        'How many jobs are ahead of a login code that arrives just after the campaign? How old is a preference when the last of them runs?',
        'Urgent work needs capacity that a campaign cannot take, including in the database. Divide the campaign into small jobs, limit how many run at a time, and read the preferences late.',
        'Let a worker read the subscribers in pages and enqueue one job for each. Give urgent jobs their own queue and consumers. Run about ten campaign jobs at a time in total, and read the channels just before each send.',
      ],
      explanation:
        "A worker reads the subscribers in pages and enqueues one job for each. Urgent jobs have their own queue and consumers, so they never wait behind the campaign. The campaign's concurrency is limited, which leaves time for them in the database. Each send reads the preferences first, so an opt-out also stops a job that is already waiting.",
      debrief: {
        arithmetic:
          'A campaign of 20 million messages within 30 minutes needs about 11,000 sends per second. At 300 ms each, that is 3,300 calls at a time. In a shared queue, a login code that arrives after the campaign would wait for up to 30 minutes.',
        alternatives: [
          '**One queue with more consumers.** The database then becomes the limit, so a login code still waits for the backlog.',
          '**A table that workers poll by priority.** It also passes, and needs no broker. Each message costs more writes, and the polling interval adds to its delay.',
        ],
        followUps: [
          {
            id: 'starvation',
            question: 'Can urgent messages starve a campaign?',
            answer:
              'With strict priorities in one pool, they can. Separate consumers reserve capacity for both. Also limit how many urgent messages each team can send, or every team will mark its messages as urgent.',
          },
          {
            id: 'quiet-hours',
            question: 'How do you add quiet hours and a daily limit for each user?',
            answer:
              'Check both just before the send, with the preferences. During quiet hours, store the message with a due time instead of holding a consumer. Count the messages of each user in a shared cache, and exempt urgent ones.',
          },
        ],
      },
    },
    {
      title: 'Failing providers',
      about:
        'The email provider stalls for 5 s, both providers reject some calls temporarily, and some addresses are permanently invalid.',
      checklist: [
        'An email outage does not delay urgent pushes.',
        'Every message arrives after a temporary error.',
        'An invalid address gets at most five attempts, and its status is a failure.',
      ],
      trials: ['email-outage', 'rejections'],
      budget: 170,
      hints: [
        'What are your consumers doing while the email provider does not respond? Which errors can a retry repair?',
        'A job that waits for one provider must not occupy a consumer that the other one needs. A timeout is temporary, but an invalid address is a final result.',
        "Use one queue for each channel and priority, each with its own consumers. Store `'failed'` for an invalid address, and retry any other error with backoff.",
      ],
      explanation:
        'Each channel has its own queues and consumers, which is a bulkhead. While the email provider stalls, only the email jobs wait, and they are repeated with backoff until it recovers. An invalid address is stored as a failure and acknowledged, so it gets one attempt.',
      debrief: {
        arithmetic:
          'At 1,000 emails per second, an outage of 10 minutes leaves 600,000 jobs. If the consumers can send 1,500 per second, only 500 of those reduce the backlog, so the recovery takes 20 minutes.',
        alternatives: [
          '**One job for both channels, with many more consumers.** It can absorb a short stall. However, the number of waiting jobs grows with the outage, and each retry also repeats the push.',
          '**Giving up after any error.** It frees the consumers, but it loses messages, and it reports a failure for a call that timed out and then succeeded.',
        ],
        followUps: [
          {
            id: 'second-provider',
            question: 'Would you fail over to a second provider?',
            answer:
              'Yes, for urgent messages, after a circuit breaker has opened. The two do not share idempotency keys, so a message whose first call timed out can arrive twice.',
          },
          {
            id: 'expired-messages',
            question: 'Should a login code still be sent after an outage of an hour?',
            answer:
              'No. Give each notification an expiry time, and discard it after that time. This also shortens the recovery.',
          },
        ],
      },
    },
    {
      title: 'A zone fails',
      about: 'A whole zone fails in the middle of a campaign.',
      checklist: [
        'Any zone can be lost permanently, and the campaign still arrives once.',
        'Any database can be lost permanently.',
      ],
      trials: ['zones', 'database-loss'],
      budget: 280,
      hints: [
        'After the outbox row is deleted, where is the only record of the subscribers who are still waiting?',
        'Every place that holds unfinished work needs a copy in another zone. The consumers that remain must finish the campaign by themselves.',
        'Run each service in two zones, give the database a standby, and run the broker as a cluster in three zones.',
      ],
      explanation:
        'Unfinished work is either in the outbox or in a queue, and both have copies in other zones. The broker gives the jobs of a lost worker to the remaining one. Some of those jobs had already called a provider, which ignores their repeated keys.',
      debrief: {
        arithmetic:
          'If 3,300 calls are in progress across three zones, the loss of one zone repeats about 1,100 of them. The remaining workers have two thirds of the capacity, so a campaign of 30 minutes takes up to 45 unless you keep spare workers.',
        alternatives: [
          '**A broker in one zone.** The database still knows the campaign, but the waiting jobs are lost with the zone, and no new ones can be stored.',
          '**Only tables.** Without a broker, the standby protects all unfinished work. This is cheaper while one database can handle the writes.',
        ],
        followUps: [
          {
            id: 'resume-fan-out',
            question: 'What if the fan-out to 20 million users crashes near its end?',
            answer:
              'Starting again would be correct, but it would repeat almost all of the work. Divide the subscribers into ranges with one job each, or store the position after each page.',
          },
          {
            id: 'monitoring',
            question: 'Which metrics would you alert on?',
            answer:
              'Use the age of the oldest job in each queue and in the outbox, the error rate of each provider, and the number of dead letters. The length of a queue is a poor signal, because every campaign makes it long.',
          },
        ],
      },
    },
  ],
  trials: {
    basic: {
      title: 'Normal traffic',
      rate: 5,
      seconds: 4,
      setup: 8,
      ending: 'restart',
      settleSeconds: 7,
      auditSeconds: 4,
      p99Ms: 240,
      success: 0.995,
      remedy: 'async-api',
      workload: { watchesStatus: 1 },
    },
    settings: {
      title: 'Changed settings',
      rate: 0,
      probedWrites: ['setChannels', 'subscribe'],
      seconds: 20,
      setup: 1,
      ending: 'restart',
      auditSeconds: 14,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'caching',
    },
    interruptions: {
      title: 'Interrupted notifications',
      rate: 0,
      probedWrites: ['notify'],
      seconds: 90,
      setup: 1,
      faults: ['each-effect'],
      ending: 'power-cut',
      settleSeconds: 11,
      auditSeconds: 4,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
      remedies: { status: 'transactional-outbox' },
    },
    campaign: {
      title: 'Campaign',
      rate: 3,
      seconds: 18,
      setup: 208,
      setupRate: 50,
      streams: { 'opt-outs': 2 },
      ending: 'restart',
      settleSeconds: 6,
      auditSeconds: 4,
      p99Ms: 1000,
      success: 0.995,
      remedy: 'backpressure',
      workload: { hasDeadlines: 1 },
    },
    'campaign-crashes': {
      title: 'Interrupted campaigns',
      rate: 0,
      probedWrites: ['broadcast'],
      seconds: 150,
      setup: 1,
      faults: ['each-effect'],
      ending: 'restart',
      settleSeconds: 7,
      auditSeconds: 4,
      p99Ms: 1200,
      success: 0.995,
      remedy: 'redundancy',
    },
    'email-outage': {
      title: 'Email outage',
      rate: 8,
      seconds: 6,
      setup: 8,
      stall: { service: 'email', ms: 5000 },
      ending: 'restart',
      settleSeconds: 12,
      auditSeconds: 4,
      p99Ms: 1000,
      success: 0.995,
      remedy: 'backpressure',
      remedies: { 'delivered-once': 'retry', status: 'retry' },
    },
    rejections: {
      title: 'Rejected calls',
      rate: 5,
      seconds: 4,
      setup: 8,
      ending: 'restart',
      settleSeconds: 7,
      auditSeconds: 4,
      p99Ms: 600,
      success: 0.995,
      remedy: 'dead-letter-queue',
      remedies: { 'delivered-once': 'retry' },
      workload: { hasRejections: 1, watchesStatus: 1 },
    },
    zones: {
      title: 'Zone loss during a campaign',
      rate: 2,
      seconds: 8,
      setup: 208,
      setupRate: 50,
      faults: ['each-zone'],
      ending: 'restart',
      settleSeconds: 35,
      auditSeconds: 4,
      p99Ms: 2000,
      success: 0.995,
      remedy: 'redundancy',
      remedies: { 'delivered-once': 'redundancy', status: 'redundancy' },
    },
    'database-loss': {
      title: 'Database loss',
      rate: 4,
      seconds: 4,
      setup: 8,
      faults: ['database-loss'],
      ending: 'restart',
      settleSeconds: 7,
      auditSeconds: 6,
      p99Ms: 2000,
      success: 0.995,
      remedy: 'replication',
    },
  },
} satisfies ChallengeSpec
