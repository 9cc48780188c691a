/** Applies a lab's migrations to a server before its runs, each under its service's own login. */

import { type ActorState, DatabaseActor } from '../embedded/actor.ts'
import { migrationKey } from '../embedded/execution.ts'
import { type Control, type Job, Session } from '../job.ts'
import type { Migration } from '../prepared-database.ts'
import { connectAsSql } from '../sql/roles.ts'
import { migrationTimeUs, type PostgresPort } from '../wire/port.ts'
import type { DatabaseErrorFields } from '../wire/response-parser.ts'
import { ServerActor } from './actor.ts'
import type { ServerPort } from './port.ts'

export interface ServerMigrations {
  readonly services: readonly string[]
  readonly isShared: boolean
  readonly migrations: readonly Migration[]
  /** Called before each migration is sent. */
  readonly onMigration: (migration: Migration, file: string) => void
}

export interface RefusedMigration {
  readonly fields: DatabaseErrorFields
  readonly migration: Migration
}

/**
 * Returns the state in which runs begin, or the first migration that failed. `maintenance` is the
 * connection that reads the tables; no migration is sent to it.
 */
export function migrateServer(
  server: ServerPort,
  maintenance: PostgresPort,
  { services, isShared, migrations, onMigration }: ServerMigrations,
): ActorState | RefusedMigration {
  const finished: Job[] = []
  const host = {
    nowUs: () => migrationTimeUs,
    executed: () => {},
    changed: () => {},
    finishAfter: (_us: number, job: Job) => void finished.push(job),
    answer: () => {},
  }
  const costs = { statementUs: 0, rowUs: 0, commitUs: 0 }
  const owners = new Map<string, string>()
  const options = { dates: Date, history: false, costs, owners, services, isShared }
  const reader = new DatabaseActor<Job>(maintenance, host, options)
  const actor = new ServerActor<Job>(server, maintenance, host, reader.state(), options)

  const execute = (session: Session, control: Control, sql: string, line: number): Job => {
    const outcome = { result: null, error: null, costUs: 0 }
    const job: Job = { session, transaction: null, control, sql, params: null, line, ...outcome }
    actor.arrive(job)
    while (finished.length > 0) actor.finished(finished.shift()!)
    return job
  }

  const sessions = new Map(services.map((name) => [name, new Session(name, name)]))
  const jobs: Job[] = []
  for (const migration of migrations) {
    const { service, sql, line } = migration
    const session = sessions.get(service)
    if (session === undefined) continue
    onMigration(migration, session.file)
    // A dump empties the search path, which must not affect the next migration.
    execute(session, 'none', connectAsSql(service, isShared), line)
    const job = execute(session, 'migrate', sql, line)
    if (job.error !== null) return { fields: job.error, migration }
    jobs.push(job)
  }
  // A migration that still waits for a lock is canceled here and is applied during the run instead.
  server.rest()
  const applied = jobs
    .filter(({ result }) => result !== null)
    .map(({ session, sql }) => migrationKey(session.service, sql))
  return { ...reader.state(), applied: new Set(applied) }
}
