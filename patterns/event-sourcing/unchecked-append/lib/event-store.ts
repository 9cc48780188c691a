import type { AccountEvent } from './account-events.ts'
import { pool } from './database.ts'

// In production, give the service's role no privilege to update
// or delete events.
export const schema = `
  create table events (
    position bigint primary key,
    account text not null,
    version integer not null,
    command_id text not null,
    type text not null,
    amount integer not null,
    recorded_at timestamptz not null default clock_timestamp(),
    unique (account, version),
    unique (account, command_id)
  );
  create table log_head (position bigint not null);
  insert into log_head (position) values (0);
  create table snapshots (account text primary key, state jsonb not null)`

// The event gets the next free version, even if the account has
// changed since the command was decided.
// The row in log_head stays locked until the commit, so appends
// commit one at a time, in position order. With a sequence, a
// reader of the log could skip an event that commits late.
export async function append(
  account: string,
  _expectedVersion: number,
  commandId: string,
  event: AccountEvent,
): Promise<boolean> {
  const inserted = await pool.query(
    `with head as (update log_head set position = position + 1 returning position)
     insert into events (position, account, version, command_id, type, amount)
     select position, $1,
       (select coalesce(max(version), 0) + 1 from events where account = $1), $2, $3, $4
     from head
     on conflict do nothing`,
    [account, commandId, event.type, event.amount],
  )
  if (inserted.rowCount === 1) return true
  if (await findEventOfCommand(account, commandId)) return false
  // A concurrent append took that version, so try the next one.
  return append(account, _expectedVersion, commandId, event)
}

export async function readEvents(account: string, afterVersion: number, lastVersion?: number) {
  const { rows } = await pool.query<AccountEvent>(
    `select version, type, amount from events
     where account = $1 and version > $2 and version <= coalesce($3, version)
     order by version`,
    [account, afterVersion, lastVersion],
  )
  return rows
}

export async function readLog(afterPosition: string) {
  const { rows } = await pool.query(
    `select position, account, version, type, amount from events
     where position > $1 order by position limit 50`,
    [afterPosition],
  )
  return rows
}

export async function findEventOfCommand(account: string, id: string) {
  const select = 'select version, type, amount from events where account = $1 and command_id = $2'
  const { rows } = await pool.query<AccountEvent & { version: number }>(select, [account, id])
  return rows[0]
}

export async function findVersionAtTime(account: string, at: string): Promise<number> {
  const { rows } = await pool.query(
    `select max(version) as version from events
     where account = $1 and recorded_at <= $2`,
    [account, at],
  )
  return rows[0].version ?? 0
}

export async function readSnapshot(account: string) {
  const { rows } = await pool.query('select state from snapshots where account = $1', [account])
  return rows[0]?.state
}

// Replacing a newer snapshot only makes the next replay longer.
export async function saveSnapshot(account: string, state: object): Promise<void> {
  await pool.query(
    `insert into snapshots (account, state) values ($1, $2)
     on conflict (account) do update set state = excluded.state`,
    [account, state],
  )
}
