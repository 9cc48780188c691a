/** Verifies what is particular to a backend whose native stack is suspended. */

import { readFileSync } from 'node:fs'
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest'
import type { BackendReply } from '../../../app/simulation/postgres/wire/cluster-interface.ts'
import { PgMessageWriter } from '../../../app/simulation/postgres/wire/message-writer.ts'
import { requiresLinux } from '../../../tests/support/prerequisites.ts'
import { bootPostgres, type EmbeddedDatabase } from './database.ts'
import { assertCanSuspendStacks } from './native-stacks.ts'
import { loadTestPostgresImage } from './test-fixtures.ts'

let database: EmbeddedDatabase
let holder = 0
let waiter = 0

function send(processId: number, sql: string): BackendReply {
  const wire = new PgMessageWriter(database.port)
  wire.query(sql)
  return database.port.send(processId, wire.take())
}

function finishWait(): string {
  send(holder, 'commit')
  return database.port.text(0, database.port.resume(waiter).length)
}

beforeAll(async () => {
  database = await bootPostgres(await loadTestPostgresImage())
  holder = database.port.connect('postgres', []).processId
  waiter = database.port.connect('postgres', []).processId
  send(
    holder,
    `create table t as select 0 as n;
    create function bump() returns text language plpgsql as $$ declare v int; begin
      update t set n = n + 10 returning n into v; perform 1 / 0;
    exception when division_by_zero then return 'caught ' || v; end $$`,
  )
  send(holder, 'begin; update t set n = 1')
  database.snapshot()
})
beforeEach(() => {
  database.restore()
  send(waiter, 'select bump()')
})
afterAll(() => database.close())

test('catches an error in a block of PL/pgSQL that has waited', () => {
  expect(finishWait()).toContain('caught 11')
})

test('continues without running the microtasks of other code', () => {
  let hasRun = false
  queueMicrotask(() => {
    hasRun = true
  })
  finishWait()
  expect(hasRun).toBe(false)
})

test('restores a snapshot of a waiting backend only until that backend continues', () => {
  const snapshot = database.takeSnapshot()
  send(holder, 'update t set n = 2')
  database.restore(snapshot)
  expect(finishWait()).toContain('caught 11')
  expect(database.canRestore(snapshot)).toBe(false)
})

test.for([
  `select (repeat('[', 20000) || repeat(']', 20000))::jsonb`,
  `select 'a' ~ (repeat('(', 20000) || 'a' || repeat(')', 20000))`,
  `create function f(n int) returns int language sql as 'select f(n + 1)'; select f(0)`,
])('reaches max_stack_depth before the end of the stack in %s', (sql) => {
  const { length } = send(database.port.connect('postgres', []).processId, sql)
  expect(database.port.text(0, length)).toMatch(/stack depth limit exceeded|too complex/)
  expect(finishWait()).toContain('caught 11')
})

test.runIf(requiresLinux())('frees the stacks that a restore abandons', () => {
  const countMappings = () => readFileSync('/proc/self/maps', 'utf8').split('\n').length
  const before = countMappings()
  for (let i = 0; i < 200; i++) {
    database.restore()
    expect(send(waiter, 'update t set n = 2').state).toBe('waiting')
  }
  // An abandoned stack has two mappings.
  expect(countMappings() - before).toBeLessThan(100)
})

describe('a call inside PG_TRY', () => {
  const getImports = () =>
    database.instance!.calls as unknown as Record<string, (pointer?: number) => unknown>

  test.for(['longjmp', 'exit'])('restores the stack pointer after %s', (kind) => {
    const { module } = database.instance!
    const pointer = module.stackSave()
    const fail = module.addFunction(() => {
      module.stackRestore(pointer - 64)
      if (kind === 'longjmp') getImports()._emscripten_throw_longjmp!()
      throw new Error('exit')
    }, 'i')
    const invoke = () => getImports().invoke_i!(fail)
    if (kind === 'longjmp') expect(invoke()).toBe(0)
    else expect(invoke).toThrow('exit')
    expect(module.stackSave()).toBe(pointer)
  })

  test('traps if the function has another signature', () => {
    const pointer = database.instance!.module.addFunction(() => {}, 'vii')
    expect(() => getImports().invoke_i!(pointer)).toThrow('signature mismatch')
  })
})

test('reports a trap as the end of the database, from which a restore recovers', () => {
  const { system, calls } = database.instance!
  const original = system.pollLatch
  const { invoke_i } = calls as unknown as { invoke_i(pointer: number): number }
  // The table has no function at index 0.
  system.pollLatch = () => invoke_i(0)
  try {
    expect(() => send(holder, 'select pg_sleep(1)')).toThrow(/null function|signature mismatch/)
  } finally {
    system.pollLatch = original
  }
  expect(database.fatal).not.toBeNull()
  database.restore()
  send(waiter, 'select bump()')
  expect(finishWait()).toContain('caught 11')
})

test('says so if the runtime cannot suspend a stack', () => {
  expect(() => assertCanSuspendStacks({})).toThrow('cannot suspend a WebAssembly stack')
})
