/** The judge. It reads only what the users and the external services observed. */
import { always, type CallView, type Check, type Run, type Witness } from 'orrery'
import type {
  ChallengeLabSetup,
  ChallengeSpec,
} from '../../../app/design/challenge/challenge-types.ts'
import type { History, Invariant, JudgingContext, Operation, Violation } from './history.ts'
import { formatTime } from './history.ts'
import { createSchedule, type Incident } from './schedule.ts'
import type { Action, ActionResult } from './workload.ts'

interface Evidence {
  readonly context: JudgingContext
  readonly incidents: readonly Incident[]
  readonly actions: readonly CallView[]
  readonly history: History
  readonly brokenPromises: readonly (Violation & { readonly id: string })[]
  /** The operations to which the objectives apply. */
  readonly measured: History
}

export function createChecks(setup: ChallengeLabSetup, invariants: readonly Invariant[]): Check[] {
  if (Object.values(setup.challenge.trials).some(({ preview }) => preview)) return []
  let cached: { run: Run; evidence: Evidence } | undefined
  const read = (run: Run): Evidence => {
    if (cached?.run !== run) cached = { run, evidence: collectEvidence(setup, run) }
    return cached.evidence
  }
  const requirements = addPromises(setup.challenge, invariants)
  const invariantChecks = requirements.map(({ id, name, appliesTo, findViolations, measure }) => {
    const test = (run: Run) => {
      const evidence = read(run)
      const violations = findViolations(evidence.history, evidence.context)
      const broken = evidence.brokenPromises
        .filter((item) => item.id === id)
        .map((item) => addRelated(item, violations))
      // Both can report one mistake. A probe knows the fault that it injected, and an invariant
      // knows the other requests.
      const ranked = evidence.context.trial.probedWrites
        ? [broken, violations]
        : [violations, broken]
      return (ranked.find(({ length }) => length > 0) ?? [])
        .sort((a, b) => a.at.endMs - b.at.endMs)
        .map(({ at, reason, subject, related = [] }) => ({
          event: at.event,
          because: `${reason}.`,
          ...(subject && { subject }),
          related: related.flatMap((item) => item?.event ?? []),
          ...(evidence.context.trial.probedWrites && { faults: listAimedCrashes(run, at.event) }),
        }))
    }
    return always(name, test, {
      ...{ id, role: 'invariant' },
      ...(appliesTo && { when: (run) => appliesTo(read(run).context.trial) }),
      ...(measure && {
        measure(run) {
          const { history, context } = read(run)
          if (!context.trial.probedWrites) return measure(history, context)
          return { value: test(run).length, limit: 0, unit: 'violations' }
        },
      }),
    })
  })
  return [
    ...invariantChecks,
    always('Requests succeed', (run) => checkAvailability(read(run)), {
      ...{ id: 'availability', role: 'performance' },
      measure: (run) => ({ ...measureFailures(read(run)), unit: '% failed' }),
    }),
    always('P99 latency is within the limit', (run) => checkLatency(read(run), run), {
      ...{ id: 'latency', role: 'performance' },
      when(run) {
        const { overlappingTransactions, probedWrites } = read(run).context.trial
        return !overlappingTransactions && !probedWrites
      },
      measure: (run) => {
        const evidence = read(run)
        return { value: measureP99(evidence, run), limit: evidence.context.trial.p99Ms, unit: 'ms' }
      },
    }),
    always('All data can be read back', (run) => checkAudit(read(run)), {
      ...{ id: 'audit', role: 'invariant' },
    }),
  ]
}

/** A probe sees only a total, whereas an invariant knows the events that led to it. */
function addRelated(broken: Violation, violations: readonly Violation[]): Violation {
  const { subject, at, related = [] } = broken
  const same = violations.find((other) => other.subject === subject && other.at.endMs <= at.endMs)
  return same ? { ...broken, related: [...related, ...(same.related ?? []), same.at] } : broken
}

/** A promise is a requirement of the trials that probe it, unless an invariant has its ID. */
function addPromises(
  { promises = [] }: ChallengeSpec,
  invariants: readonly Invariant[],
): Invariant[] {
  const all = new Map(invariants.map((invariant) => [invariant.id, invariant]))
  for (const { id, name = id, write } of promises) {
    const known = all.get(id) ?? { id, name, appliesTo: () => false, findViolations: () => [] }
    const appliesTo: Invariant['appliesTo'] = (trial) =>
      trial.probedWrites?.includes(write) ||
      trial.stalenessProbes?.some(({ promise }) => promise === id) ||
      (known.appliesTo?.(trial) ?? true)
    all.set(id, { ...known, appliesTo })
  }
  return [...all.values()]
}

