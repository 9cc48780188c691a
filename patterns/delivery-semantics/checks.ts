import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type MessageView,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

export const explicitSubjects = true

export const limits = { sends: 5, deliveries: 20, deadLetterAfterMs: 4_000 }

const queues = ['votes', 'charges']

const listBallots = (run: Run): readonly { id: string; choice: string }[] =>
  run.table('ledger', 'ballots')

const listPayments = (
  run: Run,
): readonly { id: string; reference: string; amount_cents: number }[] =>
  run.table('provider', 'payments')

const listAccepted = (run: Run, method: string): CallView[] =>
  run.requests().filter((request) => request.method === method && request.outcome === 'ok')

const findRequest = (run: Run, id: string): CallView | undefined =>
  run.requests().find(({ payload }) => payload.id === id)

const listCopies = (messages: readonly MessageView[], id: string): MessageView[] =>
  messages.filter(({ payload }) => payload?.id === id)

const listProviderCalls = (run: Run, id: string): CallView[] =>
  run.calls('provider', 'createPayment').filter(({ payload }) => payload?.reference === id)

/** Returns the events of one kind that belong to a client's request. */
export const listEvents = (run: Run, kind: string, { request }: CallView): EventView[] =>
  run.events(kind).filter((event) => event.request === request)

export function hasOutage(run: Run, atMs: number): boolean {
  const countUntil = (kind: string): number =>
    run.events(kind).filter((event) => event.atMs <= atMs).length
  return countUntil('crash') > countUntil('restart')
}

export const listDeadLetters = (run: Run, { method, payload }: CallView): EventView[] =>
  run
    .events('deadLetter')
    .filter((dead) => dead.name === `${method}s` && dead.payload.id === payload.id)

/** Returns the highest delivery count among the copies of a request's message. */
function countDeliveries(run: Run, { method, payload }: CallView): number {
  const copies = listCopies(run.deliveries(`${method}s`), payload.id)
  return Math.max(0, ...copies.map(({ attempt }) => attempt))
}

/** Returns whether a message was dead-lettered because an outage outlasted all of its retries. */
function isDeadLettered(run: Run, request: CallView): boolean {
  return listDeadLetters(run, request).some(
    ({ atMs }) =>
      countDeliveries(run, request) >= limits.deliveries &&
      atMs - request.sentMs >= limits.deadLetterAfterMs &&
      hasOutage(run, atMs),
  )
}

/** Returns a suffix for a failure message if the request's message was dead-lettered. */
function describeDeadLetter(run: Run, request: CallView): string {
  const [dead] = listDeadLetters(run, request)
  if (dead === undefined) return ''
  const afterMs = Math.round(dead.atMs - request.sentMs)
  const deliveries = countDeliveries(run, request)
  return ` (dead-lettered after ${afterMs} ms, at delivery ${deliveries} of ${limits.deliveries})`
}

/** A message that is dead-lettered too early shows that the retry settings have changed. */
const findLossRequirement = (run: Run, request: CallView): string | undefined =>
  listDeadLetters(run, request).length > 0 ? 'retries-unchanged' : undefined

/** Returns a suffix for a failure message that says how far the request's message got. */
function describeLoss(run: Run, request: CallView): string {
  if (listEvents(run, 'accept', request).length === 0) return '. The broker never stored it'
  if (listEvents(run, 'ack', request).length === 0) return describeDeadLetter(run, request)
  return '. It was acknowledged, so the broker did not deliver it again'
}

export function findLostVotes(run: Run): Witness[] {
  return listAccepted(run, 'vote')
    .filter(({ payload }) => !listBallots(run).some(({ id }) => id === payload.id))
    .filter((request) => !isDeadLettered(run, request))
    .map((request) => ({
      event: request.event,
      because: `${request.payload.id} was accepted, but it has 0 ballots; expected 1${describeLoss(run, request)}`,
      requirement: findLossRequirement(run, request),
      missing: { service: 'ledger', table: 'ballots', column: 'id', value: request.payload.id },
    }))
}

