/** A live lab answers the messages of the extended query protocol as a real server does. */

import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { createConnection } from 'node:net'
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { liveLimits } from '../../app/model/protocol/live-types.ts'
import { pgExtensionBundles } from '../../app/simulation/postgres/sql/supported-extensions.ts'
import { encodeInteger, encodeMessage } from '../../workers/live/postgres-messages.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { withRealPostgres } from '../libraries/real-postgres.ts'
import { requires } from '../support/prerequisites.ts'
import { serveLab } from './serve-lab.ts'

const list = (items: Buffer[]): Buffer => Buffer.concat([encodeInteger(items.length, 2), ...items])
const query = (sql: string) => encodeMessage('Q', sql)
const parse = (sql: string, name = '') => encodeMessage('P', name, sql, list([]))
const describeStatement = (name = '') => encodeMessage('D', `S${name}`)
const describePortal = encodeMessage('D', 'P')
const execute = (maxRows = 0, portal = '') => encodeMessage('E', portal, encodeInteger(maxRows))
const flush = encodeMessage('H')
const sync = encodeMessage('S')

function bind(params: (string | Buffer)[] = [], { name = '', portal = '', format = 0 } = {}) {
  const formats = params.map((param) => encodeInteger(typeof param === 'string' ? 0 : 1, 2))
  const values = params.map((param) => Buffer.from(param))
  const sized = values.map((value) => Buffer.concat([encodeInteger(value.length), value]))
  const resultFormats = list([encodeInteger(format, 2)])
  return encodeMessage('B', portal, name, list(formats), list(sized), resultFormats)
}

const run = (sql: string, ...params: string[]) => [parse(sql), bind(params), execute()]
const insert = (id: number) => run('insert into t values ($1)', String(id))
const listRows = query('select id from t order by id')

