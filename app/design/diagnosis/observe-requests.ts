/** The rules that find where a request got its answer, and what it waited for. */

import {
  findBest,
  getDurationMs,
  getSignature,
  overlaps,
  type Step,
} from '../../analysis/story/collect-steps.ts'
import type { Term } from '../../analysis/story/find-terms.ts'
import { groupBy } from '../../model/trace/collections.ts'
import { formatDuration } from '../../model/trace/text/format-value.ts'
import { listBlockedStarts } from '../challenge/blocked-starts.ts'
import type { Machine } from '../challenge/challenge-types.ts'
import { findFullCache } from '../challenge/explain-failure.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'
import { flattenRoutes } from '../whiteboard/resolve-board.ts'
import {
  type Evidence,
  findPart,
  findPublication,
  findRoute,
  getCommitTable,
  isRepeatedInsert,
  isSkippedInsert,
  listSiblings,
  listVisits,
  type Observation,
  type Rule,
  rateText,
  summarizeStatement,
  toPlace,
  type Visit,
} from './failure-evidence.ts'
import type { Finding } from './failure-types.ts'

const partKinds = {
  instance: 'service',
  database: 'database',
  'read-replica': 'database',
  cache: 'cache',
  broker: 'broker',
  log: 'log',
  'object-store': 'objectStore',
  cdn: 'objectStore',
} as const

export const toMachinePlace = ({ kind, declaredAs }: Machine): BoardPlace => ({
  type: 'machine',
  machine: { kind: partKinds[kind], name: declaredAs },
})

const isTransfer = ({ kind }: Step): boolean => /call|publish|delivery|statement/.test(kind)
const hasFailed = (step: Step): boolean => isTransfer(step) && (step.isError || step.endEvent === 0)
const isEmptyWrite = (step: Step): boolean =>
  /\b0 rows/.test(step.output) && summarizeStatement(step).verb !== 'select'

/** The answer came from a cache or a replica, and its table had changed. */
export const observeCopy: Rule = (evidence) => {
  const visits = listVisits(evidence, evidence.own)
  const hits = visits.filter(
    (visit) =>
      findPart(evidence, visit) === 'cache' &&
      visit === visits.findLast(({ step }) => step === visit.step),
  )
  if (hits.length === 0) return describeCopy(evidence, visits)
  // A request can use several caches, of which only one is out of date.
  const copies = hits.flatMap((hit) => describeCopy(evidence, visits, hit) ?? [])
  return copies.find(({ isConclusive }) => isConclusive) ?? copies[0]
}

/** A handler can throw because a cache disagrees with the table that it then writes. */
export const observeStaleDecision: Rule = (evidence) => {
  const isRejected = evidence.anchor.isError && evidence.own.some(isEmptyWrite)
  const copy = isRejected ? observeCopy(evidence) : undefined
  return copy && { ...copy, steps: [...copy.steps, evidence.own.findLast(isEmptyWrite)!] }
}

