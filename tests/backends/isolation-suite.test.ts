// @module-tag slow
/**
 * Runs PostgreSQL's own isolation tests against the embedded backends. They are not part of this
 * repository, so `workers/postgres/embedded/README.md` explains the two variables.
 */

import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { setImmediate } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { buildPostgresImage } from '../../workers/postgres/embedded/build-startup-image.ts'
import { bootPostgres, type EmbeddedDatabase } from '../../workers/postgres/embedded/database.ts'
import { requires } from '../support/prerequisites.ts'
import { listenForBackends } from './backend-listener.ts'

const { ORRERY_ISOLATION_SUITE: suite = '', ORRERY_ISOLATION_TESTER: tester = '' } = process.env
/** The settings with which PostgreSQL runs its own tests. */
const settings = [
  'datestyle=Postgres, MDY',
  'intervalstyle=postgres_verbose',
  'timezone=PST8PDT',
  'max_prepared_transactions=10',
]
const names = suite
  ? readdirSync(path.join(suite, 'specs')).map((file) => path.parse(file).name)
  : []

function readExpectedOutputs(name: string): string[] {
  const folder = path.join(suite, 'expected')
  const files = readdirSync(folder).filter((file) => file.replace(/(_\d)?\.out$/, '') === name)
  return files.map((file) => readFileSync(path.join(folder, file), 'utf8'))
}

describe.runIf(requires(suite && tester, 'ORRERY_ISOLATION_SUITE and ORRERY_ISOLATION_TESTER'))(
  "PostgreSQL's isolation tests",
  () => {
    let database: EmbeddedDatabase
    beforeAll(async () => {
      database = await bootPostgres(await buildPostgresImage(settings))
      database.snapshot()
    }, 120_000)
    afterAll(() => database.close())

    test.for(names)('%s', { timeout: 600_000 }, async (name, { onTestFinished }) => {
      if (!database.restore()) await database.rebuild()
      const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-isolation-'))
      const server = listenForBackends(database.port, path.join(folder, '.s.PGSQL.5432'))
      onTestFinished(async () => {
        await once(server.close(), 'close')
        // The last sockets report their closing after the server, and then signal their backends.
        await setImmediate()
        rmSync(folder, { recursive: true })
      })
      const env = { PGAPPNAME: `isolation/${name}`, PG_TEST_TIMEOUT_DEFAULT: '20' }
      const command = `"$0" "host=${folder} user=postgres dbname=postgres" 2>&1`
      const child = spawn('/bin/sh', ['-c', command, tester], { env })
      child.stdin.end(readFileSync(path.join(suite, 'specs', `${name}.spec`)))
      const output = await text(child.stdout)
      const expected = readExpectedOutputs(name)
      expect(output).toBe(expected.includes(output) ? output : expected[0])
    })
  },
)
