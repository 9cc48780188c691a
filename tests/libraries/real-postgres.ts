import os from 'node:os'
import type pg from 'pg'
import {
  launchPostgresServer,
  postgresSuperuserName,
} from '../../workers/postgres/server/launch.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'

/** Starts a private server, and returns the options that connect the real driver to it. */
export async function startRealPostgres(): Promise<{
  config: pg.ClientConfig
  stop(): Promise<void>
}> {
  const options = { temporary: os.tmpdir(), cache: null }
  const server = await launchPostgresServer({ programs: installedPostgresBinaries!, ...options })
  const config = { ...server.address, user: postgresSuperuserName, database: 'postgres' }
  return { config, stop: () => server.stop() }
}

export async function withRealPostgres<Result>(
  task: (config: pg.ClientConfig) => Promise<Result>,
): Promise<Result> {
  const { config, stop } = await startRealPostgres()
  try {
    return await task(config)
  } finally {
    await stop()
  }
}