const scripts: Readonly<Record<string, Buffer[]>> = {
  'a table and a notice': [
    query('create table t (id int primary key)'),
    query('drop table if exists u'),
  ],
  'a pipeline is one transaction': [...insert(1), ...insert(1), ...insert(2), sync, listRows],
  'a flush does not commit': [...insert(3), flush, ...insert(3), sync, listRows],
  'BEGIN adopts a pipeline': [...insert(4), ...run('begin'), sync, query('rollback'), listRows],
  'COMMIT divides a pipeline': [
    ...[...run('begin'), ...insert(5), ...run('commit'), ...insert(6), ...insert(5)],
    ...[sync, listRows],
  ],
  'binary parameters and results': [
    parse("select $1::int + 1, (1, 'a'), array[1.50], null, '2026-01-02'::date"),
    ...[bind([encodeInteger(41)], { format: 1 }), describePortal, execute(), sync],
  ],
  'a binary plan': [
    parse('explain (costs off) select 1'),
    bind([], { format: 1 }),
    execute(),
    sync,
  ],
  descriptions: [
    ...[parse('select $1::text as a, $2 + 1 as b'), describeStatement(), sync],
    ...[parse('delete from t where id = $1'), describeStatement(), bind(['9']), describePortal],
    ...[parse('commit'), describeStatement(), sync],
  ],
  'a named statement': [
    ...[parse('select 1', 'a'), sync, parse('select 2', 'a'), sync],
    ...[bind([], { name: 'a' }), execute(), sync, query('deallocate a')],
    ...[bind([], { name: 'a' }), execute(), sync, parse('select 3', 'a'), sync],
    ...[query('deallocate all'), describeStatement('a'), sync],
  ],
  'an invalid statement is not prepared': [
    ...[parse('select * from missing', 'b'), sync, parse('select 1; select 2', 'b'), sync],
    ...[parse('select 1', 'b'), encodeMessage('C', 'Sb'), parse('select 1', 'b'), sync],
  ],
  'a suspended portal': [
    ...[query('begin'), parse('select generate_series(1, 4)'), bind([], { portal: 'p' })],
    ...[execute(2, 'p'), sync, execute(2, 'p'), execute(2, 'p'), sync, query('commit')],
    ...[execute(1, 'p'), sync],
  ],
  'a protocol error fails a transaction': [
    ...[query('begin; savepoint s'), bind([], { name: 'missing' }), sync, listRows],
    ...[parse('rollback to s', 'c'), sync, bind([], { name: 'c' }), execute(), sync, query('end')],
  ],
  'an empty query': [parse(''), bind(), describePortal, execute(), sync, query('')],
  'VACUUM in a pipeline': [...run('vacuum t'), ...insert(7), sync],
  'a changed result type fails before the write': [
    query('create table wide (id int)'),
    ...[parse('insert into wide values (1) returning *', 'w'), sync],
    ...[query('alter table wide add a text'), bind([], { name: 'w' }), execute(), sync],
    ...[parse('alter table wide add b text', 'widen'), sync],
    ...[parse('insert into wide values (2) returning *'), describeStatement(), sync],
    ...[bind([], { name: 'widen' }), execute(), sync, bind(), execute(), sync],
    query('select count(*) from wide'),
  ],
  'a cursor is a portal': [
    query('begin; declare c cursor for select generate_series(1, 4)'),
    ...[encodeMessage('D', 'Pc'), execute(1, 'c'), sync, query('fetch 1 from c')],
    ...[encodeMessage('C', 'Pc'), sync, query('fetch 1 from c'), query('rollback')],
  ],
  'a portal is a cursor': [
    ...[query('begin'), parse('select generate_series(1, 4)'), bind([], { portal: 'p' }), sync],
    ...[query('move 1 in p'), execute(1, 'p'), bind([], { portal: 'p' }), sync, query('rollback')],
  ],
  'a cursor with hold': [
    query('declare h cursor with hold for select generate_series(1, 3)'),
    ...[execute(2, 'h'), sync, encodeMessage('C', 'Ph'), execute(1, 'h'), sync],
  ],
  'rows without columns': [
    ...[parse('select from t for update'), describeStatement(), bind(), describePortal, execute()],
    ...[sync, query('select from t where false')],
  ],
  'a portal computes only the fetched rows': [
    query('create sequence s'),
    ...[parse("select nextval('s'), 1 / (9 - n) from generate_series(1, 9) n"), bind()],
    ...[execute(1), flush, execute(2), sync, query('select last_value from s')],
  ],
  'the unnamed portal lasts until it is replaced': [
    ...[query('begin'), parse('select id from t order by id'), bind(), execute(1), sync],
    ...[execute(1), sync, query('alter table t add note text'), execute(1), sync, query('end')],
  ],
  'a portal ends with its transaction': [
    ...[query('begin'), parse('select generate_series(1, 4)'), bind([], { portal: 'p' })],
    ...[execute(1, 'p'), sync, query('select 1 / 0'), execute(1, 'p'), sync, query('rollback')],
    ...[...run('begin'), parse('select generate_series(1, 4)'), bind([], { portal: 'p' })],
    ...[execute(1, 'p'), ...run('commit'), execute(1, 'p'), sync],
  ],
  'a portal has the snapshot of its Bind': [
    ...[parse('select count(*) from t'), bind([], { portal: 'p' }), ...insert(20)],
    ...[execute(0, 'p'), sync],
  ],
  'a write runs once': [
    ...[parse('insert into t values (21), (22) returning id'), bind(), execute(1), execute(5)],
    ...[sync, ...insert(23), execute(), sync, listRows],
  ],
  'each error belongs to its message': [
    ...[parse('select * from missing'), bind(), sync, bind(), sync],
    ...[parse('select $1::int'), bind(['x']), sync, bind(), describePortal, execute(), sync],
    ...[parse('select 1 / (3 - n) from generate_series(1, 3) n'), bind(), describePortal],
    ...[execute(), sync, parse('selec'), bind(), execute(), sync],
  ],
  'a failed script returns its earlier results': [
    query('select 1; select 1 / (2 - n) from generate_series(1, 2) n; select 3'),
    query('select 1; savepoint s'),
  ],
  'a deferred constraint': [
    query('create table d (id int unique deferrable initially deferred)'),
    query('select 1; insert into d values (1), (1) returning id'),
    ...[...run('insert into d values (1), (1)'), sync, query('select count(*) from d')],
  ],
  'a procedure commits before a flush': [
    query(
      'create procedure p(n int) language plpgsql as $$ begin insert into t values (n); commit; end $$',
    ),
    ...[...run('call p(30)'), flush, sync, parse('call p(31)'), bind(), flush, execute(), sync],
    ...[...insert(32), ...run('call p(33)'), sync, listRows],
  ],
  'a pipeline is not a transaction block': [
    ...[...run('lock t'), flush, sync, ...insert(34), ...run('savepoint s'), sync, listRows],
  ],
  'SQL shares the prepared statements': [
    ...[query('prepare q (int) as select $1 + 1'), describeStatement('q')],
    ...[bind(['1'], { name: 'q' }), describePortal, execute(), sync],
    ...[parse('select 5', 'r'), sync, query('execute r'), parse('select 6', 'q'), sync],
    ...[parse('begin', 'Start'), sync, query('select 1; deallocate "Start"')],
    ...[bind([], { name: 'Start' }), execute(), sync],
  ],
  'a changed setting': [query("set timezone = 'Asia/Tokyo'"), query('commit')],
}

