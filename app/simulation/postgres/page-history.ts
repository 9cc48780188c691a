/** Keeps the page accesses of a displayed run for its views, outside the trace. */
import type { PageRows, StatementAccesses } from '../../model/sdk/orrery.d.ts'
import { DatabaseActor } from './backends/database-actor.ts'
import type { PendingStatement } from './pending-statement.ts'
import { listRowPages } from './tables/list-row-pages.ts'

/** A view cannot draw more records than this. */
const maxStatements = 20_000

export class PageHistory {
  readonly #statements: (StatementAccesses & { service: string })[] = []
  /** The latest statement of each service, which identifies its database and its role. */
  readonly #latest = new Map<string, PendingStatement>()

  record(event: number, job: PendingStatement): void {
    if (this.#statements.length >= maxStatements) return
    const service = job.instance.service.name
    this.#statements.push({ event, service, relations: job.relations ?? [] })
    this.#latest.set(service, job)
  }

  listAccesses(service: string): StatementAccesses[] {
    return this.#statements.filter((statement) => statement.service === service)
  }

  /** Queries the database, so call this only after the final tables have been read. */
  listRowPages(service: string, table: string, where: string, params: unknown[]): PageRows[] {
    const job = this.#latest.get(service)
    if (!(job?.database instanceof DatabaseActor)) return []
    return listRowPages(job.database.owner, job.session.service, table, where, params)
  }
}