function collectEvidence(setup: ChallengeLabSetup, run: Run): Evidence {
  const scenario = setup.scenarios.find(({ id }) => id === run.scenario)!
  const trial = setup.challenge.trials[scenario.trial]!
  const { timeline, incidents } = createSchedule(setup, scenario, run.knobs.schedule)
  // The requests of one batch can end at the same time, so the key includes the user's action.
  const key = (action: number, method: string, endMs = 0) =>
    `${action} ${method} ${Math.round(endMs * 1000)}`
  const attempts = run.calls(setup.system.entry).filter(({ from }) => from === 'users')
  const events = new Map(
    attempts.map((call) => [key(call.request, call.method, call.endMs), call.endEvent]),
  )
  const actions = run.requests().filter(({ method }) => method === 'act')
  const history = actions
    .flatMap(({ payload, result, endEvent, request: action }) =>
      ((result as ActionResult | undefined)?.requests ?? []).map((request) => ({
        ...request,
        phase: (payload as Action).phase,
        event: events.get(key(action, request.method, request.endMs)) ?? endEvent,
      })),
    )
    .sort((a, b) => a.startMs - b.startMs)
  const findResponse = (atMs: number) => {
    const call = attempts.find(({ endMs = 0 }) => Math.abs(endMs - atMs) < 0.0005)
    return call && { event: call.endEvent }
  }
  const brokenPromises = actions.flatMap(({ result, request, endEvent }) =>
    ((result as ActionResult | undefined)?.brokenPromises ?? []).map(({ atMs, ...broken }) => {
      const read = attempts.findLast(
        (call) => call.request === request && call.endMs! < atMs + 0.0005,
      )
      const deadline = run
        .events('state')
        .find((item) => item.request === request && Math.abs(item.atMs - atMs) < 0.0005)
      const event = deadline?.event ?? read?.endEvent ?? endEvent
      const related = broken.relatedMs?.map(findResponse) ?? []
      return { ...broken, related, at: { event, startMs: atMs, endMs: atMs } }
    }),
  )
  // A request that the final power cut can interrupt is exempt, and so is the warm-up.
  const untilMs = Math.min(timeline.quietMs, timeline.endingMs - trial.p99Ms)
  const measured = history.filter(
    ({ phase, startMs, isSingleAttempt }) =>
      phase === 'setup' ||
      (!isSingleAttempt && startMs >= timeline.measuredMs && startMs < untilMs),
  )
  const externalRecords = (service: string, name: string) =>
    run
      .events('state')
      .filter((change) => change.instance === service && change.name === name)
      .map(({ event, atMs, payload }) => ({
        value: payload,
        at: { event, startMs: atMs, endMs: atMs },
      }))
  const findInstance = (name: string, atMs: number) =>
    attempts.find(({ method, endMs = 0 }) => method === name && Math.abs(endMs - atMs) < 0.0005)
      ?.to ?? setup.system.entry
  const findMoment = (atMs: number) => {
    const { event } = actions.find((action) => action.sentMs >= atMs) ?? actions.at(-1)!
    return { event, startMs: atMs, endMs: atMs }
  }
  const context = { trial, timeline, incidents, externalRecords, findInstance, findMoment }
  const relevant = incidents.filter(
    ({ stalled = '' }) =>
      !setup.challenge.externalServices?.includes(stalled) || isAwaited(run, stalled, attempts),
  )
  return { context, incidents: relevant, actions, history, brokenPromises, measured }
}

/** The stall of a service that is called only in the background explains no failed request. */
function isAwaited(run: Run, service: string, attempts: readonly CallView[]): boolean {
  const byAction = Map.groupBy(attempts, ({ request }) => request)
  return run
    .calls(service)
    .some(({ request, event }) =>
      byAction.get(request)?.some((attempt) => attempt.event < event && event < attempt.endEvent),
    )
}

