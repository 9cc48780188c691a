import { db, metric } from 'orrery'
import { applyEvent, initialState, type State } from './aggregate.ts'
import type { StoredEvent } from './events.ts'

export const schema = `
  create table events (
    position bigint primary key,
    id text not null unique,
    entity text not null,
    version integer not null,
    type text not null,
    amount integer not null,
    recorded_at timestamptz not null,
    unique (entity, version)
  );
  create function reject_change() returns trigger language plpgsql as $$
    begin raise exception 'The events table is append-only.'; end $$;
  create trigger append_only before update or delete or truncate on events
    for each statement execute function reject_change();
  create table log_head (position bigint not null);
  insert into log_head values (0);
  create table snapshots (entity text primary key, version integer not null, state jsonb not null);
`

async function selectEvents(clauses: string, params: unknown[]): Promise<StoredEvent[]> {
  const select = `select position, id, entity, version, type, amount from events ${clauses}`
  return (await db.query<StoredEvent>(select, params)).rows
}

export async function findEventById(id: string): Promise<StoredEvent | undefined> {
  return (await selectEvents('where id = $1', [id]))[0]
}

export async function findEvent(entity: string, version: number): Promise<StoredEvent | undefined> {
  return (await selectEvents('where entity = $1 and version = $2', [entity, version]))[0]
}

export function readAll(after: number, limit: number): Promise<StoredEvent[]> {
  return selectEvents('where position > $1 order by position limit $2', [after, limit])
}

// [2] A past state is a replay that stops early. The time only
// selects its last version, so a wrong timestamp leaves no gap.
export async function loadStateAtTime(entity: string, at: Date): Promise<State> {
  const { rows } = await db.query<{ version: number | null }>(
    'select max(version) as version from events where entity = $1 and recorded_at <= $2',
    [entity, at],
  )
  return loadStateAtVersion(entity, rows[0]?.version ?? 0)
}

export async function loadStateAtVersion(entity: string, version: number): Promise<State> {
  const clauses = 'where entity = $1 and version <= $2 order by version'
  return (await selectEvents(clauses, [entity, version])).reduce(applyEvent, initialState)
}

// [3] The replay starts at the latest snapshot. An outdated
// snapshot is safe, because the events before it never change.
// Delete the snapshots whenever `State` or `applyEvent` changes.
export async function loadState(entity: string): Promise<{ state: State; replayed: number }> {
  const select = 'select state from snapshots where entity = $1'
  const start = (await db.query<{ state: State }>(select, [entity])).rows[0]?.state ?? initialState
  const clauses = 'where entity = $1 and version > $2 order by version'
  const events = await selectEvents(clauses, [entity, start.version])
  metric.observe('replayed', events.length)
  return { state: events.reduce(applyEvent, start), replayed: events.length }
}

export async function saveSnapshot(entity: string, state: State): Promise<void> {
  await db.query(
    `insert into snapshots values ($1, $2, $3) on conflict (entity)
     do update set version = excluded.version, state = excluded.state
     where snapshots.version < excluded.version`,
    [entity, state.version, state],
  )
}