async function connect(config: pg.ClientConfig): Promise<pg.Client> {
  const client = new pg.Client(config).on('error', () => {})
  await client.connect()
  onTestFinished(() => void client.connection.stream.destroy())
  return client
}

/** Omits what differs between servers: the IDs of tables, and the origin of most errors. */
function formatResponse(type: string, body: Buffer): string {
  if (type === 'E' || type === 'N')
    return `${type} ${body
      .toString()
      .match(/(?<=\0)(?:[CM]|RRevalidate)[^\0]*/g)
      ?.join(' ')}`
  const text = body.toString('latin1')
  return `${type} ${JSON.stringify(type === 'T' ? text.replace(/(\w\0).{6}(.{12})/gs, '$1$2') : text)}`
}

async function transcribe(
  config: pg.ClientConfig,
  selected = scripts,
): Promise<Record<string, string[]>> {
  const { stream } = (await connect(config)).connection
  stream.removeAllListeners('data')
  const responses: string[] = []
  let pending = Buffer.alloc(0)
  stream.on('data', (chunk: Buffer) => {
    pending = Buffer.concat([pending, chunk])
    while (pending.length >= 5 && pending.length > pending.readInt32BE(1)) {
      const end = 1 + pending.readInt32BE(1)
      responses.push(formatResponse(pending.toString('latin1', 0, 1), pending.subarray(5, end)))
      pending = pending.subarray(end)
    }
  })
  const transcripts: Record<string, string[]> = {}
  for (const [name, messages] of Object.entries(selected)) {
    stream.write(Buffer.concat(messages))
    const count = messages.filter((message) => /[QS]/.test(message.toString('latin1', 0, 1))).length
    await expect
      .poll(() => responses.filter((it) => it.startsWith('Z')), { timeout: 30_000, message: name })
      .toHaveLength(count)
    // A setting is reported just before ReadyForQuery, but clients accept it at any time.
    const received = responses.splice(0)
    const settings = received.filter((it) => it.startsWith('S'))
    transcripts[name] = [...received.filter((it) => !settings.includes(it)), ...settings]
  }
  return transcripts
}

/** Cancels through a second connection, as drivers do, until the query has ended. */
async function cancel(client: pg.Client, sql: string): Promise<unknown> {
  const statement = new pg.Query(sql)
  const outcome = new Promise((resolve) =>
    client.query(statement).on('error', resolve).on('end', resolve),
  )
  for (;;) {
    const result = await Promise.race([outcome, sleep(200)])
    if (result !== undefined) return result
    const canceler = new pg.Client({ host: client.host, port: client.port })
    ;(canceler as unknown as { cancel(...args: unknown[]): void }).cancel(client, statement)
  }
}

