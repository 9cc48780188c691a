/**
 * The interface between the engine and a run's databases. It is implemented in
 * `app/simulation/postgres`.
 */

import type { TransactionOverlap } from '../../model/protocol/race-types.ts'
import type { RunWarning } from '../../model/protocol/run-types.ts'
import type { OverlapOptions, PageRows, StatementAccesses } from '../../model/sdk/orrery.d.ts'
import type { ServiceInstance } from './instances/instance.ts'
import type { EventDeferredByPause, ScheduledEvent } from './scheduler/scheduled-event.ts'

/**
 * Returns the owner of an instance's tables: the instance if it has its own disk, or its service.
 */
export const getTableOwnerName = ({ name, service }: ServiceInstance): string =>
  service.hasOwnDisks ? name : service.name

/** Returns the name of the instance's database, or null if it has none. */
export const getInstanceDatabaseName = ({
  name,
  service,
}: Pick<ServiceInstance, 'name' | 'service'>): string | null =>
  service.hasOwnDisks ? name : service.database

/** The effects of faults on a database. */
export interface DatabaseFaultState {
  /** The database's lane in the trace. It is 0 until the first fault. */
  lane: number
  isDown: boolean
  /** Set from a silent crash until the restart. */
  isUnreachable: boolean
  /** The multiplier for statement durations. */
  slowdownFactor: number
  /** The faults that are currently pausing the database. */
  readonly pausedBy: Set<unknown>
  /** The events to process when the database resumes. */
  readonly deferredEvents: EventDeferredByPause[]
}

/** Handles database events and the effects of crashes on databases. */
export interface SimulationDatabaseApi {
  /** The page accesses of a displayed run, for its views. */
  readonly pageHistory?: PageHistoryApi
  /** Handles a statement's arrival at its database. */
  onStatement(event: ScheduledEvent): boolean
  /** Handles the completion of a statement. */
  onFinished(event: ScheduledEvent): boolean
  /** Handles a result's arrival at the instance that sent the statement. */
  onAnswer(event: ScheduledEvent): boolean
  /** Handles the event in which the database learns that a connection has closed. */
  onConnectionClosed(event: ScheduledEvent): boolean
  /** Closes a crashed instance's connections after the statements that it has already sent. */
  disconnect(instance: ServiceInstance, row: number): void
  /** Leaves the connections open after a silent crash. Absent on the real-time hosts. */
  abandon?(instance: ServiceInstance, row: number): void
  /** Returns undefined if no database has this name. */
  getHealth(name: string): DatabaseFaultState | undefined
  /** Holds the traffic between a database and the instances that match `peer` for an interval. */
  addPartition(name: string, peer: string, fromUs: number, untilUs: number): void
  /** Delays some commits of a database, as an `overlap` fault specifies. */
  delayCommits(name: string, options: OverlapOptions, endUs: number): void
  /**
   * Runs one transaction at a time, and delays only the response of a held commit. The run then has
   * the delays of a race test without its races.
   */
  removeRaces?(): void
  /**
   * Breaks a crashed database's connections and rolls back open transactions. `row` is the crash.
   */
  abortConnections(name: string, row: number): void
  /**
   * Handles a crash that also loses the disk, which resets the database to its initial contents.
   */
  wipe(name: string, row: number): void
  /** Lets read replicas catch up after a database has restarted. */
  resumeReplication?(): void
  hasPendingStatements?(instance: ServiceInstance): boolean
  /** Explains why a statement of this instance is still waiting. Returns '' if none is waiting. */
  blockedBy(instance: ServiceInstance): string
  /**
   * Whether the instance is a standby that waits to take over, which may last until the run ends.
   */
  isStandby(instance: ServiceInstance): boolean
  /**
   * Whether a fault has kept the instance from its database. Absent on hosts without such faults.
   */
  hasMetOutage?(instance: ServiceInstance): boolean
  /** Returns the warnings for a run that ended at `endUs`. */
  listWarnings(endUs: number): RunWarning[]
  /** Returns the databases in which transactions could race. */
  listOverlaps(endUs: number): TransactionOverlap[]
}

export interface PageHistoryApi {
  listAccesses(service: string): StatementAccesses[]
  listRowPages(service: string, table: string, where: string, params: unknown[]): PageRows[]
}

/** The key under which the final tables of a run offer a {@link FinalQuery}. */
export const finalQueryKey = Symbol('finalQuery')

/** Executes a read-only statement after a run. Returns undefined if the service has no database. */
export type FinalQuery = (
  service: string,
  sql: string,
) => { readonly rows: unknown[]; readonly error: { readonly message: string } | null } | undefined
