import {
  always,
  crash,
  drop,
  exercise,
  partition,
  pause,
  type Run,
  type Trial,
  type Witness,
} from 'orrery'
import {
  capitalize,
  cities,
  findDetour,
  formatSeconds,
  getFailoverMs,
  getRegion,
  listForwardedCalls,
  listOutages,
  listServerOutages,
  listServers,
  listSettledRequests,
  measureLatencyMs,
  readmissionMs,
  regions,
  regionsByDistance,
} from './checks.ts'

const maxP95Ms = 600
const startupMs = 500

/** Runs the given faults in the scenario that injects no others. */
const withFaults = (
  durationMs: number,
  faults: NonNullable<Trial['faults']>,
  seeds = 1,
): Trial => ({
  scenario: 'one-region',
  knobs: { durationMs },
  faults,
  seeds,
})

const listDnsRestarts = (run: Run) =>
  listOutages(run).filter(({ ends }) => ends[0]!.startsWith('names') && ends[1] === '*')

/** Finds a lookup in which a restarted DNS server returns a region that failed long before. */
function findForgottenOutage(run: Run): Witness | undefined {
  const outages = listOutages(run)
  for (const restart of listDnsRestarts(run)) {
    for (const { event, result, outcome, endMs = run.endMs } of run.calls('names', 'lookup')) {
      if (outcome !== 'ok' || endMs < restart.untilMs) continue
      const region = getRegion(String(result?.address))
      const isDown = outages.some(
        ({ ends: [target, peer], fromMs, untilMs }) =>
          peer === '*' &&
          (target === result?.address || target === `place:${region}`) &&
          fromMs + getFailoverMs(run) < restart.fromMs &&
          endMs < untilMs,
      )
      if (!isDown) continue
      return {
        event,
        because: `After its restart at ${formatSeconds(restart.untilMs)}, the DNS server returned ${capitalize(region!)}, which was still down. Expected a healthy region.`,
        requirement: 'safe-restart',
      }
    }
  }
  return undefined
}

/** Grades the rules that apply to every version of the DNS server. */
function findDnsViolation(run: Run): Witness | undefined {
  const { ttlMs, checkMs } = run.knobs
  const outages = listOutages(run)
  const restarts = listDnsRestarts(run)
  const blackout = outages.find(({ ends }) => ends.join() === 'names,gate')
  for (const { event, payload, result, outcome, sentMs, latencyMs } of run.calls(
    'names',
    'lookup',
  )) {
    const report = (because: string, requirement?: string) => ({ event, because, requirement })
    const isStarting =
      sentMs <= startupMs ||
      restarts.some(({ fromMs, untilMs }) => fromMs - 50 <= sentMs && sentMs <= untilMs + startupMs)
    if (!isStarting && (outcome !== 'ok' || latencyMs! > 50)) {
      return report(
        `A lookup ended with the outcome \`${outcome}\` after ${Math.round(latencyMs ?? 0)} ms. Expected an immediate response with an address.`,
        'immediate-answer',
      )
    }
    if (outcome !== 'ok') continue
    if (result?.ttlMs !== ttlMs) {
      return report(
        `A lookup returned a TTL of ${result?.ttlMs} ms. Expected ${ttlMs} ms.`,
        'immediate-answer',
      )
    }
    const nearest = `gate#${regions.indexOf(regionsByDistance[payload.city]![0]!) + 1}`
    const isBlind =
      blackout && sentMs > blackout.fromMs + getFailoverMs(run) && sentMs < blackout.untilMs
    if (isBlind && result.address !== nearest) {
      return report(
        `All health checks were failing, and a lookup from ${capitalize(payload.city)} returned \`${result.address}\`. Expected \`${nearest}\`.`,
        'nearest-if-all-fail',
      )
    }
  }
  const limit = Math.floor((2 * run.endMs) / checkMs) + 2 * (1 + restarts.length)
  for (const region of regions) {
    const checks = [...run.calls('gate'), ...run.calls('server')].filter(
      ({ from, to }) => from === 'names' && getRegion(to) === region,
    )
    if (checks.length <= limit) continue
    return {
      event: checks[limit]!.event,
      because: `${capitalize(region)} received ${checks.length} health checks. Expected at most ${limit}.`,
      requirement: 'few-health-checks',
    }
  }
  return undefined
}

