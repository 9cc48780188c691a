import type { SdkGroupBindings } from '../../../model/sdk/manifest.ts'
import { asyncContext } from '../../engine/async-context.ts'
import type { ServiceInstance } from '../../engine/instances/instance.ts'
import { warnAboutLimit } from '../../engine/limit-warnings.ts'
import type { Simulation } from '../../engine/simulation.ts'
import { withSourceLocation } from '../../engine/source-locations.ts'
import type { StatementRequest } from '../../postgres/pending-statement.ts'
import { currentPositionSql } from '../../postgres/replication/replica-set.ts'
import type { DbTransaction } from '../../postgres/session-types.ts'
import type { SimulatedDatabases } from '../../postgres/simulated-databases.ts'
import { findNonDurableSqlProblem } from '../../postgres/sql/non-durable-sql.ts'
import { encodeSqlParams } from '../../postgres/wire/encode-params.ts'
import type { DatabaseErrorFields, QueryResult } from '../../postgres/wire/response-parser.ts'
import { reportRefusal } from '../report-refusal.ts'
import { createArgumentError, describeValue } from './call-site.ts'
import { DatabaseError } from './errors.ts'
import { createNeverSettlingPromise, omitSourceLineArgument } from './source-line-tracking.ts'
import { checkArgument, commonArgumentRules } from './validate-arguments.ts'

interface Tx {
  query: (sql: string, params?: unknown) => Promise<unknown>
  $query: (line: number, sql: string, params?: unknown) => Promise<unknown>
}

/** Returns the crash point name for a kind of statement. */
const getCrashPointName = (control: StatementRequest['control']) =>
  control === 'none' ? 'query' : control

function describeMissingDatabase(service: string): string {
  return (
    `Service '${service}' has no database. In lab.ts, write services: { '${service}': { database: true } }. ` +
    "All replicas share that database. To give each replica its own, write database: { each: 'instance' }."
  )
}

/** Creates the `db` object for an instance. */
export function createDatabaseBindings(
  sim: Simulation,
  instance: ServiceInstance,
): SdkGroupBindings<'database'> {
  const databases = sim.databases as SimulatedDatabases | null
  const service = instance.service.name

  const execute = (
    control: StatementRequest['control'],
    line: number,
    sql: string,
    argument: unknown,
    transaction: DbTransaction | null,
    purpose?: 'replica' | 'position',
  ): Promise<unknown> => {
    if (!instance.alive) return createNeverSettlingPromise()
    if (databases === null || instance.service.database === null) {
      throw new TypeError(describeMissingDatabase(service))
    }
    const queryName = purpose === 'replica' ? 'db.queryReplica' : 'db.query'
    const site = { sim, instance, name: control === 'migrate' ? 'db.migrate' : queryName, line }
    checkArgument(site, 'sql', commonArgumentRules.string, sql)
    const refusal = instance.meter && findNonDurableSqlProblem(sql)
    if (refusal) throw reportRefusal(new TypeError(refusal))
    const encoded = encodeSqlParams(argument)
    if (!encoded.ok) throw new TypeError(`${queryName}: ${encoded.message}`)
    const point = getCrashPointName(control)
    const isUncommitted = transaction !== null && control !== 'commit'
    const side = sim.crashPoints.countCall(instance, point, sql, line, isUncommitted)
    if (side === 1) return createNeverSettlingPromise()
    const { params } = encoded
    const statement: StatementRequest = {
      control,
      sql,
      params,
      tracedParams: argument,
      transaction,
      line,
      ...(purpose === 'position' && { readsPosition: true }),
      ...(purpose === 'replica' && { replica: databases.chooseReplica(instance) }),
    }
    const promise = new Promise<QueryResult>((resolve, reject) => {
      const onError = (fields: DatabaseErrorFields) => {
        // The SQLSTATE 0A000 means that a feature is not supported.
        if (fields.code === '0A000') {
          const reason = fields.message.replace(/\.$/, '')
          warnAboutLimit(site, `The database refused a statement: ${reason}.`)
        }
        reject(createDatabaseError(fields, instance.program, line))
      }
      databases.sendStatement(instance, statement, resolve, onError)
    })
    if (side === 2) sim.crashPoints.crashAfterCall(instance)
    return promise
  }

  const $query = (line: number, sql: string, params?: unknown) =>
    execute('none', line, sql, params, null)
  const $migrate = async (line: number, sql: string) => {
    await execute('migrate', line, sql, undefined, null)
  }
  const $transaction = async (line: number, body: (tx: Tx) => unknown, extra?: unknown) => {
    const site = { sim, instance, name: 'db.transaction', line }
    checkArgument(site, 'body', commonArgumentRules.function, body)
    if (extra !== undefined) {
      const advice = 'To choose an isolation level, run `set transaction` in the body.'
      const problem = `there are no options, but received ${describeValue(extra)}.`
      throw createArgumentError(site, `${problem} ${advice}`)
    }
    if (databases === null || instance.service.database === null) {
      throw new TypeError(describeMissingDatabase(service))
    }
    const { request } = sim
    const { store } = asyncContext
    const transaction = databases.begin(instance, line)
    const inside = (queryLine: number, sql: string, params?: unknown) =>
      execute('none', queryLine, sql, params, transaction)
    await execute('begin', line, '', undefined, transaction)
    sim.request = request
    asyncContext.store = store
    let result: unknown
    try {
      result = await body({ query: omitSourceLineArgument(inside), $query: inside })
    } catch (error) {
      sim.request = request
      if (transaction.state !== 'over') await execute('rollback', line, '', undefined, transaction)
      sim.request = request
      throw error
    }
    sim.request = request
    await execute('commit', line, '', undefined, transaction)
    sim.request = request
    return result
  }
  const requireReplicas = (name: string): void => {
    const { database } = instance.service
    if (databases === null || database === null)
      throw new TypeError(describeMissingDatabase(service))
    // The other hosts reject a lab that has read replicas, so their databases lack this method.
    if (databases.hasReplicas?.(instance)) return
    throw new TypeError(
      `${name} needs a read replica, but the database '${database}' has none. In lab.ts, write database: { readReplicas: { '${database}': 1 } }. In the system.ts of a design, add readReplicas: ['b'] to the database.`,
    )
  }
  const $queryReplica = (line: number, sql: string, params?: unknown) => {
    requireReplicas('db.queryReplica')
    return execute('none', line, sql, params, null, 'replica')
  }
  const $currentPosition = async (line: number) => {
    requireReplicas('db.currentPosition')
    const { request } = sim
    const { rows } = (await execute(
      'none',
      line,
      currentPositionSql,
      undefined,
      null,
      'position',
    )) as QueryResult
    sim.request = request
    return (rows[0] as { position: number }).position
  }
  const db = Object.freeze({
    $queryReplica,
    queryReplica: omitSourceLineArgument($queryReplica),
    $currentPosition,
    currentPosition: omitSourceLineArgument($currentPosition),
    $query,
    query: omitSourceLineArgument($query),
    $migrate,
    migrate: omitSourceLineArgument($migrate),
    $transaction,
    transaction: omitSourceLineArgument($transaction),
  })
  return { db }
}

/** Creates the error that service code receives, located at the line of the statement. */
const createDatabaseError = (fields: DatabaseErrorFields, program: string, line: number) =>
  withSourceLocation(new DatabaseError(fields), program, line)
