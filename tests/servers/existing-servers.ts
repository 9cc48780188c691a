/** Starts private servers that play the part of a user's existing servers. */

import { execFile } from 'node:child_process'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import pg from 'pg'
import { readMachineInfo } from '../../app/simulation/supervisor/machine-info.ts'
import { findCacheFolder } from '../../workers/postgres/server/data-directory-cache.ts'
import { launchPostgresServer } from '../../workers/postgres/server/launch.ts'
import { PrivateRabbitMq } from '../../workers/servers/infrastructure/private-rabbitmq.ts'
import { findRabbitMqPrograms } from '../../workers/servers/interprocess/find-programs.ts'
import { listMissingPrograms } from '../../workers/servers/list-missing-programs.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'

const machine = readMachineInfo(process.env, path.delimiter, os.tmpdir())
const missing = listMissingPrograms(machine)

export const hasServers = missing.length === 0

/** Allows for starting RabbitMQ on a very busy machine. */
export const serverTestTimeoutMs = 600_000

/** Lists the names of all queues and exchanges. */
const listBrokerResourcesExpression = `
[element(4, N) || N <- rabbit_amqqueue:list_names() ++ rabbit_exchange:list_names()].`

export async function startExistingPostgres() {
  const { temporary } = machine
  const options = { temporary, cache: findCacheFolder(machine) }
  const postgres = await launchPostgresServer({ ...options, programs: installedPostgresBinaries! })
  const { host } = postgres.address
  const formatPostgresUrl = (login: string) =>
    `postgres://${login}@localhost:5432/postgres?${new URLSearchParams({ host })}`
  const admin = new pg.Client(formatPostgresUrl('orrery'))
  await admin.connect()
  // The launcher drops the template that every ordinary server has.
  await admin.query('create database template0 template postgres is_template true')
  await admin.query('create role tester login createdb createrole; create role visitor login')
  return { admin, formatPostgresUrl, stop: () => admin.end().then(() => postgres.stop()) }
}

/** `rabbitmq` names an installation to use instead of the default one. */
export async function startExistingServers(rabbitmq?: string) {
  const programs = findRabbitMqPrograms({ ...machine, ...(rabbitmq && { rabbitmq }) })!
  const broker = await PrivateRabbitMq.create(programs, machine.temporary)
  const [postgres] = await Promise.all([startExistingPostgres(), broker.start()])
  const { admin, formatPostgresUrl } = postgres
  /** Runs `rabbitmqctl` on the private broker and returns its output. */
  const controlBroker = async (...args: string[]): Promise<string> => {
    const control = path.join(path.dirname(programs.server), 'rabbitmqctl')
    const erlangArguments = '+S 1:1 +sbwt none -kernel inet_dist_use_interface {127,0,0,1}'
    const env = { ...broker.env, RABBITMQ_CTL_ERL_ARGS: erlangArguments }
    return (await promisify(execFile)(control, args, { env })).stdout
  }
  return {
    controlBroker,
    urls: { amqp: broker.url, postgres: formatPostgresUrl('tester') },
    /** The host in the URL is replaced by the private server's socket. */
    formatPostgresUrl,
    /** Returns the databases, roles, queues, and exchanges that runs have created. */
    async listRunResources(): Promise<string[]> {
      const { rows } = await admin.query(
        'select datname as name from pg_database union all select rolname from pg_roles',
      )
      const stdout = await controlBroker('eval', listBrokerResourcesExpression)
      if (!stdout.includes('amq.direct')) throw new Error(`Unexpected output: ${stdout}`)
      const names = `${rows.map(({ name }) => name).join(' ')} ${stdout}`
      return names.match(/orrery_[0-9a-f]{12}[^\s"]*/g) ?? []
    },
    async stop(): Promise<void> {
      await Promise.all([postgres.stop(), broker.remove()])
    },
  }
}

export type ExistingServers = Awaited<ReturnType<typeof startExistingServers>>