const dnsRules = [
  {
    id: 'immediate-answer',
    text: 'Each lookup gets an immediate response with `{ address, ttlMs }`, where `ttlMs` is the parameter of that name.',
  },
  {
    id: 'few-health-checks',
    text: 'On average, a region receives at most two health checks per `checkMs`.',
  },
  'Cities whose nearest region is healthy see no errors.',
]

const failOpenRule = {
  id: 'nearest-if-all-fail',
  text: 'If all regions fail their checks, a lookup returns the nearest one.',
}

const restartRule = {
  id: 'safe-restart',
  text: `After a restart, the DNS server may take ${startupMs} ms to start, and it must not return a region that is still down.`,
}

// Two regions fail and recover at different offsets from a long check interval. An answer that
// waits for one check too many, in either direction, misses the deadline by more than a second.
const outagesAtLongInterval: Trial = {
  ...withFaults(12_000, [
    partition('place:europe', '*').from(400).until(6_400),
    crash('gate#3').at(1_300, { restartAfterMs: 5_000 }),
  ]),
  knobs: { durationMs: 12_000, visitors: 12, pageMs: 15, ttlMs: 250, checkMs: 2_000 },
}

// Boston has already left its nearest region when the checks of all regions begin to fail.
// After the checks work again, Asia has a real outage.
const allChecksFail: Trial = {
  ...withFaults(8_500, [
    partition('names', 'gate#2').from(600).until(5_500),
    partition('names', 'gate').from(2_600).until(5_500),
    crash('gate#3').at(5_900),
  ]),
  knobs: { durationMs: 8_500, visitors: 8, pageMs: 15, ttlMs: 250 },
}

// The DNS server restarts while one region refuses connections and another does not respond.
const restartDuringOutage: Trial = {
  ...withFaults(4_000, [
    partition('place:europe', '*').from(500).until(6_000),
    crash('gate#3').at(500),
    crash('names').at(2_600, { restartAfterMs: 200 }),
  ]),
  knobs: { durationMs: 4_000, visitors: 24, pageMs: 15, ttlMs: 250 },
}

// The interruptions start at different offsets from the check interval.
const briefInterruptions: Trial = {
  ...withFaults(
    8_000,
    [950, 2_550, 4_150, 5_750, 7_350].flatMap((atMs) =>
      ['gate#1', 'gate#2'].map((gate, index) =>
        partition('names', gate)
          .from(atMs + 40 * index)
          .until(atMs + 40 * index + 300),
      ),
    ),
  ),
  knobs: { durationMs: 8_000, visitors: 16, pageMs: 15, ttlMs: 250 },
}

const outageTrials: Trial[] = [
  // America fails and recovers, and then it fails again together with Asia.
  withFaults(12_000, [
    crash('gate#2').at(700, { restartAfterMs: 3_300 }),
    partition('place:america', '*').from(8_000).until(14_000),
    pause('gate#3').from(8_000).until(14_000),
  ]),
  // America has two short outages, and Asia has a long one. A short TTL exposes a late failback.
  {
    ...withFaults(9_000, [
      crash('gate#2').at(450, { restartAfterMs: 750 }),
      pause('gate#2').from(4_500).until(6_300),
      crash('gate#3').at(450, { restartAfterMs: 3_950 }),
    ]),
    knobs: { durationMs: 9_000, visitors: 12, ttlMs: 250 },
  },
  { scenario: 'region-burns', faults: [crash('place:america').at(1_400)], seeds: 1 },
  { scenario: 'region-burns', knobs: { outage: 'all-servers', ttlMs: 250 }, seeds: 2 },
  outagesAtLongInterval,
  allChecksFail,
]

const lostCheckAtLongInterval: Trial = {
  ...withFaults(6_000, [drop('names', 'gate#2', 3), drop('names', 'gate#3', 2)]),
  knobs: { durationMs: 6_000, visitors: 5, ttlMs: 250, checkMs: 2_000 },
}

