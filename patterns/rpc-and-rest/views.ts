import type {
  BoundariesData,
  BoundaryRequest,
  CallView,
  CopiesData,
  CopyField,
  CopyMessage,
  ProtobufFieldView,
  SpansData,
  SpanTrace,
  ViewRun,
  ViewSpec,
} from 'orrery'
import {
  findWrongInvoices,
  findWrongResponses,
  findWrongTransfers,
  isSuccess,
  listAttempts,
  listHttpRequests,
  listPayments,
  paymentRoute,
  readInvoiceId,
  readTransfers,
  transferRoute,
} from './checks.ts'

const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? undefined : endEvent)

// ---- Transfers ----

/** The terminals are a load, so they have no `.proto` file. */
const terminalFields = ['from', 'to', 'cents', 'id', 'coupon']

const formatValue = (value: unknown) => (value === '' ? '""' : String(value).slice(0, 40))

function toCopyField({ name, number, value }: ProtobufFieldView): CopyField {
  const prefix = name === 'from' || name === 'to' ? 'account' : undefined
  return { name, number, value: value === undefined ? undefined : formatValue(value), prefix }
}

function readBytes({ http }: CallView): number[] {
  const { body, bodyBase64 } = http!.request
  if (bodyBase64 === undefined) return [...new TextEncoder().encode(body)]
  return [...atob(bodyBase64)].map((byte) => byte.charCodeAt(0))
}

/** Returns the status code of an RPC, such as `not_found`, as its caller sees it. */
function describeStatus(call: CallView): string {
  if (isSuccess(call)) return 'ok'
  return (
    call.http?.response?.json?.code ??
    (call.outcome === 'timeout' ? 'deadline_exceeded' : call.outcome)
  )
}

/** Divides a message into its fields. The wire format allows that without a definition. */
function splitBytes(bytes: number[]): CopyField[] {
  const fields: CopyField[] = []
  let offset = 0
  const readVarint = (): number => {
    const byte = bytes[offset++] ?? 0
    return byte < 128 ? byte : byte - 128 + 128 * readVarint()
  }
  while (offset < bytes.length) {
    const start = offset
    const tag = readVarint()
    const fixedLength = { 1: 8, 5: 4 }[tag % 8]
    const varint = fixedLength ? 0 : readVarint()
    const length = fixedLength ?? (tag % 8 === 2 ? varint : 0)
    const text = new TextDecoder().decode(Uint8Array.from(bytes.slice(offset, offset + length)))
    offset += length
    const hex = bytes.slice(start, offset).map((byte) => byte.toString(16).padStart(2, '0'))
    const value = fixedLength ? `${length} bytes` : formatValue(tag % 8 === 2 ? text : varint)
    fields.push({ name: hex.join(' '), number: Math.floor(tag / 8), value })
  }
  return fields
}

function describeOutcome(run: ViewRun, call: CallView): CopyMessage['outcome'] {
  const payment = listPayments(run).find(({ request }) => request.request === call.request)
  const row = readTransfers(run).get(payment?.id ?? '')
  const event = getEnd(call)
  if (event === undefined || (payment === undefined && isSuccess(call))) return undefined
  if (row === undefined)
    return { event, text: `The transfer fails with ${describeStatus(call)}.`, isFailure: true }
  const getName = (account: number) => (account === 1 ? 'the shop' : `customer ${account}`)
  const text = `${getName(row.payer)} pays ${row.cents} cents to ${getName(row.payee)}.`
  // A wrong transfer counts from its statement on, which is where the check points.
  const witness = findWrongTransfers(run).find((it) => it.event! > call.event && it.event! < event)
  const isFailure = row.payer !== payment!.payer || row.payee !== 1
  return {
    event: (isFailure && witness?.event) || event,
    text: text.charAt(0).toUpperCase() + text.slice(1),
    amount: Number(row.cents) * (Number(row.payee === 1) - Number(row.payer === 1)),
    isFailure,
  }
}

