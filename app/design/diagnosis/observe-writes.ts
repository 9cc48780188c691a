/** The rules that find conflicting, repeated, and lost writes in a trace. */
import { findBest, overlaps, type Step } from '../../analysis/story/collect-steps.ts'
import { groupBy } from '../../model/trace/collections.ts'
import type { BoardPlace } from '../whiteboard/board-types.ts'
import {
  type Evidence,
  findPart,
  findRoute,
  getCommitTable,
  listSiblings,
  listVisits,
  type Rule,
  rateText,
  summarizeStatement,
  toPlace,
} from './failure-evidence.ts'
import type { Finding } from './failure-types.ts'

/** Lists the committed rows that contain a key of the failure. */
const listWrites = (evidence: Evidence, steps: readonly Step[]) =>
  steps
    .flatMap((step) => step.commits.map((text, at) => ({ step, text, rowKey: step.rowKeys[at]! })))
    .map((write) => ({
      ...write,
      table: getCommitTable(write.text),
      weight: rateText(evidence, write.text),
    }))
    .filter(({ weight }) => weight > 0)

const listTables = (evidence: Evidence, steps: readonly Step[]): string[] =>
  listVisits(evidence, steps).flatMap((visit) => findRoute(evidence, visit)?.step.tables ?? [])

/** A request read a table without a lock, and another changed it before the first one wrote. */
const observeRace: Rule = (evidence) => {
  const { index, own, anchor } = evidence
  const concurrent = [...index.byActivity.values()].filter((steps) => overlaps(steps[0]!, anchor))
  const theirs = listWrites(evidence, concurrent.filter((steps) => steps !== own).flat())
  const ours = listWrites(evidence, own)
  const findRead = (write: Step, rival: Step) =>
    listSiblings(evidence, write).findLast((step) => {
      const { verb, table } = summarizeStatement(step)
      return (
        step.kind === 'statement' &&
        verb === 'select' &&
        !(step.transaction && /\bfor update\b/i.test(step.input)) &&
        step.endEvent < Math.min(rival.endEvent, write.endEvent) &&
        listWrites(evidence, [rival]).some((other) => other.table === table)
      )
    })
  const races = theirs.flatMap(({ step, table, weight }) => {
    const mine = ours.find((write) => write.table === table)?.step
    if (mine === undefined) return []
    const [first, second] = step.endEvent < mine.endEvent ? [step, mine] : [mine, step]
    const read = findRead(second, first)
    return read ? { first, second, read, weight } : []
  })
  const race = findBest(races, ({ weight }) => weight)
  if (race === undefined) return undefined
  const { first, second, read } = race
  const name = summarizeStatement(read).table
  return {
    steps: [findRead(first, first) ?? read, read, first, second],
    findings: [{ kind: 'readsEarly', event: read.event, other: first.event, name }],
    places: [],
    crashes: [],
  }
}

/** Two inserts can take their values from a counter that another request changed in between. */
function listCounterUpdates(evidence: Evidence, first: Step, second: Step): Step[] {
  const sharesRow = (a: Step, b: Step) => a.rowKeys.some((key) => b.rowKeys.includes(key))
  for (const update of listSiblings(evidence, second)) {
    const earlier = listSiblings(evidence, first).find((step) => sharesRow(step, update))
    if (earlier === undefined) continue
    const between = evidence.index.steps.findLast(
      (step) => earlier.event < step.event && step.event < update.event && sharesRow(step, update),
    )
    if (between) return [earlier, between, update]
  }
  return []
}

