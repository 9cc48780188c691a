/** Compares `pg` and the libraries that use it with the real driver on a PostgreSQL server. */

import { beforeAll, describe, expect, test } from 'vitest'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { requires } from '../support/prerequisites.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { withRealPostgres } from './real-postgres.ts'
import { runProgram } from './run-program.ts'
import { createSqlProbeSpec, type DatabaseLabOptions, sqlProbeNames } from './sql-probe-specs.ts'

async function runProbesOnNode(config: object): Promise<Record<string, unknown>> {
  const results: Record<string, unknown> = {}
  for (const name of sqlProbeNames) {
    const { probe } = await import(`./sql-probes/${name}.ts`)
    results[name] = JSON.parse(JSON.stringify(await probe(config)))
  }
  return results
}

describe.runIf(requires(installedPostgresBinaries, 'a PostgreSQL server'))(
  'the probes behave as on Node.js',
  () => {
    let expected: Record<string, unknown>
    beforeAll(async () => {
      expected = await withRealPostgres(runProbesOnNode)
    }, 180_000)

    test.each([
      ['in the simulation', {}, 'simulation'],
      ['on threads', { endMs: 5_000 }, 'threads'],
    ] as const)('%s', { timeout: 90_000 }, async (_title, options, host) => {
      // On threads, statements take real time.
      const names = sqlProbeNames.filter((name) => host !== 'threads' || name !== 'pg-generated')
      const run = (lab: DatabaseLabOptions) =>
        runProgram(supervisor, { ...createSqlProbeSpec(lab, names), host })
      let outcome = await run(options)
      // A run on threads has a fixed duration in real time, which a busy machine can exceed.
      if (host === 'threads' && outcome.result.error !== null)
        outcome = await run({ endMs: 40_000 })
      const { result, texts } = outcome
      expect(result).toMatchObject({ error: null, uncaught: [] })
      if (host === 'simulation') expect(result.remarks).toEqual([])
      const results = JSON.parse(texts.join(''))
      for (const name of names) expect.soft(results[name], name).toEqual(expected[name])
    })
  },
)
