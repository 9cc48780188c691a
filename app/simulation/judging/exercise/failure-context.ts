/** Finds the faults that touched a failure's subject, and a learner's line that ran before it. */

import type { FailureContext } from '../../../model/protocol/exercise-types.ts'
import type { Story, StoryRow } from '../../../model/protocol/story-types.ts'
import type { Fault } from '../../../model/sdk/orrery.d.ts'
import { matchesFaultTarget } from '../../../model/trace/fault-target-names.ts'
import type { TraceReader } from '../../../model/trace/reader.ts'

/** `faults` are the triggered faults of the run, and `ownFiles` are the learner's files. */
export function findFailureContext(
  trace: TraceReader,
  story: Story,
  faults: readonly Fault[],
  ownFiles: readonly string[],
): Omit<FailureContext, 'measured'> {
  const { event } = story
  const line = story.rows
    .filter((row) => row.activity > 0 && row.event <= event && !row.isComparison)
    // An assignment to `state` usually only reports a value to a figure.
    .filter(({ kind, detail }) => kind !== 'local' || !detail.startsWith('= '))
    .filter(({ location }) => location !== null && ownFiles.includes(location.file))
    .sort((a, b) => rankRow(a) - rankRow(b))
    .at(-1)
  return {
    event,
    atMs: event < trace.count ? trace.time(event) / 1000 : null,
    // Overlapping transactions have no event of their own, and they concern every request.
    faults: faults.filter(
      (fault) =>
        fault.kind === 'overlap' ||
        fault.kind === 'hold' ||
        story.faults.some((row) => isRowOf(trace, row, fault, faults)),
    ),
    location: line ? { ...line.location!, atMs: line.atMs } : null,
    story,
  }
}

/** A write explains a failure better than another step, and a response explains it least. */
function rankRow({ kind, detail }: StoryRow): number {
  if (kind === 'statement' && /^(insert|update|delete|merge)\b/i.test(detail)) return 2
  return kind === 'response' ? 0 : 1
}

function isRowOf(trace: TraceReader, row: number, fault: Fault, all: readonly Fault[]): boolean {
  if (fault.kind === 'overtake') return /overtaken/.test(String(trace.payload(row)))
  if (trace.kindName(row) !== fault.kind) return false
  const isLane = (target: string, lane: number) => matchesFaultTarget(target, trace.lane(lane))
  if ('from' in fault) {
    const { kind, from, to, nth } = fault
    const isOnLink = (at: number) =>
      trace.kindName(at) === kind && isLane(from, trace.instance(at)) && isLane(to, trace.peer(at))
    let earlier = all.filter(
      (other) => other.kind === kind && other.from === from && other.to === to && other.nth < nth,
    ).length
    for (let at = 1; at < row; at++) if (isOnLink(at)) earlier--
    return earlier === 0 && isOnLink(row)
  }
  if ('target' in fault && !isLane(fault.target, trace.instance(row))) return false
  if (fault.kind === 'partition' && trace.payload(row) !== `${fault.a} – ${fault.b}`) return false
  const trigger = fault.kind === 'crash' ? fault.when : fault
  const startMs = 'atMs' in trigger ? trigger.atMs : 'fromMs' in trigger ? trigger.fromMs : null
  if (startMs === null) return !String(trace.payload(row)).startsWith('at ')
  return Math.abs(startMs * 1000 - trace.time(row)) < 1
}
