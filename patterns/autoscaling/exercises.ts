import {
  always,
  crash,
  type EventView,
  exercise,
  partition,
  pause,
  type Run,
  type Witness,
} from 'orrery'
import {
  findFlapping,
  findHighLatency,
  formatMs,
  listScalingActions,
  measureAverageServers,
  measureP95Ms,
} from './checks.ts'

const cooldownMs = 2_000
const maxScaleInGapMs = 2_500
const toleranceMs = 50
const maxDetectionMs = 2_000
const maxPauseMs = 400
/** The autoscaler has seen a failed probe by this time after a fault. */
const probeRoundMs = 300
/** Traffic is back at its nightly rate by this time, whatever the seed. */
const nightMs = 15_000

function findHighCost(run: Run, limit: number): Witness | undefined {
  const average = measureAverageServers(run)
  if (average <= limit) return undefined
  const sizes = [run.knobs.minServers, ...listScalingActions(run).map(({ size }) => size)]
  return {
    because: `The average fleet size was ${average} servers. Expected at most ${limit}. The fleet grew to ${Math.max(...sizes)} servers and still had ${sizes.at(-1)} at the end of the night.`,
    requirement: 'small-stable-fleet',
  }
}

/** Omits the evaluations in which the autoscaler replaced a crashed or hung server. */
function listPolicyActions(run: Run) {
  const actions = listScalingActions(run)
  const faults = [...run.events('crash'), ...run.events('pause')]
  const replacements = actions.filter(
    ({ server, atMs, isStart }) =>
      !isStart &&
      faults.some(
        (fault) =>
          fault.instance === server && fault.atMs <= atMs && atMs <= fault.atMs + maxDetectionMs,
      ),
  )
  return actions.filter(({ atMs }) => replacements.every((stop) => stop.atMs !== atMs))
}

function findEarlyStop(run: Run): Witness | undefined {
  let lastStartMs = Number.NEGATIVE_INFINITY
  for (const { event, atMs, server, isStart, size } of listPolicyActions(run)) {
    // Another check reports a fleet that has exceeded its maximum size.
    if (!isStart && size >= run.knobs.maxServers) continue
    if (isStart) lastStartMs = atMs
    else if (atMs - lastStartMs < cooldownMs - toleranceMs) {
      const hasRestarted = run
        .events('restart')
        .some((it) => it.instance === 'scaler' && it.atMs > lastStartMs && it.atMs < atMs)
      const cause = hasRestarted
        ? ' The autoscaler restarted in between and lost its variables.'
        : ''
      const because = `The autoscaler stopped ${server} ${formatMs(atMs - lastStartMs)} after it started a server. Expected a cooldown of at least ${formatMs(cooldownMs)}.${cause}`
      return { event, because, requirement: 'cooldown', subject: server }
    }
  }
  return undefined
}

function findIdleFleet(run: Run): Witness | undefined {
  const actions = listScalingActions(run)
  for (const [index, { atMs, size }] of actions.entries()) {
    const next = actions[index + 1]
    const gapMs = (next?.atMs ?? run.endMs) - Math.max(atMs, nightMs)
    if (size <= run.knobs.minServers || gapMs <= maxScaleInGapMs) continue
    const because = `At night, the fleet stayed at ${size} servers for ${formatMs(gapMs)}. Expected it to shrink within ${formatMs(maxScaleInGapMs)}.`
    return { event: next?.event, because, requirement: 'shrinks-at-night' }
  }
  return undefined
}

const slowStartP95Ms = 200
const slowStartServers = 6.5
const quietDayServers = 4.5

/** Omits the pauses of crashed, stopped, and starting servers, which have no effect. */
function listEffectivePauses(run: Run) {
  const outages = [...run.events('crash'), ...run.events('stop')]
  const starts = run.events('ready')
  return run.events('pause').filter(({ instance, event }) => {
    const findLatest = (events: readonly EventView[]) =>
      Math.max(
        -1,
        ...events.filter((e) => e.instance === instance && e.event < event).map((e) => e.event),
      )
    return findLatest(starts) >= findLatest(outages)
  })
}

