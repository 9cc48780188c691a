import type { CallView, Span, SpanPart, SpansData, SpanTrace, ViewRun, ViewSpec } from 'orrery'
import { formatSeconds, listReportRequests, listWork } from './checks.ts'

const workers = ['worker#1', 'worker#2']

/** Consecutive quarters that one worker calculated for one request. */
interface Build {
  event: number
  worker: string
  request: number
  quarters: number
  endEvent: number | undefined
  isCrashed: boolean
}

const getEnd = ({ endEvent }: CallView) => (endEvent < 0 ? undefined : endEvent)

function listBuilds(run: ViewRun): Build[] {
  const ends = new Map(run.events('worked').map(({ event }) => [run.parentOf(event), event]))
  const builds: Build[] = []
  for (const { event, instance: worker, request, atMs } of listWork(run)) {
    let build = builds.findLast((other) => other.worker === worker)
    const isContinued =
      build?.request === request &&
      build.quarters < 4 &&
      !build.isCrashed &&
      atMs < run.timeOf(build.endEvent ?? event) + 1_000
    if (build === undefined || !isContinued) {
      build = { event, worker, request, quarters: 0, endEvent: undefined, isCrashed: false }
      builds.push(build)
    }
    const crash = run.events('crash').find((c) => c.instance === worker && c.event > event)
    build.endEvent = ends.get(event) ?? crash?.event
    build.isCrashed = !ends.has(event) && crash !== undefined
    if (ends.has(event)) build.quarters += 1
  }
  return builds
}

/** Returns the event at which the only request that could have delivered a build failed. */
function findAbandonment(run: ViewRun, { worker, request, endEvent = Infinity }: Build) {
  const caller = run
    .visits('worker')
    .filter(({ call }) => call.to === worker && call.request === request)
    .find((visit) => (visit.endEvent ?? Infinity) >= endEvent)?.call.parent
  return caller?.failed ? getEnd(caller) : undefined
}

function describeBuild(run: ViewRun, build: Build, builds: Build[], request: number): Span {
  const { event, endEvent, quarters } = build
  const span = { event, endEvent, lane: workers.indexOf(build.worker) + 1 }
  if (build.request !== request) return { ...span, role: 'context', label: 'another report' }
  const own = builds.filter((other) => other.request === request)
  const name = `build ${own.indexOf(build) + 1}`
  const isSynchronous = run.calls('worker').length > 0
  const parentLane = isSynchronous ? 0 : undefined
  const work = { ...span, role: 'work', parentLane, label: name } as const
  if (build.isCrashed) return { ...work, result: `${name} crashed`, outcome: 'failed' }
  if (quarters < 4) return { ...work, result: `${name}: ${quarters} of 4 quarters` }
  const isRedundant =
    !isSynchronous && own.some((other) => other.event < event && other.quarters === 4)
  const abandonEvent = isRedundant ? event : findAbandonment(run, build)
  const ending = abandonEvent === undefined ? 'finished' : 'finished, never used'
  return { ...work, result: `${name} ${ending}`, abandonEvent }
}

function describeResponse({ http, outcome }: CallView): string {
  if (http?.status === undefined) return outcome === 'timeout' ? 'timed out' : outcome
  if (http.status === 202) return '202 Accepted'
  return String(http.response?.json?.status ?? http.status)
}

function describeCall(call: CallView): Span {
  const isPoll = call.http?.method === 'GET'
  const result = describeResponse(call)
  const span = { event: call.event, endEvent: getEnd(call), lane: 0, role: 'client' } as const
  if (call.failed) {
    const failure = `${call.http?.method} ${result}`
    return { ...span, label: call.method, result: failure, outcome: 'failed' }
  }
  if (isPoll && ['queued', 'running'].includes(result))
    return { ...span, result: 'poll', outcome: 'empty' }
  return { ...span, label: call.method, result }
}

function listJobParts(run: ViewRun, { event, payload }: CallView): SpanPart[] {
  const key = 'Stored job'
  const changes = run.hasTable('reports', 'jobs') ? run.rowChanges('reports', 'jobs') : []
  return [
    { event, key, value: 'none', state: 'pending' },
    ...changes
      .filter(({ row }) => row.customer === payload.customer && Number(row.year) === payload.year)
      .map(
        ({ event, row }): SpanPart => ({
          event,
          key,
          value: String(row.status),
          note: `ID ${row.id?.slice(0, 8)}`,
          state: row.status === 'failed' ? 'failed' : 'done',
        }),
      ),
  ]
}

