import { db, instances, knob } from 'orrery'

/** Only range-based sharding uses `splitAt`, the shard's first key. */
export type Shard = { name: string; splitAt: string | null }
/** `previous` lists the old shards while orders are being moved. */
export type ShardMap = { epoch: number; shards: Shard[]; previous?: Shard[] }

const SCHEMA = `
  create table shards (
    position serial primary key, name text unique not null,
    split_at text, ready boolean not null default false);
  insert into shards (name, ready)
    select 'shard#' || n, true from generate_series(1, ${knob('shards')}) n`
await db.migrate(SCHEMA)

/** New shards join one at a time, and each raises the epoch by one. */
export async function loadShardMap(): Promise<ShardMap> {
  const { rows } = await db.query('select *, split_at as "splitAt" from shards order by position')
  const ready = rows.filter((shard) => shard.ready)
  const joining = rows.find((shard) => !shard.ready)
  if (!joining) return { epoch: ready.length, shards: ready }
  return { epoch: ready.length + 1, shards: [...ready, joining], previous: ready }
}

export async function addShard({ name, splitAt }: Shard) {
  if (!instances('shard').includes(name)) throw new Error(`${name} is not a shard server`)
  const sql = 'insert into shards (name, split_at) values ($1, $2) on conflict do nothing'
  await db.transaction(async (tx) => {
    // The lock makes concurrent inserts commit in position order.
    await tx.query('lock table shards in exclusive mode')
    await tx.query(sql, [name, splitAt])
  })
}

export async function markReady({ name }: Shard) {
  await db.query('update shards set ready = true where name = $1', [name])
}
