import {
  always,
  type CallView,
  compare,
  eventually,
  type RequestRules,
  type Run,
  type SentRequest,
  sometimes,
  type Witness,
} from 'orrery'

function isJob({ body, knobs }: SentRequest): boolean {
  const isWord = (word: string) =>
    body.program === 'coins' ? word in cents : /^[a-z]+$/.test(word)
  const documents: Input['documents'] = body.documents
  return (
    typeof body.job === 'string' &&
    ['word-count', 'index', 'coins'].includes(body.program) &&
    body.partitions === knobs.partitions &&
    documents.length > 0 &&
    documents.every(
      ({ document, text }) => typeof document === 'string' && text.split(' ').every(isWord),
    )
  )
}

export const requestRules: RequestRules = {
  run: { isValid: isJob, identify: ({ body }) => body.job },
}

type Pair = [key: string, value: unknown]
export interface Input {
  job: string
  program: string
  documents: { document: string; text: string }[]
}
type Oracle = (input: Input) => Map<string, unknown>

export const cents: Record<string, number> = { penny: 1, nickel: 5, dime: 10, quarter: 25 }

export const getRequest = (run: Run): CallView => run.requests()[0]!

/** The checks follow the job of the first request. */
const listAttempts = (run: Run, method: string): CallView[] =>
  run.calls('worker', method).filter(({ payload }) => payload.job === getRequest(run).payload.job)

export const measureJobMs = (run: Run): number => Math.round(getRequest(run).latencyMs ?? run.endMs)

/** Returns the stored output of each completed reduce task, in partition order. */
export const listPartitions = (run: Run): Pair[][] =>
  run
    .table<{ job: string; phase: string; index: number; output: Pair[] | null }>('master', 'tasks')
    .filter(({ job, phase }) => job === getRequest(run).payload.job && phase === 'reduce')
    .sort((a, b) => a.index - b.index)
    .map(({ output }) => output ?? [])

const countUnfinishedPartitions = (run: Run): number =>
  run.knobs.partitions - listPartitions(run).length

/** Computes the expected result in one loop over the input. */
export const computeSequentially: Oracle = ({ program, documents }) => {
  const totals = new Map<string, number>()
  const pages = new Map<string, Set<string>>()
  for (const { document, text } of documents) {
    for (const word of text.split(' ')) {
      totals.set(word, (totals.get(word) ?? 0) + (program === 'coins' ? cents[word]! : 1))
      pages.set(word, (pages.get(word) ?? new Set<string>()).add(document))
    }
  }
  if (program !== 'index') return totals
  return new Map([...pages].map(([word, names]) => [word, [...names].sort()]))
}

/** Returns the response, if the client received one, and the stored output, if it is complete. */
function listResults(run: Run): Pair[][] {
  const { outcome, result } = getRequest(run)
  return [
    ...(outcome === 'ok' ? [result?.output ?? []] : []),
    ...(countUnfinishedPartitions(run) === 0 ? [listPartitions(run).flat()] : []),
  ]
}

const hasResult = (run: Run): boolean => listResults(run).length > 0

const isEqual = (actual: unknown, expected: unknown): boolean =>
  typeof actual === 'number' && typeof expected === 'number'
    ? Math.abs(actual - expected) < 1e-9
    : JSON.stringify(actual) === JSON.stringify(expected)

export function findWrongValue(run: Run, oracle: Oracle): Witness | undefined {
  const expected = oracle(getRequest(run).payload)
  const wrong = [...listResults(run), ...listPartitions(run)]
    .flat()
    .find(([key, value]) => !isEqual(value, expected.get(key)))
  if (!wrong) return undefined
  const [key, value] = wrong
  const expectedText = JSON.stringify(expected.get(key)) ?? 'no such key'
  const because = `the result for ${key} is ${JSON.stringify(value)}; expected ${expectedText}`
  // Messages display rounded numbers, which can hide a small difference.
  const difference = Math.abs(Number(value) - Number(expected.get(key)))
  if (typeof value !== 'number' || !(difference < 0.001))
    return { because, requirement: ['correct-totals', 'correct-averages'], subject: key }
  return {
    because: `${because} without rounding (a difference of ${difference.toExponential(0)})`,
    requirement: ['correct-totals', 'correct-averages'],
    subject: key,
  }
}

export function findMissingOrRepeatedKey(run: Run, oracle: Oracle): Witness | undefined {
  for (const pairs of listResults(run)) {
    for (const key of oracle(getRequest(run).payload).keys()) {
      const count = pairs.filter(([other]) => other === key).length
      if (count !== 1)
        return {
          because: `${key} occurs ${count} times in the result; expected 1`,
          requirement: ['correct-totals', 'correct-averages'],
          subject: key,
        }
    }
  }
  return undefined
}

const faultKinds = ['crash', 'pause', 'slow', 'partition', 'drop', 'duplicate', 'delay']
const hasNoFaults = (run: Run): boolean => faultKinds.every((kind) => run.events(kind).length === 0)
const listProbes = (run: Run): CallView[] =>
  ['ping', 'fetch'].flatMap((method) => run.calls('worker', method))

