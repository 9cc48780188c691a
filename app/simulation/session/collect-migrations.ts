import { decodePositionLine } from '../../model/trace/source-lines.ts'
import { getTableOwnerName, type SimulationDatabaseApi } from '../engine/database-interface.ts'
import type { ServiceInstance } from '../engine/instances/instance.ts'
import type { TraceRecorderCallbacks } from '../engine/recording/trace-recorder-types.ts'
import type { ScheduledEvent } from '../engine/scheduler/scheduled-event.ts'
import type { ServiceMigration } from '../postgres/prepared-database.ts'
import type { RunInputs, TraceRecordingSetup } from './run-inputs.ts'
import { RunSession } from './run-session.ts'

const createNoopPorts = (bytes: (size: number) => ArrayBufferLike): TraceRecorderCallbacks => ({
  allocate: (_kind, size) => bytes(size),
  onNameAdded: () => {},
  onLaneAdded: () => {},
})

/**
 * Starts the services without load to collect their migrations, in order. Migrations and
 * connection requests resolve immediately, and other statements never resolve. The host drains
 * microtasks between steps and stops at `finished`. Only the names, lanes, and header of
 * `recording` are used, to locate a hang.
 */
export function startMigrationDiscovery(
  parts: RunInputs,
  recording?: Pick<TraceRecordingSetup, 'ports' | 'header'>,
): { session: RunSession; migrations: ServiceMigration[] } {
  const migrations: ServiceMigration[] = []
  const noopPorts = createNoopPorts((size) => new ArrayBuffer(size))
  const session = new RunSession({
    ...parts,
    recording: { rows: 0, payloadBytes: 0, hash: null },
    ports: { ...noopPorts, ...recording?.ports, allocate: noopPorts.allocate },
    header: recording?.header ?? new Float64Array(8),
    bootOnly: true,
    databases: () =>
      new MigrationCollector(migrations, parts.moduleLines) as unknown as SimulationDatabaseApi,
  })
  return { session, migrations }
}

/** A stand-in for the databases that records migrations and executes nothing. */
class MigrationCollector {
  readonly #migrations: ServiceMigration[]
  readonly #moduleLines: RunInputs['moduleLines']

  constructor(migrations: ServiceMigration[], moduleLines: RunInputs['moduleLines']) {
    this.#moduleLines = moduleLines
    this.#migrations = migrations
  }
  sendStatement(
    instance: ServiceInstance,
    statement: { control: string; sql: string; line: number },
    resolve: (result: unknown) => void,
  ): void {
    // Connecting has no effect on the data, so a migration that follows it can be collected.
    if (statement.control === 'connect') Promise.resolve({ rows: [], rowCount: 0 }).then(resolve)
    if (statement.control !== 'migrate') return
    const { sql, line } = statement
    const service = getTableOwnerName(instance)
    const isDuplicate = this.#migrations.some(
      (migration) => migration.service === service && migration.sql === sql,
    )
    if (!isDuplicate)
      this.#migrations.push({ service, sql, ...decodePositionLine(this.#moduleLines, line) })
    resolve({ rows: [], rowCount: 0 })
  }
  hasReplicas(): boolean {
    return true
  }
  chooseReplica(): string {
    return ''
  }
  begin(): object {
    return {}
  }
  openSession(): object {
    return {}
  }
  closeSession(): void {}
  onStatement(_event: ScheduledEvent): boolean {
    return false
  }
  disconnect(): void {}
  blockedBy(): string {
    return ''
  }
}
