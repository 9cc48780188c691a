/** A finished run as it is stored for queries, with everything needed to reconstruct its tables. */

import { concealRow } from '../../app/analysis/overview/operator-view.ts'
import type { RunDate } from '../../app/model/protocol/run-epoch.ts'
import type { RunResult } from '../../app/model/protocol/run-types.ts'
import { createTraceChunkViews, type TraceLane } from '../../app/model/trace/format.ts'
import { TraceReader } from '../../app/model/trace/reader.ts'
import type { DatabaseOperation } from '../postgres/embedded/operation-runner.ts'
import type { DatabaseRequestLogData } from './database-request-log.ts'

/** A database of a run: its setup steps and all operations of the run. */
export interface ArchivedDatabase {
  readonly name: string
  readonly services: readonly string[]
  readonly isShared: boolean
  /** The names of the tables at the end of the run. */
  readonly tables: readonly string[]
  readonly steps: readonly DatabaseOperation[]
  readonly seed: number
  readonly log: DatabaseRequestLogData
}

/** An archived database before its table names are added. */
export type ArchivedDatabaseWithoutTables = Omit<ArchivedDatabase, 'tables'>

/** A trace in the shared memory in which it was recorded. */
export interface ArchivedTrace {
  readonly rows: readonly SharedArrayBuffer[]
  readonly payloads: readonly SharedArrayBuffer[]
  readonly names: readonly string[]
  readonly lanes: readonly TraceLane[]
  readonly count: number
}

/** The parts of a result from which the run's trace tables are built. */
export type ArchivedRunResult = Pick<RunResult, 'checks' | 'metrics' | 'virtualMs'>

export interface ArchivedRun {
  readonly run: number
  readonly databases: readonly ArchivedDatabase[]
  readonly trace: ArchivedTrace
  readonly result: ArchivedRunResult
  readonly dates: readonly RunDate[]
}

/** Creates a reader for an archived trace. */
export function createArchivedTraceReader(
  { rows, payloads, names, lanes, count }: ArchivedTrace,
  concealsFaults = false,
): TraceReader {
  const reader = new TraceReader()
  reader.chunks.push(
    ...rows.map((bytes) => createTraceChunkViews(concealsFaults ? bytes.slice(0) : bytes)),
  )
  reader.arena.push(...payloads.map((bytes) => new Uint8Array(bytes)))
  reader.names.push(...names)
  reader.lanes.push(...lanes)
  reader.count = count
  if (concealsFaults) for (let row = 1; row <= count; row++) concealRow(reader, row)
  return reader
}

const estimateLogBytes = ({ bytes, ends }: DatabaseRequestLogData): number =>
  bytes.length + 40 * ends.length

/** Returns the approximate memory usage of an archived run. */
export function estimateArchivedRunBytes({ databases, trace }: ArchivedRun): number {
  const sizes = [
    ...databases.map(({ log }) => estimateLogBytes(log)),
    ...[...trace.rows, ...trace.payloads].map((bytes) => bytes.byteLength),
  ]
  return sizes.reduce((sum, bytes) => sum + bytes, 0)
}
