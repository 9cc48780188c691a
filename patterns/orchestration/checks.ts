import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import type { SignUp } from './lab.ts'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''

export const requestRules: RequestRules = {
  'POST /signups': {
    isValid: ({ body }) =>
      [body.workflowId, body.email, body.paymentToken, body.country].every(isText),
    identify: ({ body }) => body.workflowId,
  },
}

/** Replaces some fields of a call. A copy would lose the others, because they are getters. */
const withFields = (call: CallView, fields: Partial<CallView>): CallView =>
  new Proxy(call, { get: (_, key) => Reflect.get(key in fields ? fields : call, key) })

type Row = Record<string, unknown>

/** Each step, the steps that must precede it, and the row that proves its effect. */
const steps = [
  { service: 'user', after: [], table: 'accounts', field: 'email' },
  { service: 'payment', after: ['user'], table: 'holds', field: 'paymentToken' },
  { service: 'location', after: ['payment'], table: 'regions', field: 'country' },
  { service: 'recommendation', after: ['payment'], table: 'suggestions', field: 'country' },
  { service: 'mail', after: ['location', 'recommendation'], table: 'welcomes', field: 'email' },
] as const
type Step = (typeof steps)[number]

const services = steps.map(({ service }) => service)

/** Replaces the payload and the result of a call with the JSON bodies. */
const decode = (call: CallView): CallView =>
  withFields(call, {
    http: call.http,
    payload: call.http?.request.json ?? {},
    result: call.http?.response?.json,
  })

const callsByRun = new WeakMap<Run, Map<string, CallView[]>>()

/** Lists the calls that a service received from other services. */
export function listCalls(run: Run, service: string): CallView[] {
  const calls = callsByRun.get(run) ?? new Map<string, CallView[]>()
  callsByRun.set(run, calls)
  if (!calls.has(service)) {
    const requests = new Set(run.requests().map(({ event }) => event))
    calls.set(
      service,
      run
        .calls(service)
        .filter(({ event }) => !requests.has(event))
        .map(decode),
    )
  }
  return calls.get(service)!
}

const locateEffect = ({ service, table }: Step) =>
  service === 'payment'
    ? { service: 'bank', table, column: 'reference' }
    : { service, table, column: 'workflow_id' }

function listRows(run: Run, step: Step, workflowId: string): Row[] {
  const { service, table, column } = locateEffect(step)
  return run.table<Row>(service, table).filter((row) => row[column] === workflowId)
}

/** Returns the first request with each workflow ID. */
const deduplicate = (requests: readonly CallView[]): CallView[] =>
  requests.filter(
    ({ payload }, index) =>
      requests.findIndex((other) => other.payload.workflowId === payload.workflowId) === index,
  )

export const listSignUps = (run: Run): CallView[] =>
  run
    .requests('POST /signups')

    .map(decode)
const listForms = (run: Run): SignUp[] =>
  deduplicate(listSignUps(run).filter(({ outcome }) => outcome !== 'refused')).map(
    ({ payload }) => payload,
  )
export const listAccepted = (run: Run): CallView[] =>
  deduplicate(listSignUps(run).filter(({ outcome }) => outcome === 'ok'))
const listStatusResponses = (run: Run): CallView[] =>
  run
    .requests('GET /signups/:id')
    .filter(({ outcome }) => outcome === 'ok')
    .map((call) =>
      withFields(decode(call), { payload: { workflowId: call.http!.path.split(/[/?]/)[2] } }),
    )

export const listAttempts = (run: Run, service: string, workflowId: string): CallView[] =>
  listCalls(run, service).filter(({ payload }) => payload?.workflowId === workflowId)

/** Lists each call that repeats a step, together with the previous call of that step. */
export const listRepeats = (run: Run): { previous: CallView; call: CallView; retry: number }[] =>
  listForms(run).flatMap(({ workflowId }) =>
    services.flatMap((service) => {
      const calls = listAttempts(run, service, workflowId)
      return calls.slice(1).map((call, n) => ({ previous: calls[n]!, call, retry: n + 1 }))
    }),
  )

/** Counts the faults that can separate an attempt from the orchestrator's record of it. */
export const countOrchestratorFaults = (run: Run): number =>
  ['crash', 'pause', 'partition']
    .flatMap((kind) => run.events(kind))
    .filter(({ instance, peer }) => `${instance} ${peer}`.includes('signup')).length

