import { expect, test } from 'vitest'
import { rewriteTimeoutSettings } from './suppress-server-timeouts.ts'

test.each([
  ['SET LOCAL Lock_Timeout TO 2000', "SET LOCAL orrery.lock_timeout = '2s'"],
  ['/* a */ set "statement_timeout" = default', '/* a */ set orrery.statement_timeout = default'],
  ['select 1; reset transaction_timeout', 'select 1; reset orrery.transaction_timeout'],
  ["select current_setting('lock_timeout')", "select current_setting('orrery.lock_timeout')"],
  ['show lock_timeout', "select pg_catalog.current_setting('orrery.lock_timeout') as lock_timeout"],
  [
    "do $$ begin if true then set lock_timeout = '1s'; end if; end $$",
    "do $$ begin if true then set orrery.lock_timeout = '1s'; end if; end $$",
  ],
  [
    "do $$ begin execute 'set lock_timeout = ''60s'''; end $$",
    "do $$ begin execute 'set orrery.lock_timeout = ''1min'''; end $$",
  ],
  ['alter role a set lock_timeout = 5', 'alter role a set wal_sender_timeout = 5'],
])('`%s` never starts a timer on the server', (sql, expected) => {
  expect(rewriteTimeoutSettings(sql)).toBe(expected)
})

test.each([
  'update jobs set lock_timeout = 5',
  'insert into jobs values (1) on conflict (id) do update set lock_timeout = 5',
  "insert into notes values ('set lock_timeout = 5', $$; set lock_timeout = 5$$)",
  "create function f() returns void language sql as 'update jobs set lock_timeout = 5'",
  "set lock_timeout = 'soon'",
])('`%s` is left unchanged', (sql) => {
  expect(rewriteTimeoutSettings(sql)).toBe(sql)
})
