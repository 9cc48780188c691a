import {
  always,
  crash,
  delay,
  eventually,
  exercise,
  formatMs,
  overlap,
  pause,
  type Run,
  slow,
  type Witness,
} from 'orrery'
import { findShown, findUndelivered } from './checks.ts'

const promptDelivery = {
  text: 'Without faults, each message arrives within 200 ms.',
  checks: ['prompt-delivery'],
}

function findWrongReceipts(run: Run): Witness[] {
  const isDisturbed = ['redis', 'database/gateway'].some((name) => run.outages(name).length > 0)
  return run.requests('send').flatMap((request) => {
    const { event, payload, result, sentMs, waitedMs, failed } = request
    const report = (problem: string, requirement?: string): Witness => ({
      event,
      subject: [payload.id, payload.to],
      because: `${payload.id} ${problem}`,
      requirement,
    })
    if (waitedMs > 500 && !isDisturbed) {
      return report(
        `had no response for ${formatMs(waitedMs)}; expected at most 500 ms`,
        'timely-response',
      )
    }
    if (failed) return []
    if (typeof result?.delivered !== 'boolean') {
      return report(
        `got the response ${JSON.stringify(result)}; expected { delivered }`,
        'delivered-is-true',
      )
    }
    const shown = findShown(run, request)
    if (result.delivered && !(shown && shown.event < request.replyEvent)) {
      return report(
        `was reported as delivered before ${payload.to}’s phone had it`,
        'delivered-is-true',
      )
    }
    const ack = run.calls('gateway', 'WS message').find(({ frame }) => frame?.text === payload.id)
    const ackMs = Math.round((ack?.startedMs ?? Number.POSITIVE_INFINITY) - sentMs)
    const hasCrash = run.events('crash').some(({ atMs }) => Math.abs(atMs - sentMs) < 500)
    if (result.delivered || ackMs > 200 || isDisturbed || hasCrash) return []
    return report(
      `was reported as not delivered by ${request.to}, ` +
        `although ${ack?.to} received its acknowledgment after ${ackMs} ms`,
      'delivery-reported',
    )
  })
}