/** A form that is sent again after a step has failed can give its workflow new attempts. */
function countResubmissions(run: Run, { event, payload: { workflowId } }: CallView): number {
  const calls = services.flatMap((service) => listAttempts(run, service, workflowId))
  const failures = calls.filter(({ outcome }) => outcome !== 'ok')
  return listSignUps(run).filter(
    (request) =>
      request.payload.workflowId === workflowId &&
      request.event < event &&
      failures.some((failure) => failure.event < request.event),
  ).length
}

const isDeclined = ({ paymentToken }: SignUp): boolean => paymentToken.startsWith('declined')

const hasTakenEmail = (run: Run, form: SignUp): boolean =>
  run
    .table<Row>('user', 'accounts')
    .some(({ email, workflow_id }) => email === form.email && workflow_id !== form.workflowId)

const isRejectable = (run: Run, form: SignUp): boolean =>
  isDeclined(form) || hasTakenEmail(run, form)

const isSupported = ({ country }: SignUp): boolean => ['US', 'DE', 'FR'].includes(country)

const findMissingStep = (run: Run, { workflowId }: SignUp): Step | undefined =>
  steps.find((step) => listRows(run, step, workflowId).length === 0)

const hasExhaustedAttempts = (run: Run, { workflowId }: SignUp): boolean =>
  services.some((service) => {
    const calls = listAttempts(run, service, workflowId)
    const minimum = run.knobs.maxAttempts - countOrchestratorFaults(run)
    return calls.length >= minimum && calls.some(({ outcome }) => outcome !== 'ok')
  })

/** Finds accepted sign-ups that lack the effect of a step and are not excused. */
function findIncomplete(run: Run, isExcused: (form: SignUp) => boolean): Witness[] {
  return listAccepted(run).flatMap(({ payload, endEvent }) => {
    const step = findMissingStep(run, payload)
    if (!step || isRejectable(run, payload) || isExcused(payload)) return []
    const { workflowId } = payload
    const calls = services.flatMap((service) => listAttempts(run, service, workflowId))
    const lastEvent = Math.max(endEvent, ...calls.map(({ event }) => event))
    const restart = run
      .events('restart')
      .find(({ event, instance }) => event > lastEvent && instance.startsWith('signup'))
    return {
      event: restart?.event ?? lastEvent,
      because: `${workflowId} was accepted, but ${step.table} has 0 rows for it; expected 1`,
      missing: { ...locateEffect(step), value: workflowId },
    }
  })
}

const findAbandoned = (run: Run): Witness[] =>
  findIncomplete(run, (form) => hasExhaustedAttempts(run, form))

export const findIncompleteValid = (run: Run): Witness[] =>
  findIncomplete(run, (form) => !isSupported(form))

export const findDuplicateHolds = (run: Run): Witness[] =>
  listForms(run).flatMap(({ workflowId }) => {
    const holds = listRows(run, steps[1], workflowId)
    if (holds.length <= 1) return []
    return {
      event: listCalls(run, 'bank').findLast(({ payload }) => payload.reference === workflowId)
        ?.event,
      because: `${workflowId} has ${holds.length} holds; expected 1`,
      subject: workflowId,
    }
  })

function findWrongStatuses(run: Run): Witness[] {
  return listStatusResponses(run).flatMap(
    ({ payload: { workflowId }, result, event, endEvent }) => {
      const form = listAccepted(run).find(
        (call) => call.payload.workflowId === workflowId && call.endEvent < event,
      )?.payload
      if (!form) return []
      const possible = [
        ...(findMissingStep(run, form) ? [] : ['completed']),
        ...(isRejectable(run, form) ? ['rejected'] : []),
        ...(hasExhaustedAttempts(run, form) ? ['failed'] : []),
        'running',
      ]
      if (possible.includes(result?.status)) return []
      const because = `the status of ${workflowId} is ${result?.status}; expected ${possible.join(' or ')}`
      return { event: endEvent, because, subject: workflowId }
    },
  )
}

function findEarlySteps(run: Run): Witness[] {
  return listForms(run).flatMap((form) =>
    steps.flatMap(({ service, after }) => {
      const [first] = listAttempts(run, service, form.workflowId)
      if (!first) return []
      const open = after.find(
        (earlier) =>
          (earlier === 'payment' && isDeclined(form)) ||
          !listAttempts(run, earlier, form.workflowId).some(
            ({ outcome, result, endEvent }) =>
              outcome === 'ok' && !result?.rejected && endEvent < first.event,
          ),
      )
      if (!open) return []
      const because = `${service} was called for ${form.workflowId} before ${open} succeeded; expected after`
      return { event: first.event, because, subject: form.workflowId }
    }),
  )
}

