import type {
  CallView,
  Span,
  SpanLane,
  SpansData,
  SpanTrace,
  ViewRun,
  ViewSpec,
  Visit,
} from 'orrery'
import { getJson, hasFailed, listScreens, maxP95Ms } from './checks.ts'

const services = ['phone-api', 'web-api', 'catalogue', 'reviews']
const names = ['Mobile BFF', 'Web API', 'Catalog', 'Reviews']
/** A shorter wait for a CPU core is not marked. */
const minWaitMs = 30

const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? undefined : endEvent)
const toList = (value: unknown) => (Array.isArray(value) ? value : [])
const formatBytes = (bytes: number) => bytes.toLocaleString('en-US')

/** Lists the app, the website, and the services that receive calls in this run. */
function listLanes(run: ViewRun): SpanLane[] {
  const hasBff = run.calls('phone-api').length > 0
  const screens = new Set(listScreens(run).map(({ request }) => request))
  const sharesApi = run.calls('web-api').some(({ request }) => screens.has(request))
  const listCallers = (service: string) =>
    run.calls(service).some(({ from }) => from === 'phone-api') ? [2, 3] : [3]
  return [
    { name: 'App' },
    { name: 'Website', place: { column: 0, row: 1 } },
    {
      name: names[0]!,
      instance: services[0],
      ...(hasBff && { place: { column: 1, row: 0 }, callers: [0] }),
    },
    {
      name: names[1]!,
      instance: services[1],
      place: { column: 1, row: 1 },
      callers: sharesApi ? [0, 1] : [1],
    },
    {
      name: names[2]!,
      instance: services[2],
      place: { column: 2, row: 0 },
      callers: listCallers('catalogue'),
    },
    {
      name: names[3]!,
      instance: services[3],
      place: { column: 2, row: 1 },
      callers: listCallers('reviews'),
    },
  ]
}

/** Compares a response with the fields that the screen has taken from it. */
function measureResponse(screen: CallView, call: CallView): Span['size'] {
  if (call.http?.status !== 200) return undefined
  const shown = new Set(toList(screen.result?.products).flatMap((one) => Object.keys(one ?? {})))
  const unused = new Set<string>()
  const used = JSON.stringify(getJson(call) ?? null, (key, value) => {
    if (/^(\d*|data|products)$/.test(key) || shown.has(key)) return value
    unused.add(key)
    return undefined
  })
  return {
    bytes: call.http.response!.body.length,
    // When the app merges an object into a product, one comma replaces its two braces.
    usedBytes: screen.failed ? 0 : used.length - (used.includes('"products"') ? 0 : 1),
    unusedText: unused.size > 0 ? `not shown: ${[...unused].join(', ')}` : undefined,
  }
}

