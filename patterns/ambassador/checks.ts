import {
  always,
  type CallView,
  compare,
  type RequestRules,
  type Run,
  sometimes,
  type Witness,
} from 'orrery'
import { customerCount } from './lab.ts'

const isText = (value: unknown): boolean => typeof value === 'string' && value !== ''
/** The checks also judge the requests for customers who do not exist. */
const isCustomerId = (id: number): boolean => Number.isSafeInteger(id) && id >= 1

export const requestRules: RequestRules = {
  read: { isValid: ({ body }) => isCustomerId(body.id) },
  stamp: {
    isValid: ({ body }) =>
      isCustomerId(body.id) && (body.purchaseId === undefined || isText(body.purchaseId)),
  },
  move: { isValid: ({ body }) => [0, 1].includes(body.partition) && /^shard#[1-3]$/.test(body.to) },
}

const maxAttempts = 15
const deadlineMs = 1_000

/** Returns the clients' reads and stamps for existing customers. */
export const listRequests = (run: Run) =>
  run
    .requests()
    .filter(({ service, payload }) => service === 'profile' && payload.id <= customerCount)

export const listReads = (run: Run) => listRequests(run).filter(({ method }) => method === 'read')

/** Returns the calls to the shards that are not part of a move. */
export const listAttempts = (run: Run) =>
  run.calls('shard').filter(({ from }) => from !== 'directory')

export function findOwner(run: Run, customerId: number): string {
  return run.table('directory', 'partitions')[customerId % 2]?.owner
}

/** Reports each request that did not succeed, with the last shard that it was sent to. */
export function findFailures(run: Run, requests: readonly CallView[]): Witness[] {
  return requests
    .filter(({ outcome }) => outcome !== 'ok')
    .map(({ request, method, payload, endEvent, event, outcome }) => {
      const attempts = listAttempts(run).filter((call) => call.request === request)
      const last = attempts.at(-1)
      const detail = last
        ? `after attempt ${attempts.length} to ${last.to}`
        : 'without a shard call'
      return {
        event: outcome === 'pending' ? event : endEvent,
        because: `A ${method} for customer ${payload.id} did not succeed ${detail}. Expected a response from the customer's shard, which is ${findOwner(run, payload.id)} at the end of the run.`,
        requirement: ['requests-succeed', 'requests-reach-shard'],
        subject: [`customer ${payload.id}`, findOwner(run, payload.id)],
      }
    })
}

const usesAmbassador = (run: Run) => run.calls('ambassador').length > 0

const countPurchases = (stamps: readonly CallView[]) =>
  new Set(stamps.map(({ payload, request }) => payload.purchaseId ?? request)).size

/**
 * Returns the possible stamp counts of a customer, who starts with as many stamps as the ID. A
 * confirmed stamp must count, and a stamp with an unknown outcome may count.
 */
function getStampRange(requests: readonly CallView[], id: number, observer?: CallView) {
  const stamps = requests.filter(({ method, payload }) => method === 'stamp' && payload.id === id)
  const confirmed = stamps.filter(
    (stamp) =>
      stamp.outcome === 'ok' &&
      (!observer || stamp.event === observer.event || stamp.endEvent < observer.event),
  )
  const sent = stamps.filter(({ event }) => !observer || event < observer.endEvent)
  return { min: id + countPurchases(confirmed), max: id + countPurchases(sent) }
}

/** Returns the stamp counts in the responses and in the final tables, with their valid ranges. */
function listStampCounts(run: Run) {
  const requests = listRequests(run)
  const responses = requests
    .filter(({ outcome }) => outcome === 'ok')
    .map((call) => ({
      event: call.endEvent as number | undefined,
      subject: `customer ${call.payload.id}`,
      source: 'The response for',
      stamps: call.result?.stamps,
      ...getStampRange(requests, call.payload.id, call),
    }))
  const rows = ['shard#1', 'shard#2', 'shard#3'].flatMap((shard) => run.table(shard, 'customers'))
  const stored = [...new Set<number>(requests.map(({ payload }) => payload.id))].map((id) => ({
    event: undefined,
    subject: `customer ${id}`,
    source: 'The final row of',
    stamps: rows.filter((row) => row.id === id).sort((a, b) => b.epoch - a.epoch)[0]?.stamps,
    ...getStampRange(requests, id),
  }))
  return [...responses, ...stored]
}

const describesCustomer = (result: Record<string, unknown> | null | undefined, id: number) =>
  id <= customerCount && result?.id === id && result.name === `Customer ${id}` && 'stamps' in result

/** A response can have added fields, but it must not expose the shards' bookkeeping. */
const exposesInternalColumn = (run: Run, result: object): boolean =>
  ['shard#1', 'shard#2', 'shard#3']
    .flatMap((shard) => Object.keys(run.table(shard, 'customers')[0] ?? {}))
    .some((column) => !['id', 'name', 'stamps'].includes(column) && column in result)

const countFailures = (run: Run) =>
  listRequests(run).filter(({ outcome }) => outcome !== 'ok').length

export default [
  always('Every profile read succeeds', (run) => findFailures(run, listReads(run)), {
    id: 'every-profile-read',
    role: 'performance',
    scenarios: ['shard-moves', 'bad-line'],
  }),

  always(
    'No purchase earns more than one stamp',
    (run) =>
      listStampCounts(run)
        .filter(({ stamps, max }) => stamps > max)
        .map(({ event, source, subject, stamps, max }) => ({
          event,
          subject,
          because: `${source} ${subject} has ${stamps} stamps, so a stamp was counted twice. Expected at most ${max}.`,
        })),
    { id: 'no-stamp-counts-twice', role: 'invariant' },
  ),

  always(
    'Responses and stored rows include every confirmed stamp',
    (run) =>
      listStampCounts(run)
        .filter(({ stamps, min }) => !(stamps >= min))
        .map(({ event, source, subject, stamps, min }) => ({
          event,
          subject,
          because: `${source} ${subject} has ${stamps ?? 'no'} stamps, so a confirmed stamp is missing. Expected at least ${min}.`,
        })),
    { id: 'no-stamp-is-lost', role: 'invariant' },
  ),

  always(
    'Each response describes the requested customer',
    (run) =>
      run
        .requests()
        .filter(({ service, outcome }) => service === 'profile' && outcome === 'ok')
        .filter(
          ({ payload, result }) =>
            !describesCustomer(result, payload.id) || exposesInternalColumn(run, result),
        )
        .map(({ endEvent, payload: { id }, result }) => {
          const expected =
            id > customerCount
              ? `an error, because customer ${id} does not exist`
              : `exactly the id, name, and stamps from the row of customer ${id}`
          return {
            event: endEvent,
            because: `The response was ${JSON.stringify(result)}. Expected ${expected}.`,
            subject: `customer ${id}`,
          }
        }),
    { id: 'correct-customer', role: 'invariant' },
  ),

  always(
    `A request causes at most ${maxAttempts} calls to the shards`,
    (run) =>
      [...Map.groupBy(listAttempts(run), ({ request }) => request)]
        .filter(([request, calls]) => request > 0 && calls.length > maxAttempts)
        .map(([, calls]) => ({
          event: calls[maxAttempts]!.event,
          because: `One request caused ${calls.length} calls to the shards. Expected at most ${maxAttempts}.`,
        })),
    { id: 'bounded-retries', role: 'performance' },
  ),

  always(
    'Retries stop 1 s after the first attempt',
    (run) =>
      [...Map.groupBy(listAttempts(run), ({ request }) => request)]
        .filter(([request]) => request > 0)
        .map(([, calls]) => ({ last: calls.at(-1)!, firstMs: calls[0]!.sentMs }))
        .filter(({ last, firstMs }) => last.sentMs > firstMs + deadlineMs)
        .map(({ last, firstMs }) => ({
          event: last.event,
          because: `A retry was sent ${Math.ceil(last.sentMs - firstMs)} ms after the first attempt. Expected at most ${deadlineMs} ms.`,
        })),
    { id: 'retry-deadline', role: 'performance' },
  ),

  always(
    'The ambassador adds at most 1.5 times its CPU time and local round trip',
    (run) => {
      const addedMs = listAttempts(run)
        .filter(({ outcome, parent }) => outcome === 'ok' && parent?.outcome === 'ok')
        .map(({ parent, latencyMs }) => parent!.latencyMs! - latencyMs!)
      const medianMs = run.percentile(addedMs, 0.5)
      const limitMs = 1.5 * (0.1 + run.knobs.proxyMs)
      if (medianMs <= limitMs) return undefined
      return {
        because: `The ambassador added a median of ${medianMs.toFixed(2)} ms. Expected at most ${limitMs.toFixed(2)} ms.`,
      }
    },
    {
      id: 'ambassador-costs-half-again',
      role: 'performance',
      scenarios: ['shard-moves'],
      precondition: 'the ambassador receives a call',
      when: usesAmbassador,
    },
  ),

  sometimes(
    'The ambassador routes a call to the new shard',
    (run) => {
      const move = run.calls('directory', 'move')[0]?.payload
      const call = listAttempts(run).find(
        ({ to, payload, outcome }) =>
          to === move?.to && payload.id % 2 === move.partition && outcome === 'ok',
      )
      return (
        call && { event: call.endEvent, because: `${call.to} served customer ${call.payload.id}.` }
      )
    },
    {
      id: 'ambassador-learns-customer-moved',
      scenarios: ['shard-moves'],
      when: usesAmbassador,
      never: 'The ambassador never routed a call to the new shard',
    },
  ),

  sometimes(
    'A request fails while the ambassador is down',
    (run) => {
      const call = run.calls('ambassador').find(({ outcome }) => outcome === 'refused')
      return call && { event: call.endEvent, because: 'The ambassador refused the connection.' }
    },
    {
      id: 'without-ambassador-service-cut',
      scenarios: ['ambassador-dies'],
      when: usesAmbassador,
      never: 'No request failed while the ambassador was down',
    },
  ),

  compare('A move causes failures with a hard-coded map, but not with service discovery', {
    id: 'discovery-survives-move',
    runs: {
      naive: { variant: 'naive' },
      library: { variant: 'library' },
      pattern: { variant: 'pattern' },
    },
    measure: countFailures,
    unit: 'failed requests',
    holds: ({ naive, library, pattern }) => naive > 0 && library === 0 && pattern === 0,
  }),

  compare('No request fails if the old shard shuts down right after the move', {
    id: 'survives-shutdown',
    runs: { running: {}, stopped: { knobs: { afterMove: 'shut-down' } } },
    measure: countFailures,
    unit: 'failed requests',
    holds: ({ running, stopped }) => running === 0 && stopped === 0,
  }),

  compare('A client library has a lower median latency than the ambassador', {
    id: 'library-is-faster',
    runs: { library: { variant: 'library' }, pattern: { variant: 'pattern' } },
    measure: (run) => run.metric('people.read').p50 ?? 0,
    unit: 'ms',
    holds: ({ library, pattern }) => library < pattern,
  }),
]