const skipFailedRequests =
  'The task limits the time in which requests may fail, and a lab check enforces that limit.'

const measureP95Ms = (run: Run, city: string) =>
  measureLatencyMs(run, listSettledRequests(run), city, 0.95)

function findHighP95(run: Run): Witness | undefined {
  const city = cities.find((candidate) => measureP95Ms(run, candidate) > maxP95Ms)
  if (city === undefined) return undefined
  const slow = listSettledRequests(run).findLast(
    ({ from, latencyMs = 0 }) => from === city && latencyMs > maxP95Ms,
  )
  return {
    ...(slow && { event: slow.endEvent }),
    because: `Outside the failover time, P95 latency in ${capitalize(city)} is ${Math.round(measureP95Ms(run, city))} ms, counting a failure as at least 1,000 ms. Expected at most ${maxP95Ms} ms.`,
    requirement: 'p95-latency',
  }
}

function findBalancerViolation(run: Run): Witness | undefined {
  const outages = listOutages(run)
  const calls = listForwardedCalls(run)
  const remote = calls.find(({ from, to }) => getRegion(from) !== getRegion(to))
  if (remote) {
    const because = `\`${remote.from}\` called \`${remote.to}\`. Expected a server in its own region.`
    return { event: remote.event, because, requirement: 'local-servers' }
  }
  const pages = new Set<string>()
  for (const { event, from, payload, sentMs } of calls) {
    // A call that was in flight during an outage can be retried until the client's timeout.
    const mayRetry = listServers(getRegion(from)!)
      .flatMap((server) => listServerOutages(outages, server))
      .some(({ fromMs, untilMs }) => fromMs <= sentMs && sentMs <= untilMs + 1_000)
    if (pages.has(payload.page) && !mayRetry) {
      const because = `\`${from}\` sent the request for \`${payload.page}\` twice while both of its servers were working. Expected one call per request.`
      return { event, because, requirement: 'one-call-per-request', subject: [payload.page, from] }
    }
    pages.add(payload.page)
  }
  for (const server of ['server#1', 'server#4', 'server#2', 'server#5', 'server#3', 'server#6']) {
    const index = Number(server.split('#')[1])
    const otherOutages = listServerOutages(outages, `server#${((index + 2) % 6) + 1}`)
    for (const { fromMs, untilMs } of listServerOutages(outages, server)) {
      const measure = (startMs: number, endMs: number) => {
        const isInside = ({ sentMs }: { sentMs: number }) => startMs <= sentMs && sentMs < endMs
        const total = run
          .calls('gate', 'get')
          .filter((call) => isInside(call) && getRegion(call.to) === getRegion(server)).length
        const count = calls.filter((call) => isInside(call) && call.to === server).length
        const isShared = otherOutages.some(
          (other) => other.fromMs < endMs && startMs < other.untilMs,
        )
        return { total, count, isConclusive: total >= 20 && !isShared }
      }
      const down = measure(fromMs, untilMs)
      if (down.isConclusive && down.count > down.total / 3) {
        return {
          because: `While \`${server}\` was down, it was sent ${down.count} of ${down.total} requests. Expected at most a third.`,
          requirement: 'avoids-failed-server',
          subject: server,
        }
      }
      const recovered = measure(untilMs, untilMs + readmissionMs)
      if (recovered.isConclusive && recovered.count === 0) {
        return {
          because: `\`${server}\` recovered at ${formatSeconds(untilMs)} and received none of the next ${recovered.total} requests. Expected it to be used again within 3 s.`,
          requirement: 'avoids-failed-server',
          subject: server,
        }
      }
    }
  }
  return undefined
}

/** Finds a lookup that returns a region although its two latest health checks failed. */
function findIgnoredChecks(run: Run): Witness | undefined {
  const checks = run.calls('gate', 'health')
  for (const { event, endEvent, payload, result } of run.calls('names', 'lookup')) {
    const latest = checks
      .filter((check) => check.to === result?.address && check.lastEvent < event)
      .slice(-2)
    if (latest.length < 2 || !latest.every(({ failed }) => failed)) continue
    return {
      event: endEvent,
      because: `A lookup from ${capitalize(payload.city)} returned ${capitalize(getRegion(result.address)!)}, whose two latest health checks had failed. Expected a healthy region.`,
    }
  }
  return undefined
}

