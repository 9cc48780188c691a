/**
 * Generates short `pg` programs from seeds and runs them. This file runs unchanged in the
 * simulation and on Node.js.
 */
import pg from 'pg'

/** Raise this number to search for differences. */
const programCount = 20
const queriesPerProgram = 14

const statements = [
  ...['begin', 'begin', 'begin read only', 'commit', 'commit', 'rollback', 'commit now'],
  ...['savepoint a', 'rollback to a', 'release a', 'selec 1', 'select 1 / 0', 'select nope'],
  ...[1, 2, 3].map((id) => `insert into generated values (${id}, 'a')`),
  "update generated set body = body || 'b' returning id",
  'delete from generated where id = 1',
  'select * from generated order by id',
  'alter table generated add extra int',
  'alter table generated drop extra',
  ...['set lock_timeout = 2000', 'set local lock_timeout = 3000', 'reset lock_timeout'],
  ...['show lock_timeout', 'reset all', 'deallocate all', 'deallocate list'],
]

const configs: readonly pg.QueryConfig[] = [
  { text: 'discard all' },
  { name: 'list', text: 'select * from generated order by id' },
  { name: 'list', text: 'select * from generated order by id' },
  { name: 'list', text: 'select missing from generated' },
  { name: 'add', text: 'insert into generated values ($1, $2) returning *', values: [4, 'c'] },
  { text: 'insert into generated values (5, $1)', values: [Buffer.from('d')] },
  { text: 'insert into generated values ($1); select 1', values: [6] },
  { text: 'select $1::int', values: [1, 2] },
  { text: 'commit', values: [1] },
]

/** Null continues the program on the other connection. */
type Step = pg.QueryConfig | null

function generateProgram(seed: number): Step[] {
  let state = Math.imul(seed, 0x9e3779b9)
  const drawBelow = (limit: number): number => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0
    return Math.floor((state / 2 ** 32) * limit)
  }
  const drawStatement = (): string => statements[drawBelow(statements.length)]!
  return Array.from({ length: queriesPerProgram }, () => {
    const kind = drawBelow(12)
    if (kind === 0) return null
    if (kind <= 3) return configs[drawBelow(configs.length)]!
    const length = kind <= 6 ? 2 + drawBelow(3) : 1
    return { text: Array.from({ length }, drawStatement).join('; ') }
  })
}

async function runProgram(config: pg.ClientConfig, steps: readonly Step[]): Promise<string[]> {
  const clients = [new pg.Client({ ...config, lock_timeout: 1_000 }), new pg.Client(config)]
  for (const client of clients) await client.connect()
  await clients[0]!.query(
    'drop table if exists generated; create table generated (id int primary key, body text)',
  )
  const lines: string[] = []
  for (const step of [...steps, null, { text: 'select * from generated order by id' }]) {
    // The clients take turns, so each one commits first to release its locks.
    const query = step ?? { text: 'commit' }
    const outcome = await clients[0]!.query({ ...query }).then(
      (result) => [result].flat().map(({ command, rowCount, rows }) => [command, rowCount, rows]),
      ({ code, message }) => code ?? message,
    )
    lines.push(`${query.name ?? ''}: ${query.text} -> ${JSON.stringify(outcome)}`)
    if (step === null) clients.reverse()
  }
  for (const client of clients) await client.end()
  return lines
}

export async function probe(config: pg.ClientConfig): Promise<unknown> {
  const results: Record<string, string[]> = {}
  for (let seed = 1; seed <= programCount; seed++)
    results[`seed ${seed}`] = await runProgram(config, generateProgram(seed))
  return results
}
