import {
  always,
  type CallView,
  compare,
  eventually,
  type MessageView,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { type EventLog, findSpikesOverLimit, readLog, readMessageIds, sizeMs } from './lab.ts'

const isName = (value: unknown): boolean =>
  typeof value === 'string' && value !== '' && value.length <= 200

export const requestRules: RequestRules = {
  'POST /events': {
    isValid: ({ body }) =>
      Number.isSafeInteger(body.atMs) &&
      (body.type === 'heartbeat' ||
        (body.type === 'spike' && isName(body.id) && isName(body.machine))),
    identify: ({ body }) => body.id,
  },
}

const maxDelayMs = 100
const processors = ['guard', 'report', 'sessions']

/** A correct result, and the log record after which a processor can publish it. */
interface Expected {
  payload: object
  record: MessageView
}

export interface Output {
  topic: string
  /** Describes every graded field, so two results are equal if their descriptions are. */
  describe(payload: Record<string, unknown>): string
  expect(log: EventLog, run: Run): Expected[]
}

interface Window {
  machine: string
  fromMs: number
  toMs: number
  count: number
}

/** Pairs each window with the record whose watermark closes it, and omits open windows. */
const listClosed = (
  log: EventLog,
  windows: Window[],
  isClosed: (window: Window, watermarkMs: number) => boolean,
): Expected[] =>
  windows.flatMap((payload) => {
    const closing = log.watermarks.find(({ atMs }) => isClosed(payload, atMs))
    return closing ? [{ payload, record: closing.record }] : []
  })

export const alerts: Output = {
  topic: 'alerts',
  describe: ({ machine, spikeId }) => `alert for ${spikeId} of ${machine}`,
  expect: (log) =>
    findSpikesOverLimit(log).map(({ id, machine, record }) => ({
      payload: { machine, spikeId: id },
      record,
    })),
}

export const reports: Output = {
  topic: 'reports',
  describe: ({ machine, fromMs, toMs, count }) =>
    `report for ${machine} from ${fromMs} to ${toMs} ms with a count of ${count}`,
  expect(log, run) {
    const hopMs = Number.parseInt(run.knobs.hop, 10) * 1_000
    const windows: Window[] = []
    for (let fromMs = -Math.ceil(sizeMs / hopMs) * hopMs; fromMs < run.endMs; fromMs += hopMs) {
      const toMs = fromMs + sizeMs
      const inside = log.onTime.filter(({ atMs }) => atMs >= fromMs && atMs < toMs)
      for (const [machine, own] of Map.groupBy(inside, (spike) => spike.machine)) {
        windows.push({ machine, fromMs, toMs, count: own.length })
      }
    }
    return listClosed(log, windows, ({ toMs }, watermarkMs) => toMs <= watermarkMs)
  },
}

export const sessions: Output = {
  topic: 'sessions',
  describe: ({ machine, fromMs, toMs, count }) =>
    `session of ${machine} from ${fromMs} to ${toMs} ms with a count of ${count}`,
  expect(log, { knobs }) {
    const windows: Window[] = []
    for (const { machine, atMs } of log.onTime.toSorted((a, b) => a.atMs - b.atMs)) {
      const last = windows.findLast((window) => window.machine === machine)
      if (last && atMs - last.toMs <= knobs.gapMs) {
        last.toMs = atMs
        last.count += 1
      } else windows.push({ machine, fromMs: atMs, toMs: atMs, count: 1 })
    }
    return listClosed(log, windows, ({ toMs }, watermarkMs) => toMs + knobs.gapMs < watermarkMs)
  },
}

export const sideOutput: Output = {
  topic: 'side-output',
  describe: ({ id, reason, processor }) => `side output of ${processor} for the ${reason} ${id}`,
  expect: (log) =>
    log.diverted.flatMap(({ id, reason, record }) =>
      processors.map((processor) => ({ payload: { id, reason, processor }, record })),
    ),
}

const outputs = [alerts, reports, sessions, sideOutput]

const listKeys = ({ spikeId, id, machine }: Record<string, unknown>): string[] =>
  [spikeId, id, machine].filter((key) => typeof key === 'string')

const listPublished = (run: Run, output: Output) =>
  run
    .published(output.topic)
    .filter(({ from }) => from !== 'you')
    .map((message) => ({ message, text: output.describe({ ...message.payload }) }))

/** Pairs each expected result with the first message that contains it. */
function listExpected(run: Run, output: Output) {
  const published = listPublished(run, output)
  return output.expect(readLog(run), run).map(({ payload, record }) => {
    const text = output.describe({ ...payload })
    return {
      text,
      record,
      subject: listKeys({ ...payload }),
      message: published.find((other) => other.text === text)?.message,
    }
  })
}

const findMissing = (run: Run, output: Output): Witness[] =>
  listExpected(run, output)
    .filter(({ message }) => !message)
    .map(({ text, record, subject }) => ({
      event: record.event,
      because: `The ${text} is missing.`,
      requirement: 'alert-raised',
      subject,
    }))

function findIncorrect(run: Run, output: Output): Witness[] {
  const expected = listExpected(run, output)
  return listPublished(run, output).flatMap(({ message: { event, payload }, text }) => {
    const subject = listKeys({ ...payload })
    const match = expected.find((other) => other.text === text)
    if (!match) return [{ event, because: `The ${text} does not match the event log.`, subject }]
    if (event > match.record.event) return []
    return [{ event, because: `The ${text} was published too early.`, subject }]
  })
}

export const findErrors = (run: Run, output: Output): Witness[] => [
  ...findIncorrect(run, output),
  ...findMissing(run, output),
]

/** The longest time from the record that completes a result to the publication of that result. */
export const measureDelayMs = (run: Run, output: Output): number =>
  Math.max(
    0,
    ...listExpected(run, output).map(({ record, message }) =>
      Math.ceil((message?.atMs ?? run.endMs) - record.atMs),
    ),
  )

const isAccepted = ({ outcome, http }: CallView): boolean =>
  outcome === 'ok' && (http?.status ?? 0) < 300

const hasNoOutage = (run: Run): boolean =>
  ['crash', 'pause', 'partition'].every((kind) => run.events(kind).length === 0)

const listDiverted = (run: Run, reason: string): MessageView[] =>
  run
    .published('side-output')
    .filter(({ payload }) => payload.processor === 'report' && payload.reason === reason)

export default [
  eventually('every spike over the limit raises an alert', (run) => findMissing(run, alerts), {
    id: 'every-burst-over-limit',
    role: 'invariant',
  }),

  always(
    'every alert has more than five spikes within 10 s of event time',
    (run) => findIncorrect(run, alerts),
    { id: 'no-alarm-without-more', role: 'invariant' },
  ),

  eventually(
    'every closed report window has the count of its on-time spikes',
    (run) => findErrors(run, reports),
    { id: 'window-report-counts-typed', role: 'invariant' },
  ),

  eventually(
    'sessions split exactly where a pause exceeds the gap',
    (run) => findErrors(run, sessions),
    { id: 'session-ends-pause-longer', role: 'invariant' },
  ),

  eventually(
    'the side output contains exactly the late and future spikes',
    (run) => findErrors(run, sideOutput),
    { id: 'side-output-complete', role: 'invariant' },
  ),

  always(
    'the log contains every acknowledged spike',
    (run) => {
      const stored = new Set(run.published('events').map(({ payload }) => payload.id))
      return run
        .requests()
        .filter(isAccepted)
        .map(({ event, http }) => ({ event, id: http?.request.json?.id }))
        .filter(({ id }) => id && !stored.has(id))
        .map(({ event, id }) => ({ event, because: `${id} is not in the log.`, subject: id }))
    },
    { id: 'acknowledged-spikes-stored', role: 'invariant' },
  ),

  always(
    'the log contains only events that sensors sent',
    (run) => {
      const identify = ({ type, id, machine, atMs }: Record<string, unknown>): string =>
        (type === 'heartbeat' ? [type, atMs] : [type, id, machine, atMs]).join()
      const sent = new Set(run.requests().map(({ http }) => identify({ ...http?.request.json })))
      return run
        .published('events')
        .filter(({ from }) => from !== 'you')
        .filter(({ payload, from }) => from !== 'gateway' || !sent.has(identify({ ...payload })))
        .map(({ event }) => ({ event, because: 'No sensor sent this event.' }))
    },
    { id: 'no-invented-events', role: 'invariant' },
  ),

  always(
    'a repeated result keeps its message ID',
    (run) => {
      const ids = readMessageIds(run)
      return [alerts, reports, sessions].flatMap((output) => {
        const published = listPublished(run, output)
        return published.flatMap(({ message: { event }, text }) => {
          const first = published.find((other) => other.text === text)!.message.event
          const id = ids.get(event)
          if (first === event || (id !== undefined && id === ids.get(first))) return []
          return [{ event, because: `The ${text} was published again without its message ID.` }]
        })
      })
    },
    { id: 'stable-result-ids', role: 'invariant' },
  ),

  always(
    `every result is published within ${maxDelayMs} ms of the event that completes it`,
    (run) =>
      outputs
        .flatMap((output) => listExpected(run, output))
        .flatMap(({ text, record, message }) => {
          if (!message || message.atMs - record.atMs <= maxDelayMs) return []
          const delayMs = Math.ceil(message.atMs - record.atMs)
          const because = `The ${text} took ${delayMs} ms, but the limit is ${maxDelayMs} ms.`
          return [{ event: message.event, because }]
        }),
    { id: 'results-are-prompt', role: 'performance', when: hasNoOutage },
  ),

  always(
    'the gateway accepts every event',
    (run) =>
      run
        .requests()
        .filter((request) => !isAccepted(request))
        .map(({ event, outcome, http }) => ({
          event,
          because: `The request's outcome is ${http?.status ?? outcome}.`,
        })),
    { id: 'events-accepted', role: 'demonstration', when: hasNoOutage },
  ),

  sometimes(
    'a hopping window contains the whole burst',
    (run) =>
      run
        .published('reports')
        .filter(({ payload }) => payload?.count === 8)
        .map(({ event, payload }) => ({
          event,
          because: `The ${reports.describe(payload)} does.`,
        })),
    {
      id: 'hopping-window-holds-whole',
      scenarios: ['burst'],
      when: ({ knobs }) =>
        knobs.lateMs >= 200 &&
        7 * knobs.spacingMs < sizeMs - Number.parseInt(knobs.hop, 10) * 1_000,
      never: 'No hopping window contained the whole burst',
    },
  ),

  ...['late', 'future'].map((reason) =>
    sometimes(
      `a ${reason} spike goes to the side output`,
      (run) =>
        listDiverted(run, reason).map(({ event, payload }) => ({
          event,
          because: `A spike of ${payload.machine} has the event time ${payload.atMs} ms.`,
        })),
      {
        id: `${reason}-spike-diverted`,
        scenarios: ['bad-timestamps'],
        never: `No ${reason} spike went to the side output`,
      },
    ),
  ),

  compare('sliding windows detect a burst that tumbling windows miss', {
    id: 'sliding-detects-burst',
    runs: { tumbling: { variant: 'naive' }, sliding: {} },
    measure: (run) => findMissing(run, alerts).length,
    unit: 'missing alerts',
    holds: ({ tumbling, sliding }) => tumbling > 0 && sliding === 0,
  }),

  compare('a backlog causes false alerts in processing time but not in event time', {
    id: 'event-time-survives-backlog',
    runs: {
      processingTime: { scenario: 'backlog', variant: 'by-arrival' },
      eventTime: { scenario: 'backlog' },
    },
    measure: (run) => findIncorrect(run, alerts).length,
    unit: 'false alerts',
    holds: ({ processingTime, eventTime }) => processingTime > 0 && eventTime === 0,
  }),

  compare('a spike counts in size / hop windows', {
    id: 'windows-per-spike',
    runs: {
      tumbling: { knobs: { hop: '10 s' } },
      fiveSeconds: { knobs: { hop: '5 s' } },
      twoSeconds: { knobs: { hop: '2 s' } },
    },
    measure: (run) =>
      run.published('reports').reduce((sum, { payload }) => sum + payload.count, 0) /
      readLog(run).onTime.length,
    unit: 'windows per spike',
    holds: ({ tumbling, fiveSeconds, twoSeconds }) =>
      tumbling === 1 && fiveSeconds === 2 && twoSeconds === 5,
  }),

  compare('a watermark delay that covers the network delay prevents late events', {
    id: 'delay-prevents-late-events',
    runs: {
      noDelay: { scenario: 'out-of-order', knobs: { lateMs: 0 } },
      withDelay: { scenario: 'out-of-order', knobs: { lateMs: 200 } },
    },
    measure: (run) => listDiverted(run, 'late').length,
    unit: 'late spikes',
    holds: ({ noDelay, withDelay }) => noDelay > 0 && withDelay === 0,
  }),
]
