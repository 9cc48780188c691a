/** Derives the story of a failed check, or of any event, from the trace. */

import type { Story, StoryNote, StoryRow } from '../protocol/story-types.ts'
import { TraceReader } from '../trace/reader.ts'
import { toStandardWording } from '../trace/text/standard-wording.ts'
import { getLastEvent, type Step } from './collect-steps.ts'
import { createRow } from './create-row.ts'
import { listFaultRows } from './fault-rows.ts'
import { type Focus, findFocus } from './find-focus.ts'
import { overlaps, rankSteps } from './rank-steps.ts'
import { hasResponseRow, listStepRows } from './step-rows.ts'
import type { StoryRun, StoryWitness } from './story-input.ts'

/** These limits do not apply to what the message names, to faults, or to the harm. */
const maxRows = 11
const maxRowsUnderCurve = 7
const maxMachines = 6
/** A failure with fewer steps and no commits also shows what its machines did before. */
const minSteps = 4

/** A step is shown with the request that led to it and with the end of its transaction. */
function addContext({ index }: Focus, step: Step): Step[] {
  const steps = index.byActivity.get(step.activity)!
  const entry = steps.findLast(
    ({ event, from, to }) => event < step.event && to === step.from && from !== to,
  )
  const root = index.isClient(steps[0]!.from) ? steps[0] : undefined
  return [step, entry ?? root, step.transaction?.end].filter((item) => item !== undefined)
}

/** A second read with the same result adds nothing, unless the two requests race. */
function isRedundant({ index }: Focus, a: Step, b: Step): boolean {
  const [first, second] = [a, b].map(({ activity }) => index.byActivity.get(activity)!)
  const isSame = (['name', 'input', 'output', 'to'] as const).every((key) => a[key] === b[key])
  const onlyReads = first!.every(
    ({ kind, commits, isError }) => kind !== 'publish' && commits.length === 0 && !isError,
  )
  return (
    isSame &&
    onlyReads &&
    first!.some(({ kind }) => kind === 'statement') &&
    !overlaps(first![0]!, second![0]!)
  )
}

const getLanes = ({ from, to }: Step): number[] => [from, to]

/** Returns the steps in the order of their importance. */
function chooseSteps(focus: Focus): Step[] {
  const { required, optional, remote } = rankSteps(focus)
  const root = focus.index.byActivity.get(focus.anchor.activity)![0]!
  if (focus.index.isClient(root.from)) required.push(root)
  let chosen = [...new Set(required.flatMap((step) => addContext(focus, step)))]
  const isUneventful = focus.message !== '' && optional.every(({ commits }) => commits.length === 0)
  for (const step of [...optional.slice(0, 40), ...(isUneventful ? remote.slice(0, 10) : [])]) {
    if (remote.includes(step) && chosen.length >= minSteps) break
    if (chosen.some((other) => isRedundant(focus, step, other))) continue
    const next = [...new Set([...chosen, ...addContext(focus, step)])]
    // A response is quicker to read than a step.
    const rows = next.length + next.filter((item) => hasResponseRow(focus, item, next)).length / 2
    const machines = new Set(next.flatMap(getLanes))
    const isNarrow = machines.size <= Math.max(maxMachines, new Set(chosen.flatMap(getLanes)).size)
    // A commit of the subject is worth an extra row.
    const extra = step.commits.length > 0 && focus.keys[0]?.steps.has(step) ? 1 : 0
    if (isNarrow && rows <= (focus.curve ? maxRowsUnderCurve : maxRows) + extra) chosen = next
  }
  return chosen
}

/** Clients come first. Services follow in the order in which their requests reach them. */
function listMachines({ trace, index, terms }: Focus, rows: readonly StoryRow[]): string[] {
  const steps = rows.filter(
    ({ activity }) => activity > 0 && index.isClient(trace.instance(activity)),
  )
  const names = new Set([...steps, ...rows].flatMap(({ path }) => path))
  for (const { name } of terms.lanes.map((lane) => trace.lane(lane)))
    if (name.includes('#') || names.size < 5) names.add(name)
  const lanes = [...names].map((name) => trace.lanes.findIndex((lane) => lane.name === name))
  const services = lanes.map((lane) => trace.lane(lane).service)
  const rank = (lane: number) =>
    index.isClient(lane) ? -1 : services.indexOf(trace.lane(lane).service)
  return lanes.sort((a, b) => rank(a) - rank(b) || a - b).map((lane) => trace.lane(lane).name)
}

/** Joins the hops of a message that a machine only passes on. */
function joinHops(rows: readonly StoryRow[], machines: readonly string[]): StoryRow[] {
  const getDirection = ({ path }: StoryRow) =>
    Math.sign(machines.indexOf(path.at(-1)!) - machines.indexOf(path[0]!))
  const joined: StoryRow[] = []
  for (const row of rows) {
    const last = joined.at(-1)
    const isForwarded =
      last !== undefined &&
      (['kind', 'activity', 'label'] as const).every((key) => last[key] === row[key]) &&
      (last.detail === row.detail ||
        (/[,·] …$/.test(row.detail) && last.detail.startsWith(row.detail.slice(0, -1)))) &&
      last.path.at(-1) === row.path[0] &&
      getDirection(last) * getDirection(row) === 1 &&
      last.result + row.result === '' &&
      last.notes.every(({ kind }) => kind === 'took') &&
      row.atMs - last.atMs < 10
    if (isForwarded)
      joined.splice(-1, 1, {
        ...row,
        detail: last.detail,
        path: [...last.path, ...row.path.slice(1)],
      })
    else joined.push(row)
  }
  return joined
}