function findDuplicates(run: Run, queue: string, ids: string[], effects: string): Witness[] {
  return [...new Set(ids)].flatMap((id) => {
    const count = ids.filter((other) => other === id).length
    if (count === 1) return []
    const deliveries = listCopies(run.deliveries(queue), id)
    const stored = listCopies(run.published(queue), id)
    const messageIds = new Set(stored.map((message) => message.id)).size
    const cause =
      stored.length > 1
        ? `It was sent ${stored.length} times, with ${messageIds > 1 ? 'different message IDs' : 'the same message ID'}`
        : `The number of its deliveries was ${deliveries.length}`
    return {
      event: deliveries.at(-1)?.event,
      because: `${id} has ${count} ${effects}; expected 1. ${cause}`,
      subject: id,
    }
  })
}

export function findDuplicateVotes(run: Run): Witness[] {
  const ids = listBallots(run).map(({ id }) => id)
  return findDuplicates(run, 'votes', ids, 'ballots')
}

export function findDuplicatePayments(run: Run): Witness[] {
  const ids = listPayments(run).map(({ reference }) => reference)
  return findDuplicates(run, 'charges', ids, 'payments')
}

export function findLostCharges(run: Run): Witness[] {
  return listAccepted(run, 'charge').flatMap((request) => {
    if (isDeadLettered(run, request)) return []
    const { event, payload } = request
    const { id } = payload
    const suffix = describeLoss(run, request)
    const payments = listPayments(run).filter(({ reference }) => reference === id)
    if (payments.length === 0)
      return {
        event,
        because: `${id} was accepted, but it has 0 payments; expected 1${suffix}`,
        requirement: findLossRequirement(run, request),
        subject: id,
      }
    const rows = run.table('billing', 'charges').filter((row) => row.id === id)
    if (rows.length === 1 && payments.some((payment) => payment.id === rows[0].payment_id))
      return []
    const actual = rows.map((row) => row.payment_id ?? 'null').join(', ') || 'missing'
    return {
      event,
      because: `the payment_id of ${id} is ${actual}; expected ${payments[0]?.id}${suffix}`,
      requirement: 'charge-recorded',
      subject: [id, payments[0]?.id],
    }
  })
}

function findIncorrectData(run: Run): Witness[] {
  const ballots = listBallots(run)
  const tally = run.table<{ choice: string; votes: number }>('ledger', 'tally')
  const choices = new Set([...ballots, ...tally].map(({ choice }) => choice))
  const values: (readonly [subject: string, actual: unknown, expected: unknown])[] = [
    ...ballots.map(
      ({ id, choice }) =>
        [`the choice of ${id}`, choice, findRequest(run, id)?.payload.choice] as const,
    ),
    ...[...choices].map((choice) => {
      const votes = tally.find((row) => row.choice === choice)?.votes ?? 0
      const expected = ballots.filter((ballot) => ballot.choice === choice).length
      return [`the tally of ${choice}`, votes, expected] as const
    }),
    ...listPayments(run).map(({ reference, amount_cents }) => {
      const expected = findRequest(run, reference)?.payload.amountCents
      return [`the amount of ${reference}`, amount_cents, expected] as const
    }),
  ]
  return values
    .filter(([, actual, expected]) => actual !== expected)
    .map(([subject, actual, expected]) => ({
      because: `${subject} is ${actual}; expected ${expected ?? 'no such row'}`,
    }))
}

/** Copies that were already in progress when a charge was acknowledged may still make a call. */
function findNeedlessCalls(run: Run): Witness[] {
  const acks = run.events('ack')
  const outcomes = [...acks, ...run.events('nack')]
  return [...new Set(run.deliveries('charges').map(({ id }) => id))].flatMap((id) => {
    const copies = run.deliveries('charges').filter((copy) => copy.id === id)
    const ack = acks.find(({ value }) => copies.some(({ event }) => event === value))
    if (ack === undefined) return []
    const ends = outcomes
      .filter(({ value }) => value < ack.event && copies.some(({ event }) => event === value))
      .map(({ event }) => event)
    const call = listProviderCalls(run, id).find(({ event }) => event > Math.max(...ends))
    if (call === undefined) return []
    const because = `${id} reached the provider after it was acknowledged; expected no further call`
    return { event: call.event, because, subject: id }
  })
}

