import { always, crash, exercise, pause, type Run, type Witness } from 'orrery'
import {
  describeFailure,
  findWrongRetries,
  findWrongTransfers,
  isSuccess,
  listPayments,
  readTransfers,
  transferRoute,
} from './checks.ts'

/** Version 1 of the bank cannot store a note, so one is required only after it has been drained. */
function findWrongNotes(run: Run): Witness[] {
  const transfers = readTransfers(run)
  const deployedMs = run.events('drain')[0]?.atMs ?? run.endMs
  return listPayments(run).flatMap(({ request, id }) => {
    const row = transfers.get(id)
    const expected = request.http!.request.json?.note || null
    if (row === undefined || row.note === expected) return []
    if (row.note === null && request.sentMs <= deployedMs) return []
    return {
      event: Math.max(request.event, request.endEvent),
      because: `A payment from the ${request.from} has the note ${JSON.stringify(row.note)}; expected ${JSON.stringify(expected)}.`,
      requirement: request.from === 'terminals' ? 'terminals-work' : 'note-stored',
    }
  })
}

const skipScenarios = (ids: string[], reason: string) =>
  Object.fromEntries(ids.map((id) => [id, reason]))
const rpcOnly = skipScenarios(
  ['release', 'new-field', 'unanswered-calls', 'revenue', 'translation'],
  'The edge receives no requests.',
)

function findUnsafePayments(run: Run): Witness[] {
  const transfers = [...readTransfers(run).values()]
  return listPayments(run).flatMap(({ request, id, payer, cents }) => {
    if (payer > 9) return []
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
    if (!isSuccess(request)) {
      if (run.events('crash').length > 0) return []
      const because =
        `The checkout of ${id} failed (${describeFailure(request)}), ` +
        `and the bank ${booked.length > 0 ? 'booked' : 'did not book'} it; expected it to succeed.`
      return { event, because, requirement: 'survives-lost-message', subject: id }
    }
    const isConfirmed = run
      .calls('bank', transferRoute)
      .filter((call) => call.request === request.request)
      .some((call) => isSuccess(call) && call.endEvent < request.replyEvent)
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
    task: 'When `bank.transfer` times out, the checkout fails, although the customer may have paid. Fix the route `/checkout` in `shop.ts`.',
    checklist: [
      {
        id: 'survives-lost-message',
        text: 'A checkout survives one lost request or response.',
      },
      {
        text: 'The bank books each order once, under its ID.',
        checks: ['paid-once', 'meant-booked'],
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
    skip: { scenarios: { translation: 'The shop receives no requests.' } },
    trials: [{ faults: [crash('bank').at(2_900, { restartAfterMs: 1_000 })] }],
    check: always('Each checkout is paid once and confirmed by the bank', findUnsafePayments, {
      id: 'paid-once',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'repeat-what-may-be',
    title: 'Retry only when it is safe',
    alias: 'safe-retries',
    level: 'rebuild',
    section: 'retries-and-idempotent-methods',
    task: 'The edge returns an error as soon as one call to the catalog gets no response. Add retries for the requests that are safe to repeat.',
    checklist: [
      {
        id: 'retries-idempotent',
        text: 'If an attempt times out or its connection fails, the edge retries a request whose method HTTP defines as idempotent. It gives up after three attempts in total.',
      },
      {
        id: 'no-unsafe-retry',
        text: 'It does not send any other request again if the catalog may have received it.',
        checks: ['safe-retries', 'one-customer-per-post'],
      },
      {
        id: 'forwards-response',
        text: 'When the catalog responds, the edge returns that response without another attempt, even if the status is an error.',
      },
      {
        id: 'gateway-status',
        text: 'Otherwise, it returns 504 if the last attempt timed out and 502 if its connection failed.',
      },
    ],
    constraints: ['Clients wait for 800 ms, so keep the timeout of 100 ms for each attempt.'],
    success: 'The edge now hides lost responses without repeating the effect of a request.',
    question: 'Why can the edge decide this without knowing anything about movies?',
    hint: '`callCatalog` in `lib/upstream.ts` knows the method. List the methods that are safe to repeat instead of those that are not, because `PATCH` is not safe either. A signal that has timed out stays aborted, and a reset connection does not prove that the request had no effect.',
    answer:
      'HTTP defines `GET`, `HEAD`, `OPTIONS`, `PUT`, and `DELETE` as idempotent for every resource, and the server is responsible for implementing them that way. (`TRACE` is also idempotent, but `fetch` does not support it.) `POST` and `PATCH` have no such guarantee. After a timeout or a reset, the catalog may already have processed the request, so repeating a `POST` can create a second movie. Retrying it safely requires an idempotency key that the catalog stores with the result.',
    scenario: 'lost-responses',
    editable: ['lib/upstream.ts'],
    trials: [
      { faults: [pause('catalog').from(40).until(900)], seeds: 1 },
      { faults: [crash('catalog').at(120, { restartAfterMs: 700 })], seeds: 1 },
    ],
    skip: { scenarios: rpcOnly },
    check: always('Requests are retried according to their method', findWrongRetries, {
      id: 'safe-retries',
      role: 'demonstration',
      scenarios: ['lost-responses'],
    }),
  }),

  exercise({
    id: 'a-new-field',
    title: 'Add a field without breaking old programs',
    alias: 'add-a-field',
    level: 'extension',
    section: 'add-and-remove-fields',
    task: 'An order can have a `note`, but the shop does not send it to the bank. Add it to `TransferRequest` in `proto/bank-v2.proto`. Both the shop and version 2 of the bank, which is deployed during the run, now use that file.',
    checklist: [
      {
        id: 'note-stored',
        text: "Version 2 stores the order's note in the transfer's existing `note` column. If the note is missing or empty, it stores `null`.",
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
      { text: 'No payment fails while the bank is healthy.', checks: ['no-avoidable-failures'] },
    ],
    success: 'Old and new programs now work together, because the note has an unused number.',
    question: 'Why can the shop be deployed before the bank?',
    hint: 'The decoder matches fields by number and wire type, and it returns an empty string for a missing `string` field. Consider what a terminal sends under each number.',
    answer:
      'Version 1 of the bank skips a field whose number it does not know, and all other fields keep their numbers. The payments are therefore correct in either deployment order, although notes are lost until both programs are updated. The note needs a number that has never been used, because the bank would read the coupons of the terminals as notes if it had the number 5. `reserved 5` prevents that mistake in later changes.',
    scenario: 'new-field',
    editable: ['proto/bank-v2.proto', 'shop.ts', 'bank@v2.ts'],
    skip: {
      scenarios: {
        ...skipScenarios(
          ['resources', 'replay', 'lost-responses', 'old-client', 'translation'],
          'Neither the shop nor version 2 of the bank receives requests.',
        ),
        revenue: 'No order has a note, and version 2 of the bank is not deployed.',
      },
    },
    targets: [
      { title: 'Wrong or missing notes', atMost: 0, measure: (run) => findWrongNotes(run).length },
    ],
    check: always(
      'Notes are stored, and older programs keep working',
      (run) => [...findWrongTransfers(run), ...findWrongNotes(run)],
      { id: 'notes-stored', role: 'invariant', scenarios: ['new-field', 'release'] },
    ),
  }),
]
