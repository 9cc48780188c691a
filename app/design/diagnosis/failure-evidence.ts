/** Indexes a failed run for the rules that explain it. */

import type { Step } from '../../analysis/story/collect-steps.ts'
import type { Focus } from '../../analysis/story/find-focus.ts'
import type { Term } from '../../analysis/story/find-terms.ts'
import type { CheckResult } from '../../model/protocol/run-types.ts'
import { HandlerByRowIndex } from '../../model/trace/indexes/handler-by-row.ts'
import { OutageIndex } from '../../model/trace/indexes/outages.ts'
import type { DesignRun } from '../challenge/design-run.ts'
import { findPromisedMs } from '../challenge/explain-failure.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'
import type { ResolvedRoute } from '../whiteboard/route-types.ts'
import {
  type BoardDesign,
  createEventLocator,
  listRouteEntries,
  type RoutePosition,
} from './board-design.ts'
import type { Finding } from './failure-types.ts'

/** One entry into a hop or a step of the board. */
export interface Visit extends RoutePosition {
  readonly row: number
  readonly activity: number
}

export interface Evidence extends Focus {
  readonly run: DesignRun
  readonly drawn: BoardDesign | undefined
  readonly routes: readonly ResolvedRoute[]
  /** The limit of the failed requirement, if that is a duration. */
  readonly deadlineMs: number | undefined
  /** The time that its promises allow for a write to show. */
  readonly promisedMs: number | undefined
  /** The keys that the failure names, the rarest first. */
  readonly named: readonly Term[]
  /** The steps of the request that revealed the failure. */
  readonly own: readonly Step[]
  /** The steps and the visits up to the harm. */
  readonly past: readonly Step[]
  readonly visits: readonly Visit[]
  readonly outages: OutageIndex
  locate(row: number): RoutePosition | undefined
  /** Returns the call or the delivery whose handler ran a step. */
  findCaller(step: Step): Step | undefined
}

/** What a rule has observed. */
export interface Observation {
  readonly steps: readonly Step[]
  readonly findings: readonly Finding[]
  /** The places that produced these findings. */
  readonly places: readonly BoardPlace[]
  /** True if the other decisions that these steps passed through had no part in them. */
  readonly isConclusive?: boolean
  /** The events of the crashes that matter. By default, those that touched the steps do. */
  readonly crashes?: readonly number[]
}

export type Rule = (evidence: Evidence) => Observation | undefined

export function collectEvidence(
  run: DesignRun,
  { id, measurement }: CheckResult,
  focus: Focus,
  drawn?: BoardDesign,
): Evidence {
  const { trace, index, terms, anchor, harmEvent } = focus
  const outages = new OutageIndex(trace)
  outages.extend(trace.count)
  const handlers = new HandlerByRowIndex(trace)
  handlers.extend(trace.count)
  const visits = (drawn ? listRouteEntries(run, drawn) : [])
    .flatMap(({ rows, ...position }) => rows.map((row) => ({ ...position, row })))
    .filter(({ row }) => row > 0 && row <= harmEvent)
    .map((visit) => ({ ...visit, activity: index.findStep(visit.row)?.activity ?? 0 }))
    .sort((a, b) => a.row - b.row || (a.hop ?? 99) - (b.hop ?? 99))
  // A word that the code contains is a column or a status, which identifies nothing.
  const words = new Set(
    Object.values(run.design.files)
      .join()
      .match(/[a-z]+/g),
  )
  return {
    ...{ ...focus, run, drawn, visits, outages },
    deadlineMs: measurement?.unit === 'ms' ? measurement.limit : undefined,
    promisedMs: findPromisedMs(run.design.challenge.spec, id),
    routes: drawn?.resolved.routes ?? [],
    named: terms.keys
      .filter(({ label }) => !words.has(label))
      .sort((a, b) => a.steps.size - b.steps.size),
    own: index.byActivity.get(anchor.activity)!,
    past: index.steps.filter(({ event }) => event <= harmEvent),
    locate: createEventLocator(trace, drawn),
    findCaller(step) {
      const leadsThere = (other?: Step) =>
        other?.to === step.from && other.from !== other.to && other.event < step.event
      const caller = index.findStep(handlers.getArrivalRow(step.event))
      // A timer has its own handler, but it continues the request that set it.
      return leadsThere(caller) ? caller : index.byActivity.get(step.activity)!.findLast(leadsThere)
    },
  }
}

export const toPlace = ({ step, hop }: RoutePosition): BoardPlace =>
  hop === undefined ? { type: 'step', step } : { type: 'hop', route: step, index: hop }

export const listSiblings = ({ index }: Evidence, { activity }: Step): readonly Step[] =>
  index.byActivity.get(activity)!

/** The same payload can be published to several topics. */
export const findPublication = (evidence: Evidence, delivery: Step): Step | undefined =>
  listSiblings(evidence, delivery).find(
    ({ kind, name, input }) =>
      kind === 'publish' && name === delivery.name && input === delivery.input,
  )

export const listVisits = ({ visits }: Evidence, steps: readonly Step[]): Visit[] =>
  visits.filter((visit) => steps.some(({ activity }) => activity === visit.activity))

export const findRoute = ({ routes }: Evidence, position: RoutePosition | undefined) =>
  routes.find(({ id }) => id === position?.step)

export const findPart = ({ drawn }: Evidence, { step, hop = -1 }: RoutePosition) =>
  drawn?.board.routes[step]?.[hop]?.part

/** Rates how specifically a text concerns the failure. It is 0 if the text has none of its keys. */
export const rateText = ({ named }: Evidence, text: string): number =>
  named.reduce((sum, { pattern, steps }) => sum + (pattern.test(text) ? 1 / steps.size : 0), 0)

export const getCommitTable = (commit: string): string => /\w+/.exec(commit)![0]

export const isSkippedInsert = ({ input, output }: Step): boolean =>
  /on conflict do nothing/i.test(input) && /\b0 rows/.test(output)

/** An index that rejects the repetition of a statement or of a request does its job. */
export function isRepeatedInsert(evidence: Evidence, step: Step): boolean {
  const { table } = summarizeStatement(step)
  const [request] = listSiblings(evidence, step)
  const isOriginal = (other: Step) => {
    if (other.input === step.input) return true
    // All rounds of a relay begin with the same statement, but they handle different rows.
    if (request!.kind === 'statement') return false
    const [root] = listSiblings(evidence, other)
    const isSameRequest = root!.name === request!.name && root!.input === request!.input
    return isSameRequest && root !== request && summarizeStatement(other).table === table
  }
  // Of two simultaneous attempts, the later one can be the one that inserts the row.
  return evidence.index.steps.some(
    (other) =>
      other.kind === 'statement' &&
      other.event < step.endEvent &&
      /on conflict do nothing/i.test(other.input) &&
      !isSkippedInsert(other) &&
      isOriginal(other),
  )
}

/** Returns the first write of a statement, or else its first read or its first word. */
export function summarizeStatement({ input }: Step): { verb: string; table: string } {
  const [, verb = '', table = ''] =
    /\b(insert(?= into)|delete(?= from)|(?<!for )update)(?: into| from)? (?:"[\w-]+"\.)?(\w+)/i.exec(
      input,
    ) ??
    /\b(select)\b.*?\bfrom (?:"[\w-]+"\.)?(\w+)/is.exec(input) ??
    /(\w+)/.exec(input) ??
    []
  return { verb: verb.toLowerCase(), table }
}