function describeTransfers(run: ViewRun): CopiesData {
  const calls = run.calls('bank', transferRoute).filter(({ http }) => http?.protobuf)
  const arrivals = run.events('receive')
  const messages = calls.map((call): CopyMessage => {
    const { sent, received } = call.http!.protobuf!
    const wire = splitBytes(readBytes(call))
    const fromTerminal = terminalFields.map((name, i) => ({
      name,
      number: i + 1,
      value: wire[i]?.value,
    }))
    const arrival = arrivals.find((it) => it.event > call.event && it.request === call.request)
    return {
      event: arrival?.event ?? getEnd(call) ?? call.event,
      sender: call.from,
      receiver: call.to,
      sent: (call.from === 'terminals' ? fromTerminal : sent).map(toCopyField),
      wire,
      decoded: arrival && received.map(toCopyField),
      outcome: describeOutcome(run, call),
    }
  })
  const definitions = new Map(calls.map(({ to, http }) => [to, http!.protobuf!.received]))
  const receivers = [...definitions]
    .filter(([, fields]) => fields.length > 0)
    .map(([name, fields], index) => ({
      event: index === 0 ? 0 : (run.events('drain')[0]?.event ?? 0),
      name,
      title: `bank v${index + 1}`,
      fields: fields.map((field) => toCopyField({ ...field, value: undefined })),
    }))
  const track = { title: 'Shop account', detail: 'change per payment' }
  return {
    layout: 'fields',
    client: 'shop',
    source: { name: 'bank' },
    keys: [],
    reads: [],
    queries: [],
    fields: { receivers, messages, track, failureLabel: 'wrong or failed payments' },
    period: { fromMs: 0, toMs: (run.requests().at(-1)?.sentMs ?? run.endMs) + 100 },
  }
}

// ---- HTTP requests ----

/** Returns whether the catalog had changed a movie before a read that returned the old version. */
function isStale(run: ViewRun, { http, event }: CallView): boolean {
  if (!run.hasTable('catalog', 'movies')) return false
  const change = run
    .rowChanges('catalog', 'movies')
    .findLast((it) => it.event < event && it.row.id === http!.path.split('/')[3])
  const { genre } = (http?.response?.json ?? {}) as { genre?: string }
  return !!change && !!genre && change.row.genre !== genre
}

function describeTraffic(run: ViewRun): BoundariesData {
  const wrongEvents = new Set(findWrongResponses(run).map(({ event }) => event))
  const requests = listHttpRequests(run).map((call): BoundaryRequest => {
    const { method, status = 0 } = call.http!
    const newId = call.http!.response?.headers.location?.split('/').at(-1)
    const outcome = newId ? `new ID ${newId}` : String(status || call.outcome)
    const isDirect = call.service === 'catalog'
    const isForwarded = listAttempts(run, call).length > 0
    const isHit = !isDirect && !isForwarded && status === 200
    const isWrong = wrongEvents.has(call.endEvent)
    const event = getEnd(call) ?? call.lastEvent
    return {
      event,
      endEvent: event,
      path: [
        call.from,
        ...(isDirect ? [] : ['edge']),
        ...(isDirect || isForwarded ? ['catalog'] : []),
      ],
      label: run.scenario === 'old-client' ? call.http!.path.slice(0, 3) : method,
      isContrasted: method !== 'GET' || call.from === 'old client',
      status: isHit ? (isStale(run, call) ? 'stale' : 'cached') : outcome,
      verdict: call.failed
        ? 'failed'
        : isWrong
          ? 'violation'
          : status >= 400
            ? 'blocked'
            : undefined,
    }
  })
  const clients = ['browsers', 'old client', 'you', 'back office'].filter((name) =>
    requests.some(({ path }) => path[0] === name),
  )
  const hasOffice = clients.includes('back office')
  const getRow = (index: number) => {
    if (clients.length === 1) return 1
    if (hasOffice && clients.length === 2 && index === 0) return 0.5
    return (2 * index) / (clients.length - 1)
  }
  const hasV1 = run
    .requests()
    .some(({ http }) => http?.status === 200 && http.path.startsWith('/v1/'))
  return {
    nodes: [
      ...clients.map((name, i) => ({ name, isClient: true, column: 0, row: getRow(i) })),
      { name: 'edge', column: 1, row: 0, rows: hasOffice ? 2 : 3, contents: ['HTTP cache'] },
      {
        name: 'catalog',
        column: 2,
        row: 0,
        rows: 3,
        contents: ['/v2/movies', ...(hasV1 ? ['/v1/movies'] : [])],
      },
    ],
    requests,
    tally:
      wrongEvents.size > 0
        ? { label: 'wrong responses', verdict: 'violation' }
        : { label: 'requests' },
    annotations: run.scenario === 'resources' ? describeCacheUse(requests) : undefined,
  }
}

