import { always, crash, delay, drop, exercise, pause, type Run, type Witness } from 'orrery'
import {
  findAvoidableFailures,
  findExpiredReads,
  findWrongResponses,
  findWrongRetries,
  findWrongTransfers,
  listBankReads,
  listOutages,
  listPayments,
  readTransfers,
} from './checks.ts'

/** Version 1 of the bank cannot store a note, so one is required only after it has been drained. */
function findWrongNotes(run: Run): Witness[] {
  const transfers = readTransfers(run)
  const deployedMs = run.events('drain')[0]?.atMs ?? run.endMs
  return listPayments(run).flatMap(({ request, id }) => {
    const row = transfers.get(id)
    const expected = request.payload.note || null
    if (row === undefined || row.note === expected) return []
    if (row.note === null && request.sentMs <= deployedMs) return []
    const format = (note: unknown) =>
      typeof note === 'string' && note.length > 60
        ? `"${note.slice(0, 30)}…" (${note.length} characters)`
        : JSON.stringify(note)
    return {
      event: Math.max(request.event, request.endEvent),
      because: `A payment from the ${request.from} has the note ${format(row.note)}; expected ${format(expected)}.`,
      requirement: request.from === 'terminals' ? 'terminals-work' : 'note-stored',
    }
  })
}

const maxBankReads = 20
const countBankReads = (run: Run) => listBankReads(run).length
const findBadResponses = (run: Run) => [
  ...findWrongResponses(run),
  ...findExpiredReads(run),
  ...findAvoidableFailures(run),
]

/** Finds 5xx responses to version 1 reads that do not match the outcome of a call to the bank. */
function findWrongErrors(run: Run): Witness[] {
  const reads = listBankReads(run)
  return run.requests().flatMap(({ http, sentMs, endEvent, endMs = run.endMs }) => {
    if (http?.method !== 'GET' || !http.path.startsWith('/v1/') || (http.status ?? 0) < 500)
      return []
    const statuses = reads
      .filter((it) => [http.path, http.path.replace('/v1/', '/v2/')].includes(it.http!.path))
      .filter((it) => it.sentMs <= endMs && (it.endMs ?? run.endMs) >= sentMs)
      .map((it) => it.http!.status ?? (['refused', 'lost'].includes(it.outcome) ? 502 : 504))
    if (statuses.includes(http.status!)) return []
    return {
      event: endEvent,
      because: `${http.method} ${http.path} returned ${http.status}; expected ${statuses.at(-1) ?? 'a status below 500'}.`,
    }
  })
}

function findExcessReads(run: Run): Witness[] {
  const excess = listBankReads(run)[maxBankReads]
  if (!excess || run.knobs.maxAgeSeconds === 0 || listOutages(run).length > 0) return []
  const because = `${countBankReads(run)} GET requests reached the bank; expected at most ${maxBankReads}.`
  return [{ event: excess.event, because, requirement: 'few-bank-reads' }]
}

const skipScenarios = (ids: string[], reason: string) =>
  Object.fromEntries(ids.map((id) => [id, reason]))
const rpcOnly = skipScenarios(
  ['release', 'new-field', 'sizes', 'unanswered-calls'],
  'The edge receives no requests.',
)

function findMisreadPayments(run: Run): Witness[] {
  const cause = 'Version 2 does not read the fields under the numbers that the shop sends.'
  return [...findWrongTransfers(run), ...findAvoidableFailures(run)].map((witness) => ({
    ...witness,
    because: `${witness.because} ${cause}`,
  }))
}

function findUnsafePayments(run: Run): Witness[] {
  const transfers = [...readTransfers(run).values()]
  return listPayments(run).flatMap(({ request, id, payer, cents }) => {
    const event = Math.max(request.event, request.endEvent)
    const booked = transfers.filter((row) => row.payer === payer && Number(row.cents) === cents)
    if (booked.length > 1) {
      const ids = booked.map((row) => row.id).join(' and ')
      return {
        event,
        because: `The bank booked one order as ${ids}; expected one transfer.`,
        subject: booked.map((row) => row.id),
      }
    }
    if (request.outcome !== 'ok') {
      if (listOutages(run).length > 0) return []
      const because =
        `The checkout of ${id} failed (${request.error ?? request.outcome}), ` +
        `and the bank ${booked.length > 0 ? 'booked' : 'did not book'} it; expected it to succeed.`
      return { event, because, requirement: 'survives-lost-message', subject: id }
    }
    const isConfirmed = run
      .calls('bank', 'transfer')
      .some(
        (call) =>
          call.request === request.request && call.outcome === 'ok' && call.endEvent < event,
      )
    if (isConfirmed) return []
    const because =
      `The shop confirmed ${id} without a response from the bank; ` +
      'expected it to await a successful transfer.'
    return { event, because, requirement: 'bank-confirms', subject: id }
  })
}

