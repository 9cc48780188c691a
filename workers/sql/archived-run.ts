/** A finished run as it is stored for queries, with everything needed to reconstruct its tables. */
import type { RunResult } from '../../app/protocol/run.ts'
import { chunkOf, type Lane } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import type { Step } from '../postgres/embedded/database.ts'
import type { ServerStory } from '../postgres/server/operation-log.ts'
import type { WireLogData } from './wire-log.ts'

interface ArchivedTables {
  readonly name: string
  readonly services: readonly string[]
  readonly isShared: boolean
  /** The names of the tables at the end of the run. */
  readonly tables: readonly string[]
}

/** An embedded database of a run: its setup steps and all requests that it received. */
export interface SealedDatabase extends ArchivedTables {
  readonly steps: readonly Step[]
  readonly seed: number
  readonly log: WireLogData
}

/** A server database of a run. */
export interface SealedServer extends ArchivedTables {
  readonly story: ServerStory
}

export type Sealed = SealedDatabase | SealedServer
/** An archived database before its table names are added. */
export type Unnamed = Omit<SealedDatabase, 'tables'> | Omit<SealedServer, 'tables'>

/** A trace in the shared memory in which it was recorded. */
export interface SealedTrace {
  readonly rows: readonly SharedArrayBuffer[]
  readonly payloads: readonly SharedArrayBuffer[]
  readonly names: readonly string[]
  readonly lanes: readonly Lane[]
  readonly count: number
}

/** The parts of a result from which the run's trace tables are built. */
export type SealedResult = Pick<RunResult, 'checks' | 'metrics' | 'virtualMs'>

export interface SealedRun {
  readonly run: number
  readonly databases: readonly Sealed[]
  readonly trace: SealedTrace
  readonly result: SealedResult
}

/** Creates a reader for an archived trace. */
export function readerOf({ rows, payloads, names, lanes, count }: SealedTrace): TraceReader {
  const reader = new TraceReader()
  reader.chunks.push(...rows.map((bytes) => chunkOf(bytes)))
  reader.arena.push(...payloads.map((bytes) => new Uint8Array(bytes)))
  reader.names.push(...names)
  reader.lanes.push(...lanes)
  reader.count = count
  return reader
}

const estimateLogBytes = ({ bytes, ends }: WireLogData): number => bytes.length + 24 * ends.length

/** Returns the approximate memory usage of an archived run. */
export function sealedBytes({ databases, trace }: SealedRun): number {
  const sizes = [
    ...databases.map((database) =>
      'story' in database ? database.story.log.bytes : estimateLogBytes(database.log),
    ),
    ...[...trace.rows, ...trace.payloads].map((bytes) => bytes.byteLength),
  ]
  return sizes.reduce((sum, bytes) => sum + bytes, 0)
}