/** Lists the crashes and hangs of servers, each with the action that stopped the server. */
function listFailures(run: Run) {
  // A pause becomes a hang if the server neither resumes nor is stopped within `maxPauseMs`.
  const ends = [...run.events('unpause'), ...run.events('drain')]
  const hangs = listEffectivePauses(run).filter(({ instance, atMs }) =>
    ends.every((end) => {
      const server = end.kind === 'drain' ? end.peer : end.instance
      return server !== instance || end.atMs < atMs || end.atMs > atMs + maxPauseMs
    }),
  )
  const stops = listScalingActions(run).filter(({ isStart }) => !isStart)
  return [...run.events('crash'), ...hangs]
    .filter(({ instance }) => instance !== 'scaler')
    .map(({ event, atMs, instance }) => {
      const stop = stops.find((one) => one.server === instance && one.atMs >= atMs)
      return { event, atMs, instance, stop }
    })
}

function findLateReplacement(run: Run): Witness | undefined {
  for (const { event, atMs, instance, stop } of listFailures(run)) {
    if (stop !== undefined && stop.atMs - atMs <= maxDetectionMs) continue
    const observed = stop ? `stopped it after ${formatMs(stop.atMs - atMs)}` : 'never stopped it'
    const because = `${instance} failed, and the autoscaler ${observed}. Expected it to do so within ${formatMs(maxDetectionMs)}.`
    return { event, because, requirement: 'detects-failure' }
  }
  return undefined
}

function findNeedlessReplacement(run: Run): Witness | undefined {
  const neededStops = new Set(listFailures(run).map(({ stop }) => stop?.event))
  const stop = listScalingActions(run).find(
    ({ event, isStart }) => !isStart && !neededStops.has(event),
  )
  if (stop === undefined) return undefined
  const because = `The autoscaler stopped ${stop.server}, which had not crashed or paused for more than ${formatMs(maxPauseMs)}. Expected it to keep the server.`
  return { event: stop.event, because, subject: stop.server }
}

/** Finds an evaluation that shrank the fleet during a partition or a server failure. */
function findScaleInWithoutMetrics(run: Run): Witness | undefined {
  const outages = [
    ...listFailures(run).map(({ atMs, stop }) => ({ atMs, untilMs: stop?.atMs ?? run.endMs })),
    ...run.events('partition').map(({ atMs }) => {
      const heal = run.events('heal').find((end) => end.atMs >= atMs)
      return { atMs, untilMs: heal?.atMs ?? run.endMs }
    }),
  ]
  const actions = listScalingActions(run)
  const stop = actions.find(({ atMs, isStart }) => {
    const evaluation = actions.filter((action) => Math.abs(action.atMs - atMs) <= toleranceMs)
    const sizeChange = evaluation.reduce((sum, action) => sum + (action.isStart ? 1 : -1), 0)
    const isMissing = outages.some((one) => one.atMs + probeRoundMs < atMs && atMs <= one.untilMs)
    return !isStart && sizeChange < 0 && isMissing
  })
  if (stop === undefined) return undefined
  const because = `The autoscaler reduced the fleet to ${stop.size} servers while a probe was failing. Expected it to wait until all servers respond.`
  return { event: stop.event, because }
}

/** The latency, cost, and stability targets apply only to runs without faults. */
function findMissedTarget(run: Run): Witness | undefined {
  if (['crash', 'pause', 'partition'].some((kind) => run.events(kind).length > 0)) return undefined
  return (
    findHighLatency(run, 250) ?? findIdleFleet(run) ?? findHighCost(run, 7.5) ?? findFlapping(run)
  )
}

const pauseBriefly = (server: string, fromMs: number) =>
  pause(server)
    .from(fromMs)
    .until(fromMs + maxPauseMs)

/**
 * Pauses a replacement server during its first probe. The time of that probe depends on how soon
 * the answer detects the crash, so the five trials together cover ten consecutive probe rounds.
 */
