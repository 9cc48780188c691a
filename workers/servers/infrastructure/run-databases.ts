/**
 * The databases of one run, on a private server or an existing one. Each service gets a temporary
 * role without privileges, and the administrator's session never runs SQL from a lab.
 */

import { randomBytes } from 'node:crypto'
import pg from 'pg'
import { unprivilegedRowHistorySql } from '../../../app/simulation/postgres/sql/bootstrap-sql.ts'
import { getServiceSchema, quoteSqlIdentifier } from '../../../app/simulation/postgres/sql/roles.ts'
import type { DatabasePlan } from '../../../app/simulation/session/realm-api.ts'
import type { MachineInfo } from '../../../app/simulation/supervisor/machine-info.ts'
import { findCacheFolder } from '../../postgres/server/data-directory-cache.ts'
import { formatMissingPostgresMessage } from '../../postgres/server/find-binaries.ts'
import {
  launchPostgresServer,
  postgresSuperuserName,
  type RunningPostgresServer,
} from '../../postgres/server/launch.ts'
import { findMachinePostgres } from '../../postgres/server/managed-installation.ts'
import type { InfrastructureRequest } from '../interprocess/infrastructure-messages.ts'
import { connectTimeoutMs, migrationsTable } from '../interprocess/pg-connection.ts'
import type { DatabaseLogin } from '../interprocess/process-messages.ts'
import { createConnectionError, describeError } from './server-errors.ts'

/** Restores the defaults that the launcher changes for the sake of the simulation. */
const defaultSettings = { synchronous_commit: 'on' }

export class RunDatabases {
  readonly logins: DatabaseLogin[] = []
  readonly #request: InfrastructureRequest
  readonly #databases: string[] = []
  readonly #roles: string[] = []
  #privateServer: RunningPostgresServer | null = null
  #url = ''
  #creating: Promise<unknown> = Promise.resolve()
  #isRemoved = false

  constructor(request: InfrastructureRequest) {
    this.#request = request
  }

  create(): Promise<void> {
    const creating = this.#create()
    this.#creating = creating.catch(() => {})
    return creating
  }

  async #create(): Promise<void> {
    const { urls, machine, plans } = this.#request
    this.#url = urls.postgres ?? (await this.#launchServer(machine))
    await withClient(this.#url, async (admin) => {
      const { rows } = await admin.query(
        `select rolsuper or (rolcreatedb and rolcreaterole) as allowed
         from pg_roles where rolname = current_user`,
      )
      if (!rows[0].allowed)
        throw new Error(
          'The PostgreSQL user in --postgres cannot create the temporary databases and roles of a run. Grant it CREATEDB and CREATEROLE.',
        )
      for (const plan of plans) {
        if (this.#isRemoved) return
        await this.#createDatabase(admin, plan).catch((error: unknown) => {
          throw new Error(`Could not create the database of ${plan.name}: ${describeError(error)}.`)
        })
      }
    })
  }

  async #launchServer(machine: MachineInfo): Promise<string> {
    const programs = findMachinePostgres(machine)
    if (programs === null) throw new Error(formatMissingPostgresMessage(machine.postgres))
    const { temporary } = machine
    const options = { programs, temporary, cache: findCacheFolder(machine) }
    this.#privateServer = await launchPostgresServer(options)
    const { host: folder, port } = this.#privateServer.address
    const query = new URLSearchParams({ host: folder })
    return `postgresql://${postgresSuperuserName}@localhost:${port}/postgres?${query}`
  }

  async #createDatabase(admin: pg.Client, plan: DatabasePlan): Promise<void> {
    const { runId, history } = this.#request
    const { services, isShared, poolSize } = plan
    const database = `${runId}_${this.#databases.length + 1}`
    this.#databases.push(database)
    if (this.#privateServer === null)
      await admin.query(`create database ${database} template template0 encoding 'UTF8'`)
    else {
      // The private server has no template databases.
      await admin.query(`create database ${database} template postgres`)
      for (const [name, value] of Object.entries(defaultSettings))
        await admin.query(`alter database ${database} set ${name} = '${value}'`)
    }
    const setupSql = [
      `revoke all on database ${database} from public`,
      unprivilegedRowHistorySql,
      `create table ${migrationsTable} (script text primary key)`,
      `grant select, insert on ${migrationsTable} to public`,
    ]
    for (const service of services) {
      const role = `${runId}_role_${this.#roles.length + 1}`
      const password = randomBytes(16).toString('hex')
      this.#roles.push(role)
      await admin.query(
        `create role ${role} login password '${password}'; grant ${role} to current_user`,
      )
      const schema = quoteSqlIdentifier(getServiceSchema(service, isShared))
      setupSql.push(
        `grant connect, create, temporary on database ${database} to ${role}`,
        isShared
          ? `create schema ${schema} authorization ${role}`
          : `grant all on schema ${schema} to ${role}`,
      )
      const url = deriveUrl(this.#url, database, { role, password })
      this.logins.push({ url, service, services, isShared, poolSize, history })
    }
    await withClient(deriveUrl(this.#url, database), (owner) => owner.query(setupSql.join(';\n')))
  }

  /** Removes the private server, or drops what the run created on an existing one. */
  async remove(): Promise<void> {
    this.#isRemoved = true
    await this.#creating
    if (this.#privateServer !== null) return this.#privateServer.stop()
    if (this.#databases.length === 0) return
    await withClient(this.#url, async (admin) => {
      for (const name of this.#databases)
        await admin.query(`drop database if exists ${name} with (force)`)
      for (const name of this.#roles) await admin.query(`drop role if exists ${name}`)
    })
  }
}

/** Returns the URL of another database on the same server, with the same connection options. */
function deriveUrl(base: string, database: string, login?: { role: string; password: string }) {
  const url = new URL(base)
  url.pathname = `/${database}`
  if (login === undefined) return url.href
  url.username = login.role
  url.password = login.password
  for (const name of ['user', 'password']) url.searchParams.delete(name)
  return url.href
}

async function withClient<T>(url: string, use: (client: pg.Client) => Promise<T>): Promise<T> {
  const client = new pg.Client({ connectionString: url, connectionTimeoutMillis: connectTimeoutMs })
  client.on('error', () => {})
  await client.connect().catch((error: unknown) => {
    throw createConnectionError('PostgreSQL', url, error)
  })
  try {
    return await use(client)
  } finally {
    await client.end()
  }
}