describe('a live lab', { timeout: 120_000 }, () => {
  test.runIf(requires(installedPostgresBinaries, 'a PostgreSQL server'))(
    'answers like PostgreSQL',
    { tags: ['slow'] },
    async () => {
      const lab = await serveLab('transactional-outbox')
      const expected = await withRealPostgres(transcribe)
      expect(await transcribe({ connectionString: Object.values(lab.postgres)[0] })).toEqual(
        expected,
      )
      await lab.stop()
    },
  )

  test('refuses a statement after a procedure that commits in its pipeline', async () => {
    const lab = await serveLab('transactional-outbox')
    const messages = [...run('do $$ begin commit; end $$'), ...run('select 1'), sync]
    const { refused } = await transcribe(
      { connectionString: lab.postgres.order },
      { refused: messages },
    )
    expect(refused).toContain('C "DO\\u0000"')
    expect(refused!.slice(-2)).toEqual([
      expect.stringMatching(/^E C0A000 .* Send Sync after it/),
      'Z "I"',
    ])
  })

  test('tells a client that there are too many connections', async () => {
    const lab = await serveLab('transactional-outbox')
    const config = { connectionString: lab.postgres.order }
    const { hostname, port } = new URL(lab.postgres.order!)
    for (let count = 0; count < liveLimits.connections; count++) {
      const socket = createConnection(Number(port), hostname).on('error', () => {})
      onTestFinished(() => void socket.destroy())
      await once(socket, 'connect')
    }
    const message = expect.stringContaining('accepts 100 at a time')
    await expect(connect(config)).rejects.toMatchObject({ code: '53300', message })
  })

  test('rolls back the transaction of a client that leaves during a statement', async () => {
    const lab = await serveLab('transactional-outbox')
    const config = { connectionString: lab.postgres.order }
    const [gone, other] = [await connect(config), await connect(config)]
    await gone.query("begin; insert into orders values ('a', 'lens', 1)")
    gone.query('select pg_sleep(2)').catch(() => {})
    await lab.waitFor(/pg_sleep/)
    gone.connection.stream.destroy()
    expect((await other.query("select from orders where id = 'a'")).rowCount).toBe(0)
    expect((await other.query("insert into orders values ('a', 'lens', 2)")).rowCount).toBe(1)
    await lab.stop()
  })

  test("gives a client its backend's process ID and the name of its database", async () => {
    const lab = await serveLab('acid-transactions')
    // Both services share one database.
    for (const name of ['tickets', 'bank']) {
      const client = await connect({ connectionString: lab.postgres[name] })
      const { rows } = await client.query(`select pg_backend_pid() as id, datname,
        (select catalog_name from information_schema.information_schema_catalog_name)
        from pg_database where datname = current_database()`)
      const { processID } = client as unknown as { processID: number }
      expect(rows).toEqual([{ id: processID, datname: name, catalog_name: name }])
    }
  })

  // The services of the second lab share their database.
  test.for([
    ['transactional-outbox', 'order'],
    ['acid-transactions', 'bank'],
  ] as const)('lets a client of %s create every extension', async ([id, database]) => {
    const lab = await serveLab(id)
    const client = await connect({ connectionString: lab.postgres[database] })
    for (const name of pgExtensionBundles.keys()) await client.query(`create extension "${name}"`)
    const { rows } = await client.query("select uuid_nil(), 'A'::citext = 'a' as equal")
    expect(rows).toEqual([{ uuid_nil: '00000000-0000-0000-0000-000000000000', equal: true }])
    await lab.stop()
  })

  test('accepts a script of 1 MB, and refuses a much larger one', async () => {
    const lab = await serveLab('transactional-outbox')
    const client = await connect({ connectionString: lab.postgres.order })
    const inserts = Array.from(
      { length: 1_000 },
      (_, id) => `insert into "notes" values (${id}, '${randomBytes(512).toString('hex')}');\n`,
    )
    await client.query(`create table notes (id int, body text);\n${inserts.join('')}`)
    expect((await client.query('select from notes')).rowCount).toBe(1_000)
    await expect(client.query(`select '${'x'.repeat(3 << 20)}'`)).rejects.toThrow('accepts 1 MB')
    await lab.waitFor(/accepts 1 MB/)
    await lab.stop()
  })

  test('accepts a binary parameter of 1 MB', async () => {
    const lab = await serveLab('transactional-outbox')
    const client = await connect({ connectionString: lab.postgres.order })
    const content = randomBytes(1 << 20)
    await client.query('create table files (content bytea)')
    await client.query('insert into files values ($1)', [content])
    const { rows } = await client.query('select content from files')
    expect(content.equals(rows[0].content)).toBe(true)
    await lab.stop()
  })

  test('serves node-postgres', async () => {
    const lab = await serveLab('transactional-outbox')
    const config = { connectionString: Object.values(lab.postgres)[0] }
    const first = await connect({ ...config, application_name: 'a b', options: '-c work_mem=5MB' })
    const second = await connect(config)
    const settings = "select current_setting('application_name') a, current_setting('work_mem') b"
    expect((await first.query(settings)).rows).toEqual([{ a: 'a b', b: '5MB' }])
    await expect(connect({ ...config, options: '-c unknown=1' })).rejects.toMatchObject({
      severity: 'FATAL',
      code: '42704',
    })
    await expect(connect({ ...config, replication: 'true' } as pg.ClientConfig)).rejects.toThrow(
      'replication',
    )
    await first.query('create table items (id text, name text, quantity int)')
    await expect(first.query('copy items to stdout')).rejects.toThrow('COPY')
    await first.query('insert into items values ($1, $2, $3)', ['mine', 'lens', 2])

    const canceled = { code: '57014' }
    await first.query('begin')
    await first.query('update items set quantity = 3')
    expect(await cancel(second, 'update items set quantity = 4')).toMatchObject(canceled)
    expect(await cancel(first, 'select pg_sleep(600)')).toMatchObject(canceled)
    expect((await first.query('commit')).command).toBe('ROLLBACK')
    await first.query('select pg_advisory_lock(1)')
    expect(await cancel(second, 'select pg_advisory_lock(1)')).toMatchObject(canceled)
    const named = { name: 'a', text: 'select quantity from items where id = $1', values: ['mine'] }
    expect((await second.query(named)).rows).toEqual([{ quantity: 2 }])
    await first.query('alter table items alter quantity type bigint')
    await expect(second.query(named)).rejects.toThrow('cached plan must not change result type')
    await lab.stop()
  })
})
