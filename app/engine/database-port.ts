/** What the engine needs of the databases of a run; implemented in `app/postgres`. */
import type { Remark } from '../protocol/run.ts'
import type { Instance } from './instances/instance.ts'
import type { Event, Held } from './scheduler/event.ts'

/** Whose tables an instance works with: its service's, or its own. */
export const keeperOf = ({ name, service }: Instance): string =>
  service.hasOwnDisks ? name : service.name

/** The database that an instance is connected to; null for none. */
export const databaseOf = ({ name, service }: Pick<Instance, 'name' | 'service'>): string | null =>
  service.hasOwnDisks ? name : service.database

/** How a database fares. */
export interface Health {
  /** Its lane in the trace, which it has from its first fault on; 0 before. */
  lane: number
  isDown: boolean
  /** Factor on what its statements take. */
  slowness: number
  /** The faults that have it stand still. */
  readonly pausedBy: Set<unknown>
  /** What it has to do when it goes on. */
  readonly held: Held[]
}

/** Events of the databases, and what a crash means to them. */
export interface Databases {
  /** A statement reaches its database. */
  onStatement(event: Event): boolean
  /** A database is done with a statement. */
  onFinished(event: Event): boolean
  /** An answer reaches the instance that asked. */
  onAnswer(event: Event): boolean
  /** The news of a closed connection reaches the database. */
  onGone(event: Event): boolean
  /** An instance died: its connections close, behind what it has sent. */
  disconnect(instance: Instance, row: number): void
  /** How a database fares; undefined where none has this name. */
  healthOf(name: string): Health | undefined
  /** A database died, as a row tells: its connections break, and what was open is rolled back. */
  breakOff(name: string, row: number): void
  /** The same, and its disk is lost: it holds what it held before the run. */
  wipe(name: string, row: number): void
  /** Why a statement of this instance is still waiting, as a sentence; '' when none is. */
  blockedBy(instance: Instance): string
  /** Whether this instance waits to take over from another, as a standby may until the end. */
  standsBy(instance: Instance): boolean
  /** What to tell of a run that has ended at this time, µs. */
  remarks(endUs: number): Remark[]
}