/** On real threads, a busy machine can cause a timeout without an injected fault. */
const hasNoFaultsOrTimeouts = (run: Run): boolean =>
  hasNoFaults(run) && listProbes(run).every(({ outcome }) => outcome !== 'timeout')
const hasCrash = (run: Run): boolean => run.events('crash').length > 0

const isCompleted = ({ outcome, result }: CallView): boolean =>
  outcome === 'ok' && !result?.missing?.length

/** Counts the attempts that follow the first attempt of each task. */
export function countExtraAttempts(run: Run): number {
  const attempts = [...listAttempts(run, 'map'), ...listAttempts(run, 'reduce')]
  const tasks = new Set(attempts.map(({ method, payload }) => `${method} ${payload.index}`))
  return attempts.length - tasks.size
}

/** Pairs each attempt with the first attempt that had completed the same task before it. */
function listReruns(run: Run, method: string): { earlier: CallView; rerun: CallView }[] {
  const attempts = listAttempts(run, method)
  // A backup can start while the master is still storing the completion of the first attempt.
  const checkpointMs = 10
  const completed = attempts.filter(isCompleted).sort((a, b) => a.endEvent - b.endEvent)
  return attempts.flatMap((rerun) => {
    const earlier = completed.find(
      (other) =>
        other.payload.index === rerun.payload.index && other.endMs! + checkpointMs < rerun.sentMs,
    )
    return earlier ? [{ earlier, rerun }] : []
  })
}

/**
 * Returns an event by which the master had finished writing an attempt's checkpoint, or Infinity.
 * The master writes it before it assigns the worker another task, and it writes the checkpoints of
 * all map tasks before it starts a reduce task. This order holds however slow the database is.
 */
function findCheckpointBound(run: Run, attempt: CallView): number {
  const followers = [...listAttempts(run, 'map'), ...listAttempts(run, 'reduce')].filter(
    ({ event, to, method }) =>
      event > attempt.endEvent &&
      (to === attempt.to || (attempt.method === 'map' && method === 'reduce')),
  )
  return Math.min(...followers.map(({ event }) => event))
}

/** Finds reruns of completed tasks whose output and checkpoint were both still available. */
function findNeedlessReruns(run: Run, method: string): Witness[] {
  return listReruns(run, method).flatMap(({ earlier, rerun }) => {
    const isBetween = (event: number): boolean => event > earlier.event && event < rerun.event
    const checkpointBound = Math.min(findCheckpointBound(run, earlier), rerun.event)
    // A database outage that begins before the attempt can also make the write fail.
    const mayLackCheckpoint = run
      .events('crash')
      .filter(({ instance, event }) => !instance.startsWith('worker') && event < checkpointBound)
      .some(({ instance, event }) => instance !== 'master' || event > earlier.event)
    const wasUnavailable = listProbes(run).some(
      (call) => call.to === earlier.to && !isCompleted(call) && isBetween(call.endEvent),
    )
    // A failed heartbeat abandons the attempt, even if its response is already in transit.
    const wasAbandoned = run
      .calls('worker', 'ping')
      .filter(({ to, outcome }) => to === earlier.to && outcome !== 'ok')
      .some(({ event, endEvent }) => event < earlier.endEvent && isBetween(endEvent))
    if (mayLackCheckpoint || wasAbandoned || (method === 'map' && wasUnavailable)) return []
    const repetition = `${rerun.to} repeated ${method} task ${rerun.payload.index}`
    const because = `${repetition}, although the output of ${earlier.to} was available`
    return [
      {
        event: rerun.event,
        because,
        subject: [`task ${rerun.payload.index}`, earlier.to, rerun.to],
      },
    ]
  })
}

/** Returns the number of pairs that the busiest reduce task fetched. */
function measureLargestPartition(run: Run): number {
  const sizes = Array<number>(run.knobs.partitions).fill(0)
  for (const { payload, result } of run.calls('worker', 'fetch'))
    sizes[payload.partition]! += result?.pairs.length ?? 0
  return Math.max(...sizes)
}

