/** Sweeps common bugs and their fixes. Each bug occurs on PostgreSQL, and each fix prevents it. */

import { describe, expect, test } from 'vitest'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { supervisor } from '../support/shared-supervisor.ts'

interface Options {
  readonly schema?: string
  /** The time between the two requests for each ID. */
  readonly gapMs?: number
  readonly database?: string
}

function createSpec(
  body: string,
  { schema = '', gapMs = 0, database = '' }: Options = {},
): RunSpec {
  const files = {
    'lab.ts': `import { burst, lab, scenario } from 'orrery'
      const send = (startMs, isSecond) => burst({
        to: 'api', method: 'act', size: 1, everyMs: 200, count: 3, startMs, payload: (id) => ({ id, isSecond }),
      })
      export default lab({
        services: { api: { replicas: 2, database: true } },
        database: { ${database} },
        scenarios: { main: scenario({ title: 'T', about: 'A.', endMs: 6000, load: [send(100, false), send(${100 + gapMs}, true)] }) },
      })`,
    'checks.ts': `import { always } from 'orrery'
      const check = (name, fails) => always(name, (run) => (fails(run) ? { because: name } : undefined))
      export default [
        check('duplicate', (run) => run.table('api', 'tags').length > 3 || run.table('api', 'jobs').some(({ claims }) => claims > 1)),
        check('error', (run) => run.requests().some(({ outcome }) => outcome !== 'ok')),
      ]`,
    'services/api.ts': `import { db, handle } from 'orrery'
      import { Pool } from 'pg'
      await db.migrate(\`create table tags (id int); create table jobs (id int primary key, claims int);
        insert into jobs select generate_series(1, 6), 0; ${schema}\`)
      const pool = new Pool()
      handle('act', async ({ id, isSecond }) => { ${body} })`,
  }
  return { lab: { id: 'tags', files }, variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
}

const query = (sql: string, client = 'db'): string => `await ${client}.query('${sql}', [id])`
const insert = query('insert into tags values ($1)')
const insertIfAbsent =
  'insert into "tags" select $1::int where not exists (select from "tags" where id = $1)'
const claim = (lock: string): string =>
  `await db.query('update jobs set claims = claims + 1 where id = (select id from jobs where claims = 0 order by id limit 1 ${lock})')`
const updateAll = (ids: string): string =>
  `await db.transaction(async (tx) => { for (const id of ${ids}) ${query('update jobs set claims = 0 where id = $1', 'tx')} })`
const createFunction = (lock: string): Options => ({
  schema: `create function add_tag(tag int) returns void language plpgsql as $$ begin ${lock}
    if not exists (select from tags where id = tag) then insert into tags values (tag); end if; end $$`,
})
const trigger = `create function skip() returns trigger language plpgsql as $$ begin
    if exists (select from tags where id = new.id) then return null; end if; return new; end $$;
  create trigger once before insert on tags for each row execute function skip()`
const unique = { schema: 'create unique index on tags (id)' }
const late = { gapMs: 2500 }

describe('race tests', () => {
  test.each<[string, string[], string, Options?]>([
    ['WHERE NOT EXISTS', ['duplicate'], query(insertIfAbsent)],
    ['WHERE NOT EXISTS through pg', ['duplicate'], query(insertIfAbsent, 'pool'), late],
    [
      'WHERE NOT EXISTS in a transaction',
      ['duplicate'],
      `await db.transaction(async (tx) => ${query(insertIfAbsent, 'tx')})`,
    ],
    [
      'WHERE NOT EXISTS with one session',
      ['duplicate'],
      query(insertIfAbsent),
      { database: 'sessions: 1' },
    ],
    ['WHERE NOT EXISTS with a unique index', ['error'], query(insertIfAbsent), unique],
    ['ON CONFLICT', [], query(`${insertIfAbsent} on conflict do nothing`), unique],
    [
      'MERGE',
      ['duplicate'],
      query(
        'merge into tags using (select $1::int n) s on id = n when not matched then insert values (n)',
      ),
    ],
    [
      'a late check and an insert',
      ['duplicate'],
      `if (!(${query('select from tags where id = $1 for update')}).rowCount) ${insert}`,
      late,
    ],
    [
      'a late update and an insert',
      ['duplicate'],
      `if (!(${query('update tags set id = id where id = $1')}).rowCount) ${insert}`,
      late,
    ],
    ['a claim without a lock', ['duplicate'], claim('')],
    ['a claim with SKIP LOCKED', [], claim('for update skip locked')],
    ['a function', ['duplicate'], query('select add_tag($1)'), createFunction('')],
    [
      'a function with a lock',
      [],
      query('select add_tag($1)'),
      createFunction('perform pg_advisory_xact_lock(tag);'),
    ],
    ['a trigger', ['duplicate'], insert, { schema: trigger }],
    ['locks in different orders', ['error'], updateAll('isSecond ? [3, 2, 1] : [1, 2, 3]')],
    ['locks in one order', [], updateAll('[1, 2, 3]')],
  ])('%s fails the checks %j', async (_, failed, body, options = {}) => {
    const base = createSpec(body, options)
    const { result } = await sweepAndShrink(supervisor, { base, mode: 'seeds', seeds: 1 }, 1).done
    expect([result.error, Object.keys(result.byCheck)]).toEqual([null, failed])
    if (result.first === null) {
      expect(result.races?.untested).toBeNull()
      return
    }
    const { faults, fingerprint } = result.first
    // Requests that start together overlap without a fault.
    expect(faults).toMatchObject(options.gapMs ? [{ kind: 'overlap' }] : [])
    expect((await supervisor.run({ ...base, faults }).done).result.fingerprint).toBe(fingerprint)
  })

  test.each([
    ['api', 'completes', false],
    ['database/api', 'rolls back', true],
  ])('if %s crashes, a held commit %s', async (target, _, held) => {
    const faults: Fault[] = [
      { kind: 'overlap', target: 'database/api', holds: [{ table: 'tags', nth: 1, forMs: 3000 }] },
      { kind: 'crash', target, when: { atMs: 1000 }, restartAfterMs: 100 },
    ]
    const { result } = await supervisor.run({ ...createSpec(query(insertIfAbsent), late), faults })
      .done
    expect([result.error, result.checks[0]!.held]).toEqual([null, held])
  })
})