/** The request inserted a second row for a key that the failure names. */
const observeSecondRow: Rule = (evidence) => {
  const { trace, past, anchor, terms, named, drawn, run } = evidence
  const cited = new Set([
    ...terms.numbers,
    ...[...terms.keys, ...terms.values].map(({ label }) => label),
  ])
  const writes = listWrites(evidence, past)
  const inserts = writes.filter(({ text }) => text.startsWith('+'))
  const ours = writes.filter(({ step }) => step.activity === anchor.activity)
  for (const { step, table, text } of ours.filter((write) => inserts.includes(write))) {
    const subject = terms.keys.find((key) => named.includes(key) && key.pattern.test(text))!
    const cells = new Set(text.match(/\b\w+: [^,]+/g))
    const listShared = (other: string) =>
      (other.match(/\b\w+: [^,]+/g) ?? []).filter(
        (cell) => cells.has(cell) && cited.has(cell.replace(/^\w+: |'/g, '')),
      )
    // The failure can also name both rows by their own keys.
    const isNamed = (other: string) =>
      subject.pattern.test(other) ||
      named.some(({ pattern }) => pattern.test(other) && !pattern.test(text))
    const rivals = inserts.filter(
      (other) =>
        other.table === table &&
        !ours.includes(other) &&
        isNamed(other.text) &&
        listShared(other.text).length > 0,
    )
    const rival = findBest(rivals.reverse(), ({ weight }) => weight)
    if (rival === undefined) continue
    const name = listShared(rival.text).join(', ').replace(/[:']/g, '')
    const [first, second] = rival.step.event < step.event ? [rival.step, step] : [step, rival.step]
    // A change to the first row, such as its deletion, can be why the second one did not conflict.
    const hasPrimaryKey = run.report.shapes.some(
      (item) => item.table === table && item.key.length > 0,
    )
    const canConflict = !drawn || hasPrimaryKey || drawn.board.tables[table]?.unique !== undefined
    const changes = past
      .filter(({ rowKeys }) => canConflict && rowKeys.includes(rival.rowKey))
      .filter(({ event }) => first.event < event && event < second.event)
    const [service, other] = [first, second].map(({ from }) => trace.lane(from).service)
    const place: BoardPlace =
      service === other
        ? { type: 'table', table }
        : { type: 'shardKey', service: service!.replace(/-\d+$/, '') }
    return {
      steps: [first, ...changes.slice(-1), second, ...listCounterUpdates(evidence, first, second)],
      findings: [
        { kind: service === other ? 'secondRow' : 'otherShard', event: second.event, name },
      ],
      places: [place],
    }
  }
  return undefined
}

export const observeConflict: Rule = (evidence) => {
  const [race, row] = [observeRace(evidence), observeSecondRow(evidence)]
  const isSamePair = race?.steps.every((step) =>
    row?.steps.some(({ activity }) => activity === step.activity),
  )
  if (!race || !row || !isSamePair) return row ?? race
  return {
    ...row,
    steps: [...race.steps, ...row.steps],
    findings: [...race.findings, ...row.findings],
  }
}

/** The same row was inserted twice, or two deliveries of one message changed the same table. */
export const observeRepetition: Rule = (evidence) => {
  const { trace, past, named, locate } = evidence
  const tables = listTables(evidence, [...evidence.own, ...evidence.related])
  const seen = new Map<string, Step[]>()
  const writes = listWrites(evidence, past).sort((a, b) => b.weight - a.weight)
  for (const { step, table, text } of writes) {
    const isInsert = text.startsWith('+')
    if (!tables.includes(table) || !(isInsert || named[0]!.pattern.test(text))) continue
    const caller = evidence.findCaller(step)
    const delivery = caller?.kind === 'delivery' ? caller : undefined
    if (!isInsert && !delivery) continue
    const message = isInsert ? text : (trace.payload(delivery!.event) as { id?: string }).id
    const key = [trace.lane(step.from).service, table, message].join()
    const attempt = [delivery ?? step, step]
    const first = seen.get(key) ?? attempt
    seen.set(key, first)
    if (first[0] === attempt[0]) continue
    const position = isInsert ? undefined : locate(delivery!.event)
    // A unique key on the first repeated row of a transaction would have stopped all the others.
    const repeated = step.commits.filter((row) => row[0] === '+' && first[1]!.commits.includes(row))
    const names = isInsert ? [...new Set(repeated.map(getCommitTable))] : [table]
    return {
      steps: [...first, ...attempt],
      findings: [
        { kind: isInsert ? 'sameRow' : 'sameMessage', event: step.event, name: names[0]! },
      ],
      places: position
        ? [toPlace(position)]
        : names.map((name) => ({ type: 'table', table: name })),
      isConclusive: position !== undefined,
    }
  }
  return undefined
}

/** An outage explains fewer failed deliveries of one message than this. */
const minFailedDeliveries = 5

/** A message of the subject failed on every delivery. */
export const observePoisonMessage: Rule = (evidence) => {
  const { index, named, harmEvent } = evidence
  const deliveries = index.steps.filter(
    (step) => step.kind === 'delivery' && named[0]?.steps.has(step),
  )
  for (const attempts of groupBy(deliveries, ({ name, input }) => name + input).values()) {
    const failed = attempts.filter(({ isError, endEvent }) => isError && endEvent < harmEvent)
    if (failed.length < minFailedDeliveries || attempts.some(({ output }) => output === 'ack'))
      continue
    const [first, last] = [failed[0]!, failed.at(-1)!]
    const error = listSiblings(evidence, first).findLast(
      ({ isError, from, event }) => isError && from === first.to && event < first.endEvent,
    )
    const finding: Finding = { kind: 'failsAgain', event: last.event, name: `${failed.length}` }
    return {
      steps: [first, error ?? first, last],
      findings:
        error?.kind === 'call'
          ? [finding, { kind: 'fails', event: error.event, name: error.name }]
          : [finding],
      places: [],
      crashes: [],
    }
  }
  return undefined
}

/** Work that waits in memory for longer than this before a crash is not attributed to it. */
const maxDetachedUs = 1_000_000

/** An effect that was detached from its commit or its response met an error or a crash. */
export const observeLostEffect: Rule = (evidence) => {
  const { trace, index, visits, named, outages, terms, locate } = evidence
  const tables = listTables(evidence, evidence.own)
  const subject = named[0]?.steps
  for (const visit of visits.toReversed()) {
    const part = findPart(evidence, visit)
    if (part !== 'afterCommit' && part !== 'background') continue
    const route = findRoute(evidence, visit)!
    const { name } = route.step
    const written = [route, ...route.calls].flatMap(({ step }) => step.tables)
    const steps = index.byActivity.get(visit.activity) ?? []
    const isRelevant = terms.countWords(name) > 0 || written.some((table) => tables.includes(table))
    if (!isRelevant || !steps.some((step) => subject?.has(step))) continue
    const isAttempt = (step: Step) =>
      step.event > visit.row &&
      /call|publish|statement/.test(step.kind) &&
      locate(step.event)?.step === visit.step
    const attempts = steps.filter(isAttempt)
    const failed = attempts.findLast(({ isError, endEvent }) => isError || endEvent === 0)
    const lane = trace.instance(visit.row)
    const crash = outages.all.find(
      (outage) => outage.kind === 'crash' && outage.lane === lane && outage.from > visit.row,
    )?.from
    // A batch can send the work as part of another request.
    const isUnsent =
      crash !== undefined &&
      attempts.length === 0 &&
      trace.time(crash) - trace.time(visit.row) < maxDetachedUs &&
      ![...subject!].some((step) => step.from === lane && step.event < crash && isAttempt(step))
    if (!failed && !isUnsent) continue
    const root = steps[0]!
    const retry = evidence.past.find(
      (step) =>
        root.isError &&
        step.event > root.endEvent &&
        !step.isError &&
        step.name === root.name &&
        step.input === root.input,
    )
    const findings: Finding[] = [
      { kind: failed ? 'interrupted' : 'unsent', event: failed?.event ?? crash!, name },
    ]
    if (retry && !listVisits(evidence, [retry]).some(({ step }) => step === visit.step))
      findings.push({ kind: 'skips', event: retry.event, name })
    return {
      steps: [
        root,
        ...steps.filter(({ commits }) => commits.length > 0),
        failed ?? root,
        retry ?? root,
      ],
      findings,
      places: [toPlace(visit)],
      isConclusive: true,
      ...(!failed && { crashes: [crash!] }),
    }
  }
  return undefined
}