function findExcessiveRetries(run: Run): Witness[] {
  // If the network duplicates a request or a delivery, each copy has its own retry budget.
  const copies = 1 + run.events('duplicate').length
  return run.requests().flatMap((request) => {
    const { id } = request.payload
    const queue = `${request.method}s`
    const maxCalls = limits.deliveries * listCopies(run.published(queue), id).length * copies
    const counts: [name: string, actual: number, limit: number][] = [
      ['sends', listEvents(run, 'publish', request).length, limits.sends * copies],
      ['deliveries', countDeliveries(run, request), limits.deliveries],
      ['provider calls', listProviderCalls(run, id).length, maxCalls],
    ]
    return counts
      .filter(([, actual, limit]) => actual > limit)
      .map(([name, actual, limit]) => ({
        event: request.event,
        because: `the number of ${name} for ${id} is ${actual}; expected at most ${limit}`,
        subject: id,
      }))
  })
}

function findIncorrectResponses(run: Run): Witness[] {
  return run.requests().flatMap(({ outcome, method, payload, result, endEvent: event }) => {
    if (outcome !== 'ok') return []
    const { id } = payload
    if (result?.accepted !== id) {
      const response = JSON.stringify(result) ?? 'empty'
      return {
        event,
        because: `the response was ${response}; expected {"accepted":"${id}"}`,
        subject: id,
      }
    }
    if (listCopies(run.published(`${method}s`), id).some((copy) => copy.event < event)) return []
    return {
      event,
      because: `${id} was accepted before the broker stored it; expected after`,
      subject: id,
    }
  })
}

/** Returns the median time for which a vote occupies the client and then the consumer. */
function measureWaitMs(run: Run): number {
  const waitsMs = listAccepted(run, 'vote').map((request) => {
    const [delivery] = listEvents(run, 'deliver', request)
    const [ack] = listEvents(run, 'ack', request)
    return (request.latencyMs ?? 0) + (ack?.atMs ?? 0) - (delivery?.atMs ?? 0)
  })
  return run.percentile(waitsMs, 0.5)
}

function measureMessages(run: Run): number {
  const votes = listAccepted(run, 'vote')
  const kinds = ['publish', 'confirm', 'deliver', 'ack', 'query']
  return (
    votes.flatMap((vote) => kinds.flatMap((kind) => listEvents(run, kind, vote))).length /
    votes.length
  )
}

const runGuarantees = (scenario: string) => ({
  atMostOnce: { variant: 'at-most-once', scenario },
  atLeastOnce: { variant: 'no-dedup', scenario },
  exactlyOnce: { scenario },
})

