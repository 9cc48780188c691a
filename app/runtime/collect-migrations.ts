/** A start of all services without load, to learn what their databases must hold before a run. */

import { type Databases, keeperOf } from '../engine/database-port.ts'
import type { Instance } from '../engine/instances/instance.ts'
import type { RecorderPorts } from '../engine/recording/recorder-types.ts'
import type { Event } from '../engine/scheduler/event.ts'
import type { Migration } from '../postgres/prepared-database.ts'
import type { Recording, RunParts } from './run-inputs.ts'
import { Session } from './run-session.ts'

const ignoring = (bytes: (size: number) => ArrayBufferLike): RecorderPorts => ({
  allocate: (_kind, size) => bytes(size),
  named: () => {},
  joined: () => {},
})

/**
 * Starts the services without load to learn their migrations, in order. Statements are not
 * answered, migrations are, at once. The host drains between steps and stops at `finished`.
 * Of a recording only names, lanes and header are used: they tell where it hangs.
 */
export function rehearse(
  parts: RunParts,
  recording?: Pick<Recording, 'ports' | 'header'>,
): { session: Session; migrations: Migration[] } {
  const migrations: Migration[] = []
  const ignored = ignoring((size) => new ArrayBuffer(size))
  const session = new Session({
    ...parts,
    recording: { rows: 0, payloadBytes: 0, hash: null },
    ports: { ...ignored, ...recording?.ports, allocate: ignored.allocate },
    header: recording?.header ?? new Float64Array(8),
    bootOnly: true,
    databases: () => new Rehearsal(migrations) as unknown as Databases,
  })
  return { session, migrations }
}

/** Databases that only listen. */
class Rehearsal {
  readonly #migrations: Migration[]

  constructor(migrations: Migration[]) {
    this.#migrations = migrations
  }
  ask(
    instance: Instance,
    what: { control: string; sql: string; line: number },
    resolve: (result: unknown) => void,
  ): void {
    if (what.control !== 'migrate') return
    const { sql, line } = what
    const service = keeperOf(instance)
    const known = this.#migrations.some((one) => one.service === service && one.sql === sql)
    if (!known) this.#migrations.push({ service, sql, line })
    resolve({ rows: [], rowCount: 0 })
  }
  begin(): object {
    return {}
  }
  onStatement(_event: Event): boolean {
    return false
  }
  disconnect(): void {}
  blockedBy(): string {
    return ''
  }
}
