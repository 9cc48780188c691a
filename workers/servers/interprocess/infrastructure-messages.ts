/** The JSON messages between the coordinator and the infrastructure process. */

import type { RunProblem, ServerUrls } from '../../../app/model/protocol/run-types.ts'
import type { TableDefinition } from '../../../app/model/trace/format.ts'
import type { ServiceMigration } from '../../../app/simulation/postgres/prepared-database.ts'
import type { DatabasePlan } from '../../../app/simulation/session/realm-api.ts'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import type { DatabaseThreadResult } from '../../../app/simulation/threads/database-runtime.ts'
import type { CopiedTable } from '../../postgres/copy-tables.ts'
import type { DatabaseLogin } from './process-messages.ts'

export interface InfrastructureRequest {
  readonly runId: string
  readonly machine: MachineInfo
  readonly urls: ServerUrls
  readonly needsBroker: boolean
  readonly plans: readonly DatabasePlan[]
  readonly history: boolean
}

export interface Infrastructure {
  /** The URL of the broker, or null if the lab does not use it. */
  readonly amqpUrl: string | null
  readonly logins: readonly DatabaseLogin[]
}

export interface FinalTables
  extends Pick<DatabaseThreadResult, 'tables' | 'displayTables' | 'tableDefinitions'> {
  readonly copied: readonly (Omit<CopiedTable, 'rows'> & { readonly rows: string })[]
}

/** The operations of the infrastructure process. Arguments and results are encoded as text. */
export interface InfrastructureOperations {
  /** Starts or connects to the servers, and creates the databases. */
  prepare(request: InfrastructureRequest): Promise<Infrastructure>
  /** Applies the migrations and returns the initial tables. */
  migrate(migrations: readonly ServiceMigration[]): Promise<TableDefinition[] | RunProblem>
  /** Starts an empty Redis server, and returns its socket. The previous server is killed. */
  startCache(name: string): Promise<string>
  killBroker(): Promise<void>
  restartBroker(): Promise<void>
  /** Returns the number of ready messages in each queue. */
  measureQueues(): Promise<[queue: string, length: number][]>
  /** The tables in `copiedNames` are also returned in the text format of COPY. */
  readFinalTables(copiedNames: readonly string[]): Promise<FinalTables>
  /** Removes everything that the run created. Returns a message for each failure. */
  cleanUp(): Promise<string[]>
}

export interface OperationCall {
  readonly id: number
  readonly name: keyof InfrastructureOperations
  readonly argument: string
}

export interface OperationReply {
  readonly id: number
  readonly result?: string
  readonly error?: string
}
