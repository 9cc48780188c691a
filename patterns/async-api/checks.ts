import {
  always,
  type CallView,
  compare,
  type EventView,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'

const isName = (value: unknown): boolean => typeof value === 'string' && /^[\w-]{1,64}$/.test(value)

export const requestRules: RequestRules = {
  yearlyReport: {
    isValid: ({ body }) =>
      isName(body.requestId) &&
      isName(body.customer) &&
      Number.isInteger(body.year) &&
      body.year >= 1_000 &&
      body.year <= 9_999,
    identify: ({ body }) => [body.customer, body.requestId],
  },
  // For direct requests to the API, the checks judge only those that it must reject.
  'POST /reports': { isValid: ({ body }) => !Number.isInteger(body?.year) },
  'GET /jobs/:id': { isValid: ({ path }) => !/^\/jobs\/[\da-f-]{36}$/.test(path) },
}

interface JobRow {
  id: string
  customer: string
  year: number
  status: string
  attempts: number
  finished_at: Date | null
}

interface ReportResult {
  status?: string
  report?: { customer?: string; year?: number; revenue?: number[] } | null
  error?: string | null
}

export const maxAttempts = 5

export const formatSeconds = (ms: number): string => `${Math.round(ms / 100) / 10} s`
export const nameReport = ({ payload }: CallView): string => `${payload.customer}/${payload.year}`
export const getLastEvent = ({ event, endEvent }: CallView): number =>
  endEvent < 0 ? event : endEvent

export const listReportRequests = (run: Run): CallView[] =>
  run.requests().filter(({ method }) => method === 'yearlyReport')

const listApiCalls = (run: Run): CallView[] =>
  run.calls('reports').filter(({ from }) => from === 'client')

const listAccepted = (run: Run): CallView[] =>
  listApiCalls(run).filter(({ http }) => http?.status === 202)

const hasJobs = (run: Run): boolean => listAccepted(run).length > 0

export const findJobs = (run: Run, { payload }: CallView): JobRow[] =>
  run
    .table<JobRow>('reports', 'jobs')
    .filter(({ customer, year }) => customer === payload.customer && year === payload.year)

/** Lists the CPU work of the workers. The `value` of an event is its duration in microseconds. */
export const listWork = (run: Run): EventView[] =>
  run.events('work').filter(({ instance }) => instance.startsWith('worker'))

const hasData = ({ payload }: CallView): boolean => payload.year >= 2015 && payload.year <= 2025

/** Counts the crashes of workers that were performing one of `steps` or had just finished it. */
export const countInterruptions = (run: Run, steps: EventView[]): number =>
  run
    .events('crash')
    .filter((crash) =>
      steps.some(
        ({ instance, event, atMs, value }) =>
          instance === crash.instance &&
          event < crash.event &&
          crash.atMs < atMs + value / 1_000 + 1_000,
      ),
    ).length

function hasExhaustedAttempts(run: Run, { request }: CallView): boolean {
  // A worker need not resume the trace, so all work in a run with one job counts for that job.
  const isOnlyJob = listReportRequests(run).length === 1
  const steps = listWork(run).filter((step) => isOnlyJob || step.request === request)
  return countInterruptions(run, steps) >= maxAttempts
}

/** A report for a year without data fails after its first quarter. */
export function getRequiredWorkMs(run: Run, request: CallView): number {
  if (hasExhaustedAttempts(run, request)) return 0
  return hasData(request) ? run.knobs.reportMs : run.knobs.reportMs / 4
}

function getExpectedResult(run: Run, request: CallView): ReportResult {
  const { customer, year } = request.payload
  if (hasExhaustedAttempts(run, request)) {
    // The worker chooses the wording of this error.
    return { status: 'failed', error: request.result?.error || 'Too many attempts failed.' }
  }
  if (!hasData(request)) return { status: 'failed', error: `No data is available for ${year}.` }
  const revenue = [1, 2, 3, 4].map((quarter) =>
    [...`${customer}/${year}`].reduce(
      (sum, character) => (sum * 31 + character.charCodeAt(0)) % 999_983,
      quarter,
    ),
  )
  return { status: 'succeeded', report: { customer, year, revenue } }
}

/** Formats the fields of a result that the customer reads, in a fixed order. */
function formatResult(result: ReportResult | null | undefined): string {
  const { customer, year, revenue } = result?.report ?? {}
  const report = result?.report ? { customer, year, revenue } : undefined
  return JSON.stringify({ status: result?.status, report, error: result?.error ?? undefined })
}

export function findMissingResults(run: Run): Witness[] {
  return listReportRequests(run)
    .filter(({ outcome }) => outcome !== 'ok')
    .map((request) => {
      const timeouts = listApiCalls(run).filter(
        (call) => call.request === request.request && call.outcome === 'timeout',
      )
      const waited = formatSeconds((request.endMs ?? run.endMs) - request.sentMs)
      const final = listApiCalls(run)
        .filter((call) => call.request === request.request)
        .map(({ http }) => http?.response?.json?.status)
        .find((status) => status === 'succeeded' || status === 'failed')
      let cause = final ? `, although the API has reported the final status ${final}` : ''
      if (request.outcome === 'failed' && timeouts.length > 1)
        cause = `, because ${timeouts.length} requests timed out after ${formatSeconds(timeouts[0]!.latencyMs!)} each`
      return {
        event: getLastEvent(request),
        because: `the customer has no result for ${nameReport(request)} after ${waited}${cause}; expected the report or the job's error`,
        requirement: 'outcome-delivered',
        subject: nameReport(request),
      }
    })
}

export function findWrongResults(run: Run): Witness[] {
  const answered = listReportRequests(run).filter(({ outcome }) => outcome === 'ok')
  return answered.flatMap((request) => {
    const event = request.endEvent
    const actual = formatResult(request.result)
    const expected = formatResult(getExpectedResult(run, request))
    if (actual !== expected) {
      const cause = ['queued', 'running'].includes(request.result?.status)
        ? '. The client stopped polling before the job had finished'
        : ''
      return {
        event,
        because: `the customer received ${actual}; expected ${expected}${cause}`,
        subject: request.payload.customer,
      }
    }
    const endMs = request.endMs!
    const requiredMs = answered
      .filter((other) => other.endMs! <= endMs)
      .reduce((sum, other) => sum + getRequiredWorkMs(run, other), 0)
    const workedMs = listWork(run).reduce(
      (sum, { atMs, value }) => sum + Math.max(0, Math.min(value / 1_000, endMs - atMs)),
      0,
    )
    if (workedMs + 10 >= requiredMs) return []
    return {
      event,
      because: `${nameReport(request)} was delivered after ${formatSeconds(workedMs)} of work in total; expected at least ${formatSeconds(requiredMs)}`,
      subject: nameReport(request),
    }
  })
}

/** Returns whether the worker of `first` got no query result for about one 15 s lease. */
function hasLostDatabase(run: Run, first: EventView, last: EventView): boolean {
  const results = run
    .events('rows')
    .filter(({ instance }) => instance === first.instance)
    .filter(({ event }) => event > first.event && event < last.event)
  const times = [first, ...results, last].map(({ atMs }) => atMs)
  return times.slice(1).some((atMs, index) => atMs - times[index]! > 14_900)
}

export function findRepeatedBuilds(run: Run): Witness[] {
  const failures = [...run.events('crash'), ...run.events('pause')]
  return listReportRequests(run).flatMap((request) => {
    const steps = listWork(run).filter((step) => step.request === request.request)
    const first = steps[0]
    const repeated = steps.find((step, index) => index >= 4 || step.instance !== first?.instance)
    if (!first || !repeated) return []
    const failed = failures
      .filter(({ event }) => event > first.event && event < repeated.event)
      .map(({ instance }) => instance)
    if (failed.includes(first.instance)) return []
    if (failed.includes('database/jobs') && hasLostDatabase(run, first, repeated)) return []
    return {
      event: repeated.event,
      because: `${repeated.instance} started a second build of ${nameReport(request)} after ${formatSeconds(repeated.atMs - first.atMs)}, although ${first.instance} had not failed; expected one build. No lease protected the job at that time`,
      subject: [nameReport(request), first.instance, repeated.instance],
    }
  })
}

/** A customer can request the same report again under a new ID, which creates another job. */
function countRequestIds(run: Run, request: CallView): number {
  const requests = listReportRequests(run).filter((it) => nameReport(it) === nameReport(request))
  return new Set(requests.map(({ payload }) => payload.requestId)).size
}

const countDelivered = (run: Run): number =>
  listReportRequests(run).filter(({ result }) => result?.status === 'succeeded').length

export default [
  eventually('Every customer receives a result', findMissingResults, {
    id: 'every-customer-gets-result',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),

  always('Every result is the true outcome of its job', findWrongResults, {
    id: 'results-are-correct',
    role: 'invariant',
    cannotJudge: ['repeats'],
  }),

  always(
    'No request to the API stays open for more than 2 s',
    (run) =>
      listApiCalls(run).flatMap((call) => {
        const openMs = (call.endMs ?? run.endMs) - call.sentMs
        if (openMs <= 2_001) return []
        const ending = call.outcome === 'timeout' ? 'timed out after' : 'stayed open for'
        return {
          event: getLastEvent(call),
          because: `\`${call.method}\` ${ending} ${formatSeconds(openMs)}; expected at most 2 s`,
        }
      }),
    { id: 'no-call-stays-open', role: 'performance' },
  ),

  always('Only a worker failure or a long database outage repeats a build', findRepeatedBuilds, {
    id: 'no-report-built-end',
    role: 'invariant',
  }),

  eventually(
    'Every accepted job succeeds or fails',
    (run) =>
      listAccepted(run).flatMap(({ http, endEvent }) => {
        const id = http?.response?.json?.id
        const job = run.table<JobRow>('reports', 'jobs').find((row) => row.id === id)
        if (job?.status === 'succeeded' || job?.status === 'failed') return []
        return {
          event: endEvent,
          because: `job ${id} is ${job?.status ?? 'missing'} at the end; expected succeeded or failed`,
        }
      }),
    {
      id: 'accepted-jobs-finish',
      role: 'invariant',
      precondition: 'the API accepts a job',
      when: hasJobs,
    },
  ),

  always(
    'A request creates at most one job',
    (run) =>
      listReportRequests(run)
        .filter((request) => findJobs(run, request).length > countRequestIds(run, request))
        .map((request) => ({
          event: getLastEvent(request),
          because: `${nameReport(request)} has ${findJobs(run, request).length} jobs; expected ${countRequestIds(run, request)}`,
          subject: nameReport(request),
        })),
    { id: 'one-job-per-request', role: 'invariant', when: hasJobs },
  ),

  always(
    'The API rejects invalid requests and unknown job IDs',
    (run) =>
      run.requests().flatMap(({ http, method, endEvent }) => {
        const expected = http?.method === 'GET' ? [404] : [400, 422]
        if (http?.status === undefined || [...expected, 503].includes(http.status)) return []
        return {
          event: endEvent,
          because: `\`${method}\` returned ${http.status}; expected ${expected.join(' or ')}`,
        }
      }),
    { id: 'invalid-requests-rejected', role: 'invariant', scenarios: ['failed-job'] },
  ),

  sometimes(
    'A worker claims the job of a crashed worker',
    (run) => {
      const crash = run.events('crash').find(({ instance }) => instance.startsWith('worker'))
      if (!crash) return undefined
      const steps = listWork(run)
      const interrupted = steps
        .filter(({ instance, event }) => instance === crash.instance && event < crash.event)
        .at(-1)
      const resumed = steps.find(
        ({ event, request }) => event > crash.event && request === interrupted?.request,
      )
      if (!resumed) return undefined
      const delay = formatSeconds(resumed.atMs - crash.atMs)
      return {
        event: resumed.event,
        because: `${resumed.instance} claimed the job ${delay} after ${crash.instance} crashed`,
      }
    },
    {
      id: 'report-begun-again-another',
      role: 'demonstration',
      scenarios: ['worker-dies'],
      never: 'No worker claimed the job of a crashed worker',
    },
  ),

  compare('The asynchronous API delivers reports that the synchronous API does not', {
    id: 'async-delivers-reports',
    runs: {
      synchronous: { variant: 'naive', scenario: 'long-work' },
      asynchronous: { scenario: 'long-work' },
    },
    measure: countDelivered,
    unit: 'reports',
    holds: ({ synchronous, asynchronous }) => synchronous === 0 && asynchronous === 3,
  }),

  compare('A 60 s timeout delivers fewer reports than the asynchronous API if requests queue', {
    id: 'longer-timeout-fails-under-load',
    runs: {
      synchronous: {
        variant: 'naive',
        scenario: 'long-work',
        knobs: { patienceMs: 60_000, perMinute: 4 },
      },
      asynchronous: { scenario: 'long-work', knobs: { perMinute: 4 } },
    },
    measure: countDelivered,
    unit: 'reports',
    holds: ({ synchronous, asynchronous }) => synchronous < 12 && asynchronous === 12,
  }),
]
