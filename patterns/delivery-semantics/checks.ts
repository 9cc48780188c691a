import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  'POST /votes': {
    isValid: ({ body }) => isName(body.id) && isName(body.choice),
    identify: ({ body }) => body.id,
  },
  'POST /charges': {
    isValid: ({ body }) =>
      isName(body.id) && Number.isInteger(body.amountCents) && body.amountCents >= 1,
    identify: ({ body }) => body.id,
  },
}

const maxSends = 5

const queues = ['votes', 'charges']

const listBallots = (run: Run): readonly { id: string; choice: string }[] =>
  run.table('ledger', 'ballots')

const listPayments = (
  run: Run,
): readonly { id: string; reference: string; amount_cents: number }[] =>
  run.table('provider', 'payments')

export const readBody = ({ http }: CallView) => http!.request.json

const isAccepted = ({ http }: CallView): boolean => Math.floor((http?.status ?? 0) / 100) === 2

const listAccepted = (run: Run, queue: string): CallView[] =>
  run.requests(`POST /${queue}`).filter(isAccepted)

function findSubmission(run: Run, id: string) {
  const published = queues
    .flatMap((queue) => run.published(queue))
    .filter(({ from }) => from === 'you')
  const bodies = [...run.requests().map(readBody), ...published.map(({ payload }) => payload)]
  return bodies.find((body) => body?.id === id)
}

const listCopies = (messages: readonly MessageView[], id: string): MessageView[] =>
  messages.filter(({ payload }) => payload?.id === id)

const listProviderCalls = (run: Run, id: string): CallView[] =>
  run.calls('provider').filter((call) => readBody(call)?.reference === id)

/** Returns the events of one kind that belong to a client's request. */
export const listEvents = (run: Run, kind: string, { request }: CallView): EventView[] =>
  run.events(kind).filter((event) => event.request === request)

/** Returns a suffix for a failure message that says how far the request's message got. */
function describeLoss(run: Run, request: CallView): string {
  if (listEvents(run, 'accept', request).length === 0) return '. The broker never stored it'
  if (listEvents(run, 'ack', request).length === 0) return '. It was never acknowledged'
  return '. It was acknowledged, so the broker did not deliver it again'
}