function describeCopy(
  evidence: Evidence,
  visits: readonly Visit[],
  hit?: Visit,
): Observation | undefined {
  const { trace, own, past, anchor, locate } = evidence
  const query = own.findLast(({ kind }) => kind === 'statement')
  const position = hit ?? (query && query.to !== query.from ? locate(query.event) : undefined)
  if (position === undefined) return undefined
  // The answer of a request that runs another write is the result of that write.
  if (
    !anchor.isError &&
    visits.some(
      (visit) => visit.step !== position.step && findRoute(evidence, visit)?.step.kind === 'write',
    )
  )
    return undefined
  const tables = flattenRoutes([findRoute(evidence, position)!]).flatMap(({ step }) => step.tables)
  const isOnRoute = (step: Step) => isTransfer(step) && locate(step.event)?.step === position.step
  const lookup = own.findLast((step) => isOnRoute(step) && locate(step.event)!.hop === position.hop)
  const getKey = ({ input }: Step) => /'.*?'/.exec(input)?.[0]
  // A local cache leaves no event, but it keeps what its instance has last fetched.
  const isFill = (step: Step) =>
    lookup
      ? step.name === 'SET' && getKey(step) === getKey(lookup)
      : step.from === trace.instance(hit!.row) &&
        listSiblings(evidence, step)[0]!.output === anchor.output
  const fill =
    hit &&
    past.findLast(
      (step) => step.event < (lookup?.event ?? hit.row) && isOnRoute(step) && isFill(step),
    )
  const rate = ({ commits }: Step) =>
    rateText(evidence, commits.filter((text) => tables.includes(getCommitTable(text))).join())
  const write = findBest(
    past.filter((step) => step.commits.length > 0 && rate(step) > 0).reverse(),
    rate,
  )
  const fetch =
    fill &&
    listSiblings(evidence, fill).findLast((step) => step.kind === 'statement' && isOnRoute(step))
  // A copy that was read from the primary after the last write is not out of date.
  if (
    write &&
    fetch &&
    fetch.from === fetch.to &&
    fetch.event > write.endEvent &&
    getKey(listSiblings(evidence, fetch)[0]!) === getKey(anchor)
  )
    return undefined
  const evictions = (write ? listVisits(evidence, [write]) : []).filter(
    (visit) => findPart(evidence, visit) === 'evict',
  )
  const deletion = write && listSiblings(evidence, write).find(({ name }) => name === 'DEL')
  const source = fill && !lookup ? locate(fill.event) : undefined
  const event = lookup?.event ?? anchor.event
  const ageUs = fill ? trace.time(event) - trace.time(fill.event) : Infinity
  const findings: Finding[] = fill
    ? [
        { kind: 'fills', event: fill.event, name: position.step },
        {
          kind: 'cachedFor',
          event,
          name: formatDuration(ageUs),
        },
      ]
    : [{ kind: hit ? 'cached' : 'replica', event, name: position.step }]
  return {
    steps: [deletion && fetch, fill, write, deletion, lookup].filter((step) => step !== undefined),
    findings,
    places: [position, ...(source?.hop === undefined ? [] : [source]), ...evictions].map(toPlace),
    // A copy that is younger than the limit cannot have exceeded it alone.
    isConclusive:
      write !== undefined &&
      evidence.named[0]!.steps.has(write) &&
      ageUs > (evidence.deadlineMs ?? 0) * 1000,
    ...(evictions.length === 0 && { crashes: [] }),
  }
}

/** A client repeats a failed request within this time. */
const maxRetryGapUs = 500_000

function findFirstAttempt({ trace, past, anchor }: Evidence): Step {
  return past
    .filter(
      ({ isError, name, input, from }) =>
        isError && from === anchor.from && name === anchor.name && input === anchor.input,
    )
    .reduceRight(
      (next, step) =>
        step.endEvent < next.event &&
        trace.time(next.event) - trace.time(step.endEvent) < maxRetryGapUs
          ? step
          : next,
      anchor,
    )
}

/** A request needed an instance whose start was waiting for a machine that had failed. */
export const observeBlockedStart: Rule = (evidence) => {
  const { run, trace, index, anchor } = evidence
  const attempt = anchor.isError ? anchor : findFirstAttempt(evidence)
  const call = listSiblings(evidence, attempt).findLast(
    (step) => step.kind === 'call' && hasFailed(step),
  )
  if (call === undefined) return undefined
  const start = listBlockedStarts(trace, call.endEvent || call.event).find(
    ({ lane, crash }) =>
      crash < call.event &&
      (call.to === 0 ? namesService(call, trace.lane(lane).service) : call.to === lane),
  )
  const machine = run.design.system.machines.find(({ name }) => name === start?.machine)
  if (start === undefined || machine === undefined) return undefined
  const request = (start.request && index.findStep(start.request)) || call
  return {
    steps: [request, call],
    findings: [{ kind: 'cannotStart', event: request.event, name: machine.declaredAs }],
    places: [toMachinePlace(machine)],
    isConclusive: true,
    ...(start.outage.kind === 'crash' && { crashes: [start.outage.from, start.crash] }),
  }
}

/** A call has no receiver if all instances are down, so only its error names the service. */
const namesService = ({ output }: Step, service: string): boolean =>
  output.split(/[^\w-]+/).includes(service)

/** A request that joins a batch gets the error of a call that another request has made. */
const findSharedCall = ({ past }: Evidence, request: Step): Step | undefined =>
  past.findLast(
    ({ from, isError, endEvent, output }) =>
      from === request.to &&
      isError &&
      endEvent > request.event &&
      endEvent < request.endEvent &&
      request.output.includes(output),
  )

