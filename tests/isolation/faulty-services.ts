/**
 * Service code that fails to start, hangs, exhausts memory, throws unhandled errors, or sends
 * invalid SQL.
 */
import {
  createServiceWithHandler,
  type FaultyServiceCase,
  uncaughtProblemCode,
} from './isolation-lab.ts'

export const faultyServiceCases: readonly FaultyServiceCase[] = [
  // Startup failures
  {
    name: 'a syntax error',
    code: "import { handle } from 'orrery'\n\nhandle('hit', (\n",
    problem: 'syntax',
    expectedMessage: /never closed/,
    line: 3,
  },
  {
    name: 'an unknown import',
    code: "import fs from 'node:fs'\nvoid fs\n",
    problem: 'import',
    expectedMessage: /node:fs/,
    line: 1,
  },
  {
    name: 'process.abort',
    code: createServiceWithHandler('  process.abort()'),
    problem: 'import',
    expectedMessage: /process/,
    line: 5,
  },
  {
    name: 'an exception during startup',
    code: "import { log } from 'orrery'\nlog('hello')\nthrow new Error('no config')\n",
    problem: 'boot',
    expectedMessage: /no config/,
    line: 3,
  },
  {
    name: 'an await at the top level that never resolves',
    code: "import { log } from 'orrery'\nlog('waiting')\nawait new Promise(() => {})\n",
    problem: 'boot',
    expectedMessage: /^target never became ready: the await at target\.ts:3/,
    line: 3,
  },

  // Hangs
  {
    name: 'while (true)',
    code: createServiceWithHandler('  while (true) payload.n++'),
    problem: uncaughtProblemCode,
    expectedMessage: /infinite loop/,
    line: 5,
  },
  {
    name: 'endless microtasks',
    code: createServiceWithHandler('  for (;;) await null'),
    problem: uncaughtProblemCode,
    expectedMessage: /awaits/,
    line: 5,
  },
  {
    name: 'endless microtasks without a loop',
    code: createServiceWithHandler(
      '  const again = (): Promise<void> => Promise.resolve().then(again)\n  await again()',
    ),
    problem: uncaughtProblemCode,
    expectedMessage: /infinite promise chain/,
    line: 6,
  },
  {
    name: 'a catastrophic regular expression',
    code: createServiceWithHandler("  return /^(a+)+$/.test('a'.repeat(40) + 'b')"),
    problem: 'hang',
    expectedMessage:
      /^The run hung in handler "hit" of target \(target\.ts:4\) after event \d+ at 2000 ms/,
    line: 4,
  },
  {
    name: 'a catastrophic regular expression after an await, while another handler is in progress',
    code: createServiceWithHandler(
      "  await sleep(1_500)\n  if (payload.n === 1) return /^(a+)+$/.test('a'.repeat(40) + 'b')",
    ),
    problem: 'hang',
    expectedMessage: /^The run hung in handler "hit" of target \(target\.ts:5\)/,
    line: 5,
  },
  {
    name: 'a catastrophic regular expression at the top level',
    code: "import { log } from 'orrery'\nlog('hello')\nvoid /^(a+)+$/.test('a'.repeat(40) + 'b')\n",
    problem: 'hang',
    expectedMessage: /^The run hung in the top level of target \(target\.ts:2\)/,
    line: 2,
  },
  {
    name: 'an endless recursive query',
    code: createServiceWithHandler(
      "  await db.query('with recursive r(n) as (select 1 union all select n + 1 from r) select count(*) from r')",
    ),
    problem: 'hang',
    expectedMessage: /handler "hit" of target \(target\.ts:5\)/,
    line: 5,
  },

  // Unbounded growth
  {
    name: 'an infinite loop of a.push(1)',
    code: createServiceWithHandler('  const a: number[] = []\n  while (true) a.push(1)'),
    // 100 million elements exceed the memory limit of a run.
    problem: 'memory',
    expectedMessage: /MB of memory in handler "hit" of target \(target\.ts:6\)/,
    line: 6,
  },
  {
    name: 'an array that grows beyond the guards',
    code: createServiceWithHandler(
      '  let a = [1]\n  const grow = () => {\n    a = a.concat(a)\n    return grow\n  }\n  let next = grow\n  for (;;) next = next()',
    ),
    problem: 'memory|hang|uncaught',
    expectedMessage: /target|array/i,
  },
  {
    name: '4 GB of buffers',
    code: createServiceWithHandler(`  const kept: Uint8Array[] = []
  for (let i = 0; i < 64; i++) kept.push(new Uint8Array(64 << 20).fill(1))
  return kept.length`),
    // On a slow machine, the hang is detected before the memory limit is reached.
    problem: 'memory|hang',
    expectedMessage: /handler "hit" of target \(target\.ts:4\)/,
    line: 4,
  },
  {
    name: 'timers that multiply',
    code: createServiceWithHandler(
      '  const go = (): void => {\n    setTimeout(go, 0)\n    setTimeout(go, 0)\n  }\n  go()',
    ),
    problem: 'limit|hang|memory',
    expectedMessage: /waiting|target/,
  },

  // Unhandled errors
  {
    name: 'an unhandled promise rejection',
    code: createServiceWithHandler(
      "  void Promise.reject(new Error('lost its owner'))\n  return payload.n",
    ),
    problem: uncaughtProblemCode,
    expectedMessage: /lost its owner/,
    line: 5,
  },
  {
    name: 'a failed call that is not awaited',
    code: createServiceWithHandler("  void call('target', 'miss')\n  return payload.n"),
    problem: uncaughtProblemCode,
    expectedMessage: /target has no handler 'miss'/,
    line: 5,
  },
  {
    name: 'a circular response',
    code: createServiceWithHandler(
      '  const ring: unknown[] = []\n  ring.push(ring)\n  return ring',
    ),
    problem: uncaughtProblemCode,
    expectedMessage: /cannot contain a circular reference/,
    line: 4,
  },
  {
    name: 'a method handled twice',
    code: "import { handle } from 'orrery'\n\nhandle('hit', () => 1)\nhandle('hit', () => 2)\n",
    problem: uncaughtProblemCode,
    expectedMessage:
      /'hit' has two handlers\. The handler at line 4 replaces the handler at line 3/,
    line: 4,
  },
  {
    name: 'infinite CPU work',
    code: "import { handle, work } from 'orrery'\n\nhandle('hit', () => work(Infinity))\n",
    problem: uncaughtProblemCode,
    expectedMessage: /work\(Infinity\) never finishes/,
    line: 3,
  },
  {
    name: 'a message that cannot be copied',
    code: createServiceWithHandler("  await publish('topic', { at: () => 1 })"),
    problem: uncaughtProblemCode,
    expectedMessage: /A message cannot contain a function \(at 'at'\)/,
    line: 5,
  },
  {
    name: 'a parameter that cannot be sent',
    code: createServiceWithHandler(
      "  const ring: unknown[] = []\n  ring.push(ring)\n  await db.query('select $1::jsonb', [ring])",
    ),
    problem: uncaughtProblemCode,
    expectedMessage: /parameter \$1 contains a circular reference/,
    line: 7,
  },

  // Database errors
  {
    name: 'invalid SQL',
    code: createServiceWithHandler("  await db.query('selec 1')"),
    problem: uncaughtProblemCode,
    expectedMessage: /"selec"/,
    line: 5,
  },
  {
    name: "another service's table",
    code: createServiceWithHandler("  await db.query('select * from secrets')"),
    problem: uncaughtProblemCode,
    expectedMessage: /table secrets belongs to service other: call one of its methods/,
    line: 5,
  },
  {
    name: 'COPY FROM STDIN',
    code: createServiceWithHandler("  await db.query('copy hits from stdin')"),
    problem: uncaughtProblemCode,
    expectedMessage: /COPY … FROM STDIN is not supported/,
    line: 5,
  },
  {
    name: 'a function in the database that calls itself',
    code: createServiceWithHandler(`  const f = 'create or replace function f() returns int language plpgsql as $$ begin return f(); end $$'
  await db.query(f)
  await db.query('select f()')`),
    problem: uncaughtProblemCode,
    expectedMessage: /stack depth limit/,
    line: 7,
  },
]
