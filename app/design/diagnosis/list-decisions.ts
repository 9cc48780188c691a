/** Lists the decisions that a history passed through, without judging any of them. */
import type { Step } from '../../analysis/story/collect-steps.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'
import type { ResolvedRoute } from '../whiteboard/route-types.ts'
import {
  type Evidence,
  findRoute,
  getCommitTable,
  listSiblings,
  listVisits,
  type Observation,
  rateText,
  toPlace,
} from './failure-evidence.ts'
import { findDeviations } from './find-deviations.ts'
import { listLostStores } from './observe-requests.ts'

const maxDecisions = 4

export function listDecisions(evidence: Evidence, observation: Observation): BoardPlace[] {
  const { drawn, anchor, own } = evidence
  const { places, steps, findings, isConclusive } = observation
  if (drawn === undefined) return places.filter(({ type }) => type === 'machine')
  // Without a finding, the request that revealed the failure can also have caused it.
  const isUnexplained = findings.length === 0
  const passed = isConclusive
    ? []
    : listPassed(evidence, [...steps, ...(isUnexplained ? own : [anchor])], isUnexplained)
  // In a race, the reads precede the rows that they lead to.
  const all = findings[0]?.kind === 'readsEarly' ? [...passed, ...places] : [...places, ...passed]
  // A route with one part is described by the settings of that part.
  const simplify = (place: BoardPlace): BoardPlace => {
    if (place.type !== 'step') return place
    const hop = places.find((other) => other.type === 'hop' && other.route === place.step)
    const hasOnePart = drawn.board.routes[place.step]?.length === 1
    return hop ?? (hasOnePart ? toPlace({ step: place.step, hop: 0 }) : place)
  }
  // The kit defines a primary key, and a part defines its own table.
  const isChosen = (place: BoardPlace) => {
    if (place.type !== 'table') return true
    const table = drawn.kit.tables.find(({ name }) => name === place.table)
    return table && (!table.primaryKey || drawn.board.tables[table.name]?.unique)
  }
  const decisions = all.filter(isChosen).map(simplify)
  if (isConclusive) return removeDuplicates(decisions).slice(0, maxDecisions)
  // Few decisions fit, so those that a passing design shares are omitted first.
  const lost = listLostStores(evidence).map(({ place }) => place)
  const deviations = findDeviations(evidence, listReached(evidence, steps).map(simplify))
  const candidates = removeDuplicates([...decisions, ...lost, ...deviations])
  const found = places.filter(isChosen).map(simplify)
  const ranked = removeDuplicates([
    ...found,
    ...lost,
    ...findDeviations(evidence, candidates),
    ...candidates,
  ])
  const kept = ranked.slice(0, maxDecisions).map(identify)
  return candidates.filter((place) => kept.includes(identify(place)))
}

const identify = (place: BoardPlace): string => JSON.stringify(place)

const removeDuplicates = (places: readonly BoardPlace[]): BoardPlace[] => [
  ...new Map(places.map((place) => [identify(place), place])).values(),
]

/** Lists every decision that the work on the subject has reached, even if the history omits it. */
function listReached(evidence: Evidence, shown: readonly Step[]): BoardPlace[] {
  const { drawn, anchor, related, named, past } = evidence
  const { board, resolved } = drawn!
  const steps = [anchor, ...related, ...shown, ...past.filter((step) => named[0]?.steps.has(step))]
  const requests = steps.map((step) => listSiblings(evidence, step)[0]!.name)
  const operations = resolved.operations.filter(({ name }) => requests.includes(name))
  const visited = listVisits(evidence, steps).flatMap((visit) => findRoute(evidence, visit) ?? [])
  const tables = visited.flatMap(({ step }) => step.tables)
  const jobs = resolved.jobs.filter(({ step }) => step.tables.some((name) => tables.includes(name)))
  // A step that was due to run is as relevant as one that ran.
  const callers = [...operations, ...visited, ...jobs]
  // A request that is no operation fetches an object.
  const downloads = resolved.routes.filter(
    ({ step }) => step.kind === 'download' && operations.length === 0,
  )
  const routes = [
    ...new Set([...visited, ...jobs, ...downloads, ...callers.flatMap(({ calls }) => calls)]),
  ]
  const sharded = routes.filter(({ service }) => Object.hasOwn(board.shardKeys, service))
  return [
    ...[...operations, ...routes]
      .flatMap(({ choices }) => choices)
      .map((choice) => ({ type: 'choice', choice }) as const),
    ...routes.map(({ id }) => toPlace({ step: id })),
    ...routes
      .flatMap(({ step }) => step.tables)
      .map((table) => ({ type: 'table', table }) as const),
    ...sharded.map(({ service }) => ({ type: 'shardKey', service }) as const),
    { type: 'machine', machine: { kind: 'service', name: board.system.entry } },
  ]
}

function listPassed(
  evidence: Evidence,
  steps: readonly Step[],
  includesTables: boolean,
): BoardPlace[] {
  const { routes, drawn, locate } = evidence
  const { operations, jobs } = drawn!.resolved
  const shown = steps.flatMap(({ event }) => findRoute(evidence, locate(event)) ?? [])
  const visited = listVisits(evidence, steps).flatMap((visit) => findRoute(evidence, visit) ?? [])
  const hasParts = ({ stops }: ResolvedRoute) => stops.some(({ type }) => type === 'hop')
  // The absence of a part matters only if a step can be interrupted or has a caller to leave.
  const isDivisible = ({ id, step, calls }: ResolvedRoute) =>
    step.external !== undefined ||
    calls.length > 0 ||
    routes.some(({ calls }) => calls.some((call) => call.id === id)) ||
    steps.some(
      (one) =>
        listSiblings(evidence, one).filter(
          ({ kind, event }) => kind === 'statement' && locate(event)?.step === id,
        ).length > 1,
    )
  const callers = [...visited, ...operations].filter(({ calls }) =>
    calls.some((call) => shown.some(({ id }) => id === call.id)),
  )
  const tables = shown.flatMap(({ step }) => step.tables)
  const inserted = steps
    .flatMap(({ commits }) => commits)
    .filter((text) => text.startsWith('+') && rateText(evidence, text) > 0)
    .map(getCommitTable)
  const toStep = ({ id }: ResolvedRoute) => toPlace({ step: id })
  return [
    ...[...shown, ...callers]
      .flatMap(({ choices }) => choices)
      .map((choice) => ({ type: 'choice', choice }) as const),
    ...shown.filter((route) => hasParts(route) || isDivisible(route)).map(toStep),
    // A step that the requirement concerns may never have started.
    ...shown
      .flatMap(({ calls }) => calls)
      .filter(({ step }) => evidence.terms.countWords(step.name) > 0)
      .map(toStep),
    ...jobs.filter(({ step }) => step.tables.some((table) => tables.includes(table))).map(toStep),
    ...visited.filter((route) => hasParts(route) && route.step.kind !== 'read').map(toStep),
    ...(includesTables ? inserted : []).map((table) => ({ type: 'table', table }) as const),
  ]
}