export function findLostVotes(run: Run): Witness[] {
  return listAccepted(run, 'votes')
    .filter((request) => !listBallots(run).some(({ id }) => id === readBody(request).id))
    .map((request) => ({
      event: request.event,
      because: `${readBody(request).id} was accepted, but it has 0 ballots; expected 1${describeLoss(run, request)}`,
      missing: { service: 'ledger', table: 'ballots', column: 'id', value: readBody(request).id },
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
  return listAccepted(run, 'charges').flatMap((request) => {
    const { event } = request
    const { id } = readBody(request)
    const suffix = describeLoss(run, request)
    const payments = listPayments(run).filter(({ reference }) => reference === id)
    if (payments.length === 0)
      return {
        event,
        because: `${id} was accepted, but it has 0 payments; expected 1${suffix}`,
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
      ({ id, choice }) => [`the choice of ${id}`, choice, findSubmission(run, id)?.choice] as const,
    ),
    ...[...choices].map((choice) => {
      const votes = tally.find((row) => row.choice === choice)?.votes ?? 0
      const expected = ballots.filter((ballot) => ballot.choice === choice).length
      return [`the tally of ${choice}`, votes, expected] as const
    }),
    ...listPayments(run).map(({ reference, amount_cents }) => {
      const expected = findSubmission(run, reference)?.amountCents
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
  // If the network duplicates a request, each copy has its own attempts.
  const limit = maxSends * (1 + run.events('duplicate').length)
  return run.requests().flatMap((request) => {
    const { id } = readBody(request)
    const sends = listEvents(run, 'publish', request).filter(
      ({ instance }) => instance === 'sender',
    )
    if (sends.length <= limit) return []
    const because = `${id} was sent ${sends.length} times; expected at most ${limit}`
    return { event: request.event, because, subject: id }
  })
}

function findIncorrectResponses(run: Run): Witness[] {
  return queues.flatMap((queue) =>
    listAccepted(run, queue).flatMap((request) => {
      const [{ id }, event] = [readBody(request), request.endEvent]
      if (listCopies(run.published(queue), id).some((copy) => copy.event < event)) return []
      const because = `${id} was accepted before the broker stored it; expected after`
      return { event, because, subject: id }
    }),
  )
}

/** Returns the median time from the delivery of a vote until the broker can delete it. */
function measureWaitMs(run: Run): number {
  const waitsMs = listAccepted(run, 'votes').map((request) => {
    const [delivery] = listEvents(run, 'deliver', request)
    const [ack] = listEvents(run, 'ack', request)
    return (ack?.atMs ?? 0) - (delivery?.atMs ?? 0)
  })
  return run.percentile(waitsMs, 0.5)
}

const measureStatements = (run: Run): number =>
  run.mean(run.requests().map((request) => listEvents(run, 'query', request).length))

const runGuarantees = (scenario: string) => ({
  atMostOnce: { variant: 'at-most-once', scenario },
  atLeastOnce: { variant: 'no-dedup', scenario },
  exactlyOnce: { scenario },
})

export default [
  eventually('every accepted vote is counted', findLostVotes, {
    id: 'every-confirmed-vote-counts',
    role: 'invariant',
  }),

  always('no vote is counted twice', findDuplicateVotes, {
    id: 'no-duplicate-votes',
    role: 'invariant',
  }),

  eventually('every accepted charge is paid and recorded', findLostCharges, {
    id: 'every-confirmed-charge-made',
    role: 'invariant',
  }),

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
        .filter(({ from, id, payload }) => from !== 'you' && id !== payload?.id)
        .map(({ event, id, payload }) => ({
          event,
          because: `a message has the ID ${id}; expected the request's ID, ${payload?.id}`,
          subject: [payload?.id, id],
        })),
    { id: 'stable-message-ids', role: 'invariant' },
  ),

  always('the sender sends a request at most 5 times', findExcessiveRetries, {
    id: 'retries-are-bounded',
    role: 'invariant',
  }),

  sometimes(
    'the ledger receives a vote again and counts it once',
    (run) => {
      const again = run.deliveries('votes').findLast(({ id, event }) => {
        const isFirst = listCopies(run.deliveries('votes'), id)[0]?.event === event
        return !isFirst && listBallots(run).filter((ballot) => ballot.id === id).length === 1
      })
      return again && { event: again.event, because: `${again.id} arrived again and has 1 ballot` }
    },
    {
      id: 'vote-comes-again-known',
      role: 'demonstration',
      scenarios: ['lost-answers', 'crashes'],
      never: 'The ledger never received a vote again and counted it once',
    },
  ),

  sometimes(
    'billing repeats a call to the provider',
    (run) => {
      const call = run
        .requests()
        .flatMap((request) => listProviderCalls(run, readBody(request).id).slice(1))[0]
      return call && { event: call.event, because: `${readBody(call).reference} was sent again` }
    },
    {
      id: 'provider-called-again',
      role: 'demonstration',
      scenarios: ['provider-timeout'],
      never: 'Billing never repeated a call to the provider',
    },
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

  compare('each stronger guarantee increases the time until the acknowledgment', {
    id: 'each-promise-costs-more',
    runs: runGuarantees('quiet'),
    measure: measureWaitMs,
    unit: 'ms per vote',
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atMostOnce < atLeastOnce && atLeastOnce < exactlyOnce,
  }),

  compare('without faults, only deduplication adds SQL statements', {
    id: 'each-promise-costs-least',
    runs: runGuarantees('quiet'),
    measure: measureStatements,
    unit: 'statements per vote',
    holds: ({ atMostOnce, atLeastOnce, exactlyOnce }) =>
      atMostOnce === atLeastOnce && atLeastOnce < exactlyOnce,
  }),
]
