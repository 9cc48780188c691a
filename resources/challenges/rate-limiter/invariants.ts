import type { History, Invariant, JudgingContext, Violation } from '../judge/history.ts'
import { describeWhen, formatTime, formatValue } from '../judge/history.ts'
import {
  type Client,
  isAdmitted,
  isRefused,
  listClients,
  listFaults,
  listRates,
  meetsFault,
  type Request,
} from './decisions.ts'
import { defaultRate, faultFactor, maxRate } from './limits.ts'

const maxAttempts = 4
const retryDelayMs = 250

const formatCount = (count: number, noun: string): string =>
  `${count} ${noun}${count === 1 ? '' : 's'}`

/** An attempt whose response was lost can count too, and the duration bounds their number. */
const countPossibleAttempts = ({ startMs, endMs }: Request): number =>
  Math.min(maxAttempts, 1 + Math.floor((endMs - startMs) / retryDelayMs))

/** Compares the admissions in the interval that ends with `at` with the client's limit. */
function measureInterval(
  client: Client,
  { fromMs, at, count }: { fromMs: number; at: Request; count: number },
  context: JudgingContext,
) {
  const rate = Math.max(...listRates(client, fromMs, at.endMs))
  const isInFault = meetsFault(context, fromMs, at.endMs)
  const durationMs = at.endMs - fromMs
  const getBound = (limit: number) =>
    Math.floor((isInFault ? faultFactor : 1) * limit * (1 + durationMs / 1000))
  const bound = getBound(rate)
  const ignoresRule = count <= getBound(defaultRate)
  return { client, at, fromMs, count, rate, bound, durationMs, isInFault, ignoresRule }
}

/** Returns the first admission of an interval, and the two around its longest pause. */
function sampleAdmissions({ requests }: Client, fromMs: number, at: Request): Request[] {
  const admitted = requests.filter(
    (request) => isAdmitted(request) && request.startMs >= fromMs && request.endMs <= at.endMs,
  )
  const pauses = admitted.slice(1).map(({ startMs }, index) => startMs - admitted[index]!.startMs)
  const longest = pauses.indexOf(Math.max(...pauses))
  return admitted.filter((_, index) => [0, longest, longest + 1].includes(index))
}

/** Returns the start of the first interval in which a client was admitted too often. */
function findExcessStart(client: Client, context: JudgingContext): number | undefined {
  const admitted = client.requests.filter(isAdmitted)
  for (const at of admitted.toSorted((a, b) => a.endMs - b.endMs)) {
    const latestFirst = admitted.filter(({ endMs }) => endMs <= at.endMs).reverse()
    const first = latestFirst.find(({ startMs: fromMs }, index) => {
      const { count, bound } = measureInterval(client, { fromMs, at, count: index + 1 }, context)
      return count > bound
    })
    if (first) return first.startMs
  }
  return undefined
}

/** Returns one interval for each client that exceeded its limit, extended to its largest excess. */
function listExcesses(history: History, context: JudgingContext) {
  return listClients(history).flatMap((client) => {
    const fromMs = findExcessStart(client, context)
    if (fromMs === undefined) return []
    return client.requests
      .filter((at) => isAdmitted(at) && at.startMs >= fromMs)
      .sort((a, b) => a.endMs - b.endMs)
      .map((at, index) => measureInterval(client, { fromMs, at, count: index + 1 }, context))
      .reduce((worst, other) =>
        other.count - other.bound > worst.count - worst.bound ? other : worst,
      )
  })
}

/** Returns the most attempts that can count in the second before a request, including its own. */
function countRecentAttempts(client: Client, at: Request, context: JudgingContext): number {
  // A command that a fault has delayed can still be counted after that fault.
  const ended = listFaults(context).filter(
    ({ untilMs, recoveredMs }) => untilMs <= at.endMs && at.startMs <= recoveredMs + 1000,
  )
  const fromMs = Math.min(at.startMs - 1000, ...ended.map((fault) => fault.fromMs))
  return client.requests
    .filter(({ startMs, endMs }) => startMs <= at.endMs && endMs >= fromMs)
    .reduce((sum, request) => sum + countPossibleAttempts(request), 0)
}