function findWrongInputs(run: Run): Witness[] {
  return listForms(run).flatMap((form) =>
    steps.flatMap(({ service, field }) =>
      listAttempts(run, service, form.workflowId).flatMap(({ event, payload }) => {
        if (payload[field] !== form[field])
          return {
            event,
            because: `${service} received ${payload[field]}; expected ${form[field]}`,
          }
        const others = JSON.stringify({ ...payload, workflowId: undefined, [field]: undefined })
        if (service === 'payment' || !others.includes(form.paymentToken)) return []
        return { event, because: `${service} received a payment token; expected only ${field}` }
      }),
    ),
  )
}

/** A step may repeat if it failed, or if its caller crashed before it could store the result. */
export function findNeedlessRepeats(run: Run): Witness[] {
  return listRepeats(run).flatMap(({ previous, call }) => {
    const { outcome, endMs = run.endMs } = previous
    if (outcome !== 'ok' && endMs <= call.sentMs) return []
    const wasInterrupted = run
      .events('crash')
      .some(
        ({ instance, event, atMs }) =>
          instance === previous.from &&
          event > previous.event &&
          atMs <= Math.min(call.sentMs, endMs + 50),
      )
    if (wasInterrupted) return []
    const because = `${call.method} was repeated for ${call.payload.workflowId} although it had not failed; expected no further call`
    return {
      event: call.event,
      because,
      requirement: 'steps-not-repeated',
      subject: call.payload.workflowId,
    }
  })
}

/** A pause can repeat the steps that are in progress, and at most two steps run concurrently. */
function findStaleProgress(run: Run): Witness[] {
  const limit = 2 * countOrchestratorFaults(run)
  const repeats = listRepeats(run).filter(({ previous }) => previous.outcome === 'ok')
  return listForms(run).flatMap(({ workflowId }) => {
    const own = repeats.filter(({ call }) => call.payload.workflowId === workflowId)
    if (own.length <= limit) return []
    const because = `${workflowId} repeated ${own.length} successful steps; expected an instance to stop when it has lost its lease`
    return { event: own[limit]!.call.event, because, subject: workflowId }
  })
}