/** A request met an error, possibly at a machine that was down and had no substitute. */
export const observeError: Rule = (evidence) => {
  const { run, trace, outages, anchor, locate } = evidence
  const attempt = anchor.isError ? anchor : findFirstAttempt(evidence)
  const findFailed = (request: Step) =>
    listSiblings(evidence, request).findLast(
      (step) => hasFailed(step) && step.event < request.endEvent,
    )
  const last = findFailed(attempt)
  const batch = last === attempt ? findSharedCall(evidence, attempt) : undefined
  const failed = batch ? findFailed(batch) : last
  if (failed === undefined) return undefined
  const { machines } = run.design.system
  const crashes = outages
    .listInRange(failed.event, attempt.endEvent)
    .filter(({ kind }) => kind === 'crash')
  const names = crashes.map(({ lane }) => trace.lane(lane).name)
  const target = trace.lane(failed.to)
  const needed = machines.filter(({ name, kind }) => {
    if (failed.kind === 'statement') return name === `database/${target.database}`
    if (failed.kind === 'publish') return kind === 'broker'
    const service = name.split('#')[0]!
    return failed.to === 0 ? namesService(failed, service) : service === target.service
  })
  const down = needed.every(({ name }) => names.includes(name)) ? needed[0] : undefined
  if (down === undefined && failed === attempt) return undefined
  const position = locate(failed.event)
  const hops = position?.hop === undefined ? [] : [toPlace(position)]
  const own = crashes.filter((_, at) => needed.some(({ name }) => name === names[at]))
  return {
    steps: [failed],
    findings: [
      {
        kind: down ? 'unavailable' : 'interrupted',
        event: failed.event,
        name: down?.declaredAs ?? position?.step ?? failed.name,
      },
    ],
    places: down ? [toMachinePlace(down), ...hops] : position ? [toPlace(position)] : [],
    isConclusive: down !== undefined && findRoute(evidence, position)?.step.kind !== 'effect',
    ...(down && { crashes: own.map(({ from }) => from) }),
  }
}

/** Lists the stores that were down at the harm and never returned, each with its crash. */
export function listLostStores({ run, trace, outages, harmEvent }: Evidence) {
  const crashes = outages
    .at(harmEvent)
    .filter(({ kind, to }) => kind === 'crash' && to > trace.count)
  return run.design.system.machines.flatMap((machine) => {
    const crash = crashes.find(({ lane }) => trace.lane(lane).name === machine.name)
    const isStore = /^(database|cache|broker)$/.test(machine.kind)
    return crash && isStore ? { place: toMachinePlace(machine), crash: crash.from } : []
  })
}

/** A client that waits for a lost store to return sends nothing, so no step names that store. */
export const observeLostStore: Rule = (evidence) => {
  const lost = listLostStores(evidence)
  if (lost.length === 0) return undefined
  return {
    steps: evidence.own.filter(hasFailed).slice(-1),
    findings: [],
    places: lost.map(({ place }) => place),
    crashes: lost.map(({ crash }) => crash),
  }
}

/** Finds the longest step of a slow request, and the work that occupied its instance meanwhile. */
export const observeWait: Rule = (evidence) => {
  const { run, trace, past, locate } = evidence
  const attempt = findFirstAttempt(evidence)
  const hasThrown =
    attempt.isError && attempt.replyEvent > 0 && attempt.replyEvent < attempt.endEvent
  if (hasThrown) return undefined
  const steps = listSiblings(evidence, attempt).filter(
    ({ event, endEvent }) => endEvent > 0 && event < attempt.endEvent,
  )
  const isInnermost = (step: Step) =>
    step.from === step.to || !steps.some((inner) => inner.from === step.to && overlaps(inner, step))
  const slowest = findBest(steps.filter(isInnermost), (step) => getDurationMs(trace, step))
  if (slowest === undefined) return undefined
  const competing = past.filter(
    (step) =>
      slowest.kind === 'work' &&
      step.kind === 'work' &&
      step.from === slowest.from &&
      overlaps(step, slowest),
  )
  const heaviest = findBest(competing, ({ event }) => trace.value(event)) ?? slowest
  const position = locate(heaviest.event)
  const machine = run.design.system.machines.find(
    ({ name }) => name === trace.lane(slowest.to).name && slowest.kind !== 'statement',
  )
  const ownUs = heaviest === slowest ? 0 : trace.value(slowest.event)
  const name = formatDuration(getDurationMs(trace, slowest) * 1000 - ownUs)
  const findings: Finding[] =
    heaviest === slowest
      ? [{ kind: 'slowest', event: slowest.event, name }]
      : [
          {
            kind: 'occupies',
            event: heaviest.event,
            name:
              position?.step ??
              (evidence.findCaller(heaviest) ?? listSiblings(evidence, heaviest)[0]!).name,
          },
          { kind: 'waits', event: slowest.event, name },
        ]
  return {
    steps: [heaviest, slowest],
    findings,
    places: [
      ...(position ? [toPlace(position)] : []),
      ...(machine ? [toMachinePlace(machine)] : []),
    ],
    isConclusive: heaviest !== slowest,
  }
}

