/**
 * The SQL functions, installed in every database image, that save and restore session state so that
 * one connection can serve several sessions.
 */

/** The SQLSTATEs of the notices and errors that these functions raise. */
export const sessionNoticeCodes = {
  /** A notice that a session setting changed. The message is the name of the setting. */
  set: 'SESSS',
  /** Notices that the session acquired or released an advisory lock. */
  lock: 'SESSL',
  unlock: 'SESSU',
  /** An error that means another session holds the lock named in the message. */
  taken: 'SESSW',
} as const

const buildNoticeSql = (code: string, text = "''") =>
  `raise info using message = ${text}, errcode = '${code}';`

/**
 * Moves a built-in function to the `orrery` schema and defines a wrapper under its original name.
 */
function wrapBuiltin(name: string, types: string, returns: string, body: string): string {
  return `
alter function pg_catalog.${name}(${types}) set schema orrery;
create function pg_catalog.${name}(${types}) returns ${returns}
  language plpgsql volatile parallel restricted as $$ begin ${body} end $$;`
}

/** An advisory lock has a key of one or two integers. `lock` formats the key as call arguments. */
const lockSignatures = [
  { types: 'bigint', values: '$1', lock: "format('bigint %L', $1)" },
  { types: 'integer, integer', values: '$1, $2', lock: "format('integer %L, integer %L', $1, $2)" },
]

/** Wrappers for the functions that acquire a session-level or transaction-level lock. */
const lockFunctionsSql = lockSignatures.flatMap(({ types, values, lock }) =>
  ['advisory', 'try_advisory', 'advisory_xact', 'try_advisory_xact'].flatMap((kind) =>
    ['', '_shared'].map((modeSuffix) => {
      const name = `pg_${kind}_lock${modeSuffix}`
      const isTry = kind.startsWith('try')
      const isFree = `orrery.is_free(${lock}, ${modeSuffix !== ''}, ${!isTry})`
      const noticeSql = kind.endsWith('xact') ? '' : buildNoticeSql(sessionNoticeCodes.lock)
      return isTry
        ? wrapBuiltin(
            name,
            types,
            'boolean',
            `if not ${isFree} then return false; end if; ${noticeSql} return orrery.${name}(${values});`,
          )
        : wrapBuiltin(
            name,
            types,
            'void',
            `if ${isFree} then perform orrery.${name}(${values}); end if; ${noticeSql}`,
          )
    }),
  ),
)

const unlockFunctionsSql = [
  ...lockSignatures.flatMap(({ types, values }) =>
    ['pg_advisory_unlock', 'pg_advisory_unlock_shared'].map((name) =>
      wrapBuiltin(
        name,
        types,
        'boolean',
        `${buildNoticeSql(sessionNoticeCodes.unlock)} return orrery.${name}(${values});`,
      ),
    ),
  ),
  wrapBuiltin(
    'pg_advisory_unlock_all',
    '',
    'void',
    `${buildNoticeSql(sessionNoticeCodes.unlock)} perform orrery.pg_advisory_unlock_all();`,
  ),
]

const setConfigSql = wrapBuiltin(
  'set_config',
  'text, text, boolean',
  'text',
  // The notice follows the change, because a setting that cannot be set cannot be restored either.
  `$2 := orrery.set_config($1, $2, $3); if not $3 then ${buildNoticeSql(sessionNoticeCodes.set, '$1')} end if;
  return $2;`,
)

/** Wrappers for `currval` and `lastval` that fall back to the session's saved values. */
const sequencesSql = [
  { name: 'currval', types: 'regclass', values: '$1', key: '$1::oid::text' },
  { name: 'lastval', types: '', values: '', key: "'last'" },
]
  .map(({ name, types, values, key }) =>
    wrapBuiltin(
      name,
      types,
      'bigint',
      `return orrery.${name}(${values});
      exception when object_not_in_prerequisite_state then
        if orrery.sequences() ? (${key}) then return orrery.sequences() ->> (${key}); end if;
        raise;`,
    ),
  )
  .join('')

