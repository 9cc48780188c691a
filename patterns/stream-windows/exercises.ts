import { crash, delay, eventually, exercise, type Fault, type Target } from 'orrery'
import {
  alerts,
  findErrors,
  measureDelayMs,
  type Output,
  reports,
  sessions,
  sideOutput,
} from './checks.ts'

const restart = (service: string, atMs: number): Fault =>
  crash(service).at(atMs, { restartAfterMs: 700 })

const delayTarget = (output: Output): Target => ({
  title: 'Longest delay of a result',
  unit: 'ms',
  atMost: 100,
  measure: (run) => measureDelayMs(run, output),
})

export default [
  exercise({
    id: 'sliding-alert',
    title: 'Detect every burst',
    task:
      'The guard counts in tumbling windows, so it misses a burst that crosses a window ' +
      'boundary. Change `guard.ts` to return one alert for a spike exactly if that spike and at ' +
      'least five spikes of the same machine that arrived before it have event times that span ' +
      'less than 10 s. Spikes can arrive out of order or share an event time, and the guard can ' +
      'restart. Late spikes do not count. Publish each alert within 100 ms after the log stores ' +
      'its spike. Why can hopping windows not meet this requirement unless the hop is as short ' +
      'as the resolution of the timestamps?',
    hint:
      'A count does not record when its spikes occurred. Decide what to keep for each machine, ' +
      'and consider a spike that arrives after a newer one. The watermark tells you what is safe ' +
      'to delete.',
    answer:
      'Consecutive hopping windows overlap by the size minus the hop, so only bursts up to that ' +
      'length always fit in one window. With a 1 s hop, six spikes that span 9.95 s usually fit ' +
      'in none. A sliding window takes its boundaries from the event times, so it covers every ' +
      'interval of 10 s.',
    scenario: 'burst',
    variant: 'naive',
    editable: ['guard.ts'],
    check: eventually(
      'the alerts match the spikes over the limit',
      (run) => findErrors(run, alerts),
      { role: 'invariant' },
    ),
    targets: [delayTarget(alerts)],
    trials: [
      { knobs: { burstMs: 10_600 }, seeds: 1 },
      { knobs: { burstMs: 17_100 }, seeds: 1 },
      { knobs: { burstMs: 1_300, spacingMs: 1_990 }, seeds: 1 },
      { knobs: { burstMs: 1_300, spacingMs: 2_000 }, seeds: 1 },
      { knobs: { burstMs: 9_700, spacingMs: 100, lateMs: 1_000 }, seeds: 2 },
      { faults: [restart('guard', 9_500), restart('guard', 11_000)], seeds: 1 },
    ],
    equivalentMutants: {
      'guard.ts remove-write recent.set(machine, retained)':
        'Old event times are outside every window, so removing them only frees memory.',
      'guard.ts remove-write recent.delete(machine)':
        'Removing an inactive machine only frees memory.',
    },
  }),

  exercise({
    id: 'hopping-report',
    title: 'Report overlapping windows',
    task:
      'The report service counts spikes in tumbling windows. Change `report.ts` so that a 10 s ' +
      'window starts at every multiple of `hopMs`, including negative multiples. The `hop` ' +
      'parameter is a whole number of seconds that need not divide 10 s. A window includes its ' +
      'start and excludes its end. For each machine with spikes in a window, publish one report ' +
      'within 100 ms after the watermark reaches the end, and not earlier. How many windows ' +
      'contain one spike?',
    hint:
      'Find the latest window that starts at or before the spike, and then step back while the ' +
      'window still contains the spike.',
    answer:
      'If the hop divides the size, a spike belongs to size / hop windows. Otherwise, the number ' +
      'is that quotient rounded down or up, depending on the event time. With a 3 s hop, a spike ' +
      'at 9.5 s belongs to four windows, and a spike at 10.5 s belongs to three.',
    scenario: 'burst',
    editable: ['report.ts'],
    check: eventually('the reports match the hopping windows', (run) => findErrors(run, reports), {
      role: 'invariant',
    }),
    trials: [
      ...['1 s', '2 s', '3 s', '10 s'].map((hop) => ({ knobs: { hop, burstMs: 8_800 }, seeds: 1 })),
      { scenario: 'out-of-order', knobs: { hop: '1 s', lateMs: 500 }, seeds: 1 },
      { faults: [restart('report', 9_500), restart('report', 16_000)], seeds: 1 },
    ],
    equivalentMutants: {
      'report.ts remove-write panes.delete(paneKey)':
        'Every window of the pane has been published, so the deletion only frees memory.',
    },
  }),

  exercise({
    id: 'last',
    title: 'Close the last session',
    task:
      'The session service publishes a session only when the same machine starts another one, so ' +
      'the last session is never published. It also assumes that spikes arrive in order. Change ' +
      '`sessions.ts` so that sessions split exactly where consecutive event times of a machine ' +
      'differ by more than `gapMs`, in any arrival order. Publish each session once, with its ' +
      'first and last event time and its count, within 100 ms after the watermark exceeds its ' +
      'last event time plus `gapMs`, and not earlier. Why is a timer on the local clock not a ' +
      'substitute for the watermark?',
    hint:
      'A machine can have more than one open session, because an on-time spike can still arrive ' +
      'between two of them. `onWatermark` receives the watermark and can return results.',
    answer:
      'A local timer measures processing time. After a restart or during a backlog, it closes ' +
      'sessions whose remaining spikes are still unread in the log. The watermark advances only ' +
      'as the service reads the log, so it produces the same sessions at any processing speed.',
    scenario: 'pauses',
    editable: ['sessions.ts'],
    check: eventually('the sessions match the event log', (run) => findErrors(run, sessions), {
      role: 'invariant',
    }),
    targets: [delayTarget(sessions)],
    trials: [
      { knobs: { gapMs: 500, lateMs: 1_000 }, seeds: 2 },
      { knobs: { gapMs: 2_000 }, seeds: 1 },
      { scenario: 'boundaries', knobs: { gapMs: 500, lateMs: 1_000 }, seeds: 1 },
      // Each delayed spike arrives after its successor and merges two sessions.
      ...[14, 15, 16, 17, 18].map((nth) => ({
        scenario: 'burst',
        knobs: { gapMs: 500, lateMs: 1_000 },
        faults: [delay('sensors', 'gateway', nth, 700)],
        seeds: 1,
      })),
      { faults: [restart('sessions', 2_000), restart('sessions', 4_000)], seeds: 1 },
    ],
  }),

  exercise({
    id: 'bounded-watermark',
    title: 'Tolerate reordering and fast clocks',
    task:
      'The watermark equals the highest event time, so every reordered event is late, and one ' +
      'fast clock makes all other events late. Change `lib/watermark.ts`. Classify an event as ' +
      '`future` if its event time is more than 100 ms after `storedAtMs`, as `late` if its event ' +
      'time is before the watermark, and otherwise as `on-time`. The watermark in `currentMs` ' +
      'must trail the highest on-time event time by the `lateMs` parameter. A replay must ' +
      'classify every event in the same way. What does a larger `lateMs` cost?',
    hint:
      'Read the parameter with `knob`. Decide whether an event is plausible before you let it ' +
      'change the watermark, and consider an on-time event that is older than the previous one.',
    answer:
      'Reports and sessions are published later, and the processors keep their windows in memory ' +
      'for longer. The added delay varies, because the watermark advances only when an event ' +
      'arrives. Alerts are not delayed, because the guard publishes an alert as soon as a count ' +
      'exceeds the limit.',
    scenario: 'bad-timestamps',
    editable: ['lib/watermark.ts'],
    check: eventually(
      'only late and future spikes are diverted',
      (run) => findErrors(run, sideOutput),
      { role: 'invariant' },
    ),
    trials: [
      ...[0, 100, 1_000].map((lateMs) => ({
        scenario: 'out-of-order',
        knobs: { lateMs },
        seeds: 2,
      })),
      { faults: [restart('report', 8_800), restart('guard', 10_000)], seeds: 1 },
    ],
  }),
]
