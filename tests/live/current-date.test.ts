/** A live run has today's date, and shows the tables that it creates. */

import { expect, test } from 'vitest'
import type { LiveSnapshot } from '../../app/model/protocol/live-types.ts'
import { getLabFolder } from '../../workers/content-paths.ts'
import { readLiveSettings } from '../../workers/live/live-settings.ts'
import { createLivePassword, startLiveRun } from '../../workers/live/start-live-run.ts'
import { createHttpRunSpec } from '../http/run-http-lab.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder } from '../support/test-scope.ts'

const server = `import { db, log } from 'orrery'
await db.migrate("create table coupons (until timestamptz); insert into coupons values (now() + interval '1 day')")
await db.query('create table orders (id integer primary key)')
await db.query('insert into orders select count(*) from coupons where until > now()')`

test('seeded times follow the clock, and a late table appears', { timeout: 60_000 }, async () => {
  const spec = createHttpRunSpec({ server })
  const definition = spec.lab.files['lab.ts']!.replace('server: {', 'server: { database: true,')
  const lab = { id: 'http', files: { ...spec.lab.files, 'lab.ts': definition } }
  let shown: Partial<LiveSnapshot> = {}
  const live = startLiveRun(supervisor, {
    spec: { ...spec, lab, history: true },
    settings: readLiveSettings(labsFolder, getLabFolder(labsFolder, 'retry')),
    ...{ password: createLivePassword(), firstPort: 0, ports: new Map() },
    onReady() {},
    onActivity() {},
    onReport(report) {
      if (report.type === 'progress') shown = { ...shown, ...report.snapshot }
      if (shown.changes?.some(({ table }) => table === 'orders')) live.stop()
    },
  })
  const { done, recorded } = await live.done
  expect(shown.shapes).toMatchObject([{ table: 'coupons' }, { table: 'orders', columns: ['id'] }])
  expect(shown.changes?.at(-1)).toMatchObject({ table: 'orders', after: ['1'] })
  const { run, result } = await supervisor.run(recorded!).done
  expect(result.fingerprint).toBe(done.result.fingerprint)
  // A query about the recording has its date, in a service's database and in that of the trace.
  for (const service of ['server', null]) {
    const sql = "select until - now() between '23 hours' and '1 day' from coupons"
    const answer = await supervisor.query(run, recorded!, { service, at: null, sql, rows: 1 })
    expect(answer, `${service}`).toMatchObject({ rows: [['t']] })
  }
})