/** A run has many crashes, but only those of one probe explain what that probe observed. */
function listAimedCrashes(run: Run, event: number): number[] {
  const request = [...run.events('resume'), ...run.events('state')].find(
    (item) => item.event === event,
  )?.request
  const action = run.requests('act').find((item) => item.request === request)
  const { crashedAfterMs = Number.POSITIVE_INFINITY }: Partial<ActionResult> = action?.result ?? {}
  const later = run.outages().filter(({ fromMs }) => fromMs >= crashedAfterMs)
  return later.filter(({ fromMs }) => fromMs === later[0]!.fromMs).map((crash) => crash.event)
}

/** A fault explains a request that failed during it, but rarely a wrong response. */
function toWitness({ at, reason }: Violation, { incidents }: Evidence): Witness {
  const active = incidents.find(
    ({ fromMs, untilMs }) => fromMs <= at.endMs && at.startMs <= untilMs,
  )
  return { event: at.event, because: `${reason}${active ? `, while ${active.text}` : ''}.` }
}

function measureFailures({ measured, context }: Evidence): { value: number; limit: number } {
  const failed = measured.filter(({ ok }) => !ok).length
  return {
    value: Math.ceil((failed / Math.max(1, measured.length)) * 10_000) / 100,
    limit: Math.round((1 - context.trial.success) * 10_000) / 100,
  }
}

/** A request can start before the fault that it meets, so both of its times are given. */
const describeRequest = ({ method, startMs, endMs }: Operation): string =>
  `${method}, between ${formatTime(startMs)} and ${formatTime(endMs)}`

function checkAvailability(evidence: Evidence): Witness | undefined {
  const { value, limit } = measureFailures(evidence)
  if (value <= limit) return undefined
  const failed = evidence.measured.filter(({ ok }) => !ok)
  const first = failed[0]!
  const count = `${failed.length} of ${evidence.measured.length} requests failed`
  const reason = `${count}. The first was ${describeRequest(first)}`
  const { event, because } = toWitness({ at: first, reason }, evidence)
  return { event: event!, because: `${because} Its first attempt failed with: ${first.error}` }
}

/** A failed request counts as infinitely slow, so failing fast does not improve the latency. */
const getLatency = ({ ok, startMs, endMs }: Operation): number =>
  ok ? endMs - startMs : Number.POSITIVE_INFINITY

const selectTimed = ({ measured }: Evidence): History =>
  measured.filter(
    ({ phase, isExemptFromLatency }) =>
      phase !== 'setup' && phase !== 'probe' && !isExemptFromLatency,
  )

const measureP99 = (evidence: Evidence, run: Run): number =>
  Math.ceil(run.percentile(selectTimed(evidence).map(getLatency), 0.99))

function checkLatency(evidence: Evidence, run: Run): Witness | undefined {
  const { p99Ms } = evidence.context.trial
  const p99 = measureP99(evidence, run)
  if (p99 <= p99Ms) return undefined
  const first = selectTimed(evidence).find((operation) => getLatency(operation) > p99Ms)!
  const value = Number.isFinite(p99) ? `${p99} ms` : 'unbounded because more than 1% failed'
  const example = `The first slow request was ${describeRequest(first)}`
  const reason = `P99 latency is ${value}, but the limit is ${p99Ms} ms. ${example}`
  return toWitness({ at: first, reason }, evidence)
}

/** An action that did not finish reports no requests, so it must fail the run. */
function checkAudit(evidence: Evidence): Witness[] {
  const { auditMs } = evidence.context.timeline
  const failed = evidence.history.filter(
    ({ phase, ok, startMs }) =>
      !ok && (phase === 'audit' || (phase === 'probe' && startMs >= auditMs)),
  )
  const unfinished = evidence.actions.flatMap(({ outcome, result, payload, event, endEvent }) => {
    const { phase } = payload as Action
    const name = phase === 'audit' ? 'The audit' : 'A user action'
    if (outcome !== 'ok') return { event, because: `${name} did not finish before the run ended.` }
    const { error } = result as ActionResult
    if (error === undefined) return []
    const because = `A response does not have the form that the brief describes (${error}).`
    return { event: endEvent, because }
  })
  return [
    ...failed.map(({ event, method, error }) => ({
      event,
      because: `The audit could not call ${method}. Its first attempt failed with: ${error}`,
    })),
    ...unfinished,
  ]
}
