/** The migrations that precede a run depend neither on earlier runs nor on how services start. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'

/** The setting applies only to connections that begin after the migration. */
const createService = (before: string, memory: string) => `import { call, db, handle } from 'orrery'
${before}
await db.migrate("alter role current_user set work_mem = '${memory}'")
handle('get', async () => (await db.query('show work_mem')).rows[0].work_mem)`

const lab = {
  id: 'settings',
  files: {
    'services/config.ts': "import { handle } from 'orrery'\nhandle('get', () => 1)",
    'services/shop.ts': createService('', '5MB'),
    'services/stock.ts': createService('', '6MB'),
    'lab.ts': `import { burst, lab, scenario } from 'orrery'
export default lab({
  services: { config: {}, shop: { database: true }, stock: { database: true } },
  scenarios: { main: scenario({ title: 'Main', about: 'Requests.', endMs: 500,
    load: ['shop', 'stock'].map((to) => burst({ to, method: 'get', size: 1, startMs: 100 })) }) },
})`,
  },
}

async function readSettings(code: Record<string, string>) {
  const spec = { lab, variant: 'pattern', scenario: 'main', seed: 1, knobs: {}, code }
  const { run, result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  const sql = "select result #>> '{}' from calls where result::text like '%MB%' order by 1"
  const answer = await supervisor.query(run, spec, { service: null, at: null, rows: 9, sql })
  expect(answer.problem).toBeNull()
  return answer.rows.flat()
}

test('an edit changes the migrations of its own service only', async () => {
  expect(await readSettings({})).toEqual(['5MB', '6MB'])
  expect(await readSettings({ 'shop.ts': createService('', '7MB') })).toEqual(['6MB', '7MB'])
  expect(await readSettings({})).toEqual(['5MB', '6MB'])
})

test('a migration that follows a call to another service precedes the run too', async () => {
  const code = { 'shop.ts': createService("await call('config', 'get', {})", '8MB') }
  expect(await readSettings(code)).toEqual(['6MB', '8MB'])
})
