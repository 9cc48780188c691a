/** The clock and the chance that statements see: the run's own, as in the built-in Postgres. */
import { message } from '../../../app/postgres/wire/message-writer.ts'
import { timeoutsSql, withVirtualTimeouts } from './timeouts.ts'

/** The five words that ask for the time without being functions; each is made one of its name. */
const words = ['current_timestamp', 'current_date', 'current_time', 'localtimestamp', 'localtime']

/** What SQL sees: µs since the run's start, in a setting of the connection. */
const at = (setting: string) =>
  `timestamptz '2026-01-01 00:00:00+00' + interval '1 microsecond' * coalesce(nullif(current_setting('orrery.${setting}', true), ''), '0')::float8`

const replaced = (name: string, returns: string, kind: string, body: string): string => `
alter function pg_catalog.${name}() rename to ${name}_of_the_machine;
create function pg_catalog.${name}() returns ${returns} language sql ${kind} as $$ select ${body} $$;`

const uuid = `(lpad(to_hex((random() * 4294967295)::bigint), 8, '0') || lpad(to_hex((random() * 65535)::int), 4, '0')
  || '4' || lpad(to_hex((random() * 4095)::int), 3, '0') || to_hex(8 + (random() * 3)::int)
  || lpad(to_hex((random() * 4095)::int), 3, '0') || lpad(to_hex((random() * 281474976710655)::bigint), 12, '0'))::uuid`
const timedUuid = `(lpad(to_hex((extract(epoch from clock_timestamp()) * 1000)::bigint), 12, '0')
  || '7' || lpad(to_hex((random() * 4095)::int), 3, '0') || to_hex(8 + (random() * 3)::int)
  || lpad(to_hex((random() * 4095)::int), 3, '0') || lpad(to_hex((random() * 281474976710655)::bigint), 12, '0'))::uuid`

/** Replaces what would tell the machine's time, or numbers that nobody can draw again. */
export const clockSql = (major: number): string => `
${replaced('now', 'timestamptz', 'stable', at('now'))}
${replaced('transaction_timestamp', 'timestamptz', 'stable', at('now'))}
${replaced('statement_timestamp', 'timestamptz', 'stable', at('clock'))}
alter function pg_catalog.clock_timestamp() rename to clock_timestamp_of_the_machine;
create function pg_catalog.clock_timestamp() returns timestamptz language plpgsql volatile as $$
begin
  -- Each reading takes a moment, so that a loop which waits for the clock ends.
  perform orrery.set_config('orrery.clock',
    (coalesce(nullif(current_setting('orrery.clock', true), ''), '0')::bigint + 1)::text, false);
  return ${at('clock')};
end $$;
${replaced('timeofday', 'text', 'volatile', "to_char(clock_timestamp(), 'Dy Mon DD HH24:MI:SS.US YYYY TZ')")}
create function pg_catalog."current_timestamp"() returns timestamptz language sql stable as $$ select now() $$;
create function pg_catalog."current_timestamp"(integer) returns timestamptz language sql stable as
  $$ select date_bin(interval '1 second' / power(10, $1), now(), 'epoch') $$;
create function pg_catalog."current_date"() returns date language sql stable as $$ select now()::date $$;
create function pg_catalog."current_time"() returns timetz language sql stable as $$ select now()::timetz $$;
create function pg_catalog."localtimestamp"() returns timestamp language sql stable as $$ select now()::timestamp $$;
create function pg_catalog."localtime"() returns time language sql stable as $$ select now()::time $$;
create or replace function pg_catalog.age(timestamptz) returns interval language sql stable strict as
  $$ select pg_catalog.age(now()::date::timestamptz, $1) $$;
create or replace function pg_catalog.age(timestamp) returns interval language sql stable strict as
  $$ select pg_catalog.age(now()::date::timestamp, $1) $$;
${replaced('gen_random_uuid', 'uuid', 'volatile', uuid)}
${major < 18 ? '' : replaced('uuidv4', 'uuid', 'volatile', uuid)}
${major < 18 ? '' : replaced('uuidv7', 'uuid', 'volatile', timedUuid)}
${timeoutsSql}`

const someWord = new RegExp([...words, '_timeout'].join('|'), 'i')
/** Strings, quoted names and comments are left alone; a name behind a dot or `as` is no word. */
const token = new RegExp(
  String.raw`'(?:[^']|'')*'|"[^"]*"|--[^\n]*|/\*[\s\S]*?\*/|(\.\s*|\bas\s+)?\b(${words.join('|')})\b(\s*\()?`,
  'gi',
)

/** The same statement, asking functions of ours for the time. */
export const withOwnClock = (sql: string): string =>
  sql.replaceAll(token, (all, before?: string, word?: string, bracket?: string) => {
    if (word === undefined || before !== undefined) return all
    return bracket === undefined ? `"${word.toLowerCase()}"()` : `"${word.toLowerCase()}"${bracket}`
  })

/** The same messages, where a statement in them asks for the time or names a timeout. */
export function timed(bytes: Uint8Array): Uint8Array {
  const all = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length)
  if (!someWord.test(all.toString('latin1'))) return bytes
  const messages: Buffer[] = []
  for (let from = 0; from < all.length; ) {
    const end = from + 1 + all.readInt32BE(from + 1)
    const kind = all[from]
    const isText = kind === message.query || kind === message.parse
    messages.push(isText ? rewritten(all.subarray(from, end), kind) : all.subarray(from, end))
    from = end
  }
  return Buffer.concat(messages)
}

/** A query's text begins its message; in a parse a name stands before it, and types behind. */
function rewritten(one: Buffer, kind: number): Buffer {
  const from = kind === message.query ? 5 : one.indexOf(0, 5) + 1
  const to = one.indexOf(0, from)
  const text = Buffer.from(withVirtualTimeouts(withOwnClock(one.toString('utf8', from, to))))
  const whole = Buffer.concat([one.subarray(0, from), text, one.subarray(to)])
  whole.writeInt32BE(whole.length - 1, 1)
  return whole
}