/** Returns the refusals of clients that were within their limit. */
function listFalseRefusals(history: History, context: JudgingContext) {
  return listClients(history).flatMap((client) =>
    client.requests.flatMap((at, index) => {
      // This shortcut keeps a flood from taking quadratic time.
      const earlier = client.requests[index - maxRate]
      if (!isRefused(at) || (earlier && earlier.startMs >= at.startMs - 1000)) return []
      const rate = Math.min(...listRates(client, at.startMs - 1000, at.endMs))
      const count = countRecentAttempts(client, at, context)
      if (count > rate) return []
      const attempts = `it had made at most ${formatCount(count, 'attempt')} in the last second`
      const finding = `was refused ${describeWhen(at, context)}, although ${attempts}`
      return { client, at, rate, finding, needsRule: count > defaultRate }
    }),
  )
}

function checkRetryTime(client: Client, index: number, context: JudgingContext): Violation | [] {
  const [at, retry, next] = client.requests.slice(index, index + 3) as [Request, ...Request[]]
  const subject = client.name
  if (!at.ok || isAdmitted(at)) return []
  const waitMs = at.answer?.retryAfterMs
  if (!isRefused(at) || typeof waitMs !== 'number' || !(waitMs > 0 && waitMs <= 1000)) {
    const expected = 'neither an admission nor a refusal with a retryAfterMs of 1 to 1000'
    const reason = `The client ${subject} got ${formatValue(at.answer)}, which is ${expected}`
    return { at, reason, subject }
  }
  if (!retry || !isRefused(retry) || retry.startMs < at.endMs + waitMs + 10) return []
  const isAlone =
    !(next && next.startMs <= retry.endMs) &&
    client.requests.slice(0, index).every(({ endMs }) => endMs <= at.startMs)
  if (!isAlone || client.rule || meetsFault(context, at.startMs, retry.endMs)) return []
  const told = `The client ${subject} was told to wait ${waitMs} ms at ${formatTime(at.endMs)}`
  return { at: retry, reason: `${told}, but it was refused again after that time`, subject }
}

export const invariants: Invariant[] = [
  {
    id: 'upper-bound',
    name: 'No client exceeds its limit',
    findViolations: (history, context) =>
      listExcesses(history, context)
        .filter(({ ignoresRule }) => !ignoresRule)
        .map(({ client, at, fromMs, count, rate, bound, durationMs, isInFault }) => {
          const { name } = client
          const found = `The client ${name} was admitted ${count} times in ${formatTime(durationMs)}`
          const allowed = `${bound}${isInFault ? ' during a fault' : ''}`
          const reason = `${found}, but its limit of ${rate} per second allows ${allowed}`
          return { at, reason, subject: name, related: sampleAdmissions(client, fromMs, at) }
        }),
  },
  {
    id: 'no-false-refusals',
    name: 'A client within its limit is admitted',
    findViolations: (history, context) =>
      listFalseRefusals(history, context)
        .filter(({ needsRule }) => !needsRule)
        .map(({ client: { name }, at, rate, finding }) => ({
          at,
          reason: `The client ${name} ${finding}. Its limit is ${rate} per second`,
          subject: name,
        })),
  },
  {
    id: 'retry-time',
    name: 'A refusal says when to retry',
    findViolations: (history, context) =>
      listClients(history).flatMap((client) =>
        client.requests.flatMap((_, index) => checkRetryTime(client, index, context)),
      ),
  },
  {
    id: 'current-rules',
    name: 'A new rule applies within 2 s',
    appliesTo: ({ streams = {} }) => 'rule changes' in streams,
    findViolations(history, context) {
      const report = ({ name, rule }: Client, at: Request, finding: string): Violation => {
        const origin = `was set to ${rule!.args.rate} at ${formatTime(rule!.endMs)}`
        const reason = `The limit of the client ${name} ${origin}, but the client ${finding}`
        return { at, reason, subject: name, related: [rule] }
      }
      const admissions = listExcesses(history, context)
        .filter(({ ignoresRule }) => ignoresRule)
        .map(({ client, at, count, durationMs }) => {
          const times = `${formatCount(count, 'time')} in ${formatTime(durationMs)}`
          return report(client, at, `was admitted ${times} ${describeWhen(at, context)}`)
        })
      const refusals = listFalseRefusals(history, context)
        .filter(({ needsRule }) => needsRule)
        .map(({ client, at, finding }) => report(client, at, finding))
      return [...admissions, ...refusals]
    },
  },
]
