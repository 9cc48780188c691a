/** The database session of an outside program. It has the rights of one service. */
import type { ExtendedQuery } from '../../../model/sdk/orrery.d.ts'
import { ScheduledActionCode } from '../../engine/scheduler/event-action-codes.ts'
import {
  type DriverQuery,
  DriverSession,
  isConnectionError,
} from '../../platform/modules/pg/driver-session.ts'
import { StartupSettings } from '../../platform/modules/pg/startup-settings.ts'
import type { SessionListener } from '../../postgres/pg-module-backend.ts'
import { classifyStatement } from '../../postgres/sql/classify-statement.ts'
import { decodeBinaryValue, parseBytea } from '../../postgres/wire/binary-values.ts'
import { isBinaryParam } from '../../postgres/wire/encode-params.ts'
import { getExtendedAction } from '../../postgres/wire/extended-query.ts'
import {
  type AsynchronousMessage,
  createPgError,
  type DatabaseErrorFields,
  type DriverResult,
  type PgNotification,
} from '../../postgres/wire/response-parser.ts'
import { createOutsideClient } from '../inputs/input-context.ts'
import { findTableOwner } from '../inputs/send-sql.ts'
import {
  type ConnectionContext,
  type ConnectionData,
  type OutsideConnection,
  TaskQueue,
} from './outside-connection.ts'
import { createProgramCrashPoints } from './program-crash-points.ts'

/** The response to a query, or to the opening of a connection. */
export interface SqlResponse {
  readonly error: DatabaseErrorFields | null
  /** The results of the statements that have succeeded. */
  readonly results: DriverResult[]
  /** What the failed statement had returned before its error. */
  readonly partialResult?: DriverResult | undefined
  /** The transaction status of ReadyForQuery. */
  readonly status: string
  /** The ID of the connection's backend. */
  readonly processId: number
  readonly asynchronousMessages: readonly AsynchronousMessage[]
}

export type SqlMessage = SqlResponse | { notification: PgNotification } | { warning: string }

const blockCheckUs = 250_000
const maxListedRows = 20
const unsupportedCode = '0A000'

const showBinaryValue = (bytea: string, type = 0): unknown =>
  decodeBinaryValue(type, parseBytea(bytea))

function formatRows({ fields, rows }: DriverResult): string {
  const formatCell = (cell: string | null, index: number): unknown => {
    const { format, dataTypeID } = fields[index]!
    return cell !== null && format === 'binary' ? showBinaryValue(cell, dataTypeID) : cell
  }
  const lines = rows.slice(0, maxListedRows).map((row) => row.map(formatCell).join(' | '))
  return lines.join('\n')
}

function bindQuery(query: DriverQuery, extended: ExtendedQuery): DriverQuery {
  const { types, params = [] } = extended
  const shown = params.map((param, index) =>
    isBinaryParam(param) ? showBinaryValue(param.bytea, types[index]) : param,
  )
  return {
    ...query,
    params,
    shown: shown.length > 0 ? shown : undefined,
    isExtended: true,
    // Orrery edits the text of a plan, whose binary form has the same bytes.
    extended: classifyStatement(query.text).isPlan ? { ...extended, resultFormats: [] } : extended,
  }
}

export function openSqlConnection(context: ConnectionContext): OutsideConnection {
  const { sim, lane, to, options, process, hangUp } = context
  const emit: (message: SqlMessage) => void = context.emit
  const replica = findTableOwner(sim, to)
  const client = process?.instance ?? createOutsideClient(sim, lane, replica)
  const parameters: Record<string, unknown> = {
    host: 'localhost',
    port: 5432,
    database: to,
    options,
  }
  const startup = new StartupSettings((name) => parameters[name])
  const listener: SessionListener = {
    onLost: ({ message, code }) => hangUp(message, code),
    onNotification: (notification) => emit({ notification }),
  }
  const crashPoints = process && createProgramCrashPoints(sim, process)
  const session = new DriverSession(sim, client, startup, listener, crashPoints)
  const queue = new TaskQueue()
  const toQuery = (text: string): DriverQuery => ({
    text,
    params: [],
    shown: undefined,
    line: 0,
    request: sim.request,
  })
  let isClosed = false
  let isWatching = false
  /** The row of the latest response in the open transaction of a program, or 0. */
  let transactionRow = 0

  function finish(error: DatabaseErrorFields | null, tried: DriverResult[] = []): void {
    if (error !== null && isConnectionError(error)) {
      hangUp(error.message, error.code)
      return
    }
    const asynchronousMessages = session.takeAsynchronousMessages()
    const results = error === null ? tried : tried.slice(0, -1)
    const last = session.takeLastResult()
    const partialResult = error !== null && last && !results.includes(last) ? last : undefined
    const { status, processId } = session
    emit({ error, results, status, processId, asynchronousMessages, partialResult })
    if (process === undefined) {
      if (session.status !== 'I' && !isWatching) watchTransaction()
    } else {
      transactionRow = session.status === 'I' ? 0 : sim.span || transactionRow
      if (error?.code === unsupportedCode && !error.origin)
        process.activity.noteRefusal(error.message)
    }
    queue.proceed()
  }

  function checkLater(check: () => void): void {
    sim.scheduler.add(sim.now + blockCheckUs, ScheduledActionCode.callback, null, check, null, 0, 0)
  }

  function watchTransaction(): void {
    isWatching = true
    checkLater(reportBlockedService)
  }

  function reportBlockedService(): void {
    isWatching = false
    if (isClosed || session.status === 'I') return
    const blocked = [...sim.deployment.replicas.values()].find(
      ({ service, instance }) =>
        service.database === replica.service.database && session.isBlocking(instance),
    )
    if (blocked === undefined) {
      watchTransaction()
      return
    }
    const warning = `${blocked.name} is blocked while your transaction is open. End it with COMMIT or ROLLBACK.`
    emit({ warning })
    context.notify(warning)
  }

  function execute({ sql = '', extended, rejection }: ConnectionData): void {
    sim.enter(client, transactionRow, 0)
    if (extended !== undefined && !['execute', 'fetch'].includes(getExtendedAction(extended))) {
      session.describe(bindQuery(toQuery(sql), extended), finish)
      return
    }
    const record = context.begin({ sql })
    const query = extended ? bindQuery(toQuery(sql), extended) : toQuery(sql)
    const respond = (error: DatabaseErrorFields | null, results: DriverResult[]): void => {
      const result = results.at(-1)
      if (error) record('failed', error.message)
      else record(result?.tag ?? '', result && formatRows(result))
      finish(error, results)
    }
    if (rejection === undefined) session.execute(query, respond)
    else session.reject(createPgError(rejection.code, rejection.message), query, respond)
  }

  sim.enter(client, 0, 0)
  session.keepWholeResponses()
  session.connect(toQuery(''), (error) => finish(error))
  return {
    write: (data) => queue.add(() => execute(data)),
    cancel: () => session.cancel(),
    close() {
      isClosed = true
      session.close()
    },
  }
}