function describeCacheUse(requests: BoundaryRequest[]) {
  const reads = requests.filter(({ label }) => label === 'GET').sort((a, b) => a.event - b.event)
  return reads.map(({ event }, index) => {
    const count = (status: string) =>
      reads.slice(0, index + 1).filter((read) => read.status === status).length
    const hits = `${count('cached') + count('stale')} of ${index + 1} GET requests`
    return { event, text: `The cache has answered ${hits}, ${count('stale')} with stale data.` }
  })
}

const describeCall = (call: CallView, lane: number) => ({
  event: call.event,
  endEvent: getEnd(call),
  lane,
  result: String(call.http?.status ?? call.outcome),
  outcome: call.failed ? ('failed' as const) : undefined,
})

const describeRpc = (call: CallView, lane: number) => ({
  ...describeCall(call, lane),
  parentLane: 0,
  result: describeStatus(call),
  outcome: isSuccess(call) ? undefined : ('failed' as const),
})

function describeRetries(run: ViewRun): SpansData {
  const traces = listHttpRequests(run).map((call): SpanTrace => {
    const { method, path, status } = call.http!
    const attempts = listAttempts(run, call)
    const count = attempts.length === 1 ? '1 attempt' : `${attempts.length} attempts`
    const text = `The ${method} request ends with ${status ?? call.outcome} after ${count}.`
    return {
      event: call.event,
      endEvent: getEnd(call),
      title: method,
      detail: path,
      scaleMs: 400,
      spans: [
        { ...describeCall(call, 0), role: 'client', label: 'waiting' },
        ...attempts.map((it, i) => ({ ...describeCall(it, Math.min(3, i + 1)), parentLane: 0 })),
      ],
      parts: [
        { event: call.event, key: 'Response', value: '…', state: 'pending' },
        ...(call.endEvent < 0 ? [] : [call.endEvent]).map((event) => ({
          event,
          key: 'Response',
          value: String(status ?? call.outcome),
          note: count,
          state: call.failed ? ('failed' as const) : ('done' as const),
        })),
      ],
      statuses: [
        { event: call.event, text: `The edge forwards a ${method} request to the catalog.` },
        ...(call.endEvent < 0 ? [] : [{ event: call.endEvent, text, isFailure: call.failed }]),
      ],
    }
  })
  const attemptLanes = [1, 2, 3].map((n) => ({ name: `Attempt ${n}`, detail: 'edge to catalog' }))
  return { lanes: [{ name: 'Browser' }, ...attemptLanes], traces }
}

/** Compares what the shop learns about each payment with what the bank stores. */
function describePayments(run: ViewRun): SpansData {
  const transfers = run.hasTable('bank', 'transfers') ? run.rowChanges('bank', 'transfers') : []
  const traces = listPayments(run).map(({ request: call, cents }, index): SpanTrace => {
    const { event, request } = call
    const failed = !isSuccess(call)
    const attempts = run.calls('bank', transferRoute).filter((it) => it.request === request)
    const booked = transfers.filter((it) => run.requestOf(it.event) === request)
    const ends = call.endEvent < 0 ? [] : [call.endEvent]
    const result = failed ? 'failed' : 'succeeded'
    const count = booked.filter((it) => it.event < call.endEvent).length
    const times = ['nothing', 'the payment once'][count] ?? `the payment ${count} times`
    const text = `The checkout ${result}, and the bank has booked ${times}.`
    return {
      event,
      endEvent: getEnd(call),
      title: `Payment ${index + 1}`,
      detail: `${cents} cents`,
      scaleMs: run.scenario === 'revenue' ? 20 : 400,
      isFeatured: attempts.some((it) => it.failed) && booked.length > 0,
      spans: [
        { ...describeCall(call, 0), role: 'client', label: 'waiting' },
        ...attempts.map((it, i) => describeRpc(it, Math.min(2, i + 1))),
        ...booked.map(({ event, row }) => ({
          event,
          endEvent: event,
          lane: 3,
          result: `booked ${row.id}`,
        })),
      ],
      parts: [
        { event, key: 'Checkout', value: '…', state: 'pending' },
        { event, key: 'Charged', value: 'nothing', state: 'pending' },
        ...booked.map(({ event }, i) => ({
          event,
          key: 'Charged',
          value: `${booked.slice(0, i + 1).reduce((sum, { row }) => sum + Number(row.cents), 0)} cents`,
          state: i > 0 ? ('failed' as const) : ('done' as const),
        })),
        ...ends.map((event) => ({
          event,
          key: 'Checkout',
          value: result,
          state: failed ? ('failed' as const) : ('done' as const),
        })),
      ],
      statuses: [
        { event, text: 'The customer waits for the checkout.' },
        ...ends.map((event) => ({ event, text, isFailure: failed || count !== 1 })),
      ],
    }
  })
  const lanes = [
    { name: 'Customer' },
    { name: 'First call', detail: 'shop to bank' },
    { name: 'Retries', detail: 'shop to bank' },
    { name: 'Bank', detail: 'transfers table' },
  ]
  return { lanes, traces }
}

