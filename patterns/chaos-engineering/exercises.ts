import {
  always,
  crash,
  exercise,
  partition,
  pause,
  type Run,
  slow,
  type Trial,
  type Witness,
} from 'orrery'
import {
  findLateAbort,
  formatMs,
  indexAttempts,
  isGood,
  listAlarms,
  listExperiments,
  listOutages,
  listPageRequests,
  listUnavailable,
  maxAbortDelayMs,
  staysBelowThreshold,
} from './checks.ts'
import { servers } from './lab.ts'

function findUnservedRequest(run: Run): Witness | undefined {
  for (const request of listPageRequests(run).filter((request) => !isGood(request))) {
    const { event, sentMs, endMs = run.endMs, outcome } = request
    const unavailable = listUnavailable(run, sentMs, endMs)
    if (unavailable.length === servers.length) continue
    const observed = outcome === 'failed' ? 'failed' : `waited ${formatMs(endMs - sentMs)}`
    return {
      event,
      because:
        `A request ${observed} (unavailable: ${unavailable.join(', ') || 'none'}). Expected ` +
        'a page within 1 s.',
      subject: unavailable,
    }
  }
  return undefined
}

function findExtraAttempts(run: Run): Witness | undefined {
  const getAttempts = indexAttempts(run)
  for (const request of listPageRequests(run)) {
    const attempts = getAttempts(request)
    if (new Set(attempts.map(({ to }) => to)).size < attempts.length) {
      const because = 'A request called the same server twice. Expected one call per server.'
      return { event: request.event, because, requirement: 'tries-each-server-once' }
    }
    const extra = attempts.slice(1).find(({ sentMs }, index) => {
      const previous = attempts[index]!
      const hasEnded = (previous.endMs ?? Infinity) <= sentMs
      return hasEnded ? previous.outcome === 'ok' : sentMs - previous.sentMs < 99
    })
    if (extra) {
      const because =
        'A request called another server although its previous call had neither failed nor ' +
        'waited 100 ms. Expected no extra call.'
      return { event: extra.event, because, requirement: 'no-early-extra-call' }
    }
  }
  return undefined
}

/** A smaller sample would often reject a balancer that selects servers at random. */
const sampleSize = 70

function findUnevenLoad(run: Run): Witness | undefined {
  const outages = listOutages(run)
  if (outages.length === 0) return undefined
  const fromMs = Math.max(...outages.map(({ untilMs }) => untilMs)) + 1_000
  const sample = listPageRequests(run)
    .filter(({ sentMs }) => sentMs >= fromMs)
    .slice(0, sampleSize)
  if (sample.length < sampleSize) return undefined
  const countServed = (server: string) =>
    sample.filter(({ result }) => result?.servedBy === server).length
  const idle = servers.find((server) => countServed(server) * 10 < sampleSize)
  return idle === undefined
    ? undefined
    : {
        event: sample[0]!.event,
        because:
          `${idle} served ${countServed(idle)} of the ${sampleSize} requests after ` +
          `${formatMs(fromMs)}. Expected at least 10%.`,
        requirement: 'all-servers-used',
        subject: idle,
      }
}

const findRoutingError = (run: Run) =>
  findUnservedRequest(run) ?? findExtraAttempts(run) ?? findUnevenLoad(run)

/** One trial stops all servers. In every other case, the exercise's check is stricter. */
const routingSuspends = ['steady-state']

