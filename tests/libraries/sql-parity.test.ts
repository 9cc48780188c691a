/** Compares `pg` and the libraries that use it with the real driver on a PostgreSQL server. */
import os from 'node:os'
import path from 'node:path'
import pg from 'pg'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import type { RunSpec } from '../../app/protocol/run.ts'
import type { Supervisor } from '../../app/supervisor/supervisor.ts'
import { postgresSuperuserName } from '../../workers/postgres/server/accounts.ts'
import {
  launchPostgresServer,
  type RunningPostgresServer,
} from '../../workers/postgres/server/launch.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { buildWorkers, createRealSupervisor } from '../support/build.ts'
import { runProgram } from './run-program.ts'
import { createSqlProbeSpec, sqlProbeNames } from './sql-probe-specs.ts'

describe.skipIf(installedPostgresBinaries === null)('on a PostgreSQL server', () => {
  let supervisor: Supervisor
  let server: RunningPostgresServer
  beforeAll(async () => {
    buildWorkers()
    supervisor = createRealSupervisor()
    const options = { temporary: os.tmpdir(), cache: null, isUnmodified: true }
    server = await launchPostgresServer({ programs: installedPostgresBinaries!, ...options })
  }, 120_000)
  afterAll(() => Promise.all([supervisor.close(), server.stop()]))

  async function runOnNode(name: string): Promise<unknown> {
    const { to, password } = server.address
    const address = 'path' in to ? { host: path.dirname(to.path), port: 5_432 } : to
    const config = { ...address, password, user: postgresSuperuserName, database: 'postgres' }
    const { default: probe } = await import(`./sql-probes/${name}.ts`)
    return JSON.parse(JSON.stringify(await probe(config satisfies pg.ClientConfig)))
  }

  async function simulate(spec: RunSpec): Promise<unknown> {
    const { result, texts } = await runProgram(supervisor, spec)
    expect(result).toMatchObject({ error: null, uncaught: [], remarks: [] })
    expect(texts).toHaveLength(1)
    return JSON.parse(texts[0]!)
  }

  test.each(sqlProbeNames)(
    '%s behaves as on Node.js with every database and host',
    async (name) => {
      const expected = await runOnNode(name)
      const embedded = createSqlProbeSpec(name, { endMs: 5_000 })
      expect(await simulate(embedded)).toEqual(expected)
      const onServer = createSqlProbeSpec(name, { endMs: 5_000, database: '{ sessions: 2 }' })
      expect(await simulate(onServer)).toEqual(expected)
      expect(await simulate({ ...embedded, host: 'threads' })).toEqual(expected)
    },
    60_000,
  )
})