/** Shows when the bank sends each part of its stream. */
function describeStream(run: ViewRun): SpansData {
  const requests = run.requests().filter(({ method }) => method === 'GET /revenue')
  const traces = requests.map((call): SpanTrace => {
    const { event, request } = call
    const streams = run.calls('bank').filter((it) => it.request === request)
    const chunks = run
      .events('chunk')
      .filter((it) => it.request === request && it.payload.bytes > 0)
    const ends = call.endEvent < 0 ? [] : [call.endEvent]
    const revenue = isSuccess(call) ? `${call.http!.response?.json?.cents} cents` : 'unknown'
    return {
      event,
      endEvent: getEnd(call),
      title: 'Revenue',
      detail: 'one call',
      scaleMs: 12,
      spans: [
        { ...describeCall(call, 0), role: 'client', label: 'waiting' },
        ...streams.map((it) => ({ ...describeCall(it, 1), parentLane: 0, result: 'stream ended' })),
        ...chunks.map(({ event }) => ({ event, endEvent: event, lane: 2 })),
      ],
      parts: [
        { event, key: 'Revenue', value: '…', state: 'pending' },
        ...chunks.map(({ event }, i) => ({
          event,
          key: 'Sent by the bank',
          value: `${chunks.slice(0, i + 1).reduce((sum, it) => sum + it.payload.bytes, 0)} bytes`,
          note: i === 0 ? '1 chunk' : `${i + 1} chunks`,
          state: 'done' as const,
        })),
        ...ends.map((event) => ({
          event,
          key: 'Revenue',
          value: revenue,
          state: isSuccess(call) ? ('done' as const) : ('failed' as const),
        })),
      ],
      statuses: [
        { event, text: 'The shop adds up the payments as the bank sends them.' },
        ...ends.map((event) => ({
          event,
          text: `The revenue is ${revenue}.`,
          isFailure: call.failed,
        })),
      ],
    }
  })
  const lanes = [
    { name: 'Staff' },
    { name: 'ListCredits', detail: 'shop to bank' },
    { name: 'Chunks', detail: 'bank to shop' },
  ]
  return { lanes, traces }
}