export default [
  eventually(
    'every accepted sign-up completes, is rejected, or exhausts its attempts',
    findAbandoned,
    {
      id: 'every-accepted-sign-up',
      role: 'invariant',
    },
  ),

  always('the bank places at most one hold for each sign-up', findDuplicateHolds, {
    id: 'no-card-held-twice',
    role: 'invariant',
  }),

  always(
    'each email address has at most one account and one welcome email',
    (run) =>
      [steps[0], steps[4]].flatMap(({ service, table }) =>
        run
          .table<Row>(service, table)
          .filter((row, index, rows) => rows.findIndex(({ email }) => email === row.email) < index)
          .map(({ email }) => ({ because: `${table} has several rows for ${email}; expected 1` })),
      ),
    { id: 'nobody-welcomed-twice', role: 'invariant' },
  ),

  always(
    'responses report the ID and the true status of each accepted sign-up',
    (run) => [
      ...listSignUps(run)
        .filter(
          ({ outcome, result, payload }) =>
            outcome === 'ok' && result?.accepted !== payload.workflowId,
        )
        .map(({ endEvent, result, payload }) => ({
          event: endEvent,
          because: `POST /signups accepted ${result?.accepted}; expected ${payload.workflowId}`,
          subject: payload.workflowId,
        })),
      ...listStatusResponses(run)
        .filter(({ result }) => result?.status === undefined)
        .map(({ endEvent }) => ({
          event: endEvent,
          because: 'GET /signups/:id has no status; expected one',
        })),
      ...findWrongStatuses(run),
    ],
    { id: 'whoever-accepted-ask-far', role: 'invariant', cannotJudge: ['repeats'] },
  ),

  always('each step starts after the steps that it depends on succeed', findEarlySteps, {
    id: 'steps-in-order',
    role: 'invariant',
  }),

  always('each step receives its input, and only payment receives the token', findWrongInputs, {
    id: 'step-inputs',
    role: 'invariant',
  }),

  always(
    'the number of attempts of each step is bounded',
    (run) => {
      const getLimit = (call: CallView) =>
        run.knobs.maxAttempts * (1 + countResubmissions(run, call)) + countOrchestratorFaults(run)
      return listRepeats(run)
        .filter(({ call, retry }) => retry === getLimit(call))
        .map(({ call, retry }) => ({
          event: call.event,
          because: `${call.method} reached attempt ${retry + 1} for ${call.payload.workflowId}; expected at most ${retry}`,
          subject: call.payload.workflowId,
        }))
    },
    { id: 'bounded-attempts', role: 'invariant' },
  ),

  always(
    'only the orchestrator calls the five services',
    (run) =>
      services
        .flatMap((service) => listCalls(run, service))
        .filter(({ from }) => !from.startsWith('signup'))
        .map(({ event, from, method }) => ({
          event,
          because: `${from} called ${method}; expected the call to come from signup`,
        })),
    { id: 'services-know-nothing-way', role: 'invariant' },
  ),

  always('a step repeats only after a failure or a crash', findNeedlessRepeats, {
    id: 'no-needless-repeats',
    role: 'performance',
    // A database outage also loses checkpoints, and a pause lets leases expire.
    when: (run) =>
      !run.events('crash').some(({ instance }) => instance === 'database/signup') &&
      !run.events('pause').some(({ instance }) => instance.includes('signup')),
  }),

  always('a paused instance stops when it has lost its lease', findStaleProgress, {
    id: 'stale-instance-stops',
    role: 'performance',
    when: (run) => run.events('pause').some(({ instance }) => instance.startsWith('signup')),
  }),

  eventually(
    'no workflow is still running at the end',
    (run) =>
      listStatusResponses(run)
        .filter(({ from, result }) => from === 'status-page' && result?.status === 'running')
        .map(({ payload, endEvent }) => ({
          event: endEvent,
          because: `${payload.workflowId} is still running; expected a final status`,
          subject: payload.workflowId,
        })),
    { id: 'workflows-end', role: 'performance' },
  ),

  eventually('every valid sign-up completes despite an outage of 1 s', findIncompleteValid, {
    id: 'retries-outlast-outage',
    role: 'demonstration',
    scenarios: ['suggestions-away'],
  }),

  sometimes(
    'a welcome email is queued',
    (run) => {
      const call = listCalls(run, 'mail').find(({ outcome }) => outcome === 'ok')
      return call && { event: call.endEvent, because: `${call.payload.workflowId} has its email` }
    },
    { id: 'somebody-welcomed', role: 'demonstration', never: 'No welcome email was queued' },
  ),

  sometimes(
    'the orchestrator repeats a card authorization',
    (run) =>
      listRepeats(run)
        .filter(({ call }) => call.service === 'payment')
        .map(({ call }) => ({
          event: call.event,
          because: `authorize was repeated for ${call.payload.workflowId}`,
        })),
    {
      id: 'step-taken-again',
      role: 'demonstration',
      scenarios: ['six-at-once'],
      when: (run) => run.knobs.replicas === 1,
      never: 'The orchestrator never repeated a card authorization',
    },
  ),

  sometimes(
    'another instance resumes an interrupted workflow',
    (run) =>
      listRepeats(run)
        .filter(({ previous, call }) => previous.from !== call.from)
        .map(({ call }) => ({
          event: call.event,
          because: `${call.from} resumed ${call.payload.workflowId}`,
        })),
    {
      id: 'another-instance-resumes',
      role: 'demonstration',
      scenarios: ['failover'],
      when: (run) => run.knobs.replicas > 1,
      never: 'No other instance resumed an interrupted workflow',
    },
  ),

  compare('a crash abandons sign-ups with in-memory state, but not with persisted state', {
    id: 'persisted-state-loses-nothing',
    runs: { naive: { variant: 'naive' }, persisted: {} },
    measure: (run) => findAbandoned(run).length,
    unit: 'abandoned sign-ups',
    holds: ({ naive, persisted }) => naive > 0 && persisted === 0,
  }),

  compare('checkpoints prevent duplicate holds only if the payment step is idempotent', {
    id: 'checkpoints-need-idempotency',
    runs: {
      plain: { variant: 'plain-payment', scenario: 'six-at-once' },
      idempotent: { scenario: 'six-at-once' },
    },
    measure: (run) => findDuplicateHolds(run).length,
    unit: 'cards with two holds',
    holds: ({ plain, idempotent }) => plain > 0 && idempotent === 0,
  }),
]