/** The subject spent most of the time until its deadline in an outbox. */
export const observeLateOutbox: Rule = (evidence) => {
  const { trace, past, named, harmEvent, deadlineMs, locate } = evidence
  const steps = past.filter((step) => named[0]?.steps.has(step))
  const commit = steps.find(({ commits }) => commits.length > 0)
  const publish = steps.find(({ kind }) => kind === 'publish')
  const position = publish && locate(publish.event)
  if (deadlineMs === undefined || !commit || !position) return undefined
  const hop = evidence.drawn!.board.routes[position.step]?.findIndex(
    ({ part }) => part === 'outbox',
  )
  const waitUs = trace.time(publish.event) - trace.time(commit.endEvent)
  const restUs = trace.time(harmEvent) - trace.time(publish.event)
  if (hop === undefined || hop < 0 || waitUs < restUs) return undefined
  return {
    steps: [commit, publish],
    findings: [{ kind: 'publishedAfter', event: publish.event, name: formatDuration(waitUs) }],
    places: [toPlace({ step: position.step, hop })],
  }
}

/** A message of the subject was still queued or being handled at its deadline. */
export const observeLateMessage: Rule = (evidence) => {
  const {
    run,
    trace,
    index,
    named,
    harmEvent,
    deadlineMs,
    promisedMs = Infinity,
    locate,
  } = evidence
  const delivery = index.steps.find(
    (step) => step.kind === 'delivery' && named[0]?.steps.has(step) && step.endEvent > harmEvent,
  )
  if (delivery === undefined) return undefined
  const publish = findPublication(evidence, delivery)
  const position = publish && locate(publish.event)
  const consumer = run.design.system.machines.find(
    ({ name }) => name === trace.lane(delivery.to).name,
  )
  if (!publish || !consumer || publish.event > harmEvent) return undefined
  const ageUs = trace.time(harmEvent) - trace.time(publish.event)
  if (deadlineMs === undefined && ageUs < promisedMs * 1000) return undefined
  const describe = (kind: Finding['kind'], event: number, until: number): Finding => ({
    kind,
    event,
    name: formatDuration(trace.time(until) - trace.time(event)),
  })
  const hasStarted = delivery.event < harmEvent
  return {
    steps: hasStarted ? [publish, delivery] : [publish],
    findings: [
      describe('deliveredAfter', publish.event, delivery.event),
      ...(hasStarted ? [describe('handledFor', delivery.event, delivery.endEvent)] : []),
    ],
    places: [...(position ? [toPlace(position)] : []), toMachinePlace(consumer)],
  }
}

/** The failure names a push, so the end of that route did not reach a device. */
export const observeMissedPush: Rule = (evidence) => {
  const route = evidence.routes.find(({ step }) => step.isPush)
  if (route === undefined || !/\b(push|sync frame)\b/.test(evidence.message)) return undefined
  const last = route.stops.findLast((stop) => stop.type === 'hop')
  const history = followSubject(evidence)
  const { trace, outages, past, anchor } = evidence
  // A message that only tells devices to ask for changes does not contain the subject.
  const ids = anchor.input.split(/\W+/)
  const published = past.find(
    (step) =>
      step.name === 'PUBLISH' &&
      step.from === anchor.to &&
      overlaps(step, anchor) &&
      step.input.split(/\D+/).some((id) => id !== '' && ids.includes(id)),
  )
  const steps = history.steps.concat(published ?? [])
  const unheard = steps.find(({ name, output }) => name === 'PUBLISH' && output === '0')
  const sent = unheard ?? published
  // A subscriber reconnects within a second, so the outage can end before the request starts.
  const crash = outages.all.findLast(
    ({ kind, lane, to }) =>
      kind === 'crash' &&
      lane === sent?.to &&
      to < sent.event &&
      trace.time(sent.event) - trace.time(to) < 1_000_000,
  )
  return {
    ...history,
    steps,
    ...(unheard && { findings: [{ kind: 'noSubscriber', event: unheard.event, name: '' }] }),
    ...(crash && { crashes: [crash.from] }),
    places: [toPlace({ step: route.id, ...(last && { hop: last.index }) })],
  }
}

