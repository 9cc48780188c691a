import { burst, type Chance, closedLoop, constant, type Knobs, lab, pause, poisson } from 'orrery'

const stallLoadMs = 6_000
export const peakEndMs = 5_000
const quietEndMs = 9_000

/** Each request names a different page. Its complexity is the page's relative CPU cost. */
const getPage = ({ service }: Knobs) => ({
  to: 'gateway',
  method: 'get',
  payload: (_n: number, chance: Chance) => ({
    path: `/${chance.id('page')}`,
    complexity: service === 'fixed' ? 1 : Math.ceil(100 * chance.exponential(1)) / 100,
  }),
})

const getReport = (startMs: number) =>
  burst({ from: 'dashboard', to: 'gateway', method: 'report', size: 1, startMs })

/** Returns a time by which the server has emptied its queue, even if it was overloaded. */
const getDrainedMs = ({ durationSeconds, rate, serviceMs }: Knobs) =>
  Math.max(1_000 * durationSeconds + 2_500, 1.5 * durationSeconds * rate * serviceMs)

const getPeakDrainedMs = ({ serviceMs }: Knobs) => Math.max(quietEndMs + 1_000, 800 * serviceMs)

export default lab({
  services: { gateway: {}, server: {} },
  links: ({ networkMs }) => [{ from: 'gateway', to: 'server', latencyMs: networkMs / 2 }],
  knobs: {
    rate: {
      about: 'Request rate under a steady load',
      unit: '1/s',
      min: 5,
      max: 95,
      step: 5,
      default: 80,
    },
    durationSeconds: {
      about: 'Duration of the load in the busy and invalid-request scenarios',
      unit: 's',
      min: 2,
      max: 24,
      default: 6,
    },
    serviceMs: { about: 'Mean processing time', unit: 'ms', min: 1, max: 20, default: 10 },
    service: {
      about: 'Distribution of the processing time',
      options: ['exponential', 'fixed'],
      default: 'exponential',
    },
    networkMs: {
      about: 'Round-trip time between the gateway and the server',
      unit: 'ms',
      min: 0,
      max: 50,
      default: 4,
    },
    objectiveMs: {
      about: 'Response time objective (used in an exercise)',
      unit: 'ms',
      min: 10,
      max: 500,
      step: 5,
      default: 100,
    },
  },
  scenarios: {
    busy: {
      title: 'Server at 80% utilization',
      about:
        'Clients send 80 requests per second, and each takes 10 ms of CPU time on average. Compare the response time that the gateway records with the one that clients observe.',
      endMs: (knobs) => getDrainedMs(knobs) + 500,
      load: (knobs) => [
        poisson({
          from: 'clients',
          ...getPage(knobs),
          rate: knobs.rate,
          untilMs: 1_000 * knobs.durationSeconds,
        }),
        getReport((1_000 * knobs.durationSeconds) / 2),
        getReport(getDrainedMs(knobs)),
      ],
      variant: 'naive',
    },
    pair: {
      title: 'Two simultaneous requests',
      about:
        'Each request takes 10 ms to process. The second one waits for the first, so their response times are 10 ms and 20 ms.',
      endMs: 1_000,
      load: (knobs, chance) => [
        burst({ from: 'clients', ...getPage(knobs), size: 2, startMs: chance.integer(80, 120) }),
        getReport(900),
      ],
      knobs: { service: 'fixed', networkMs: 0 },
    },
    stall: {
      title: 'One-second server pause',
      about:
        'Clients send 40 requests per second throughout the pause, while a probe waits for each response before it sends the next request. Compare their P95 response times over the whole run.',
      endMs: 9_000,
      load: (knobs) => [
        constant({ from: 'clients', ...getPage(knobs), rate: 40, untilMs: stallLoadMs }),
        closedLoop({
          from: 'probe',
          ...getPage(knobs),
          users: 1,
          thinkMs: 20,
          untilMs: stallLoadMs,
        }),
        getReport(8_500),
      ],
      knobs: { serviceMs: 5 },
      faults: (_knobs, chance) => {
        const startMs = chance.integer(2_500, 3_500)
        return [
          pause('server')
            .from(startMs)
            .until(startMs + 1_000),
        ]
      },
    },
    'invalid-requests': {
      title: 'Invalid requests',
      about:
        'A faulty client sends requests without a path, and the server rejects them without rendering. The report counts them as failures and leaves them out of the percentiles.',
      endMs: (knobs) => getDrainedMs(knobs) + 500,
      load: (knobs) => {
        const untilMs = 1_000 * knobs.durationSeconds
        return [
          poisson({ from: 'clients', ...getPage(knobs), rate: knobs.rate, untilMs }),
          poisson({
            from: 'faulty',
            ...getPage(knobs),
            payload: () => ({ path: null }),
            rate: 10,
            untilMs,
          }),
          getReport(getDrainedMs(knobs)),
        ]
      },
      knobs: { rate: 40, durationSeconds: 2 },
    },
    peak: {
      title: 'Peak and quiet period',
      about:
        'Clients send 95 requests per second for five seconds and then 20 per second. Their response time recovers, but the final report still includes the peak.',
      endMs: (knobs) => getPeakDrainedMs(knobs) + 500,
      load: (knobs) => [
        poisson({ from: 'clients', ...getPage(knobs), rate: 95, untilMs: peakEndMs }),
        poisson({
          from: 'clients',
          ...getPage(knobs),
          rate: 20,
          startMs: peakEndMs,
          untilMs: quietEndMs,
        }),
        getReport(getPeakDrainedMs(knobs)),
      ],
    },
  },
  charts: [
    {
      title: 'Observed and recorded P95',
      unit: 'ms',
      series: ['clients.get.p95', 'gateway.response.p95'],
    },
    { title: 'Response time of clients', unit: 'ms', series: ['clients.get'] },
    {
      title: 'Median response and processing time',
      unit: 'ms',
      series: ['gateway.response.p50', 'server.processing.p50'],
    },
    { title: 'Responses per second', unit: '1/s', series: ['clients.get', 'probe.get'] },
  ],
})