/** Returns a card that counts the given events. */
const listCounts = (key: string, start: number, events: number[]): SpanPart[] =>
  [start, ...events.sort((a, b) => a - b)].map((event, count) => ({
    event,
    key,
    value: String(count),
    state: count === 0 ? 'pending' : 'done',
  }))

function listStatuses(request: CallView, calls: CallView[]): SpanTrace['statuses'] {
  const updates = calls.flatMap((call) => {
    const event = getEnd(call)
    if (event === undefined || event > (getEnd(request) ?? Infinity)) return []
    const response = describeResponse(call)
    if (call.outcome === 'timeout') {
      const text = `Error: the request timed out after ${formatSeconds(call.waitedMs)}.`
      return { event, text, isFailure: true }
    }
    if (call.failed) return { event, text: 'Error: the request failed.', isFailure: true }
    if (call.http?.status === 202) return { event, text: 'The API has accepted the job.' }
    return { event, text: `The API reports the status "${response}".` }
  })
  const { status, error } = request.result ?? {}
  const outcomes: Record<string, string> = {
    succeeded: 'The customer has received the report.',
    failed: `The job has failed. ${error}`,
  }
  const text = outcomes[status] ?? 'The client has given up, and the customer has no report.'
  return [
    { event: request.event, text: 'The client is waiting for a response.' },
    ...updates,
    ...(request.endEvent < 0
      ? []
      : [{ event: request.endEvent, text, isFailure: !outcomes[status] }]),
  ]
}

function describeRequest(run: ViewRun, request: CallView, builds: Build[]): SpanTrace {
  const { event, endEvent, payload, result } = request
  const calls = run.calls('reports').filter((call) => call.request === request.request)
  const finished = builds.filter(
    (build) => build.request === request.request && build.quarters === 4,
  )
  const hasReport = result?.report != null
  const delivery: SpanPart = {
    event: endEvent,
    key: 'Reports delivered',
    value: hasReport ? '1' : '0',
    state: hasReport ? 'done' : 'failed',
  }
  return {
    event,
    title: `Report for ${payload.year}`,
    detail: `customer ${payload.customer}`,
    endEvent: getEnd(request),
    scaleMs: Math.max(20_000, 2.6 * run.knobs.reportMs),
    isFeatured: request.failed,
    spans: [
      ...calls.map(describeCall),
      ...builds.map((build) => describeBuild(run, build, builds, request.request)),
    ],
    parts: [
      ...listJobParts(run, request),
      ...listCounts(
        'Requests sent',
        event,
        calls.map((call) => call.event),
      ),
      ...listCounts(
        'Full builds',
        event,
        finished.map((build) => build.endEvent!),
      ),
      ...listCounts(delivery.key, event, []),
      ...(endEvent < 0 ? [] : [delivery]),
    ],
    statuses: listStatuses(request, calls),
  }
}

function describeReports(run: ViewRun): SpansData {
  const builds = listBuilds(run)
  return {
    lanes: [
      { name: 'Client', detail: 'requests to the API', instance: 'client' },
      ...workers.map((instance) => ({
        name: instance.replace('worker#', 'Worker '),
        detail: 'builds reports',
        instance,
      })),
    ],
    traces: listReportRequests(run).map((request) => describeRequest(run, request, builds)),
  }
}

export default [
  {
    kind: 'spans',
    title: 'Report',
    knob: 'askMs',
    knobLabel: 'Polling interval',
    variants: { naive: 'One long request', pattern: '202 and polling' },
    data: describeReports,
    captions: {
      'one-report/naive': (run) => [
        { event: 0, text: 'The request stays open while a worker builds the report.' },
        {
          event: run.calls('reports')[0]!.endEvent,
          text: 'The client times out after 30 s, but the worker needs 40 s.',
        },
        {
          event: listBuilds(run)[0]!.endEvent!,
          text: 'The first report is finished, but the request that asked for it is gone.',
        },
        {
          event: listReportRequests(run)[0]!.endEvent,
          text: 'Each attempt has started a new build and timed out before it finished.',
        },
      ],
      'one-report/pattern': (run) => [
        { event: 0, text: 'The API stores a job and responds before any work has started.' },
        {
          event: listBuilds(run)[0]!.event,
          text: 'A worker builds the report while the client asks for its status every 5 s.',
        },
        {
          event: listReportRequests(run)[0]!.endEvent,
          text: 'The first poll after the build delivers the stored report.',
        },
      ],
    },
  },
] satisfies ViewSpec[]