export default [
  eventually(
    'every started job finishes',
    (run) => {
      const unfinished = countUnfinishedPartitions(run)
      const { outcome } = getRequest(run)
      // A request can fail before the master has stored the job.
      const wasRejected =
        !['ok', 'pending'].includes(outcome) && listAttempts(run, 'map').length === 0
      if (unfinished === 0 || (wasRejected && !hasNoFaults(run))) return undefined
      const observed = `${unfinished} of ${run.knobs.partitions} partitions have no output`
      const missing = listAttempts(run, 'reduce').findLast(({ result }) => result)?.result.missing
      const cause = missing?.length
        ? `. The last reducer could not fetch the output of these map tasks: ${missing.join(', ')}`
        : ''
      return { because: `${observed}; expected 0${cause}` }
    },
    { id: 'every-job-comes-end', role: 'invariant' },
  ),

  eventually(
    'the client receives the result unless the master or its database crashes',
    (run) => {
      const { outcome, endEvent: event } = getRequest(run)
      if (outcome === 'ok') return undefined
      return { event, because: `the outcome of the request is ${outcome}; expected ok` }
    },
    {
      id: 'client-receives-result',
      role: 'invariant',
      when: (run) => run.events('crash').every(({ instance }) => instance.startsWith('worker')),
    },
  ),

  always(
    'every value equals the result of a sequential computation',
    (run) => findWrongValue(run, computeSequentially),
    {
      id: 'result-loop-over-whole',
      role: 'invariant',
      precondition: 'the job returns a result',
      when: hasResult,
    },
  ),

  eventually(
    'every key occurs exactly once in the result',
    (run) => findMissingOrRepeatedKey(run, computeSequentially),
    {
      id: 'no-key-missing-none',
      role: 'invariant',
      precondition: 'the job returns a result',
      when: hasResult,
    },
  ),

  always(
    'a completed map task runs again only if its output is unavailable',
    (run) => findNeedlessReruns(run, 'map'),
    { id: 'finished-map-runs-again', role: 'invariant', when: (run) => !hasNoFaults(run) },
  ),

  always(
    'a worker crash does not repeat a completed reduce task',
    (run) => findNeedlessReruns(run, 'reduce'),
    { id: 'finished-reduce-kept-whoever', role: 'invariant', when: hasCrash },
  ),

  always(
    'each task runs once if there are no faults or timeouts',
    (run) => {
      const count = countExtraAttempts(run)
      return count > 0 ? { because: `there were ${count} extra attempts; expected 0` } : undefined
    },
    { id: 'while-nobody-dies-dawdles', role: 'performance', when: hasNoFaultsOrTimeouts },
  ),

  sometimes(
    'a worker crashes after it has completed map tasks',
    (run) =>
      run.events('crash').flatMap(({ event, instance }) => {
        const { length } = listAttempts(run, 'map').filter(
          (call) => call.to === instance && isCompleted(call) && call.endEvent < event,
        )
        return length > 0 ? [{ event, because: `${instance} had completed ${length} tasks` }] : []
      }),
    {
      id: 'worker-dies-finished-map',
      role: 'demonstration',
      scenarios: ['disk-gone', 'dies-in-reduce'],
      never: 'No worker crashed after it had completed map tasks',
    },
  ),

  sometimes(
    'a map task whose output was lost runs again',
    (run) =>
      listReruns(run, 'map').map(({ earlier, rerun }) => ({
        event: rerun.event,
        because: `${rerun.to} repeated map task ${rerun.payload.index} of ${earlier.to}`,
      })),
    {
      id: 'lost-map-task-done',
      role: 'demonstration',
      scenarios: ['disk-gone', 'dies-in-reduce'],
      never: 'No map task ran again after its output was lost',
    },
  ),

  sometimes(
    'a restarted master continues from its checkpoint',
    (run) => {
      const crash = run.events('crash').find(({ instance }) => instance === 'master')
      if (!crash) return undefined
      const maps = listAttempts(run, 'map')
      const later = maps.filter(({ event }) => event > crash.event)
      const kept = maps.filter(
        ({ payload }) => !later.some((call) => call.payload.index === payload.index),
      )
      if (kept.length === 0 || later.length === 0) return undefined
      return { event: later[0]!.event, because: `${kept.length} map tasks did not run again` }
    },
    {
      id: 'new-master-goes-old',
      role: 'demonstration',
      scenarios: ['master-dies'],
      never: 'The master never continued from its checkpoint',
    },
  ),

  compare('a job survives a worker crash only if the master repeats completed map tasks', {
    id: 'reexecution-finishes-job',
    runs: {
      naive: { scenario: 'disk-gone', variant: 'naive' },
      pattern: { scenario: 'disk-gone' },
    },
    measure: countUnfinishedPartitions,
    unit: 'unfinished partitions',
    holds: ({ naive, pattern }) => naive > 0 && pattern === 0,
  }),

  compare('three workers finish the job at least 2.5 times as fast as one', {
    id: 'n-workers-map-little',
    runs: { one: { scenario: 'count', knobs: { workers: 1 } }, three: { scenario: 'count' } },
    measure: measureJobMs,
    unit: 'ms',
    holds: ({ one, three }) => one >= 2.5 * three,
  }),

  compare('a combiner reduces the input of the busiest reducer by at least 80% for a hot key', {
    id: 'combiner-shrinks-hot-partition',
    runs: { off: { scenario: 'coins' }, on: { scenario: 'coins', knobs: { combiner: 'on' } } },
    measure: measureLargestPartition,
    unit: 'pairs',
    holds: ({ off, on }) => on <= 0.2 * off,
  }),

  compare('one straggler makes the job slower than it is on a single healthy worker', {
    id: 'straggler-delays-job',
    runs: { single: { scenario: 'count', knobs: { workers: 1 } }, slow: { scenario: 'straggler' } },
    measure: measureJobMs,
    unit: 'ms',
    holds: ({ single, slow }) => slow > single,
  }),
]