const pausedReplacementTrials = [4_750, 4_950, 5_150, 5_350, 5_550].map((fromMs) => ({
  faults: [
    crash('server#2').at(4_150),
    pauseBriefly('server#2', fromMs),
    pauseBriefly('server#2', fromMs + 1_000),
  ],
  seeds: 1,
}))

export default [
  exercise({
    id: 'track-the-target',
    level: 'warm-up',
    section: 'how-it-works',
    title: 'Size the fleet for the target utilization',
    task: '`recommendServers` plans for 100% CPU utilization, so the fleet never grows. Make it return the number of servers that brings utilization to the target.',
    checklist: [
      { text: 'P95 latency is at most 250 ms.', checks: ['tracks-the-target', 'p95-latency'] },
      {
        text: 'The fleet costs at most 70% of eight fixed servers.',
        checks: ['cheaper-than-fixed-fleet'],
      },
    ],
    hint: 'If two cores are busy and each server should be half busy, you need four servers.',
    success: 'This is target tracking. The fleet now grows before its servers are fully busy.',
    question: 'Why can a target of 100% never make the fleet grow?',
    answer:
      'A server cannot report more than 100%, however many requests are waiting. The number of busy cores therefore never exceeds the number of servers, so the policy never asks for another one.',
    scenario: 'day',
    editable: ['lib/policy.ts'],
    check: always('The fleet keeps up with the noon peak', (run) => findHighLatency(run, 250), {
      id: 'tracks-the-target',
      role: 'performance',
    }),
  }),

  exercise({
    id: 'replace-failed-servers',
    level: 'rebuild',
    section: 'when-metrics-are-missing',
    title: 'Replace failed servers without causing an outage',
    task: 'The autoscaler replaces a server after one failed probe, so a network partition makes it stop the whole fleet. Change `findFailedServers` so that it returns only servers that have really failed.',
    checklist: [
      {
        text: 'It returns no healthy server during or after a partition between the autoscaler and all servers, however long that lasts.',
        trials: ['main', 'long-partition'],
      },
      {
        text: `It returns no server because of a pause of ${maxPauseMs} ms or less, even if pauses repeat.`,
      },
      {
        id: 'detects-failure',
        text: 'It returns a crashed or hung server within 2 s. Either one server hangs, or up to three of the four crash together.',
      },
    ],
    constraints: [
      { text: 'No request fails.', checks: ['no-failed-requests'] },
      'Any server can pause, but it runs for at least 500 ms between its pauses.',
      'Faults do not overlap, but one can begin as soon as the previous one ends. A crash or a hang lasts until the server is replaced.',
      'A replacement can have the same name as the server that it replaces.',
    ],
    success:
      'The autoscaler now replaces failed servers, and a monitoring failure no longer causes an outage.',
    question: 'Why is a higher number of failed probes not sufficient?',
    hint: 'Count consecutive failures for each server, and reset the counts when a round suggests a partition. Delete the count of a server that you return. A probe of a crashed server is `refused`, whereas a pause and a partition both cause a `timeout`.',
    answer:
      'A partition can outlast any number of probes, and one timeout does not show which side has failed. If all servers time out together, the likelier cause is the autoscaler or its network, so those rounds must not count against any server. A higher number also delays the replacement of servers that have really failed.',
    scenario: 'metrics-outage',
    variant: 'one-probe',
    editable: ['lib/health.ts'],
    trials: [
      { faults: [4_500, 5_500, 6_500, 7_500].map((atMs) => pauseBriefly('server#1', atMs)) },
      {
        // The servers pause in sequence, so one probe fails in each round for 3.2 s.
        faults: [1, 2, 3, 4, 1, 2, 3, 4].map((id, index) =>
          pauseBriefly(`server#${id}`, 4_550 + index * maxPauseMs),
        ),
      },
      { faults: [crash('server#2').at(4_200), crash('server#2').at(7_400)] },
      {
        faults: [
          partition('scaler', 'server').from(4_000).until(4_850),
          pause('server#3').from(4_850).until(9_900),
          pause('server#1').from(7_400).until(9_900),
        ],
      },
      { faults: ['server#1', 'server#2', 'server#4'].map((name) => crash(name).at(5_000)) },
      {
        // Pauses and partitions alternate, so one healthy server fails every probe for 5.4 s.
        faults: [
          ...[4_150, 5_150, 6_150, 7_150, 8_150].flatMap((fromMs) => [
            pauseBriefly('server#4', fromMs),
            partition('scaler', 'server')
              .from(fromMs + maxPauseMs)
              .until(fromMs + 1_000),
          ]),
          pauseBriefly('server#4', 9_150),
        ],
        seeds: 1,
      },
      {
        name: 'long-partition',
        faults: [partition('scaler', 'server').from(700).until(9_750)],
        seeds: 1,
      },
      ...pausedReplacementTrials,
    ].map((trial) => ({ seeds: 2, ...trial })),
    skip: {
      scenarios: {
        flapping: 'No probe fails in this scenario.',
        day: 'No probe fails in this scenario.',
        'servers-hang': 'The task does not cover a hang of all servers.',
      },
    },
    check: always(
      'The autoscaler replaces exactly the servers that fail',
      (run) => findLateReplacement(run) ?? findNeedlessReplacement(run),
      {
        id: 'replaces-failed-servers',
        role: 'invariant',
      },
    ),
  }),

  exercise({
    id: 'patience',
    alias: 'add-a-cooldown',
    level: 'extension',
    section: 'thresholds-and-cooldowns',
    title: 'Add a cooldown to a threshold policy',
    task: 'This autoscaler adds a server whenever CPU utilization is above 50% and otherwise removes one, so it flaps. Add a cooldown for scaling in.',
    checklist: [
      {
        id: 'cooldown',
        text: 'After it scales out, it does not scale in for 2 s, even if it restarts in between.',
      },
      {
        id: 'p95-latency',
        text: 'It keeps up with the morning traffic, so P95 latency is at most 250 ms.',
      },
      {
        id: 'shrinks-at-night',
        text: 'The fleet shrinks at night: from 15 s onward, it never keeps a size above its minimum for more than 2.5 s.',
      },
      {
        id: 'small-stable-fleet',
        text: 'The fleet averages at most 7.5 servers and reverses direction at most 10 times.',
      },
    ],
    constraints: [
      'The targets for latency, size, and reversals apply to runs without faults, with steady traffic and with a noon peak.',
      {
        text: 'The fleet stays between `minServers` and `maxServers`, which vary between runs.',
        checks: ['fleet-within-bounds'],
      },
      {
        text: 'A server finishes its requests before it stops, and no request fails.',
        checks: ['servers-drain', 'no-failed-requests'],
      },
      {
        text: 'The autoscaler replaces a crashed or hung server within 2 s, which does not count as scaling. It does not scale in while a probe is failing.',
      },
    ],
    success: 'The cooldown prevents flapping, and the fleet can still grow at every evaluation.',
    question: 'Why should the cooldown not delay scaling out?',
    hint: 'In `scaler.ts`, record `performance.now()` when the policy scales out, and test it before the policy scales in. A restart erases that time, so begin with a full cooldown.',
    answer:
      'The two errors have different costs. A fleet that is too large wastes a little money, whereas a fleet that is too small builds a queue that every reader waits in. With one server per cooldown, this policy would add capacity more slowly than the morning traffic grows.',
    scenario: 'flapping',
    variant: 'naive',
    knobs: { maxServers: 20 },
    editable: ['scaler.ts'],
    trials: [
      { scenario: 'day', seeds: 3 },
      { scenario: 'day', knobs: { minServers: 3, maxServers: 6 }, seeds: 1 },
      {
        // The servers fail in the evening, when the policy would otherwise scale in.
        scenario: 'day',
        faults: [crash('server#1').at(11_450), pause('server#2').from(13_250).until(19_900)],
        seeds: 2,
      },
      {
        faults: [
          crash('server#2').at(3_050),
          partition('scaler', 'server').from(6_050).until(9_550),
        ],
        seeds: 1,
      },
      {
        faults: [2_500, 5_500, 8_500, 11_500].map((atMs) =>
          crash('scaler').at(atMs, { restartAfterMs: 100 }),
        ),
        seeds: 2,
      },
      {
        // The autoscaler restarts while the servers that it requested are still starting.
        knobs: { startMs: 1_500, maxServers: 5 },
        faults: [crash('scaler').at(2_250, { restartAfterMs: 100 })],
        seeds: 2,
      },
    ],
    // The exercise's own check grades latency, cost, and reversals in the runs without faults.
    suspends: ['cheaper-than-fixed-fleet', 'no-flapping', 'p95-latency'],
    skip: {
      scenarios: {
        'metrics-outage': 'A trial adds a partition to a larger fleet.',
        'servers-hang': 'The task does not cover a hang of all servers.',
      },
    },
    check: always(
      'The autoscaler scales in after a cooldown',
      (run) =>
        findLateReplacement(run) ??
        findEarlyStop(run) ??
        findScaleInWithoutMetrics(run) ??
        findMissedTarget(run),
      { id: 'scale-in-cooldown', role: 'performance' },
    ),
  }),

  exercise({
    id: 'slow-start',
    level: 'extension',
    section: 'when-servers-start-slowly',
    title: 'Keep latency low when servers start slowly',
    task: 'Servers now take 1.5 s to start, and requests queue while traffic rises to 160 requests per second. Change the scaling policy so that readers wait less.',
    checklist: [
      {
        text: `P95 latency is at most ${slowStartP95Ms} ms, and the fleet averages at most ${slowStartServers} servers.`,
        trials: ['main'],
      },
      {
        text: `On a quiet day with a peak of 20 requests per second, the same policy meets the latency target with at most ${quietDayServers} servers on average.`,
      },
    ],
    constraints: [
      { text: 'No request fails.', checks: ['no-failed-requests'] },
      { text: 'The fleet size reverses direction at most 10 times.', checks: ['no-flapping'] },
      'The time of the morning increase varies between runs.',
    ],
    success: 'The additional headroom absorbs the growth while new servers boot.',
    question: 'Why does a longer stabilization window not solve this problem?',
    hint: 'Compare the demand with the running servers at the start of the morning. How much does the load grow in 1.5 s, and which servers have to absorb that growth?',
    answer:
      'The stabilization window only delays scaling in, and the queue forms while the fleet is growing. Until a new server is ready, only the running servers can absorb the additional traffic, so the policy needs more headroom. A lower target, a few spare servers, or a larger minimum can provide it.',
    scenario: 'day',
    knobs: { startMs: 1_500, peakRate: 160 },
    editable: ['lib/policy.ts'],
    trials: [{ knobs: { peakRate: 20 }, seeds: 3 }],
    suspends: ['cheaper-than-fixed-fleet'],
    skip: {
      scenarios: {
        flapping: 'The task sets targets only for traffic with a noon peak.',
        'metrics-outage': 'The scaling policy does not handle missing metrics.',
        'servers-hang': 'The task does not cover a hang of all servers.',
      },
      duplicate: 'The scaling policy does not send or receive messages.',
    },
    check: always(
      'The policy meets the latency and cost targets',
      (run) =>
        findHighLatency(run, slowStartP95Ms) ??
        findHighCost(run, run.knobs.peakRate > 20 ? slowStartServers : quietDayServers),
      { id: 'slow-start-targets', role: 'performance' },
    ),
    targets: [
      { title: 'P95 latency', unit: 'ms', atMost: slowStartP95Ms, measure: measureP95Ms },
      {
        title: 'Average fleet size',
        unit: 'servers',
        atMost: slowStartServers,
        measure: measureAverageServers,
      },
    ],
  }),
]
