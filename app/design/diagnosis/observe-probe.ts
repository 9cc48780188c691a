/** Follows the request of a probe to the one step whose promise it has broken. */
import type { Step } from '../../analysis/story/collect-steps.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { findStep } from '../whiteboard/board-lookup.ts'
import {
  type Evidence,
  getCommitTable,
  isRepeatedInsert,
  isSkippedInsert,
  listVisits,
  type Observation,
  rateText,
  summarizeStatement,
  toPlace,
} from './failure-evidence.ts'
import type { Finding } from './failure-types.ts'

/** What a promise of a learner's model is about. */
export interface ProbedStep {
  readonly operation: string
  /** The step, followed by the steps that call it and the first change of the operation. */
  readonly routes: readonly [string, ...string[]]
  readonly table: string | undefined
  /** The earlier step that reads the row which this one changes. */
  readonly read?: string | undefined
  readonly aspect: 'done' | 'once' | 'winner'
  /** The ID of the only request to follow. */
  readonly request?: string | undefined
  /** A limit usually breaks because a condition or an index is missing, which no event shows. */
  readonly isLimit?: boolean
}

const maxSteps = 9
const requestIdPattern = /\breq-\d+/

/** Also returns the call that shows the result, because a probe makes several at its deadline. */
export function observeProbe(
  evidence: Evidence,
  probed: ProbedStep,
): { observation: Observation; anchor: Step } | undefined {
  const { trace, index, past, harmEvent, locate } = evidence
  const { operation, routes, table, aspect, request, isLimit } = probed
  const [route] = routes
  const calls = past.filter(
    ({ kind, from, event }) =>
      kind === 'call' && index.isClient(from) && trace.request(event) === trace.request(harmEvent),
  )
  const sent = calls.filter(
    ({ name, input }) =>
      name === operation && (!request || requestIdPattern.exec(input)?.[0] === request),
  )
  if (sent.length === 0) return undefined
  const ids = sent.map(({ input }) => requestIdPattern.exec(input)?.[0])
  const pattern = new RegExp(`\\b(${ids.join('|')})\\b`)
  const getRoute = ({ event }: Step) => locate(event)?.step.split(':')[0] ?? ''
  const isInvolved = ({ activity, input, commits }: Step) =>
    sent.some((call) => call.activity === activity) || pattern.test(input + commits)
  const work = past.filter(
    (step) =>
      /call|publish|delivery|statement/.test(step.kind) &&
      step.input !== 'begin' &&
      !index.isClient(step.from) &&
      isInvolved(step) &&
      ([...routes, probed.read].includes(getRoute(step)) || step.commits.length > 0),
  )
  const changes = work.filter(({ commits }) => commits.some((c) => getCommitTable(c) === table))
  const own = work.filter((step) => [route, probed.read].includes(getRoute(step)))
  const check = calls.findLast(({ name, input }) =>
    table
      ? name === 'inspectRows' && input.includes(`'${table}'`)
      : /^(countCalls|HeadObject)$/.test(name) && !findStep(evidence.drawn!.kit, route)!.isPush,
  )
  // Under a limit, the last two winners show the excess. A delete changes its row only once.
  const attempts = changes.length > 1 ? changes : work.filter((step) => step.commits.length > 0)
  const rivals = [...new Map(attempts.map((step) => [step.activity, step])).values()]
  // If the finding names a value, such as a repeated code, the winners are those that wrote it.
  const cited = rivals.filter(({ commits }) => rateText(evidence, commits.join()) > 0)
  const winners = (cited.length > 1 ? cited : rivals).slice(-2)
  const [first, second] = aspect === 'winner' ? winners : changes
  const place = toPlace({ step: route })

  if (first && second && aspect === 'winner') {
    const reads = [first, second].flatMap(
      ({ activity }) => own.find((step) => step.activity === activity) ?? [],
    )
    const early = reads
      .filter((read) => summarizeStatement(read).verb === 'select' && read.event < first.event)
      .slice(1)
    const findings = early.map(
      ({ event }): Finding => ({ kind: 'readsEarly', event, other: first.event, name: table! }),
    )
    const steps = [...reads, first, second]
    const anchor = sent.find(({ activity }) => activity === second.activity) ?? sent[0]!
    const isConclusive = !isLimit && findings.length > 0
    return { anchor, observation: { steps, findings, places: [place], isConclusive } }
  }
  const anchor = (aspect !== 'winner' && check) || sent.at(-1)!
  if (first && second && aspect === 'once') {
    const isInsert = second.commits.some((c) => c.startsWith('+') && getCommitTable(c) === table)
    // A later step is repeated whenever the first change is.
    const rows = [first, second].map(({ activity }) =>
      work.find((step) => step.activity === activity && step.commits.length > 0),
    )
    const isRetried = rows.every((row) => sent.some(({ activity }) => activity === row?.activity))
    const firstRow = isRetried && rows[1]!.commits.find((commit) => commit.startsWith('+'))
    const unguarded = firstRow ? getCommitTable(firstRow) : isInsert && table
    const event = (firstRow ? rows[1]! : second).event
    const observation: Observation = {
      steps: [...(isRetried ? [] : [sent[0]!]), ...rows.flatMap((row) => row ?? []), first, second],
      findings: unguarded ? [{ kind: 'sameRow', event, name: unguarded }] : [],
      places: [unguarded ? { type: 'table', table: unguarded } : place],
      isConclusive: true,
    }
    return { anchor, observation }
  }

  // A loop repeats one call for each row, of which the first is enough.
  const alike = groupBy(work, (step) =>
    [step.activity, step.kind, step.name, step.input.slice(0, 12)].join(),
  )
  const steps = [...alike.values()].map(([step]) => step!).slice(0, maxSteps)
  const findings = listFindings(evidence, probed, sent, work)
  const rejected = findings.find(({ kind }) => kind === 'insertsNothing')
  // The steps after a skipped one have had no part in the failure.
  const start = Math.max(0, routes.indexOf(findings[0]?.name ?? ''))
  const places: Observation['places'] = rejected
    ? [{ type: 'table', table: rejected.name }]
    : routes.slice(start).map((step) => toPlace({ step }))
  const observation = { steps: [...sent, ...steps], findings, places, isConclusive: !isLimit }
  return { anchor, observation }
}

function listFindings(
  evidence: Evidence,
  { routes }: ProbedStep,
  sent: readonly Step[],
  work: readonly Step[],
): Finding[] {
  const skipped = work.find(isSkippedInsert)
  if (skipped && !isRepeatedInsert(evidence, skipped))
    return [
      { kind: 'insertsNothing', event: skipped.event, name: summarizeStatement(skipped).table },
    ]
  const retry = sent[0]!.isError && sent.find(({ isError }) => !isError)
  if (!retry) return []
  const visits = listVisits(evidence, [retry])
  const omitted = routes.findLast((route) => visits.every(({ step }) => step !== route))
  const isEmpty = work.every(({ activity, commits }) => activity !== retry.activity || !commits[0])
  return omitted && isEmpty ? [{ kind: 'skips', event: retry.event, name: omitted }] : []
}
