import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  formatMs,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { users } from './lab.ts'

export const requestRules: RequestRules = {
  send: {
    isValid: ({ body }) =>
      typeof body.id === 'string' && users.includes(body.to) && typeof body.text === 'string',
    identify: ({ body }) => body.id,
  },
}

export const lateMs = 200

export const getPhone = (user: string): string => `phone#${users.indexOf(user) + 1}`

const listConfirmed = (run: Run): CallView[] => run.requests('send').filter(({ failed }) => !failed)

/** No exercise lets an answer edit the phones, so their screens are the client-visible result. */
const listShown = (run: Run): EventView[] =>
  run
    .events('state')
    .filter(({ name, instance }) => name === 'shown' && instance.startsWith('phone'))

export const findShown = (run: Run, { payload: { id, to } }: CallView): EventView | undefined =>
  listShown(run).find(({ instance, payload }) => instance === getPhone(to) && payload?.id === id)

export const listPhoneRequests = (run: Run): CallView[] =>
  run.calls('gateway').filter(({ from, http }) => from.startsWith('phone') && http !== undefined)

/** An event stream is a call that stays pending, or that fails when its connection ends. */
export const isEventStream = ({ http, startedMs }: CallView): boolean =>
  startedMs !== undefined && http?.request.headers.accept === 'text/event-stream'

const getDelayMs = (run: Run, request: CallView): number =>
  (findShown(run, request)?.atMs ?? run.endMs) - request.sentMs

const getLongestDelayMs = (run: Run): number =>
  Math.max(0, ...listConfirmed(run).map((request) => getDelayMs(run, request)))

const findConnection = (run: Run, { payload }: CallView): CallView | undefined =>
  listPhoneRequests(run).findLast(
    (call) => call.from === getPhone(payload.to) && (!call.failed || isEventStream(call)),
  )

export function findUndelivered(run: Run): Witness[] {
  return listConfirmed(run)
    .filter((request) => findShown(run, request) === undefined)
    .map((request) => {
      const { id, to } = request.payload
      const connection = findConnection(run, request)
      const phone = connection
        ? `connected to ${connection.to} at ${formatMs(Math.round(connection.sentMs))}`
        : 'never connected'
      const accepted = `${request.to} confirmed ${id} at ${formatMs(request.sentMs)}`
      const because = `${accepted}, but it never reached ${to}, whose phone ${phone}`
      // A later connection should have delivered the message, so the history must include it.
      return {
        event: Math.max(request.event, connection?.event ?? 0),
        subject: [to, id, request.to, connection?.to],
        because,
      }
    })
}

/** A phone that restarts has an empty screen, so it shows its messages again. */
export function findMisplaced(run: Run, shown: readonly EventView[] = listShown(run)): Witness[] {
  // A repeated message keeps the position of its first request.
  const newestFirst = [...run.requests('send')].reverse()
  const requests = new Map(newestFirst.map((request) => [request.payload.id, request]))
  return shown.flatMap(({ event, instance, payload }) => {
    const request = requests.get(payload?.id)
    const report = (problem: string): Witness => ({
      event,
      subject: [request?.payload.id, instance],
      because: `${instance} showed ${payload?.id} ${problem}`,
    })
    if (
      !request ||
      getPhone(request.payload.to) !== instance ||
      request.payload.text !== payload.text
    ) {
      return report('although no such message was sent to its user')
    }
    const isEarlier = (other: EventView) => other.instance === instance && other.event < event
    const start = run.events('restart').findLast(isEarlier)?.event ?? 0
    const earlier = shown
      .filter((other) => isEarlier(other) && other.event > start)
      .flatMap((other) => requests.get(other.payload?.id) ?? [])
    if (earlier.includes(request)) return report('twice; expected once')
    const newer = earlier.find((other) => !request.failed && other.event > request.endEvent)
    return newer ? report(`after the newer message ${newer.payload.id}`) : []
  })
}

function findLate(run: Run): Witness[] {
  return listConfirmed(run).flatMap((request) => {
    const delayMs = Math.round(getDelayMs(run, request))
    const { id, to } = request.payload
    const because = `${to} waited ${formatMs(delayMs)} for ${id}; expected at most ${lateMs} ms`
    return delayMs > lateMs && !run.hasFaults()
      ? { event: request.event, subject: [id, to], because }
      : []
  })
}

const scenario = 'six-messages'
const polling = { scenario: 'one-gateway', variant: 'polling' }

export default [
  eventually('Every confirmed message reaches its recipient', findUndelivered, {
    id: 'all-delivered',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),
  always('Each phone shows only its own messages, once and in order', (run) => findMisplaced(run), {
    id: 'once-in-order',
    role: 'invariant',
  }),
  always(`Without faults, each message arrives within ${lateMs} ms`, findLate, {
    id: 'prompt-delivery',
    role: 'performance',
    cannotJudge: ['repeats'],
  }),
  sometimes(
    'A gateway accepts a message for a phone on another gateway',
    (run) =>
      listConfirmed(run)
        .filter((request) => findConnection(run, request)?.to !== request.to)
        .map(({ event, to }) => ({ event, because: `the recipient was not connected to ${to}` })),
    {
      id: 'crosses-gateways',
      scenarios: [scenario],
      never: 'No gateway accepted a message for a phone on another gateway',
    },
  ),
  compare('Local notifications reach every phone only if there is one gateway', {
    id: 'routing-delivers',
    runs: {
      single: { scenario, variant: 'naive', knobs: { gateways: 1 } },
      local: { scenario, variant: 'naive' },
      routed: { scenario, variant: 'pattern' },
    },
    measure: (run) => findUndelivered(run).length,
    unit: 'undelivered messages',
    holds: ({ single, local, routed }) => single === 0 && local > 0 && routed === 0,
  }),
  compare('Long polling, server-sent events, and WebSockets deliver sooner than polling', {
    id: 'push-is-faster',
    runs: {
      polling,
      held: { ...polling, knobs: { holdMs: 2_000, pollMs: 0 } },
      events: { ...polling, variant: 'sse' },
      socket: { ...polling, variant: 'pattern' },
    },
    measure: getLongestDelayMs,
    unit: 'ms',
    holds: ({ polling, held, events, socket }) => polling > 4 * Math.max(held, events, socket),
  }),
  compare('Frequent heartbeats shorten the wait on a half-open connection', {
    id: 'heartbeats-detect',
    runs: {
      rare: { scenario: 'half-open', variant: 'pattern', knobs: { heartbeatMs: 5_000 } },
      frequent: { scenario: 'half-open', variant: 'pattern' },
    },
    measure: getLongestDelayMs,
    unit: 'ms',
    holds: ({ rare, frequent }) => frequent < rare,
  }),
]