const savedSequencesSql = `
create function orrery.sequences() returns jsonb language sql
  return coalesce(nullif(current_setting('orrery.sequences', true), '')::jsonb, '{}');
create function orrery.take_sequences() returns jsonb language plpgsql as $$
declare
  kept jsonb := orrery.sequences();
  sequence oid;
begin
  for sequence in select oid from pg_class where relkind = 'S' loop
    begin
      kept := kept || jsonb_build_object(sequence, orrery.currval(sequence)::text);
    exception when object_not_in_prerequisite_state then null;
    end;
  end loop;
  begin
    kept := kept || jsonb_build_object('last', orrery.lastval()::text);
  exception when object_not_in_prerequisite_state then null;
  end;
  discard sequences;
  return kept;
end $$;`

/** The setting `orrery.taken` maps each lock of another session to whether it is exclusive. */
const isFreeSql = `
create function orrery.is_free(lock text, shares boolean, waits boolean) returns boolean
  language plpgsql as $$
declare
  exclusive boolean := nullif(current_setting('orrery.taken', true), '')::jsonb -> lock;
begin
  if exclusive is null or (shares and not exclusive) then return true; end if;
  if waits then raise exception using message = lock, errcode = '${sessionNoticeCodes.taken}'; end if;
  return false;
end $$;`

/**
 * Removes the active session's state from the connection and returns it. Temporary tables cannot be
 * moved, so they are renamed. Holdable cursors are closed and cannot be restored.
 */
const saveFunctionSql = `
create function orrery.take_out(settings jsonb, things jsonb) returns jsonb
  language plpgsql as $$
declare
  locks jsonb := '[]';
  tables jsonb := '{}';
  prepared jsonb := '[]';
  sequences jsonb := '{}';
  channels jsonb := '[]';
  found record;
  is_held boolean;
  times integer;
begin
  if things ? 'locks' then
    for found in
      select case objsubid
          when 1 then format('bigint %L', (classid::bigint << 32) | objid::bigint)
          else format('integer %L, integer %L',
            classid::bigint::bit(32)::integer, objid::bigint::bit(32)::integer)
        end as lock, case mode when 'ShareLock' then '_shared' else '' end as how
      from pg_locks where locktype = 'advisory'
    loop
      times := 0;
      loop
        execute format('select orrery.pg_advisory_unlock%s(%s)', found.how, found.lock)
          into is_held;
        exit when not is_held;
        times := times + 1;
      end loop;
      locks := locks || jsonb_build_object('lock', found.lock, 'how', found.how, 'times', times);
    end loop;
  end if;
  if things ? 'prepared' then
    for found in
      select name, statement from pg_prepared_statements
      where from_sql and name !~ '^orrery_' order by prepare_time, name
    loop
      execute format('deallocate %I', found.name);
      prepared := prepared || to_jsonb(found.statement);
    end loop;
  end if;
  if things ? 'cursors' then
    for found in select name from pg_cursors where is_holdable loop
      execute format('close %I', found.name);
    end loop;
  end if;
  if things ? 'channels' then
    channels := to_jsonb(array(select pg_listening_channels()));
    unlisten *;
  end if;
  if things ? 'sequences' then sequences := orrery.take_sequences(); end if;
  if things ? 'tables' then
    for found in
      select relname as name, 'orrery ' || oid as meanwhile from pg_class
      where relnamespace = pg_my_temp_schema() and relkind in ('r', 'p', 'v', 'S', 'i', 'I')
        and relname !~ '^orrery ' order by oid
    loop
      execute format('alter table pg_temp.%I rename to %I', found.name, found.meanwhile);
      tables := tables || jsonb_build_object(found.meanwhile, found.name);
    end loop;
  end if;
  return jsonb_build_object('locks', locks, 'tables', tables, 'prepared', prepared,
    'sequences', sequences, 'channels', channels, 'settings',
    (select jsonb_object_agg(name, current_setting(name, true))
      from jsonb_array_elements_text(settings) name));
end $$;`

