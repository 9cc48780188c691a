/**
 * Finds the first event in which two runs differ. Row numbers are equal up to that event, so one
 * linear scan is enough. Like the fingerprint, the comparison uses names rather than their indexes
 * and ignores source lines and log levels.
 */
import { EventKind } from '../../model/trace/format.ts'
import type { TraceReader } from '../../model/trace/reader.ts'
import { rowPayloadsEqual } from './payload-equality.ts'

export type TraceRowField =
  'kind' | 'time' | 'instance' | 'peer' | 'name' | 'value' | 'parent' | 'request' | 'payload'

/** The point at which two runs diverge. */
export interface RunDivergence {
  /** The first row that differs. It has the same number in both runs. */
  readonly row: number
  /** The fields that differ. Empty if one run has already ended. */
  readonly fields: readonly TraceRowField[]
  /** The run that ended first, or null if both continue. */
  readonly ended: 'a' | 'b' | null
}

/** Returns the first row in which two traces differ, or null if they are equal. */
export function findFirstDivergence(a: TraceReader, b: TraceReader): RunDivergence | null {
  const names = mapIndexes(a.names, b.names)
  const lanes = mapIndexes(
    a.lanes.map(({ name }) => name),
    b.lanes.map(({ name }) => name),
  )
  const common = Math.min(a.count, b.count)
  for (let row = 1; row <= common; row++) {
    const same =
      a.kind(row) === b.kind(row) &&
      a.time(row) === b.time(row) &&
      lanes[a.instance(row)] === b.instance(row) &&
      lanes[a.peer(row)] === b.peer(row) &&
      names[a.nameIndex(row)] === b.nameIndex(row) &&
      Object.is(getHashedValue(a, row), getHashedValue(b, row)) &&
      a.parent(row) === b.parent(row) &&
      a.request(row) === b.request(row) &&
      rowPayloadsEqual(a, row, b, row)
    if (!same) return { row, fields: findDifferingFields(a, b, row), ended: null }
  }
  if (a.count === b.count) return null
  return { row: common + 1, fields: [], ended: a.count < b.count ? 'a' : 'b' }
}

const getHashedValue = (trace: TraceReader, row: number): number =>
  trace.kind(row) === EventKind.log ? 0 : trace.value(row)

/** Returns the index in `to` of each string in `from`, or -1 for a missing string. */
function mapIndexes(from: readonly string[], to: readonly string[]): number[] {
  const indexes = new Map(to.map((text, index) => [text, index]))
  return from.map((text, index) => (to[index] === text ? index : (indexes.get(text) ?? -1)))
}

function findDifferingFields(a: TraceReader, b: TraceReader, row: number): TraceRowField[] {
  const fields: TraceRowField[] = []
  const compare = (field: TraceRowField, same: boolean) => {
    if (!same) fields.push(field)
  }
  compare('kind', a.kind(row) === b.kind(row))
  compare('time', a.time(row) === b.time(row))
  compare('instance', a.lane(a.instance(row)).name === b.lane(b.instance(row)).name)
  compare('peer', a.lane(a.peer(row)).name === b.lane(b.peer(row)).name)
  compare('name', a.name(row) === b.name(row))
  compare('value', Object.is(getHashedValue(a, row), getHashedValue(b, row)))
  compare('parent', a.parent(row) === b.parent(row))
  compare('request', a.request(row) === b.request(row))
  compare('payload', rowPayloadsEqual(a, row, b, row))
  return fields
}
