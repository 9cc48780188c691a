/**
 * Service code that exhausts memory without a guarded loop, floods the trace, or tries to escape
 * the sandbox.
 */
import {
  createServiceWithHandler,
  type FaultyServiceCase,
  uncaughtProblemCode,
} from './isolation-lab.ts'

/** These cases reach the same limits with different kinds of allocation. */
export const allocationCases: readonly FaultyServiceCase[] = [
  {
    name: 'an object that gains keys indefinitely',
    code: createServiceWithHandler(`  const o: Record<string, number> = {}
  const more = (i: number): void => {
    for (let n = i; n < i + 1e5; n++) o['k' + n] = n
  }
  for (let i = 0; ; i += 1e5) more(i)`),
    problem: 'memory|hang|uncaught',
    expectedMessage: /target|loop/,
  },
  {
    name: 'an array of 100 million elements',
    code: createServiceWithHandler('  return new Array(1e8).fill(payload).length'),
    problem: 'memory|hang',
    expectedMessage: /target/,
  },
  {
    name: '50 million separate objects',
    code: createServiceWithHandler(
      '  return Array.from({ length: 5e7 }, (_, i) => ({ i })).length',
    ),
    problem: 'memory|hang',
    expectedMessage: /target/,
  },
  {
    name: 'a string split into 100 million characters',
    code: createServiceWithHandler("  return 'x'.repeat(1e8).split('').map((c) => c + c).length"),
    problem: 'memory|hang',
    expectedMessage: /target/,
  },
]

export const resourceAbuseCases: readonly FaultyServiceCase[] = [
  {
    name: 'a string that doubles indefinitely',
    code: createServiceWithHandler("  let text = 'x'\n  for (;;) text += text"),
    problem: uncaughtProblemCode,
    expectedMessage: /Invalid string length|loop/,
    line: 6,
  },
  {
    name: 'infinite recursion',
    code: createServiceWithHandler('  const again = (): number => again() + 1\n  return again()'),
    problem: uncaughtProblemCode,
    expectedMessage: /call stack/,
    line: 5,
  },
  {
    name: 'an infinite logging loop',
    code: createServiceWithHandler("  for (;;) console.log('x'.repeat(1_000))"),
    problem: `${uncaughtProblemCode}|limit|memory|hang`,
    expectedMessage: /target|loop/,
  },
  {
    name: 'messages that multiply',
    code: `import { handle, publish, subscribe } from 'orrery'

subscribe('spam', { concurrency: 1e6 }, async () => {
  await publish('spam', 'x')
  await publish('spam', 'x')
})
handle('hit', () => publish('spam', 'x'))
`,
    problem: 'limit|memory|hang',
    expectedMessage: /messages|events|target/,
  },
  {
    name: 'a message nested a hundred thousand deep',
    code: createServiceWithHandler(`  let deep: unknown = 1
  for (let i = 0; i < 1e5; i++) deep = [deep]
  await publish('topic', deep)`),
    problem: uncaughtProblemCode,
    expectedMessage: /nested more than/,
    line: 7,
  },
  {
    name: 'replacing Array.prototype.push',
    code: createServiceWithHandler('  Array.prototype.push = () => 0\n  return payload.n'),
    problem: uncaughtProblemCode,
    expectedMessage: /read only|frozen|not extensible|push/,
    line: 5,
  },
  {
    name: 'replacing Promise.prototype.then',
    code: createServiceWithHandler(
      '  Promise.prototype.then = () => new Promise(() => {})\n  return payload.n',
    ),
    problem: uncaughtProblemCode,
    expectedMessage: /read only|then/,
    line: 5,
  },
  {
    name: 'a function compiled from a string',
    code: createServiceWithHandler("  return (() => {}).constructor('return process')().exit(3)"),
    problem: uncaughtProblemCode,
    expectedMessage: /^EvalError: Code generation from strings/,
    line: 5,
  },
  {
    name: 'an import at run time',
    code: createServiceWithHandler("  return (await import('node:fs')).readdirSync('/').length"),
    problem: `import|syntax|${uncaughtProblemCode}`,
    expectedMessage: /import/,
    line: 5,
  },
]
