/** A finished run as it is kept for questions: all that its tables can be derived from again. */
import type { RunResult } from '../../app/protocol/run.ts'
import { chunkOf, type Lane } from '../../app/trace/format.ts'
import { TraceReader } from '../../app/trace/reader.ts'
import type { Step } from '../postgres/embedded/database.ts'
import type { ServerStory } from '../postgres/server/operation-log.ts'
import type { WireLogData } from './wire-log.ts'

interface SealedTables {
  readonly name: string
  readonly services: readonly string[]
  readonly isShared: boolean
  /** Names of the tables at the end of the run. */
  readonly tables: readonly string[]
}

/** A database of a run: how it came to where the run began, and what it was sent from there on. */
export interface SealedDatabase extends SealedTables {
  readonly steps: readonly Step[]
  readonly seed: number
  readonly log: WireLogData
}

/** The same of one on a server of its own. */
export interface SealedServer extends SealedTables {
  readonly story: ServerStory
}

/** Either. */
export type Sealed = SealedDatabase | SealedServer
/** The same before its tables are named. */
export type Unnamed = Omit<SealedDatabase, 'tables'> | Omit<SealedServer, 'tables'>

/** The trace in the shared memory it was recorded in. */
export interface SealedTrace {
  readonly rows: readonly SharedArrayBuffer[]
  readonly payloads: readonly SharedArrayBuffer[]
  readonly names: readonly string[]
  readonly lanes: readonly Lane[]
  readonly count: number
}

/** What of a result the run's own tables are made of. */
export type SealedResult = Pick<RunResult, 'checks' | 'metrics' | 'virtualMs'>

/** A finished run. */
export interface SealedRun {
  readonly run: number
  readonly databases: readonly Sealed[]
  readonly trace: SealedTrace
  readonly result: SealedResult
}

/** Reads a sealed trace. */
export function readerOf({ rows, payloads, names, lanes, count }: SealedTrace): TraceReader {
  const reader = new TraceReader()
  reader.chunks.push(...rows.map((bytes) => chunkOf(bytes)))
  reader.arena.push(...payloads.map((bytes) => new Uint8Array(bytes)))
  reader.names.push(...names)
  reader.lanes.push(...lanes)
  reader.count = count
  return reader
}

const bytesOf = ({ bytes, ends }: WireLogData): number => bytes.length + 24 * ends.length

/** Memory a sealed run takes, bytes. */
export function sealedBytes({ databases, trace }: SealedRun): number {
  const sizes = [
    ...databases.map((one) => ('story' in one ? one.story.log.bytes : bytesOf(one.log))),
    ...[...trace.rows, ...trace.payloads].map((bytes) => bytes.byteLength),
  ]
  return sizes.reduce((sum, bytes) => sum + bytes, 0)
}
