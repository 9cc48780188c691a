/**
 * Verifies that changes to JavaScript built-ins are isolated between services, instance restarts,
 * migration discovery, and runs.
 */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runServicesAndCollectLogs } from './run-services.ts'

const head = "import { handle, log, sleep } from 'orrery'\nconst any = (it: unknown) => it as any\n"
const createLoggingService = (expression: string) => `${head}
log(String(${expression}))
handle('go', async () => { log(String(${expression})); await sleep(1); log(String(${expression})) })
`

/** Code that modifies a built-in, and an expression that detects the modification. */
const changes: [name: string, change: string, seen: string][] = [
  [
    'a polyfill',
    "any(BigInt.prototype).toJSON = () => 'big'",
    'JSON.stringify({ a: { toJSON: any(5n).toJSON } })',
  ],
  ['a property by another name', 'const all = any(Object); all.mark = 1', 'any(Object).mark'],
  [
    'a new method',
    'any(Array.prototype).last = function () { return this.at(-1) }',
    'any([]).last',
  ],
  ['a computed key', "for (const key of ['mark']) any(String)[key] = 1", 'any(String).mark'],
  ['a counter', 'any(Math).mark ??= 0; any(Math).mark++', 'any(Math).mark'],
  ['a pattern', '[any(Map).mark] = [1]', 'any(Map).mark'],
  ['a loop', 'for (any(Set).mark of [1]);', 'any(Set).mark'],
  [
    'a deletion',
    'delete any(Array.prototype).constructor',
    'Object.hasOwn(Array.prototype, "constructor")',
  ],
  ['Error.stackTraceLimit', 'Error.stackTraceLimit = 0', 'Error.stackTraceLimit'],
  [
    'defineProperty',
    "Object.defineProperty(Date.prototype, 'mark', { value: 1 })",
    'any(new Date(0)).mark',
  ],
  [
    'defineProperties',
    'Object.defineProperties(String.prototype, { mark: { get: () => 1 } })',
    "any('').mark",
  ],
  ['assign', 'Object.assign(RegExp.prototype, { mark: 1 })', 'any(/a/).mark'],
  ['Reflect.set', "Reflect.set(Promise, 'mark', 1)", 'any(Promise).mark'],
  [
    'a getter',
    "any(Symbol.prototype).__defineGetter__('mark', () => 1)",
    'any(Symbol.iterator).mark',
  ],
  ['setPrototypeOf', 'Object.setPrototypeOf(BigInt.prototype, { mark: 1 })', 'any(5n).mark'],
  ['a function’s own property', 'any(JSON.stringify).mark = 1', 'any(JSON.stringify).mark'],
  ['an error class', "any(RangeError.prototype).name = 'Mine'", 'new RangeError("a")'],
  ['Date.now', 'Date.now = () => 5', 'Date.now() === 5'],
]

test.each(changes)(
  'isolates a built-in change to one service: %s',
  async (_name, change, probe) => {
    const untouched = await runServicesAndCollectLogs(
      supervisor,
      createLoggingService(probe),
      createLoggingService(probe),
    )
    expect(untouched.error).toBeNull()
    const changed = await runServicesAndCollectLogs(
      supervisor,
      createLoggingService(probe).replace(head, `${head}${change}\n`),
      createLoggingService(probe),
    )
    expect(changed.error).toBeNull()
    const [before] = untouched.first
    const [after] = changed.first
    expect(after).not.toBe(before)
    expect(changed.first).toEqual(Array(5).fill(after))
    expect(changed.second).toEqual(Array(5).fill(before))
    expect(
      await runServicesAndCollectLogs(
        supervisor,
        createLoggingService(probe),
        createLoggingService(probe),
      ),
    ).toEqual(untouched)
  },
)
