/** Derives the story of a failed check, or of any event, from the trace. */

import type { Story, StoryNote, StoryRow } from '../protocol/story-types.ts'
import { TraceReader } from '../trace/reader.ts'
import { toStandardWording } from '../trace/text/standard-wording.ts'
import { getLastEvent, type Step } from './collect-steps.ts'
import { createRow } from './create-row.ts'
import { listFaultRows, listMachineFaults } from './fault-rows.ts'
import { type Focus, findFocus } from './find-focus.ts'
import { rankSteps } from './rank-steps.ts'
import { hasResponseRow, listStepRows } from './step-rows.ts'
import type { StoryRun, StoryWitness } from './story-input.ts'

/** These limits do not apply to what the message names, to faults, or to the harm. */
const maxRows = 13
const maxRowsUnderCurve = 8
const maxMachines = 6
/** A failure with fewer steps of its own also shows what its machines did before. */
const minSteps = 5

/** A step is shown with the request that led to it and with the end of its transaction. */
function addContext({ index }: Focus, step: Step): Step[] {
  const steps = index.byActivity.get(step.activity)!
  const entry = steps.findLast(
    ({ event, from, to }) => event < step.event && to === step.from && from !== to,
  )
  const root = index.isClient(steps[0]!.from) ? steps[0] : undefined
  return [step, entry ?? root, step.transaction?.end].filter((item) => item !== undefined)
}

const getLanes = ({ from, to }: Step): number[] => [from, to]

/** Returns the steps in the order of their importance. */
function chooseSteps(focus: Focus): Step[] {
  const { required, optional, remote } = rankSteps(focus)
  const root = focus.index.byActivity.get(focus.anchor.activity)![0]!
  if (focus.index.isClient(root.from)) required.push(root)
  let chosen = [...new Set(required.flatMap((step) => addContext(focus, step)))]
  for (const step of [...optional.slice(0, 40), ...remote.slice(0, 10)]) {
    if (remote.includes(step) && (chosen.length >= minSteps || focus.message === '')) break
    const next = [...new Set([...chosen, ...addContext(focus, step)])]
    const rows = next.length + next.filter((item) => hasResponseRow(focus, item, next)).length
    const machines = new Set(next.flatMap(getLanes))
    const isNarrow = machines.size <= Math.max(maxMachines, new Set(chosen.flatMap(getLanes)).size)
    if (isNarrow && rows <= (focus.curve ? maxRowsUnderCurve : maxRows)) chosen = next
  }
  return chosen
}

/** Clients come first. Services follow in the order in which the history reaches them. */
function listMachines({ trace, index, terms }: Focus, rows: readonly StoryRow[]): string[] {
  const steps = rows.filter(({ activity }) => activity > 0)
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
      (['kind', 'activity', 'label', 'detail'] as const).every((key) => last[key] === row[key]) &&
      last.path.at(-1) === row.path[0] &&
      getDirection(last) * getDirection(row) === 1 &&
      last.result + row.result === '' &&
      last.notes.every(({ kind }) => kind === 'took') &&
      row.atMs - last.atMs < 10
    if (isForwarded) joined.splice(-1, 1, { ...row, path: [...last.path, ...row.path.slice(1)] })
    else joined.push(row)
  }
  return joined
}

function createHarmRow(focus: Focus, { missing }: StoryWitness): StoryRow {
  const { trace, harmEvent } = focus
  const notes: StoryNote[] = [{ kind: harmEvent === trace.count ? 'end' : 'harm', value: '' }]
  if (missing) notes.push({ kind: 'missing', value: missing.service })
  const detail = missing ? `${missing.table} ${missing.column}: ${missing.value}` : ''
  return createRow(focus, 'harm', harmEvent, [], { notes, detail, location: null })
}

const absences: readonly StoryNote['kind'][] = ['unanswered', 'undelivered', 'uncommitted']

export function tellStory(whole: StoryRun, witness: StoryWitness): Story {
  const count = Math.min(whole.trace.count, whole.lastEvent ?? Infinity)
  const trace = Object.assign(new TraceReader(), whole.trace, { count })
  const run = { ...whole, trace }
  const message = toStandardWording(witness.because ?? '')
  const focus = findFocus(run, witness, message)
  if (focus === null) {
    const lists = { evidence: [], faults: [], machines: [], rows: [], names: [] }
    return { message, subject: '', event: trace.count, curve: null, ...lists }
  }
  const { keys, terms, harmEvent, curve, anchor } = focus
  const steps = chooseSteps(focus)
  const all = [
    ...steps.flatMap((step) => listStepRows(focus, step, steps)),
    ...listFaultRows(focus, listMachineFaults(trace), steps),
    ...(message === '' ? [] : [createHarmRow(focus, witness)]),
  ]
    .sort((a, b) => a.event - b.event)
    .map((row) => {
      // What has not happened yet can still happen among the hidden events.
      const isKnown = ({ kind }: StoryNote) =>
        count === whole.trace.count || !absences.includes(kind)
      return { ...row, notes: row.notes.filter(isKnown) }
    })
  const machines = listMachines(focus, all)
  const activities = [...new Set([0, anchor.activity, ...all.map(({ activity }) => activity)])]
  const ofSubject = focus.isNamed ? steps.filter((step) => keys[0]?.steps.has(step)) : []
  // The subject's last step has produced the final state.
  const hasMoment = witness.event > 0 && witness.event < trace.count
  const isSettled = harmEvent === trace.count && (hasMoment || ofSubject.length > 0)
  const lastEvents = [
    ...[anchor, ...ofSubject].map(getLastEvent),
    ...all
      .filter(({ kind, activity }) => kind === 'fault' || activity === anchor.activity)
      .map(({ event }) => event),
  ]
  const instances = terms.lanes.map((lane) => trace.lane(lane).name)
  return {
    message,
    subject: ofSubject.length > 0 ? keys[0]!.label : '',
    ...(witness.view !== undefined && { view: witness.view }),
    event: isSettled ? Math.max(...lastEvents) : harmEvent,
    evidence: (ofSubject.length > 0 ? ofSubject : steps).flatMap((step) => [
      ...new Set([getLastEvent(step), step.event]),
    ]),
    faults: [
      ...all.filter(({ kind }) => kind === 'fault'),
      ...steps.flatMap(({ faults }) => faults),
    ].map(({ event }) => event),
    machines,
    rows: joinHops(all, machines).map((row) => ({
      ...row,
      activity: activities.indexOf(row.activity),
    })),
    curve,
    names: [...terms.keys.map(({ label }) => label), ...instances.filter((n) => n.includes('#'))],
  }
}