/** Restores a session's saved state and drops the temporary tables of ended sessions. */
const restoreFunctionSql = `
create function orrery.put_in(settings jsonb, held jsonb, taken text, litter jsonb) returns void
  language plpgsql as $$
declare
  found record;
begin
  for found in
    select case when relkind in ('r', 'p') then 'table' when relkind = 'v' then 'view' else 'sequence' end as kind,
      relname as name
    from jsonb_array_elements_text(litter) name join pg_class on relname = name
    where relnamespace = pg_my_temp_schema() and relkind not in ('i', 'I')
  loop
    execute format('drop %s if exists pg_temp.%I cascade', found.kind, found.name);
  end loop;
  for found in
    select name, held -> 'settings' ->> name as value from jsonb_array_elements_text(settings) name
    where current_setting(name, true) is not null
      and 'NO_RESET' <> all (coalesce(pg_settings_get_flags(name), '{}'))
  loop
    if found.value is null then execute format('reset %I', found.name);
    else perform orrery.set_config(found.name, found.value, false);
    end if;
  end loop;
  for found in
    select * from jsonb_to_recordset(held -> 'locks') as it(lock text, how text, times integer)
  loop
    execute format('select orrery.pg_advisory_lock%s(%s) from generate_series(1, %s)',
      found.how, found.lock, found.times);
  end loop;
  for found in select key, value from jsonb_each_text(held -> 'tables') loop
    execute format('alter table pg_temp.%I rename to %I', found.key, found.value);
  end loop;
  for found in select value from jsonb_array_elements_text(held -> 'prepared') loop
    execute found.value;
  end loop;
  for found in select value from jsonb_array_elements_text(held -> 'channels') loop
    execute format('listen %I', found.value);
  end loop;
  perform orrery.set_config('orrery.sequences', held ->> 'sequences', false);
  perform orrery.set_config('orrery.taken', taken, false);
end $$;`

/** The SQL that the image builder runs once, after it creates the `orrery` schema. */
export const sessionFunctionsSql = [
  isFreeSql,
  ...lockFunctionsSql,
  ...unlockFunctionsSql,
  setConfigSql,
  sequencesSql,
  savedSequencesSql,
  saveFunctionSql,
  restoreFunctionSql,
].join('\n')

/** Formats a literal that does not depend on `standard_conforming_strings`. */
const toLiteral = (text: string): string =>
  `E'${text.replaceAll('\\', '\\\\').replaceAll("'", "''")}'`
const toJsonLiteral = (value: unknown): string => toLiteral(JSON.stringify(value))

/** Returns the SQL that sets or resets a setting, whose name must need no quotes. */
export function buildSetSettingSql(name: string, value: string | null): string {
  if (value === null) return `reset ${name}`
  // `SET` would treat the whole list as the name of one schema.
  return name === 'search_path'
    ? `select orrery.set_config('${name}', ${toLiteral(value)}, false)`
    : `set ${name} = ${toLiteral(value)}`
}

/**
 * Returns the SQL that saves the given parts of the active session's state in the column `held`.
 */
export const buildSaveSessionSql = (
  settings: readonly string[],
  stateKinds: readonly string[],
): string =>
  `select orrery.take_out(${toJsonLiteral(settings)}, ${toJsonLiteral(stateKinds)}) as held`

/**
 * Returns the SQL that restores a session's state, registers the locks of other sessions, and drops
 * orphaned tables.
 */
export const buildRestoreSessionSql = (
  settings: readonly string[],
  saved: object,
  otherLocks: object,
  orphanedTables: readonly string[],
): string =>
  `select orrery.put_in(${toJsonLiteral(settings)}, ${toJsonLiteral(saved)}, ${toJsonLiteral(otherLocks)}, ${toJsonLiteral(orphanedTables)})`