export default [
  exercise({
    id: 'skip-unhealthy-regions',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Stop returning a failed region',
    task: 'The DNS server checks every region but ignores the results, so Berlin stays on Europe during its outage. Fix the `lookup` handler.',
    checklist: [
      {
        text: 'Lookups stop returning an unhealthy region.',
        checks: ['failed-region-is-skipped', 'failed-requests'],
      },
      {
        text: 'Each city gets its nearest healthy region.',
        checks: ['everybody-served-nearest-region'],
      },
    ],
    hint: '`candidates.find` returns the first region that meets a condition.',
    success: 'This is DNS failover. Berlin moves to America as its cached addresses expire.',
    question: 'What should a lookup return if every region fails its health checks?',
    answer:
      'It should return the nearest region anyway. The checks themselves may be broken, for example by a fault in the network of the DNS server, and an answer without an address would guarantee an outage.',
    scenario: 'region-burns',
    variant: 'pattern',
    editable: ['names.ts'],
    // The other checks name the cause of a failed request, whereas this one names only the symptom.
    suspends: ['once-region-gone-visitors'],
    check: always('lookups omit a region that has failed its health checks', findIgnoredChecks, {
      id: 'failed-region-is-skipped',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'lead-away',
    alias: 'regional-failover',
    level: 'rebuild',
    section: 'how-it-works',
    title: 'Fail over to a healthy region',
    task: 'The DNS server returns the nearest region even if that region is down. Make `names.ts` return the nearest healthy one. The `health` method of a region’s `gate` succeeds if the region is healthy, and otherwise it fails or does not respond.',
    checklist: [
      {
        text: 'Clients leave a failed region within 2 × `checkMs` + `ttlMs` + 500 ms. Any region can fail, and so can two at the same time.',
        checks: ['once-region-gone-visitors'],
      },
      {
        text: 'They use the nearest healthy region, and they return to a recovered one within the same time.',
        checks: ['everybody-served-nearest-region'],
      },
      failOpenRule,
    ],
    constraints: dnsRules,
    success: 'The DNS server is now a global load balancer.',
    question: 'Why do some requests still fail after the DNS server has detected the outage?',
    hint: 'Use `every` to call `health` on `getAddress(region)` in the background, and remember the results. A call to an unreachable region needs a `timeoutMs`.',
    answer:
      'Resolvers keep using the old record until its TTL expires, and the DNS server cannot recall it. The worst-case failover time is therefore the detection time plus the TTL.',
    scenario: 'region-burns',
    variant: 'naive',
    editable: ['names.ts'],
    check: always('the DNS server follows the rules for lookups and checks', findDnsViolation, {
      role: 'performance',
    }),
    trials: outageTrials,
    skip: {
      scenarios: { 'check-is-lost': 'The next exercise handles a lost health check.' },
      failedRequests: skipFailedRequests,
    },
  }),

  exercise({
    id: 'false-alarm',
    level: 'rebuild',
    section: 'avoid-false-alarms',
    title: 'Tolerate a lost health check',
    task: 'The DNS server moves clients to another continent after one failed health check. Change `names.ts` so that only a real outage moves them.',
    checklist: [
      {
        id: 'nearest-healthy-region',
        text: 'Clients stay in their region if one check is lost, or if checks cannot get through for up to 300 ms, even if that happens again later.',
      },
      {
        text: 'In a real outage, clients still move to the nearest healthy region, and return after it, within 2 × `checkMs` + `ttlMs` + 500 ms.',
        checks: ['once-region-gone-visitors', 'everybody-served-nearest-region'],
      },
      restartRule,
    ],
    constraints: [failOpenRule, ...dnsRules],
    success: 'The DNS server now distinguishes a lost check from an outage.',
    question: 'What does this tolerance cost?',
    hint: '`passed` holds only the latest result. What would the DNS server need to remember to distinguish a brief interruption from an outage?',
    answer:
      'It delays the detection of a real outage. Each additional failure that the DNS server requires adds one check interval, during which it keeps sending clients to the failed region.',
    scenario: 'check-is-lost',
    variant: 'hasty',
    editable: ['names.ts'],
    check: always(
      'clients stay in a healthy region, and the DNS server follows the rules',
      (run) => findDetour(run) ?? findDnsViolation(run) ?? findForgottenOutage(run),
      { role: 'performance' },
    ),
    trials: [
      {
        ...withFaults(5_500, [drop('names', 'gate#3', 3), drop('names', 'gate#3', 8)], 2),
        knobs: { durationMs: 5_500, visitors: 16, ttlMs: 250 },
      },
      lostCheckAtLongInterval,
      briefInterruptions,
      ...outageTrials,
      restartDuringOutage,
    ],
    skip: { failedRequests: skipFailedRequests },
  }),

  exercise({
    id: 'server-failures',
    level: 'rebuild',
    section: 'failures-within-a-region',
    title: 'Handle server failures within a region',
    task: 'The regional load balancer in `gate.ts` keeps sending requests to a crashed server, and it always reports the region as healthy. Fix both problems.',
    checklist: [
      {
        text: 'If one server crashes or stops responding, no request fails or moves to another region. Clients wait for 1 s.',
        checks: ['once-region-gone-visitors', 'everybody-served-nearest-region'],
      },
      {
        id: 'avoids-failed-server',
        text: 'That server receives at most a third of the region’s requests, and it is used again within 3 s after it recovers.',
      },
      {
        id: 'region-fails-over',
        text: 'If both servers are down, `health` fails or times out, so that clients move within 2.5 s. They return within 2.5 s after a server recovers.',
        checks: ['once-region-gone-visitors'],
      },
    ],
    constraints: [
      {
        id: 'local-servers',
        text: 'The load balancer uses only the servers of the same region.',
      },
      { text: 'It returns their responses unchanged.', checks: ['correct-page'] },
      {
        text: 'While both servers respond successfully, each receives at least 15% of the requests.',
        checks: ['regional-balancing'],
      },
      {
        id: 'one-call-per-request',
        text: 'While both respond successfully, each request goes to only one.',
      },
      'Servers have the methods `get`, which takes up to 100 ms plus any time in the server’s queue, and `ping`. One server can carry the load of its region.',
      'The DNS server waits 200 ms for `health`, of which the network takes 60 ms.',
    ],
    success: 'The region now hides the failure of one server and reports the failure of both.',
    question: 'Why should `health` succeed while one server is down?',
    hint: 'A server can fail between two health checks, so `get` needs a timeout and a retry. Remember which server failed, but not forever.',
    answer:
      'The remaining server can still serve the region, and the regional load balancer can switch to it for each request. Failing the whole region would discard working capacity, add latency for its clients, and increase the load on another region. If the remaining servers cannot carry the load, the check should require a minimum number of them.',
    scenario: 'region-burns',
    editable: ['gate.ts'],
    knobs: { outage: 'one-server' },
    check: always(
      'the load balancer uses the working servers of its region',
      findBalancerViolation,
      {
        role: 'performance',
      },
    ),
    trials: [
      { knobs: { outage: 'all-servers' }, seeds: 2 },
      { ...withFaults(5_000, []), knobs: { durationMs: 5_000, pageMs: 100 } },
      // The servers of one region fail one after the other, while another region loses both.
      withFaults(11_000, [
        pause('server#2').from(700).until(3_700),
        crash('server#5').at(7_000),
        pause('server#3').from(900).until(4_900),
        pause('server#6').from(900).until(13_000),
        crash('server#1').at(800, { restartAfterMs: 1_000 }),
        partition('server#4', '*').from(6_000).until(13_000),
      ]),
      // Both servers fail just after common ping times, when a cached result stays wrong longest.
      {
        ...withFaults(11_000, [
          ...['server#1', 'server#4'].map((name) =>
            crash(name).at(2_010, { restartAfterMs: 4_000 }),
          ),
          ...['server#3', 'server#6'].map((name) => pause(name).from(7_510).until(13_000)),
        ]),
        knobs: { durationMs: 11_000, visitors: 24 },
      },
      // Pages are slow. One server recovers early, one fails twice, and one has a long outage.
      {
        ...withFaults(12_000, [
          pause('server#1').from(700).until(2_200),
          crash('server#5').at(600, { restartAfterMs: 1_000 }),
          pause('server#5').from(5_000).until(8_500),
          crash('server#3').at(500, { restartAfterMs: 8_200 }),
        ]),
        knobs: { durationMs: 12_000, pageMs: 100 },
      },
      // A retry waits in the queue of the remaining server, so a timeout must leave time for that.
      {
        ...withFaults(
          4_000,
          [1, 2, 3].map((index) =>
            pause(`server#${index}`)
              .from(600 + 170 * index)
              .until(6_000),
          ),
          2,
        ),
        knobs: { durationMs: 4_000, visitors: 6, pageMs: 100 },
      },
    ],
    skip: { failedRequests: skipFailedRequests },
  }),

  exercise({
    id: 'the-second-disaster',
    alias: 'avoid-overload',
    level: 'extension',
    section: 'reserve-capacity-for-failover',
    title: 'Fail over without overloading a region',
    task: 'Each city now uses 55% of its region’s capacity, so when Europe fails, the traffic from Berlin overloads America. Change `names.ts` so that a failover overloads no region.',
    checklist: [
      {
        text: 'Whichever region fails, no request fails once the failover time (2 × `checkMs` + `ttlMs` + 500 ms) has passed. At a lower load, this also holds if any two regions fail.',
        checks: ['once-region-gone-visitors'],
      },
      {
        id: 'p95-latency',
        text: `After the failover time, P95 latency is at most ${maxP95Ms} ms in each city.`,
      },
      {
        id: 'nearest-healthy-region',
        text: 'A city uses its nearest region while that region is healthy, and it returns there within the failover time.',
      },
    ],
    constraints: [
      'A city stays in its region if one check is lost or checks cannot get through for up to 300 ms.',
      failOpenRule,
      restartRule,
      ...dnsRules,
    ],
    success: 'The remaining regions now share the traffic of a failed one.',
    question: 'How high can utilization be before an outage with your design?',
    hint: 'Each region can serve 20 requests per second, and each city sends 11. The two remaining regions have enough capacity together. A lookup contains the `city` and a `network` number from 1 to 8.',
    answer:
      'If two regions share the traffic of the failed one equally, each receives 1.5 times its usual load, so utilization must stay below two thirds. If one region takes all of it, the limit is one half. Both limits need a margin, because queues grow near full utilization and DNS divides traffic only approximately.',
    scenario: 'region-burns',
    editable: ['names.ts'],
    knobs: { visitors: 11, pageMs: 100, durationMs: 10_000 },
    suspends: ['everybody-served-nearest-region'],
    check: always(
      'latency stays low, and only the city of a failed region moves',
      (run) =>
        findDetour(run, 1) ?? findHighP95(run) ?? findDnsViolation(run) ?? findForgottenOutage(run),
      { role: 'performance' },
    ),
    targets: cities.map((city) => ({
      title: `P95 latency in ${capitalize(city)}`,
      unit: 'ms',
      atMost: maxP95Ms,
      measure: (run: Run) => measureP95Ms(run, city),
    })),
    trials: [
      withFaults(10_000, [crash('place:america').at(900)]),
      withFaults(12_000, [partition('place:asia', '*').from(700).until(8_500)]),
      // Each pair of regions fails at a load that the third region can serve.
      outagesAtLongInterval,
      ...[
        ['europe', 'america'],
        ['america', 'asia'],
      ].map(([first, second]) => ({
        ...withFaults(6_000, [
          partition(`place:${first}`, '*').from(900).until(8_000),
          crash(`place:${second}`).at(1_400),
        ]),
        knobs: { visitors: 5, pageMs: 50, ttlMs: 500, durationMs: 6_000 },
      })),
      lostCheckAtLongInterval,
      briefInterruptions,
      allChecksFail,
      restartDuringOutage,
    ],
    skip: {
      failedRequests: skipFailedRequests,
      duplicate: 'A duplicated lookup or health check does not affect capacity.',
    },
  }),
]
