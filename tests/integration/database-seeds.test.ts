import { expect, test } from 'vitest'
import { runProgram } from '../libraries/run-program.ts'
import { createDatabaseSpec } from '../libraries/sql-probe-specs.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const code = `import { db, handle, log } from 'orrery'
handle('go', () => {})
for (const sql of ['gen_random_uuid()', 'random()']) log((await db.query('select ' + sql)).rows)`

test('two databases have their own random values', async () => {
  const services = "{ app: { replicas: 2, database: { each: 'instance' } } }"
  const spec = createDatabaseSpec({ 'app.ts': code }, { services })
  const { texts } = await runProgram(supervisor, spec)
  expect(new Set(texts).size).toBe(4)
  expect((await runProgram(supervisor, spec)).texts).toEqual(texts)
})