export default [
  exercise({
    id: 'retry-the-payment',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Retry a payment without charging twice',
    task: 'When `bank.transfer` times out, the checkout fails, although the customer may have paid. Fix `checkout` in `shop.ts`.',
    checklist: [
      {
        id: 'survives-lost-message',
        text: 'A checkout survives one lost request or response.',
      },
      {
        text: 'The bank books each order once, under its ID.',
        checks: ['paid-once', 'meant-booked', 'balances-match'],
      },
      {
        id: 'bank-confirms',
        text: 'A checkout succeeds only after the bank confirms it.',
      },
    ],
    hint: 'Put the call in `try { … }`, and call again in `catch { … }`. The bank recognizes a repeated transfer by its `id`.',
    success:
      'The retry is safe whichever message was lost, because both attempts have the same ID.',
    question: 'What does the shop know if the last attempt also times out?',
    answer:
      'It still does not know whether the customer has paid. A real shop stores the order as pending, and later it repeats the transfer with the same ID or asks the bank for the status of that ID.',
    scenario: 'unanswered-calls',
    variant: 'pattern',
    editable: ['shop.ts'],
    trials: [{ faults: [crash('bank').at(2_900, { restartAfterMs: 1_000 })] }],
    check: always('Each checkout is paid once and confirmed by the bank', findUnsafePayments, {
      id: 'paid-once',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'keep-the-numbers',
    level: 'warm-up',
    section: 'renumber-a-field',
    title: 'Make a release compatible',
    task: 'Since version 2 of the bank moved `cents` to the top of its message, every payment fails. Fix the bank without changing the shop.',
    checklist: [
      {
        text: 'Version 2 books each payment from the customer to the shop.',
        checks: ['release-is-compatible', 'meant-booked', 'no-avoidable-failures'],
      },
    ],
    hint: 'The order of the lines does not matter. Compare the numbers with those in `shop.ts`.',
    success: 'The release is now backward compatible, because every number has kept its meaning.',
    question: 'Why did these payments fail, whereas swapping `from` and `to` caused no error?',
    answer:
      'Decoding succeeded in both cases. Here, the bank read the amount as an account number, and the database rejected it because no such account exists. Two swapped account numbers are both valid, so nothing could detect that mistake.',
    scenario: 'release',
    variant: 'pattern',
    editable: ['bank@v2.ts'],
    check: always('Version 2 understands the messages of the shop', findMisreadPayments, {
      id: 'release-is-compatible',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'a-new-field',
    title: 'Add a field without breaking old programs',
    alias: 'add-a-field',
    level: 'extension',
    section: 'add-and-remove-fields',
    task: 'An order can have a `note`, but the shop does not send it to the bank. Add it to `TransferRequest` in the shop and in version 2 of the bank, which is deployed during the run.',
    checklist: [
      {
        id: 'note-stored',
        text: "Version 2 stores the order's note with the transfer, complete and unchanged, even if the bank crashes. If the note is missing or empty, it stores `null`.",
      },
      {
        id: 'old-bank-works',
        text: "Version 1 of the bank keeps booking the shop's payments correctly, without their notes.",
        checks: ['notes-stored', 'meant-booked'],
      },
      {
        id: 'terminals-work',
        text: 'Payment terminals call the bank directly and cannot be updated. Their IDL has the same four fields and also `string coupon = 5`. Their payments keep working and have a `null` note.',
      },
    ],
    constraints: [
      "A checkout still succeeds only if the bank has booked it under the order's ID.",
      {
        text: 'All other methods and routes keep working.',
        checks: ['no-avoidable-failures', 'changed-reads', 'binary-shorter-json'],
      },
    ],
    success: 'Old and new programs now work together, because the note has an unused number.',
    question: 'Why can the shop be deployed before the bank?',
    hint: '`bookTransfer` takes the note as its second argument. The decoder matches fields by number and wire type, and it returns an empty string for a missing `string` field. Consider what a terminal sends under each number.',
    answer:
      'Version 1 of the bank skips a field whose number it does not know, and all other fields keep their numbers. The payments are therefore correct in either deployment order, although notes are lost until both programs are updated. The note needs a number that has never been used, because the bank would read the coupons of the terminals as notes if it had the number 5. `reserved 5` prevents that mistake in later changes.',
    scenario: 'new-field',
    editable: ['shop.ts', 'bank@v2.ts'],
    trials: [
      { faults: [crash('database/bank').at(700, { restartAfterMs: 250 })], seeds: 2 },
      {
        faults: [
          pause('bank#2').from(600).until(1_000),
          crash('bank#2').at(990, { restartAfterMs: 100 }),
        ],
        seeds: 2,
      },
      // A note that is stored by a second statement is lost in one of these crashes.
      ...[1, 2].map((nth) => ({
        faults: [crash('bank#2').after('query', nth, { restartAfterMs: 50 })],
        seeds: 1,
      })),
    ],
    skip: {
      scenarios: skipScenarios(
        ['resources', 'replay', 'lost-responses', 'old-client'],
        'Neither the shop nor version 2 of the bank receives requests.',
      ),
    },
    check: always(
      'Notes are stored, and older programs keep working',
      (run) => [...findWrongTransfers(run), ...findWrongNotes(run)],
      { id: 'notes-stored', role: 'invariant', scenarios: ['new-field', 'release'] },
    ),
  }),

  exercise({
    id: 'repeat-what-may-be',
    title: 'Retry only when it is safe',
    alias: 'safe-retries',
    level: 'rebuild',
    section: 'retries-and-idempotent-methods',
    task: 'The edge returns an error as soon as one call to the bank gets no response. Add retries for the requests that are safe to repeat.',
    checklist: [
      {
        id: 'retries-idempotent',
        text: 'If an attempt times out or its connection fails, the edge retries a request whose method HTTP defines as idempotent. It gives up after three attempts in total.',
      },
      {
        id: 'no-unsafe-retry',
        text: 'It does not send any other request again if the bank may have received it.',
        checks: ['safe-retries', 'one-customer-per-post'],
      },
      {
        id: 'forwards-response',
        text: 'When the bank responds, the edge returns its status, headers, and body without another attempt, even if the status is an error.',
      },
      {
        id: 'gateway-status',
        text: 'Otherwise, it returns 504 if the last attempt timed out and 502 if its connection failed.',
      },
    ],
    constraints: [
      { id: 'attempt-timeout', text: 'Each attempt keeps its own timeout of 100 ms.' },
      {
        id: 'timely-response',
        text: 'The edge responds within 500 ms, including an optional backoff.',
      },
      {
        text: 'The caching behavior does not change, including the headers of cached responses.',
        checks: ['max-age-respected', 'headers-preserved', 'bank-asked-once-until'],
      },
    ],
    success: 'The edge now hides lost responses without repeating the effect of a request.',
    question: 'Why can the edge decide this without knowing anything about customers?',
    hint: '`callBank` in `lib/upstream.ts` knows the method. List the methods that are safe to repeat instead of those that are not, because clients also send `PATCH`. A signal that has timed out stays aborted, and a reset connection does not prove that the request had no effect.',
    answer:
      'HTTP defines `GET`, `HEAD`, `OPTIONS`, `PUT`, and `DELETE` as idempotent for every resource, and the server is responsible for implementing them that way. (`TRACE` is also idempotent, but `fetch` does not support it.) `POST` and `PATCH` have no such guarantee. After a timeout or a reset, the bank may already have processed the request, so repeating a `POST` can create a second customer. Retrying it safely requires an idempotency key that the bank stores with the result.',
    scenario: 'lost-responses',
    editable: ['edge.ts', 'lib/upstream.ts'],
    trials: [
      { faults: [crash('database/bank').at(1_690, { restartAfterMs: 300 })], seeds: 1 },
      { faults: [crash('bank').at(1_690, { restartAfterMs: 30 })], seeds: 1 },
      // The first attempt times out, and the connection of the last one fails.
      { faults: [crash('bank').at(1_170, { restartAfterMs: 480 })], seeds: 1 },
      // The connection of the first attempt fails, and the last one times out.
      {
        faults: [
          pause('database/bank').from(1_700).until(2_200),
          crash('bank').at(1_720, { restartAfterMs: 5 }),
        ],
        seeds: 1,
      },
      { scenario: 'resources', faults: [delay('bank', 'edge', 1, 60)], seeds: 1 },
      { scenario: 'resources', faults: [delay('edge', 'bank', 2, 60)], seeds: 1 },
      { scenario: 'resources', knobs: { maxAgeSeconds: 0 }, seeds: 1 },
      // A cached response expires while attempts time out and, later, while connections fail.
      {
        scenario: 'resources',
        faults: [
          pause('bank').from(1_100).until(1_760),
          crash('bank').at(1_750, { restartAfterMs: 300 }),
        ],
        seeds: 1,
      },
    ],
    skip: { scenarios: { ...rpcOnly, 'old-client': 'The next exercise adds version 1.' } },
    check: always('Requests are retried according to their method', findWrongRetries, {
      id: 'safe-retries',
      role: 'demonstration',
      scenarios: ['lost-responses'],
    }),
    equivalentMutants: {
      'lib/upstream.ts remove-sleep sleep(random.integer(10, 20) * attempt)':
        'The task allows a backoff between attempts but does not require one.',
    },
  }),

  exercise({
    id: 'two-versions',
    title: 'Serve two API versions',
    level: 'rebuild',
    section: 'serve-two-api-versions',
    task: 'The bank serves only version 2 of its REST API, so an old client gets 404. Make the edge support version 1 as well.',
    checklist: [
      {
        text: '`GET /v1/customers/:id` returns 200 with exactly `{ id, name, city }`. The `id` is a number, and the `name` is the first and the last name with a space between them. The response reflects every `POST`, `PUT`, or `DELETE` that the edge had confirmed before the read started.',
        checks: ['version-1-served', 'changed-reads'],
      },
      {
        id: 'max-age',
        text: "No response uses data that is older than the bank's `max-age` allows, which the parameter `maxAgeSeconds` sets.",
        checks: ['version-1-served', 'max-age-respected'],
      },
      {
        id: 'few-bank-reads',
        text: `If the bank is healthy and \`max-age\` is at least 1 s, at most ${maxBankReads} of the scenario's 42 reads reach the bank.`,
      },
    ],
    constraints: [
      'A version 1 read fails only if version 2 would fail for the same ID, and then with the same status.',
      'Version 1 is read-only. A write to it changes nothing, and it returns 404 or 405 if the bank is healthy.',
      {
        text: 'The behavior and the response headers of version 2 do not change.',
        checks: ['headers-preserved', 'retry-policy', 'bank-asked-once-until'],
      },
      'Clients send no query strings.',
    ],
    success: 'Old clients keep working, and the bank has to implement only one version.',
    question: 'Why is it risky to cache the two versions under separate keys?',
    hint: '`read` already handles expiry and concurrent writes for any path of the bank. Consider which key `write` removes, and do not modify a `Reply` that is stored in the cache.',
    answer:
      'A write to a version 2 URL invalidates only that URL, so a separate version 1 entry stays stale unless you also remove it when the write ends. A second cache must also handle reads that overlap with a write, and it must account for the age of the data that it stores. If you derive version 1 from the cached version 2 response, there is only one entry to expire and invalidate.',
    scenario: 'old-client',
    editable: ['edge.ts'],
    trials: [
      // A read that started before the first PUT ends after it.
      { faults: [delay('bank', 'edge', 1, 60)], seeds: 2 },
      // A read starts and ends while the first PUT is on its way to the bank.
      { faults: [delay('edge', 'bank', 2, 60)], seeds: 2 },
      // A read succeeds only if it is retried, as a version 2 read is.
      { faults: [drop('bank', 'edge', 3)], seeds: 1 },
      { knobs: { maxAgeSeconds: 0 }, seeds: 1 },
      { knobs: { maxAgeSeconds: 3 }, seeds: 1 },
      { faults: [crash('bank').at(1_100, { restartAfterMs: 600 })], seeds: 1 },
      { faults: [pause('bank').from(1_100).until(1_800)], seeds: 1 },
      { faults: [crash('database/bank').at(1_100, { restartAfterMs: 600 })], seeds: 1 },
    ],
    skip: { scenarios: rpcOnly },
    targets: [
      {
        title: 'Wrong, stale, or failed responses',
        atMost: 0,
        measure: (run) => new Set(findBadResponses(run).map(({ event }) => event)).size,
      },
      { title: 'GET requests that reach the bank', atMost: maxBankReads, measure: countBankReads },
    ],
    check: always(
      'Version 1 returns current data and uses the cache',
      (run) => [
        ...findWrongResponses(run),
        ...findExpiredReads(run),
        ...findWrongErrors(run),
        ...findExcessReads(run),
      ],
      { id: 'version-1-served', role: 'performance', scenarios: ['old-client'] },
    ),
  }),
]