function describeScreens(run: ViewRun): SpansData {
  const all = ['gateway', ...services]
  const visits = new Map(all.flatMap((name) => run.visits(name)).map((v) => [v.call.event, v]))
  const callsByRequest = Map.groupBy(
    all.flatMap((name) => run.calls(name)),
    (call) => call.request,
  )
  const getLane = (service: string | undefined) => 2 + Math.max(0, services.indexOf(service ?? ''))
  const getWaitMs = ({ event, servedMs = run.endMs }: Visit) => servedMs - run.timeOf(event)
  const isBelow = (call: CallView | undefined, top: CallView): boolean =>
    call !== undefined && (call.parent?.event === top.event || isBelow(call.parent, top))

  function describeRequest(screen: CallView, request: CallView, calls: CallView[]): Span[] {
    const inner = calls.filter((call) => isBelow(call, request))
    const backend = inner.find(({ from }) => from === 'gateway')
    const { event: arriveEvent, endEvent: replyEvent } = visits.get(request.event) ?? {}
    const { method, path, status } = request.http!
    const [queued] = inner
      .flatMap(({ event }) => visits.get(event) ?? [])
      .filter((visit) => getWaitMs(visit) >= minWaitMs)
      .sort((a, b) => getWaitMs(b) - getWaitMs(a))
    const spans: Span[] = [
      {
        event: request.event,
        endEvent: getEnd(request),
        lane: getLane(backend?.service ?? (path.startsWith('/mobile') ? 'phone-api' : 'web-api')),
        parentLane: 0,
        arriveEvent,
        replyEvent,
        label: `${method} ${path}`,
        size: measureResponse(screen, request),
        ...(status !== 200 && {
          outcome: 'failed',
          result: status ? `status ${status}` : request.outcome,
        }),
      },
      ...inner
        .filter(({ from }) => from !== 'gateway')
        .map((call) => ({
          event: call.event,
          endEvent: getEnd(call),
          lane: getLane(call.service),
          parentLane: getLane(call.from),
          outcome: call.failed ? ('failed' as const) : undefined,
        })),
    ]
    if (queued === undefined) return spans
    const { event, endEvent, call } = queued
    const label = `queued at ${names[services.indexOf(call.service)]}`
    return [
      ...spans,
      { event, endEvent, lane: getLane(call.service), role: 'work', arriveEvent, label },
    ]
  }

  const screens = listScreens(run)
  const slowestMs = Math.max(...screens.map(({ waitedMs }) => waitedMs))
  const traces = screens.map((screen): SpanTrace => {
    const calls = callsByRequest.get(screen.request) ?? []
    const requests = calls.filter(({ from, http }) => from === 'phone' && http)
    const spans = requests.flatMap((request) => describeRequest(screen, request, calls))
    const bytes = spans.reduce((sum, { size }) => sum + (size?.bytes ?? 0), 0)
    const endEvent = getEnd(screen)
    const count = `${requests.length} request${requests.length === 1 ? '' : 's'}`
    const text = hasFailed(screen)
      ? 'The screen failed.'
      : `The screen needed ${count} and ${formatBytes(bytes)} bytes.`
    const isFailure = hasFailed(screen) || screen.waitedMs > maxP95Ms
    return {
      event: screen.event,
      endEvent,
      title: `Category ${screen.payload.category}`,
      scaleMs: 450,
      isFeatured: run.scenario === 'rush' ? screen.waitedMs === slowestMs : hasFailed(screen),
      spans: [{ event: screen.event, endEvent, lane: 0, role: 'client' }, ...spans],
      parts: toList(screen.result?.products).map((product, index) => ({
        event: screen.endEvent,
        key: String(product?.name ?? `Product ${index + 1}`),
        value: Number.isFinite(product?.priceCents)
          ? `$${(product.priceCents / 100).toFixed(2)}`
          : '?',
        note: typeof product?.rating === 'number' ? `★ ${product.rating}` : '',
        state: 'done',
      })),
      statuses: [
        { event: screen.event, text: 'The screen is loading.' },
        ...(endEvent === undefined ? [] : [{ event: endEvent, text, isFailure }]),
      ],
    }
  })
  return { layout: 'phone', lanes: listLanes(run), traces, scaleBytes: 3_600 }
}

/** Captions the start of the first screen, its first response, and its end. */
const captionFirstScreen = (texts: readonly string[]) => (run: ViewRun) => {
  const screen = listScreens(run)[0]!
  const first = run.calls('gateway').find(({ request }) => request === screen.request)!
  const events = [screen.event, first.endEvent, screen.endEvent]
  return texts.map((text, index) => ({ event: events[index]!, text }))
}

export default [
  {
    kind: 'spans',
    title: 'Mobile screen',
    exceptions: {
      'exercise one-price':
        'The exercise moves a calculation between services, and the screen shows the same prices.',
    },

    knob: 'catalogMs',
    knobLabel: 'CPU time per catalog request',
    variants: { naive: 'Shared API', pattern: 'Mobile BFF' },
    data: describeScreens,
    captions: {
      'edge-of-town/naive': captionFirstScreen([
        'The app requests a list of products from the API of the website.',
        'The list has no ratings, so the app needs another request for each product.',
        'The app waits for two round trips and discards most of what it receives.',
      ]),
      'edge-of-town/pattern': captionFirstScreen([
        'The app sends one request, and its own backend calls both services.',
        'One round trip delivers exactly the data that the screen shows.',
      ]),
    },
  },
] satisfies ViewSpec[]