function createHarmRow(focus: Focus, witness: StoryWitness, faults: readonly StoryRow[]): StoryRow {
  const { trace, index, anchor, harmEvent } = focus
  const { missing } = witness
  // A fault can harm a request after its response, as a crash that loses its data does.
  const namesRequest = witness.event === anchor.event && index.isClient(anchor.from)
  const event = Math.max(harmEvent, ...(namesRequest ? faults.map((row) => row.event) : []))
  const notes: StoryNote[] = [{ kind: event === trace.count ? 'end' : 'harm', value: '' }]
  if (missing) notes.push({ kind: 'missing', value: missing.service })
  const detail = missing ? `${missing.table} ${missing.column}: ${missing.value}` : ''
  return createRow(focus, 'harm', event, [], { notes, detail, location: null })
}

function listRows(focus: Focus, witness: StoryWitness, steps: readonly Step[]): StoryRow[] {
  const faults = listFaultRows(focus, [
    ...steps,
    ...focus.index.byActivity.get(focus.anchor.activity)!.filter(({ isError }) => isError),
  ])
  return [
    ...steps.flatMap((step) => listStepRows(focus, step, steps)),
    ...faults,
    ...(focus.message === '' ? [] : [createHarmRow(focus, witness, faults)]),
  ].sort((a, b) => a.event - b.event)
}

/** If a check judges the final state, the moment to show is the last step that has produced it. */
function findMoment(
  { trace, anchor }: Focus,
  witness: StoryWitness,
  rows: readonly StoryRow[],
  ofSubject: readonly Step[],
): number {
  const harm = rows.find(({ kind }) => kind === 'harm')?.event ?? witness.event
  const namesEvent = witness.event > 0 && witness.event < trace.count
  if (harm < trace.count || !(namesEvent || ofSubject.length > 0)) return harm
  const own = rows.filter(({ kind, activity }) => kind === 'fault' || activity === anchor.activity)
  return Math.max(...ofSubject.map(getLastEvent), ...own.map(({ event }) => event))
}

/** What has not happened so far can still happen among the hidden events. */
function omitAbsences(row: StoryRow): StoryRow {
  const absences: readonly StoryNote['kind'][] = ['unanswered', 'undelivered', 'uncommitted']
  return { ...row, notes: row.notes.filter(({ kind }) => !absences.includes(kind)) }
}

export function tellStory(run: StoryRun, witness: StoryWitness): Story {
  const count = Math.min(run.trace.count, run.lastEvent ?? Infinity)
  const trace = Object.assign(new TraceReader(), run.trace, { count })
  const message = toStandardWording(witness.because ?? '')
  const focus = findFocus({ ...run, trace }, witness, message)
  if (focus === null) {
    const lists = { evidence: [], faults: [], machines: [], rows: [], names: [], values: [] }
    return { message, subject: '', event: count, curve: null, omittedCount: 0, ...lists }
  }
  const { index, keys, terms, curve, anchor } = focus
  const steps = chooseSteps(focus)
  const rows = listRows(focus, witness, steps)
  const machines = listMachines(focus, rows)
  const activities = [...new Set([0, ...rows.map(({ activity }) => activity)])]
  const ofSubject = focus.isNamed ? steps.filter((step) => keys[0]?.steps.has(step)) : []
  const omitted = activities
    .flatMap((activity) => index.byActivity.get(activity) ?? [])
    .filter((step) => !steps.includes(step))
  const repeats = omitted.filter((step) =>
    steps.some(({ name, input }) => name === step.name && input === step.input),
  )
  const faults = [
    ...rows.filter(({ kind }) => kind === 'fault'),
    ...[...steps, ...repeats].flatMap((step) => step.faults),
  ]
  const evidence = ofSubject.length > 0 ? ofSubject : [anchor]
  const instances = terms.lanes
    .map((lane) => trace.lane(lane).name)
    .filter((name) => name.includes('#'))
  return {
    message,
    subject: ofSubject.length > 0 ? keys[0]!.label : '',
    ...(witness.view !== undefined && { view: witness.view }),
    event: findMoment(focus, witness, rows, ofSubject),
    evidence: [...new Set(evidence.flatMap((step) => [getLastEvent(step), step.event]))],
    faults: faults.map(({ event }) => event),
    machines,
    rows: joinHops(count < run.trace.count ? rows.map(omitAbsences) : rows, machines).map(
      (row) => ({ ...row, activity: activities.indexOf(row.activity) }),
    ),
    omittedCount: omitted.filter(({ from, to, commits }) => from !== to || commits.length > 0)
      .length,
    curve,
    names: [...terms.keys.map(({ label }) => label), ...instances],
    values: terms.values.map(({ label }) => label),
  }
}
