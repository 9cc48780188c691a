/**
 * The SQL installed in every database image: triggers that report each changed row. They report
 * through INFO messages, which do not modify the database.
 */
import { currentDatabaseSql } from './database-names.ts'

/** The SQLSTATE of each kind of INFO message. */
export const internalPgNoticeCodes = {
  inserted: 'HISTI',
  deleted: 'HISTD',
  /** The old rows of an update, which are followed by the same number of new rows. */
  before: 'HISTB',
  after: 'HISTA',
  truncated: 'HISTT',
  /** The embedded database gives this code to a change that its own request has rolled back. */
  undone: 'HISTU',
} as const

/** The schema that holds Orrery's own objects in a lab's database. */
export const internalSchemaName = 'orrery'
export const rowHistorySettingName = `${internalSchemaName}.history`

const buildNoticeLoop = (code: string, rows: string) => `
    for row_text in select orrery_row::text from ${rows} orrery_row loop
      raise info using message = row_text, errcode = '${code}',
        schema = tg_table_schema, table = tg_table_name;
    end loop;`

/**
 * Reports each row in its unambiguous text form, which the output functions of its column types
 * produce. It is unprivileged, because a service can define a cast to text.
 */
const recordSql = `
create schema ${internalSchemaName};
grant usage on schema ${internalSchemaName} to public;
create function ${internalSchemaName}.record() returns trigger
  language plpgsql set search_path = pg_catalog as $$
declare
  row_text text;
begin
  if tg_op = 'INSERT' then${buildNoticeLoop(internalPgNoticeCodes.inserted, 'fresh')}
  elsif tg_op = 'DELETE' then${buildNoticeLoop(internalPgNoticeCodes.deleted, 'gone')}
  elsif tg_op = 'UPDATE' then${buildNoticeLoop(internalPgNoticeCodes.before, 'gone')}${buildNoticeLoop(internalPgNoticeCodes.after, 'fresh')}
  else
    raise info using message = '', errcode = '${internalPgNoticeCodes.truncated}',
      schema = tg_table_schema, table = tg_table_name;
  end if;
  return null;
end $$;`

/**
 * Reports the rows that a table received before it had triggers, as with CREATE TABLE AS. The scan
 * runs with the caller's privileges. It also runs without history, so that all runs are identical.
 */
const recordExistingSql = `
create function ${internalSchemaName}.record_existing(place regclass) returns void
  language plpgsql set search_path = pg_catalog as $$
declare
  row_text text;
  tg_table_schema name;
  tg_table_name name;
begin
  select s.nspname, t.relname into tg_table_schema, tg_table_name
  from pg_class t join pg_namespace s on s.oid = t.relnamespace
  where t.oid = place and not t.relispartition
    and has_schema_privilege(s.oid, 'usage') and has_table_privilege(t.oid, 'select');
  if not found then return; end if;
  for row_text in execute
    format('select orrery_row::text from %s orrery_row where tableoid = 0 or $1', place)
    using current_setting('${internalSchemaName}.history', true) = 'on'
  loop
    raise info using message = row_text, errcode = '${internalPgNoticeCodes.inserted}',
      schema = tg_table_schema, table = tg_table_name;
  end loop;
end $$;`

const buildTriggerSql = (event: string, rows: string) =>
  `'create trigger ${internalSchemaName}_${event} after ${event} on %s ${rows} for each statement ' ||
      'when (current_setting(''${internalSchemaName}.history'', true) = ''on'') ' ||
      'execute function ${internalSchemaName}.record()'`

/**
 * Adds the triggers to every table that lacks them. Statement-level triggers are the cheapest kind.
 */
const buildTriggersSql = (condition = '') => `  for place in
    select format('%I.%I', s.nspname, t.relname)
    from pg_class t join pg_namespace s on s.oid = t.relnamespace
    where t.relkind in ('r', 'p') and t.relpersistence <> 't'${condition}
      and s.nspname !~ '^pg_' and s.nspname not in ('information_schema', '${internalSchemaName}')
      and not exists (
        select from pg_trigger g where g.tgrelid = t.oid and g.tgname = '${internalSchemaName}_insert')
    order by t.oid
  loop
    execute format(${buildTriggerSql('insert', 'referencing new table as fresh')}, place);
    execute format(${buildTriggerSql('delete', 'referencing old table as gone')}, place);
    execute format(${buildTriggerSql('update', 'referencing old table as gone new table as fresh')}, place);
    execute format(${buildTriggerSql('truncate', '')}, place);
    return next place::regclass;
  end loop;
`

/** Defines the function that runs after every schema change. It returns the new tables. */
const installSql = `
create or replace function ${internalSchemaName}.install() returns setof regclass
  language plpgsql security definer set search_path = pg_catalog, pg_temp as $$
declare
  place text;
begin
  -- One service of several has created it, in its own schema: all find it in the public one.
  for place in
    select e.extname from pg_extension e join pg_namespace s on s.oid = e.extnamespace
    where s.nspowner = to_regrole(quote_ident(s.nspname || '_role'))
  loop
    execute format('alter extension %I set schema public', place);
  end loop;
${buildTriggersSql()}end $$;`

/** The SQL that the image builder runs once. */
export const imageBootstrapSql = [
  recordSql,
  recordExistingSql,
  installSql,
  currentDatabaseSql,
].join('\n')

/**
 * Installs only the row history, in a form that needs no superuser and grants no privileges. Each
 * role adds the triggers to its own tables.
 */
export const unprivilegedRowHistorySql = `${recordSql}${recordExistingSql}
create function ${internalSchemaName}.install() returns setof regclass language plpgsql as $$
declare
  place text;
begin
${buildTriggersSql(" and pg_has_role(t.relowner, 'usage')")}end $$;`

/**
 * Adds triggers to new tables and reports their rows. It runs whether or not history is enabled, so
 * that all runs are identical.
 */
export const installRowHistoryTriggersSql = `
select ${internalSchemaName}.record_existing(place) from ${internalSchemaName}.install() place`

/** Returns the setting that enables or disables row change reporting. */
export const buildRowHistoryLoginSetting = (on: boolean): readonly [string, string] => [
  rowHistorySettingName,
  on ? 'on' : 'off',
]

/** Converts the rows of a query plan back to text cells. */
export const formatPlanCells = (rows: readonly unknown[]): string[][] =>
  rows.map((row) => {
    const plan = (row as Record<string, unknown>)['QUERY PLAN']
    return [typeof plan === 'string' ? plan : JSON.stringify(plan, null, 2)]
  })

/**
 * Removes the history triggers from a query plan, because they appear only when history is enabled.
 */
export function removeHistoryTriggersFromPlan(rows: readonly unknown[]): unknown[] {
  const isInternal = (name: unknown) => String(name).startsWith(`${internalSchemaName}_`)
  return rows.filter((row) => {
    const plan = (row as Record<string, unknown>)['QUERY PLAN']
    if (typeof plan === 'string') return !plan.startsWith(`Trigger ${internalSchemaName}_`)
    for (const entry of plan as { Triggers?: { 'Trigger Name': unknown }[] }[]) {
      if (entry.Triggers)
        entry.Triggers = entry.Triggers.filter(
          (firedTrigger) => !isInternal(firedTrigger['Trigger Name']),
        )
    }
    return true
  })
}