/** An eviction loses data only if the cache is where a table is stored. */
export const observeEviction: Rule = (evidence) => {
  const { run, trace, harmEvent, routes, drawn } = evidence
  const full = findFullCache(
    run.report.series,
    run.design.system,
    trace.time(harmEvent) / 1000,
  )?.cache
  const name = run.design.system.machines.find((machine) => machine.name === full)?.declaredAs
  if (name === undefined || (drawn && !routes.some(({ store }) => store?.name === name))) return
  return {
    ...followSubject(evidence),
    places: [{ type: 'machine', machine: { kind: 'cache', name } }],
  }
}

const [maxRequests, maxSteps] = [3, 6]

/** Without a known pattern, the history shows the last attempts to change the subject. */
export function followSubject(evidence: Evidence): Observation {
  const { trace, past, named, own, anchor, terms, locate } = evidence
  const isRejected = (step: Step) => isSkippedInsert(step) && !isRepeatedInsert(evidence, step)
  const acts = (step: Step) => {
    if (isSkippedInsert(step)) return isRejected(step)
    if (step.commits.length > 0 || hasFailed(step)) return true
    const kind = findRoute(evidence, locate(step.event))?.step.kind ?? 'read'
    return isTransfer(step) && step.kind !== 'statement' && kind !== 'read'
  }
  const listChanges = (key?: Term) =>
    past.filter((step) => key?.steps.has(step) && step.commits.length > 0)
  // A post is newer than its author and its reader, so the newest key is the most specific one.
  const subject = findBest(named, (key) => listChanges(key)[0]?.event ?? 0)
  const changes = listChanges(subject)
  const tables = changes.flatMap(({ commits }) => commits.map(getCommitTable))
  // The other keys of the failure also occur in other tables, before the subject exists.
  const isUnrelated = (step: Step) =>
    step.event < (changes[0]?.event ?? 0) &&
    !subject!.steps.has(step) &&
    !step.commits.some((commit) => tables.includes(getCommitTable(commit)))
  const found: Step[] = []
  for (const { steps } of named) {
    if (found.some((step) => listSiblings(evidence, step).some((one) => steps.has(one)))) continue
    const requests = groupBy(
      past.filter((step) => steps.has(step) && !isUnrelated(step) && acts(step)),
      ({ activity }) => activity,
    )
    found.push(...[...requests.values()].slice(found.length > 0 ? -1 : -maxRequests).flat())
  }
  const attempt = listSiblings(evidence, findFirstAttempt(evidence))
  // If the request was repeated, its own attempts say more than the earlier history of its keys.
  if (attempt !== own && attempt.some(({ commits }) => commits.length > 0)) found.length = 0
  found.push(
    ...[...attempt, ...own].filter(
      (step) => step.commits.length > 0 || hasFailed(step) || isEmptyWrite(step),
    ),
  )
  // Of similar steps, only the first and the last are shown.
  const steps = [...groupBy(found, (step) => getSignature(trace, step)).values()].flatMap(
    (alike) => [...new Set([alike[0]!, alike.at(-1)!])],
  )
  const rank = (step: Step) =>
    step.commits.length > 0 || isSkippedInsert(step) ? 0 : hasFailed(step) ? 1 : 2
  const shown = steps.sort((a, b) => rank(a) - rank(b)).slice(0, maxSteps)
  const findings = shown
    .filter((step) => (isSkippedInsert(step) ? isRejected(step) : isEmptyWrite(step)))
    .map(
      (step): Finding => ({
        kind: isSkippedInsert(step) ? 'insertsNothing' : 'changesNothing',
        event: step.event,
        name: summarizeStatement(step).table,
      }),
    )
  const visits = listVisits(evidence, [...shown, anchor])
  const omitted = listVisits(evidence, own)
    .flatMap((visit) => findRoute(evidence, visit)?.calls ?? [])
    .find(({ id }) => terms.countWords(id) > 0 && visits.every(({ step }) => step !== id))
  if (omitted && attempt !== own)
    findings.push({ kind: 'neverStarts', event: anchor.endEvent, name: omitted.id })
  // The same visit of a user can have received the subject before, as on an earlier page.
  const answered = past.findLast(
    ({ name, from, event, output }) =>
      name === anchor.name &&
      from === anchor.from &&
      event < anchor.event &&
      trace.request(event) === trace.request(anchor.event) &&
      subject?.pattern.test(output),
  )
  return {
    steps: (shown.length > 0 ? shown : own.filter(isTransfer).slice(-2)).concat(answered ?? []),
    findings,
    places: findings.flatMap(({ kind, name }) =>
      kind === 'insertsNothing' ? { type: 'table', table: name } : [],
    ),
  }
}
