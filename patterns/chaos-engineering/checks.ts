import {
  always,
  type CallView,
  compare,
  eventually,
  evidence,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { servers } from './lab.ts'

export const requestRules: RequestRules = {
  get: { isValid: ({ body }) => typeof body.page === 'string' },
  run: {
    isValid: ({ body }) =>
      body.targets.length > 0 &&
      body.targets.every((name: string) => servers.includes(name)) &&
      Number.isInteger(body.durationMs) &&
      body.durationMs >= 1,
  },
}

export const formatMs = (ms: number) => `${Math.round(ms)} ms`
export const listPageRequests = (run: Run) => run.calls('balancer', 'get')
export const isGood = ({ outcome, latencyMs = 0 }: CallView) =>
  outcome === 'ok' && latencyMs <= 1_000
export const countBadRequests = (run: Run) =>
  listPageRequests(run).filter((request) => !isGood(request)).length

/** Returns a function that lists the calls to servers that were made for a request. */
export function indexAttempts(run: Run): (request: CallView) => CallView[] {
  const attempts = new Map<number, CallView[]>()
  for (const call of run.calls('server', 'get'))
    attempts.set(call.request, [...(attempts.get(call.request) ?? []), call])
  return ({ request }) => attempts.get(request) ?? []
}

/** Returns the periods in which a server is crashed, paused, or stopped, in order. */
export function listOutages(run: Run) {
  const endKinds = { crash: 'restart', pause: 'unpause', stop: 'restart' }
  return Object.entries(endKinds)
    .flatMap(([kind, endKind]) =>
      run
        .events(kind)
        .filter(({ instance }) => servers.includes(instance))
        .map(({ event, instance, atMs }) => {
          const end = run
            .events(endKind)
            .find((other) => other.instance === instance && other.event > event)
          return { kind, event, server: instance, fromMs: atMs, untilMs: end?.atMs ?? Infinity }
        }),
    )
    .sort((a, b) => a.event - b.event)
}

/** Returns the servers that are unavailable at any time in an interval. */
export function listUnavailable(run: Run, fromMs: number, untilMs: number): string[] {
  const outages = listOutages(run).filter((it) => it.fromMs <= untilMs && it.untilMs > fromMs)
  return [...new Set(outages.map(({ server }) => server))].sort()
}

/** Returns the accepted experiments, except those during which the controller crashed. */
export function listExperiments(run: Run) {
  const requests = run.calls('controller', 'run').filter(({ result }) => result?.accepted)
  const stops = listOutages(run).filter(({ kind }) => kind === 'stop')
  const crashes = run.events('crash').filter(({ instance }) => instance === 'controller')
  return requests.flatMap(({ event, sentMs, payload }, index) => {
    const nextMs = requests[index + 1]?.startedMs ?? Infinity
    const startMs = requests[index]!.startedMs ?? sentMs
    const outage = stops.find(({ fromMs }) => fromMs >= startMs && fromMs < nextMs)
    const endMs = outage?.untilMs ?? nextMs
    if (crashes.some(({ atMs }) => atMs >= startMs && atMs <= endMs)) return []
    return [{ event, startMs, endMs, outage, durationMs: Number(payload.durationMs) }]
  })
}

/** Returns the success rate that customers observed in the second before `atMs`. */
export function getSuccessRate(run: Run, atMs: number): number {
  const recent = listPageRequests(run).filter(({ endMs = Infinity }) => {
    return endMs > atMs - 1_000 && endMs <= atMs
  })
  return recent.length === 0 ? 100 : (100 * recent.filter(isGood).length) / recent.length
}

/** Returns whether the success rate stays below the abort threshold throughout an interval. */
export function staysBelowThreshold(run: Run, fromMs: number, untilMs: number): boolean {
  for (let atMs = fromMs; atMs <= untilMs; atMs += 10)
    if (getSuccessRate(run, atMs) >= run.knobs.guard) return false
  return true
}

export const maxAbortDelayMs = 400

export function findLateAbort(run: Run): Witness | undefined {
  for (const { outage } of listExperiments(run)) {
    if (outage === undefined) continue
    const lastMs = Math.min(outage.untilMs, run.endMs) - maxAbortDelayMs
    for (let atMs = outage.fromMs; atMs < lastMs; atMs += 20) {
      if (!staysBelowThreshold(run, atMs, atMs + maxAbortDelayMs)) continue
      const samples = Array.from({ length: 101 }, (_, i) => ({
        atMs: outage.fromMs + (i * (lastMs + maxAbortDelayMs - outage.fromMs)) / 100,
      }))
      return {
        event: outage.event,
        ...evidence.level(
          'Success rate during the experiment',
          samples,
          (sample) => getSuccessRate(run, sample.atMs),
          { atLeast: run.knobs.guard, unit: '%' },
        ),
        because:
          `The success rate fell below ${run.knobs.guard}% at ${formatMs(atMs)}, but the ` +
          `experiment continued. Expected an abort within ${formatMs(maxAbortDelayMs)}.`,
      }
    }
  }
  return undefined
}

/** Returns the health checks that justify skipping or aborting an experiment. */
export function listAlarms(run: Run): CallView[] {
  return run.calls('balancer', 'health').filter(({ outcome, result, latencyMs = 0 }) => {
    // A very short timeout says nothing about the balancer.
    if (latencyMs >= 49 || ['refused', 'lost', 'pending'].includes(outcome)) return true
    return outcome === 'ok' && result.successRate < run.knobs.guard
  })
}

function findNeedlessAbort(run: Run): Witness | undefined {
  const alarms = listAlarms(run)
  for (const { event, startMs, endMs, outage, durationMs } of listExperiments(run)) {
    const lastedMs = outage ? outage.untilMs - outage.fromMs : 0
    if (lastedMs >= durationMs - 10) continue
    // A controller that polls continuously can rely on a health check from before the request.
    const decidedMs = outage ? endMs : startMs + maxAbortDelayMs
    if (alarms.some(({ sentMs }) => sentMs >= startMs - maxAbortDelayMs && sentMs <= decidedMs))
      continue
    return {
      event,
      because:
        `The experiment lasted ${formatMs(lastedMs)}, although no health check had failed or ` +
        `reported less than ${run.knobs.guard}%. Expected ${formatMs(durationMs)}.`,
    }
  }
  return undefined
}

function findSteadyStateViolation(run: Run): Witness | undefined {
  const requests = listPageRequests(run)
  for (let second = 0; second * 1_000 < run.endMs; second++) {
    const sent = requests.filter(({ sentMs }) => Math.floor(sentMs / 1_000) === second)
    const bad = sent.filter((request) => !isGood(request))
    if (bad.length * 20 <= sent.length) continue
    return {
      event: bad[0]!.endEvent < 0 ? bad[0]!.event : bad[0]!.endEvent,
      because:
        `${bad.length} of the ${sent.length} requests sent between ${second} s and ` +
        `${second + 1} s failed or took more than 1 s. Expected at most 5%.`,
    }
  }
  return undefined
}

function findAvoidableFailure(run: Run): Witness | undefined {
  const getAttempts = indexAttempts(run)
  for (const request of listPageRequests(run)) {
    if (request.outcome !== 'failed') continue
    const tried = [...new Set(getAttempts(request).map(({ to }) => to))]
    if (tried.length >= servers.length) continue
    return {
      event: request.endEvent,
      because:
        `A request failed after trying ${tried.join(' and ') || 'no server'}. Expected an ` +
        'attempt on every server.',
      requirement: 'tries-each-server-once',
      subject: tried,
    }
  }
  return undefined
}

function findWrongPage(run: Run): Witness | undefined {
  const getAttempts = indexAttempts(run)
  const wrong = listPageRequests(run).find((request) => {
    const { outcome, payload, result } = request
    const isFromServer = (attempt: CallView) =>
      attempt.outcome === 'ok' &&
      attempt.result.page === payload.page &&
      Object.entries(attempt.result).every(([key, value]) => result?.[key] === value)
    return outcome === 'ok' && !getAttempts(request).some(isFromServer)
  })
  return (
    wrong && {
      event: wrong.endEvent,
      because:
        `The balancer returned ${JSON.stringify(wrong.result ?? null)} for ` +
        `${wrong.payload.page}. Expected the response of a server.`,
    }
  )
}

const guardedOnly = { scenarios: ['guarded'] }

export default [
  always('In each second, 95% of requests succeed within 1 s', findSteadyStateViolation, {
    id: 'steady-state',
    role: 'performance',
  }),
  always('A request fails only after every server has been tried', findAvoidableFailure, {
    id: 'every-server-tried',
    role: 'invariant',
  }),
  always('Each successful response is the requested page', findWrongPage, {
    id: 'correct-page',
    role: 'invariant',
  }),
  always('An experiment is cut short only after a failed health check', findNeedlessAbort, {
    id: 'no-needless-abort',
    role: 'invariant',
    ...guardedOnly,
  }),
  always('A harmful experiment is aborted within 400 ms', findLateAbort, {
    id: 'prompt-abort',
    role: 'performance',
    ...guardedOnly,
  }),
  eventually(
    'Every server that an experiment stopped is restored',
    (run) =>
      listOutages(run)
        .filter(({ kind, untilMs }) => kind === 'stop' && untilMs === Infinity)
        .map(({ event, server }) => ({
          event,
          because: `${server} is still stopped at the end of the run. Expected a rollback.`,
        })),
    { id: 'servers-restored', role: 'invariant', ...guardedOnly },
  ),

  sometimes(
    'A server is unavailable, and no request fails',
    (run) => {
      const bad = listPageRequests(run).filter((request) => !isGood(request))
      return listOutages(run)
        .filter((it) => !bad.some(({ sentMs }) => sentMs >= it.fromMs && sentMs < it.untilMs))
        .map(({ event, server }) => ({
          event,
          because: `Every request succeeded while ${server} was unavailable.`,
        }))
    },
    {
      id: 'server-stopped-no-customer',
      scenarios: ['programme', 'guarded', 'unresponsive'],
      never: 'No server was unavailable, or a request failed',
    },
  ),
  sometimes(
    'Two servers are unavailable at the same time',
    (run) => {
      const listAt = (atMs: number) => listUnavailable(run, atMs, atMs)
      const outage = listOutages(run).findLast(({ fromMs }) => listAt(fromMs).length > 1)
      return (
        outage && {
          event: outage.event,
          because: `${listAt(outage.fromMs).join(' and ')} are unavailable.`,
        }
      )
    },
    {
      id: 'two-servers-stopped-once',
      scenarios: ['programme', 'guarded'],
      never: 'Two servers were never unavailable at the same time',
    },
  ),

  compare('Trying every server prevents the errors of a double crash', {
    id: 'survives-double-crash',
    runs: { naive: { variant: 'naive' }, pattern: { variant: 'pattern' } },
    measure: countBadRequests,
    unit: 'failed or slow requests',
    holds: ({ naive, pattern }) => naive >= 10 && pattern === 0,
  }),
  compare('One retry fails only if the crashed servers are adjacent in the list', {
    id: 'only-adjacent-pairs',
    runs: {
      adjacent: { variant: 'naive', knobs: { partner: 'server#1' } },
      apart: { variant: 'naive', knobs: { partner: 'server#4' } },
    },
    measure: countBadRequests,
    unit: 'failed or slow requests',
    holds: ({ adjacent, apart }) => adjacent >= 10 && apart === 0,
  }),
  compare('The abort condition prevents at least half of the failures', {
    id: 'abort-limits-harm',
    runs: {
      enabled: { variant: 'naive', scenario: 'guarded' },
      disabled: { variant: 'naive', scenario: 'guarded', knobs: { guard: 0 } },
    },
    measure: countBadRequests,
    unit: 'failed or slow requests',
    holds: ({ enabled, disabled }) => enabled > 0 && enabled * 2 <= disabled,
  }),
]