export default [
  exercise({
    id: 'reach-every-gateway',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Reach the phones on the other gateway',
    task: 'Bob and Cyd receive nothing, although their gateways subscribe in Redis. Change `notify` in `lib/channels.ts` so that it reaches them.',
    checklist: [
      { text: 'Every message reaches its recipient.', trials: ['main'] },
      { text: 'If Redis is down, `notify` fails, so the sender can retry.', trials: ['outage'] },
    ],
    constraints: [promptDelivery],
    hint: '`listeners` contains only the connections of this gateway. `publisher.publish(channel, text)` reaches every subscriber and returns a promise. Any text will do.',
    success: 'Any gateway can now accept a message for any phone.',
    scenario: 'six-messages',
    variant: 'pattern',
    editable: ['lib/channels.ts'],
    trials: [{ name: 'outage', faults: [crash('redis').at(1_900, { restartAfterMs: 5_000 })] }],
    check: eventually('Messages reach the phones on both gateways', findUndelivered, {
      id: 'reaches-both-gateways',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'catch-up',
    level: 'rebuild',
    section: 'catch-up-after-a-reconnection',
    title: 'Deliver what a phone has missed',
    task: 'This version of `streamInbox` sends only the newest message after each notification. Change it so that a phone also gets the messages that it missed while it was disconnected.',
    checklist: [
      { text: 'After a reconnection, the phone receives every missed message.', trials: ['main'] },
      { text: 'No message is lost during a slow subscription or a database outage.' },
      {
        text: 'Each message appears once and in order, even if several arrive together.',
        checks: ['once-in-order'],
      },
    ],
    constraints: [
      'Send each message unchanged, as one JSON frame. The phone shows everything that it receives.',
      'If you close the socket, the phone reconnects.',
      promptDelivery,
    ],
    hint: 'Track the `seq` of the last message that you sent, starting from `after`. Decide whether the first read belongs before or after `listen`, and consider two calls of `push` that overlap.',
    success: 'A phone can now resume on any gateway.',
    question:
      'Why does the phone supply the cursor, instead of the gateway storing what it has sent?',
    answer:
      'A successful `send` means only that the data is in a local buffer. If the connection then fails, a stored position would skip messages that never arrived. Only the phone knows what it has received.',
    scenario: 'gateway-crash',
    variant: 'pattern',
    editable: ['gateway.ts'],
    trials: [
      // Three notifications arrive together after the pause, so their reads overlap.
      {
        scenario: 'slow-subscription',
        faults: [pause('redis').from(1_190).until(1_260)],
        seeds: 1,
      },
      // With a slow database, a message can commit while the read for an earlier one is running.
      {
        scenario: 'slow-subscription',
        faults: [slow('database/gateway', 20).from(1_000).until(1_500)],
        seeds: 1,
      },
      { faults: [crash('database/gateway').at(1_250, { restartAfterMs: 400 })], seeds: 1 },
      {
        scenario: 'six-messages',
        faults: [crash('database/gateway').at(2_004, { restartAfterMs: 200 })],
        seeds: 1,
      },
    ],
    check: eventually('Phones receive the messages that they missed', findUndelivered, {
      id: 'catches-up',
      role: 'invariant',
    }),
  }),

  exercise({
    id: 'delivery-receipts',
    level: 'extension',
    section: 'detect-a-half-open-connection',
    title: 'Tell the sender whether a message arrived',
    task: 'Each phone now acknowledges a message by sending its ID back on the socket, but `send` reports every message as delivered. Change `gateway.ts` so that its response `{ delivered }` is accurate.',
    checklist: [
      {
        id: 'delivered-is-true',
        text: '`delivered` is true only if the phone has the message, even if Redis restarts.',
      },
      {
        id: 'delivery-reported',
        text: 'It is true if any gateway receives the acknowledgment within 200 ms.',
      },
      {
        id: 'timely-response',
        text: '`send` responds within 500 ms, even if the phone is unreachable.',
      },
    ],
    constraints: [
      '`delivered` may be false near a crash. The time limits do not apply if Redis or the database has an outage.',
      'You can add tables, and you can use `listen` and `notify` from `lib/channels.ts`.',
      {
        text: 'Every confirmed message still arrives, once and in order.',
        checks: ['all-delivered', 'once-in-order'],
      },
      promptDelivery,
    ],
    hint: 'The acknowledgment arrives at the gateway that holds the socket, while the request may wait on the other one. Store it where both can read it. A listener can also be called when there is no news.',
    success: 'The acknowledgment now finds its way back to the gateway that holds the request.',
    question: 'What does `delivered: false` tell the sender?',
    answer:
      'It means only that no acknowledgment arrived in time. The phone may have the message already, or it may receive it after a reconnection. A fallback, such as an email, can therefore be a duplicate.',
    scenario: 'six-messages',
    variant: 'pattern',
    editable: ['gateway.ts'],
    trials: [
      { scenario: 'half-open', seeds: 1 },
      { faults: [crash('redis').at(1_900, { restartAfterMs: 5_000 })], seeds: 1 },
      { faults: [delay('phone#1', 'gateway#1', 2, 120)], seeds: 1 },
      // A notification is faster than these commits.
      { faults: [overlap('database/gateway', { commitWindowMs: 15 })], seeds: 1 },
      { scenario: 'half-open', faults: [crash('redis').at(920, { restartAfterMs: 1 })], seeds: 1 },
    ],
    targets: [
      {
        title: 'Wrong reports',
        atMost: 0,
        measure: (run) => findWrongReceipts(run).length,
      },
      {
        title: 'Slowest response',
        unit: 'ms',
        atMost: 500,
        measure: (run) => Math.max(...run.requests().map(({ waitedMs }) => waitedMs)),
      },
    ],
    check: always('Each response says whether the message arrived', findWrongReceipts, {
      id: 'receipts-are-true',
      role: 'invariant',
    }),
  }),
]
