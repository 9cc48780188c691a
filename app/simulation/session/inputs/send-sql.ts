/** Executes the user's SQL on a dedicated connection, with the rights of a service. */
import type { UserInput } from '../../../model/sdk/orrery.d.ts'
import { parseDatabaseTarget } from '../../../model/trace/fault-target-names.ts'
import type { Replica } from '../../engine/instances/instance.ts'
import type { DbTransaction } from '../../postgres/session-types.ts'
import type { SimulatedDatabases } from '../../postgres/simulated-databases.ts'
import {
  getSqlStatementKind,
  splitSqlScript,
  tokenizeSqlStatements,
} from '../../postgres/sql/tokenizer.ts'
import type { QueryResult } from '../../postgres/wire/response-parser.ts'
import {
  createOutsideClient,
  findTargetService,
  formatResponseValue,
  type InputContext,
  InvalidInputError,
} from './input-context.ts'

const maxResponseRows = 100

interface Statement {
  readonly control: 'begin' | 'commit' | 'rollback' | 'none'
  readonly sql: string
}

/** As with `psql -c`, several statements form one transaction. */
function planStatements(script: string): Statement[] {
  const statements = splitSqlScript(script).map(({ sql }): Statement => {
    const kind = getSqlStatementKind(tokenizeSqlStatements(sql)[0] ?? [])
    const isControl = kind === 'begin' || kind === 'commit' || kind === 'rollback'
    return isControl ? { control: kind, sql: '' } : { control: 'none', sql }
  })
  const controls = statements.map(({ control }) => control).join(' ')
  if (/^none$|^begin( none)+ (commit|rollback)$/.test(controls)) return statements
  if (/^none( none)+$/.test(controls))
    return [{ control: 'begin', sql: '' }, ...statements, { control: 'commit', sql: '' }]
  throw new InvalidInputError(
    'Each input has its own connection, so it must contain statements or one whole transaction, from BEGIN to COMMIT or ROLLBACK.',
  )
}

export function findTableOwner(sim: InputContext['sim'], name: string): Replica {
  const owner = parseDatabaseTarget(name) ?? name
  const service = findTargetService(sim, owner)
  const replica = sim.deployment.replica(owner) ?? service.allReplicas[0]
  if (service.database === null || replica === undefined)
    throw new InvalidInputError(`${owner} has no database. Send the SQL to a service that has one.`)
  return replica
}

export function sendSql({ sim, begin, respond }: InputContext, input: UserInput): void {
  const replica = findTableOwner(sim, input.to)
  const statements = planStatements(input.sql!)
  const databases = sim.databases as SimulatedDatabases
  const client = createOutsideClient(sim, begin(), replica)
  const transaction: DbTransaction | null =
    statements.length > 1 ? databases.begin(client, 0) : null
  let body = ''

  const finish = (status: 'ok' | 'failed', text: string): void => {
    respond(status, text)
    databases.disconnect(client, sim.span)
  }
  const sendNext = (): void => {
    const statement = statements.shift()!
    const request = { ...statement, params: null, tracedParams: undefined, transaction, line: 0 }
    const onResult = ({ rowCount, rows }: QueryResult): void => {
      if (statement.control === 'none')
        body = formatResponseValue({ rowCount, rows: rows.slice(0, maxResponseRows) })
      if (statements.length > 0) sendNext()
      else finish('ok', body)
    }
    databases.sendStatement(client, request, onResult, ({ message, code, detail, hint }) =>
      finish('failed', [`${message} (${code})`, detail, hint].filter(Boolean).join('\n')),
    )
  }
  sendNext()
}
