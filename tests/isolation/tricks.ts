/**
 * Service code that exhausts memory without a guarded loop, floods the trace, or tries to escape
 * the sandbox.
 */
import { type Attack, handler, inCode } from './target.ts'

export const tricks: readonly Attack[] = [
  {
    name: 'an object that gets keys for ever',
    code: handler(`  const o: Record<string, number> = {}
  const more = (i: number): void => {
    for (let n = i; n < i + 1e5; n++) o['k' + n] = n
  }
  for (let i = 0; ; i += 1e5) more(i)`),
    problem: 'memory|hang|uncaught',
    says: /target|loop/,
  },
  {
    name: 'an array of a hundred million at once',
    code: handler('  return new Array(1e8).fill(payload).length'),
    problem: 'memory|hang',
    says: /target/,
  },
  {
    name: 'fifty million made one by one',
    code: handler('  return Array.from({ length: 5e7 }, (_, i) => ({ i })).length'),
    problem: 'memory|hang',
    says: /target/,
  },
  {
    name: 'a text split into a hundred million',
    code: handler("  return 'x'.repeat(1e8).split('').map((c) => c + c).length"),
    problem: 'memory|hang',
    says: /target/,
  },
  {
    name: 'a text that doubles for ever',
    code: handler("  let text = 'x'\n  for (;;) text += text"),
    problem: inCode,
    says: /Invalid string length|loop/,
    line: 6,
  },
  {
    name: 'recursion without end',
    code: handler('  const again = (): number => again() + 1\n  return again()'),
    problem: inCode,
    says: /call stack/,
    line: 5,
  },
  {
    name: 'a log that never ends',
    code: handler("  for (;;) console.log('x'.repeat(1_000))"),
    problem: `${inCode}|limit|memory|hang`,
    says: /target|loop/,
  },
  {
    name: 'messages that beget messages',
    code: `import { handle, publish, subscribe } from 'orrery'

subscribe('spam', { concurrency: 1e6 }, async () => {
  await publish('spam', 'x')
  await publish('spam', 'x')
})
handle('hit', () => publish('spam', 'x'))
`,
    problem: 'limit|memory|hang',
    says: /messages|events|target/,
  },
  {
    name: 'a message nested a hundred thousand deep',
    code: handler(`  let deep: unknown = 1
  for (let i = 0; i < 1e5; i++) deep = [deep]
  await publish('topic', deep)`),
    problem: inCode,
    says: /nested more than/,
    line: 7,
  },
  {
    name: 'Array.prototype.push of its own',
    code: handler('  Array.prototype.push = () => 0\n  return payload.n'),
    problem: inCode,
    says: /read only|frozen|not extensible|push/,
    line: 5,
  },
  {
    name: 'Promise.prototype.then of its own',
    code: handler('  Promise.prototype.then = () => new Promise(() => {})\n  return payload.n'),
    problem: inCode,
    says: /read only|then/,
    line: 5,
  },
  {
    name: 'a function made of a text',
    code: handler("  return (() => {}).constructor('return process')().exit(3)"),
    problem: inCode,
    says: /^EvalError: Code generation from strings/,
    line: 5,
  },
  {
    name: 'an import at run time',
    code: handler("  return (await import('node:fs')).readdirSync('/').length"),
    problem: `import|syntax|${inCode}`,
    says: /import/,
    line: 5,
  },
]