export default [
  eventually(
    'every accepted vote is counted, or dead-lettered during a long outage',
    findLostVotes,
    {
      id: 'every-confirmed-vote-counts',
      role: 'invariant',
    },
  ),

  always('no vote is counted twice', findDuplicateVotes, {
    id: 'no-duplicate-votes',
    role: 'invariant',
  }),

  eventually(
    'every accepted charge is paid and recorded, or dead-lettered during a long outage',
    findLostCharges,
    { id: 'every-confirmed-charge-made', role: 'invariant' },
  ),

  always('no charge is paid twice', findDuplicatePayments, {
    id: 'no-duplicate-payments',
    role: 'invariant',
  }),

  always('ballots, the tally, and payments match the requests', findIncorrectData, {
    id: 'data-matches-requests',
    role: 'invariant',
  }),

  always('billing does not call the provider for an acknowledged charge', findNeedlessCalls, {
    id: 'no-call-after-acknowledgment',
    role: 'invariant',
  }),

  always('a request is accepted only after the broker has stored it', findIncorrectResponses, {
    id: 'accepted-after-stored',
    role: 'invariant',
  }),

  always(
    'every copy of a message has the ID of its request',
    (run) =>
      queues
        .flatMap((queue) => run.published(queue))
        .filter(({ id, payload }) => id !== payload?.id)
        .map(({ event, id, payload }) => ({
          event,
          because: `a message has the ID ${id}; expected the request's ID, ${payload?.id}`,
          subject: [payload?.id, id],
        })),
    { id: 'stable-message-ids', role: 'invariant' },
  ),

  always(
    'a request is sent at most 5 times, and a message is delivered at most 20 times',
    findExcessiveRetries,
    {
      id: 'retries-are-bounded',
      role: 'invariant',
    },
  ),

  sometimes(
    'the ledger receives a vote again and counts it once',
    (run) => {
      const again = run.deliveries('votes').findLast(({ id, event }) => {
        const isFirst = listCopies(run.deliveries('votes'), id)[0]?.event === event
        return !isFirst && listBallots(run).filter((ballot) => ballot.id === id).length === 1
      })
      return again && { event: again.event, because: `${again.id} arrived again and has 1 ballot` }
    },
    { id: 'vote-comes-again-known', role: 'demonstration', scenarios: ['lost-answers', 'crashes'] },
  ),

  sometimes(
    'billing repeats a call to the provider',
    (run) => {
      const call = run
        .requests()
        .flatMap(({ payload }) => listProviderCalls(run, payload.id).slice(1))[0]
      return call && { event: call.event, because: `${call.payload.reference} was sent again` }
    },
    { id: 'provider-called-again', role: 'demonstration', scenarios: ['provider-timeout'] },
  ),

  compare('fire and forget loses accepted votes, but waiting for a confirmation does not', {
    id: 'confirmations-prevent-loss',
    runs: { naive: { variant: 'naive' }, confirmed: {} },
    measure: (run) => findLostVotes(run).length,
    unit: 'lost votes',
    holds: ({ naive, confirmed }) => naive > 0 && confirmed === 0,
  }),

  compare('a consumer crash loses a vote only with at-most-once delivery', {
    id: 'only-at-most-once-loses',
    runs: runGuarantees('crashes'),
    measure: (run) => findLostVotes(run).length,
    unit: 'lost votes',
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atMostOnce > 0 && atLeastOnce + exactlyOnce === 0,
  }),

  compare('a consumer crash duplicates a vote only with plain at-least-once delivery', {
    id: 'only-at-least-once-duplicates',
    runs: runGuarantees('crashes'),
    measure: (run) => findDuplicateVotes(run).length,
    unit: 'duplicated votes',
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atLeastOnce > 0 && atMostOnce + exactlyOnce === 0,
  }),

  compare('a lost response duplicates a payment unless the call has an idempotency key', {
    id: 'key-prevents-duplicate-payment',
    runs: {
      withoutKey: { variant: 'no-key', scenario: 'provider-timeout' },
      withKey: { scenario: 'provider-timeout' },
    },
    measure: (run) => findDuplicatePayments(run).length,
    unit: 'duplicated payments',
    holds: ({ withoutKey, withKey }) => withoutKey > 0 && withKey === 0,
  }),

  compare('each stronger guarantee increases the time until the response and the acknowledgment', {
    id: 'each-promise-costs-more',
    runs: runGuarantees('quiet'),
    measure: measureWaitMs,
    unit: 'ms per vote',
    seeds: 5,
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atMostOnce < atLeastOnce && atLeastOnce < exactlyOnce,
  }),

  compare('without faults, only deduplication adds messages or SQL statements', {
    id: 'each-promise-costs-least',
    runs: runGuarantees('quiet'),
    measure: measureMessages,
    unit: 'messages and statements per vote',
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atMostOnce === atLeastOnce && atLeastOnce < exactlyOnce,
  }),
]