/** Follows the ID of an invoice from the JSON request to the bank, and the result back. */
function describeTranslations(run: ViewRun): SpansData {
  const wrongEvents = new Set(findWrongInvoices(run).map(({ event }) => event))
  const requests = run.requests().filter(({ method }) => method === paymentRoute)
  const traces = requests.map((call, index): SpanTrace => {
    const { event, request, http } = call
    const rpcs = run.calls('bank').filter((it) => it.request === request)
    const ends = call.endEvent < 0 ? [] : [call.endEvent]
    const id = readInvoiceId(call)
    const abbreviate = (digits = 'unknown') => digits.replace(/^\d{5,}(\d{6})$/, '…$1')
    const type = typeof http!.request.json?.invoiceId
    const status = String(http!.status ?? call.outcome)
    const { code, invoiceId } = http!.response?.json ?? {}
    const isWrong = wrongEvents.has(call.endEvent)
    const result = isSuccess(call)
      ? `confirms invoice ${invoiceId}`
      : rpcs.length === 0
        ? `returns ${status} without calling the bank`
        : `translates ${describeStatus(rpcs.at(-1)!)} to ${status}`
    return {
      event,
      endEvent: getEnd(call),
      title: `Request ${index + 1}`,
      scaleMs: 20,
      isFeatured: type === 'number',
      spans: [
        { ...describeCall(call, 0), role: 'client', label: 'waiting' },
        ...rpcs.map((it) => describeRpc(it, 1)),
      ],
      parts: [
        {
          event,
          key: 'ID in JSON',
          value: abbreviate(id),
          note: http!.request.json ? `as a ${type}` : 'malformed body',
          state: 'done',
        },
        { event, key: 'ID in the RPC', value: 'no call', state: 'pending' },
        ...rpcs.map(({ event, http }) => {
          const value = http?.protobuf?.sent.find(({ number }) => number === 1)?.value
          const sent = value === undefined ? undefined : String(value)
          return {
            event,
            key: 'ID in the RPC',
            value: abbreviate(sent),
            state: sent && id && sent !== id ? ('failed' as const) : ('done' as const),
          }
        }),
        { event, key: 'HTTP status', value: '…', state: 'pending' },
        ...ends.map((event) => ({
          event,
          key: 'HTTP status',
          value: status,
          note: code,
          state: call.failed || isWrong ? ('failed' as const) : ('done' as const),
        })),
      ],
      statuses: [
        { event, text: 'The gateway receives a JSON request.' },
        ...ends.map((event) => ({
          event,
          text: `The gateway ${result}.`,
          isFailure: call.failed || isWrong,
        })),
      ],
    }
  })
  const lanes = [
    { name: 'JSON', detail: 'app to gateway' },
    { name: 'RPC', detail: 'gateway to bank' },
  ]
  return { lanes, traces }
}

function describeRelease(run: ViewRun, change: string, result: string) {
  const { event } = run.events('drain')[0]!
  const next = describeTransfers(run).fields!.messages.find((it) => it.event > event)
  return [
    { event: 0, text: 'The shop and the bank use the same numbers for the fields of a transfer.' },
    { event, text: `Version 2 of the bank lists “to” first and ${change}.` },
    ...(next ? [{ event: next.event, text: result }] : []),
  ]
}

export default [
  {
    kind: 'copies',
    title: 'Transfer',
    scenarios: ['release', 'new-field'],
    variants: { naive: 'Fields renumbered', pattern: 'Numbers kept' },
    data: describeTransfers,
    captions: {
      'release/naive': (run) =>
        describeRelease(
          run,
          'renumbers the fields',
          'The bank now reads field 1 as “to”, so every payment runs in reverse.',
        ),
      'release/pattern': (run) =>
        describeRelease(
          run,
          'keeps the numbers',
          'Each value is matched by its number, so the order of the lines does not matter.',
        ),
    },
  },
  {
    kind: 'boundaries',
    title: 'Requests',
    scenarios: ['resources', 'replay'],
    variants: { pattern: 'Caching proxy' },
    knob: 'maxAgeSeconds',
    knobLabel: 'max-age',
    data: describeTraffic,
  },
  {
    kind: 'boundaries',
    title: 'Versions',
    scenarios: ['old-client'],
    variants: { 'v2-only': 'Only version 2', pattern: 'Both versions' },
    data: describeTraffic,
  },
  {
    kind: 'spans',
    title: 'Attempts',
    scenarios: ['lost-responses'],
    variants: { pattern: 'Retries' },
    data: describeRetries,
  },
  {
    kind: 'spans',
    title: 'Payments',
    scenarios: ['unanswered-calls', 'revenue'],
    variants: { pattern: 'One attempt' },
    data: describePayments,
  },
  {
    kind: 'spans',
    title: 'Stream',
    scenarios: ['revenue'],
    variants: { pattern: 'Server stream' },
    data: describeStream,
  },
  {
    kind: 'spans',
    title: 'Gateway',
    scenarios: ['translation'],
    variants: { 'unchecked-numbers': 'Any number', pattern: 'Only exact numbers' },
    data: describeTranslations,
  },
] satisfies ViewSpec[]
