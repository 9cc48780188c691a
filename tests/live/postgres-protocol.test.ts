/** A live lab answers the messages of the extended query protocol as a real server does. */
import { setTimeout as sleep } from 'node:timers/promises'
import pg from 'pg'
import { describe, expect, onTestFinished, test } from 'vitest'
import { encodeInteger, encodeMessage } from '../../workers/live/postgres-messages.ts'
import { installedPostgresBinaries } from '../fixtures/postgres-server.ts'
import { withRealPostgres } from '../libraries/real-postgres.ts'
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
  'a changed setting': [query("set timezone = 'Asia/Tokyo'"), query('commit')],
}

async function connect(config: pg.ClientConfig): Promise<pg.Client> {
  const client = new pg.Client(config).on('error', () => {})
  await client.connect()
  onTestFinished(() => void client.connection.stream.destroy())
  return client
}

/** Omits what differs between servers: the IDs of tables, and the origin of an error. */
function formatResponse(type: string, body: Buffer): string {
  if (type === 'E' || type === 'N')
    return `${type} ${body
      .toString()
      .match(/(?<=\0)[CM][^\0]*/g)
      ?.join(' ')}`
  const text = body.toString('latin1')
  return `${type} ${JSON.stringify(type === 'T' ? text.replace(/(\w\0).{6}(.{12})/gs, '$1$2') : text)}`
}

async function transcribe(config: pg.ClientConfig): Promise<Record<string, string[]>> {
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
  for (const [name, messages] of Object.entries(scripts)) {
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
  test.skipIf(!installedPostgresBinaries)(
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