const routingTrials: Trial[] = [
  // Each server in turn is the only one that responds.
  ...servers.map((survivor) => ({
    scenario: 'monkey',
    faults: servers
      .filter((server) => server !== survivor)
      .map((server) => pause(server).from(2_300).until(3_500)),
    knobs: { blows: 1 },
    seeds: 1,
  })),
  { scenario: 'programme', knobs: { partner: 'server#4', lastMs: 800 }, seeds: 2 },
  // The last attempt needs enough of the 1 s limit to render a slow page.
  {
    scenario: 'programme',
    knobs: { pageMs: 12, rate: 20, lastMs: 100 },
    faults: [
      ...servers.slice(1).map((server) => pause(server).from(2_600).until(4_200)),
      slow('server#1', 2).from(2_600).until(4_200),
    ],
    seeds: 1,
  },
  // A server must return to the rotation soon after a short outage.
  {
    scenario: 'guarded',
    knobs: { rate: 70, lastMs: 100 },
    faults: [pause('server#4').from(2_500).until(2_900)],
    seeds: 2,
  },
  // A request must fail, instead of looping, if no server is available.
  { scenario: 'programme', faults: [crash('server').at(3_900, { restartAfterMs: 200 })], seeds: 2 },
  // Healthy servers need 48 ms per page.
  {
    scenario: 'programme',
    knobs: { pageMs: 12, rate: 20 },
    faults: [slow('server', 4).from(4_000).until(5_500)],
    seeds: 1,
  },
]

const servedInTime = {
  text: "The balancer returns the server's response within 1 s if at least one server is available. The others can be crashed or paused.",
}

const everyServerOnce = {
  id: 'tries-each-server-once',
  text: 'A request fails only after it has tried every server, and it calls each server at most once.',
}

const evenLoad = {
  id: 'all-servers-used',
  text: `Once all servers have been available for 1 s, each serves at least 10% of the next ${sampleSize} requests.`,
}

const routingConstraints = [
  {
    id: 'no-early-extra-call',
    text: 'A request calls another server only if its previous call has failed or has waited for at least 100 ms.',
  },
  'An available server needs up to 50 ms per page.',
]

const maxCallsPerPause = 9

/** Returns the calls that each paused server received during its pause. */
function listCallsDuringPauses(run: Run) {
  return listOutages(run)
    .filter(({ kind }) => kind === 'pause')
    .map(({ server, fromMs, untilMs }) =>
      run
        .calls('server', 'get')
        .filter(({ to, sentMs }) => to === server && sentMs >= fromMs && sentMs < untilMs),
    )
}

function findWastedCalls(run: Run): Witness | undefined {
  if (run.scenario !== 'unresponsive') return undefined
  const calls = listCallsDuringPauses(run).find(({ length }) => length > maxCallsPerPause)
  return (
    calls && {
      event: calls[maxCallsPerPause]!.event,
      because:
        `${calls[0]!.to} received ${calls.length} calls during one pause. Expected at most ` +
        `${maxCallsPerPause}.`,
      requirement: 'avoids-paused-server',
      subject: calls[0]!.to,
    }
  )
}

/** Returns the periods in which the controller cannot read the metric. */
function listMonitoringGaps(run: Run) {
  const involvesBalancer = ({ instance, peer }: { instance: string; peer: string }) =>
    instance === 'balancer' || peer === 'balancer'
  return Object.entries({ partition: 'heal', crash: 'restart' }).flatMap(([kind, endKind]) =>
    run
      .events(kind)
      .filter(involvesBalancer)
      .map(({ event, atMs }) => {
        const end = run.events(endKind).find((it) => it.event > event && involvesBalancer(it))
        return { fromMs: atMs, untilMs: end?.atMs ?? run.endMs }
      }),
  )
}

function findExcessivePolling(run: Run): Witness | undefined {
  const polls = run.calls('balancer', 'health')
  const poll = polls.slice(50).find(({ sentMs }, index) => sentMs - polls[index]!.sentMs < 990)
  const because = 'The controller called `health` 51 times within 1 s. Expected at most 50 calls.'
  return poll && { event: poll.event, because, requirement: 'health-call-rate' }
}

