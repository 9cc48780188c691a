import type { PageRows, RelationAccesses, ViewData, ViewRecord } from '../orrery.d.ts'

/** Statements that read or write the pages of a table and its indexes. */
export interface PagesData extends ViewData {
  /** The statements, each at the event at which it was requested. */
  statements: readonly PagesStatement[]
  /** Requests whose latencies appear below the table. By default, the statements are compared. */
  requests?: readonly (ViewRecord & { endEvent?: number; isFailure?: boolean })[]
  /** The timeout, which is the top of the latency chart. */
  timeoutMs?: number
}
/** A statement with its page accesses. The figure draws the table that it accessed most. */
export interface PagesStatement extends ViewRecord {
  /** The event at which the database began to execute it. */
  startEvent: number
  /** The event at which it had finished. */
  endEvent?: number
  /** The statement in one line. */
  sql: string
  /** A short name, such as its condition. */
  label: string
  /** The tables and indexes, as `pageAccesses` returns them. */
  relations: readonly RelationAccesses[]
  /** The pages of the rows that it selected or wrote, as `rowPages` returns them. */
  matches?: readonly PageRows[]
  /** Roughly where it searches the index, from 0 to 1. A skip scan has several positions. */
  keyPositions?: readonly number[]
  /** Whether it writes, in which case all indexes are drawn. */
  isWrite?: boolean
  /** Whether its cost is harmful. */
  isFailure?: boolean
}