function findWrongResult(run: Run): Witness | undefined {
  const alarms = listAlarms(run)
  for (const { startMs, endMs, outage, durationMs } of listExperiments(run)) {
    if (outage === undefined || endMs > run.endMs) continue
    const lastedMs = endMs - outage.fromMs
    const isCutShort = lastedMs < durationMs - 10
    // Either result is valid if a health check fails at about the deadline.
    if (!isCutShort && alarms.some(({ sentMs }) => sentMs >= startMs && sentMs <= endMs)) continue
    const expected = isCutShort ? 'aborted' : 'completed'
    // The read-only controller stores the result of `monitor` before it restores the servers.
    const result = run.state('controller', endMs).experiment
    if (result === expected) continue
    return {
      event: outage.event,
      because:
        `\`monitor\` returned '${result}' after ${formatMs(lastedMs)} of ` +
        `${formatMs(durationMs)}. Expected '${expected}'.`,
      requirement: 'reports-outcome',
    }
  }
  return undefined
}

function findGuardrailError(run: Run): Witness | undefined {
  const gaps = listMonitoringGaps(run)
  for (const { startMs, outage, durationMs } of listExperiments(run)) {
    if (outage === undefined) continue
    const { event, fromMs, untilMs } = outage
    const isBlind = gaps.some((gap) => gap.fromMs < startMs && gap.untilMs > fromMs)
    if (isBlind || staysBelowThreshold(run, startMs - 30, fromMs + 10)) {
      const observed = isBlind ? 'unreadable' : `below ${run.knobs.guard}%`
      const because =
        `An experiment started while the success rate was ${observed}. Expected it to be ` +
        'skipped.'
      return { event, because, requirement: 'guard-respected' }
    }
    const blindMs = Math.max(
      ...gaps.map((gap) => Math.min(gap.untilMs, untilMs) - Math.max(gap.fromMs, fromMs)),
    )
    if (blindMs > maxAbortDelayMs) {
      const because =
        `An experiment continued for ${formatMs(blindMs)} while the success rate was ` +
        `unreadable. Expected an abort within ${formatMs(maxAbortDelayMs)}.`
      return { event, because }
    }
    const lastedMs = Math.min(untilMs, run.endMs) - fromMs
    if (lastedMs > durationMs + maxAbortDelayMs) {
      const because =
        `An experiment of ${formatMs(durationMs)} lasted ${formatMs(lastedMs)}. Expected at ` +
        `most ${formatMs(maxAbortDelayMs)} more.`
      return { event, because, requirement: 'experiment-duration' }
    }
  }
  return findLateAbort(run) ?? findExcessivePolling(run) ?? findWrongResult(run)
}

export default [
  exercise({
    id: 'abort-on-harm',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'End a harmful experiment',
    task: '`monitor` lets every experiment run to its end, even while customers receive errors. Add the abort condition.',
    checklist: [
      { text: 'The harmful experiment is aborted within 400 ms.' },
      {
        text: 'The harmless experiment runs for its full duration.',
        checks: ['no-needless-abort'],
      },
    ],
    hint: 'Check the success rate after each wait, and remember that `isHealthy` returns a promise.',
    success:
      'The experiment still reveals the weakness, but it fails about a third as many requests.',
    question: 'Why do some requests still fail?',
    answer:
      'The success rate falls only after requests have failed. An abort condition shortens the harm, and a small blast radius limits how many users it reaches.',
    variant: 'naive',
    scenario: 'guarded',
    editable: ['lib/guardrails.ts'],
    suspends: ['steady-state', 'every-server-tried'],
    check: always(
      'A harmful experiment ends early and is reported as aborted',
      (run) => findLateAbort(run) ?? findWrongResult(run),
      { id: 'harm-ends-the-experiment', role: 'performance' },
    ),
  }),

  exercise({
    id: 'try-every-server',
    level: 'rebuild',
    section: 'what-a-passed-experiment-misses',
    title: 'Fix the weakness that the experiment found',
    task: 'The balancer retries a request once, so two faulty servers can fail it. Change the routing so that one working server is enough.',
    checklist: [servedInTime, everyServerOnce],
    constraints: [evenLoad, ...routingConstraints],
    success: 'The steady state now holds with up to three servers down.',
    question: 'Why would a fifth server not have fixed the original code?',
    hint:
      '`send` accepts any index. Decide how many different servers a request can try, and ' +
      'how long each attempt can take within 1 s.',
    answer:
      'The failure came from the routing and not from a lack of capacity, because two ' +
      'servers can handle this load. With five servers, a request would still fail if its ' +
      'first server and the next one in the list were both down. The share of failed ' +
      'requests would only fall from a quarter to a fifth.',
    variant: 'naive',
    scenario: 'programme',
    editable: ['lib/routing.ts'],
    suspends: routingSuspends,
    trials: routingTrials,
    check: always('Requests succeed while any server is available', findRoutingError, {
      role: 'performance',
    }),
  }),

  exercise({
    id: 'add-abort-condition',
    level: 'rebuild',
    section: 'limit-the-blast-radius',
    title: 'Add an abort condition',
    task: 'The controller runs every experiment for its full duration, even if customers receive errors. Implement `canStart` and `monitor`. The method `health` of `balancer` returns `{ successRate }`, the percentage of good responses in the last second.',
    checklist: [
      {
        id: 'guard-respected',
        text: "No experiment starts while the success rate is below `knob('guard')` or cannot be read.",
      },
      {
        text: 'A running experiment is aborted within 400 ms if the success rate stays below that threshold or stays unreadable.',
      },
      {
        id: 'experiment-duration',
        text: 'Otherwise, each experiment runs for its `durationMs`, and for at most 400 ms longer.',
      },
      {
        id: 'reports-outcome',
        text: "`monitor` returns `'aborted'` if it ends an experiment early, and `'completed'` otherwise.",
      },
    ],
    constraints: [
      {
        text: 'An experiment is skipped or aborted only after a `health` call has been refused, has lost its connection, has waited for at least 50 ms, or has reported a rate below the threshold.',
        checks: ['no-needless-abort'],
      },
      {
        id: 'health-call-rate',
        text: 'The controller calls `health` at most 50 times in any second.',
      },
      'Grading uses several thresholds and durations.',
    ],
    success:
      'An experiment now runs only while the controller can see that customers are being served.',
    question:
      'Why does the abort condition use the success rate and not the number of running servers?',
    hint:
      'The controller restores the servers as soon as `monitor` resolves. Poll the ' +
      'balancer, and consider what a call does during a network partition.',
    answer:
      'The experiment stops servers on purpose, so their number says nothing about harm. A ' +
      'resilient system serves every request with two servers down, and a faulty one can ' +
      'fail requests while all servers run. The success rate measures what customers ' +
      'experience, including errors and slow responses.',
    variant: 'naive',
    scenario: 'guarded',
    editable: ['lib/guardrails.ts'],
    suspends: ['steady-state', 'every-server-tried'],
    skip: {
      failedRequests: 'The task limits the time until an abort instead of the number of failures.',
      scenarios: {
        programme: 'The controller runs no experiment.',
        monkey: 'The controller runs no experiment.',
        unresponsive: 'The controller runs no experiment.',
      },
    },
    trials: [
      // A quarter of the requests fail, which this threshold permits.
      { knobs: { guard: 60, lastMs: 2_000 }, seeds: 2 },
      { knobs: { guard: 95, rate: 70 }, seeds: 2 },
      { knobs: { partner: 'server#4', lastMs: 900 }, seeds: 2 },
      // Customers already receive errors when the first or the second experiment is requested.
      ...[1_050, 2_050].map((atMs) => ({
        faults: [crash('server').at(atMs, { restartAfterMs: 200 })],
        seeds: 2,
      })),
      // The second experiment is requested at a success rate of about 80% or about 93%.
      {
        knobs: { guard: 60, partner: 'server#4' },
        faults: [crash('server').at(2_050, { restartAfterMs: 200 })],
        seeds: 1,
      },
      {
        knobs: { guard: 95, rate: 70, partner: 'server#4' },
        faults: [crash('server').at(2_050, { restartAfterMs: 75 })],
        seeds: 1,
      },
      // Every request fails, so the success rate equals the threshold but is not below it.
      {
        knobs: { guard: 0, lastMs: 2_000 },
        faults: ['server#1', 'server#4'].map((server) =>
          crash(server).at(2_450, { restartAfterMs: 1_600 }),
        ),
        seeds: 1,
      },
      // The first experiment loses its metric, and the second one harms customers.
      { faults: [partition('controller', 'balancer').from(1_420).until(2_000)], seeds: 2 },
      // The metric becomes unreadable before or during a harmless experiment.
      ...[1_100, 2_250, 2_700].map((fromMs) => ({
        knobs: { partner: 'server#4', lastMs: 2_000 },
        faults: [partition('controller', 'balancer').from(fromMs).until(4_000)],
        seeds: 2,
      })),
      // The metric becomes unreadable late in an experiment, at different points between two polls.
      ...[3_500, 3_550, 3_600, 3_650, 3_700].map((fromMs) => ({
        knobs: { partner: 'server#4', lastMs: 2_000 },
        faults: [partition('controller', 'balancer').from(fromMs).until(5_000)],
        seeds: 1,
      })),
      // An unrelated crash makes a harmless experiment harmful after more than 1 s.
      {
        knobs: { partner: 'server#4', lastMs: 2_000 },
        faults: [crash('server#3').at(3_450, { restartAfterMs: 1_200 })],
        seeds: 1,
      },
      // Calls to the balancer are refused instead of timing out.
      {
        knobs: { partner: 'server#4', lastMs: 2_000 },
        faults: [crash('balancer').at(2_700, { restartAfterMs: 1_000 })],
        seeds: 1,
      },
    ],
    check: always('Experiments run only while customers are safe', findGuardrailError, {
      scenarios: ['guarded'],
      role: 'performance',
    }),
  }),

  exercise({
    id: 'avoid-unresponsive-servers',
    level: 'extension',
    section: 'trade-offs',
    title: 'Avoid an unresponsive server',
    task: 'A paused server keeps receiving a quarter of the requests, and each of them waits for a timeout. Change the routing so that it avoids such a server and uses it again afterward.',
    checklist: [
      {
        id: 'avoids-paused-server',
        text: `In the scenario *Unresponsive servers*, a server receives at most ${maxCallsPerPause} calls during each of its 1.5 s pauses.`,
      },
      evenLoad,
      servedInTime,
    ],
    constraints: [everyServerOnce, ...routingConstraints],
    success:
      'This is outlier detection. An experiment with a pause revealed a cost that crashes had hidden.',
    question: 'Why did the experiments with crashes not reveal this cost?',
    hint:
      '`listCandidates` decides the order of the attempts. The balancer can remember which ' +
      'servers failed recently or which have calls in flight.',
    answer:
      'Connections to a crashed process are refused immediately, so a retry adds only ' +
      'about 2 ms. A paused process does not respond, so each attempt costs a whole ' +
      'timeout. Experiments must therefore include hangs and added latency as well as ' +
      'crashes. Temporarily avoiding a failing server is called outlier detection or ' +
      'passive health checking.',
    scenario: 'unresponsive',
    editable: ['lib/routing.ts'],
    suspends: routingSuspends,
    trials: routingTrials,
    targets: [
      {
        title: 'Most calls to a server during one pause',
        unit: 'calls',
        atMost: maxCallsPerPause,
        measure: (run) => Math.max(0, ...listCallsDuringPauses(run).map(({ length }) => length)),
      },
    ],
    check: always(
      'The balancer avoids a paused server and uses it again afterward',
      (run) => findRoutingError(run) ?? findWastedCalls(run),
      { role: 'performance' },
    ),
  }),
]
