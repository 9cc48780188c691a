import { expect, test } from 'vitest'
import { serviceLinkedGlobals } from '../../app/model/protocol/builtin-modules.ts'
import type { CompileResult } from '../../app/model/protocol/compiled-module.ts'
import type { RunProblem } from '../../app/model/protocol/run-types.ts'
import { compileLab, compileService } from '../compile.ts'
import { compilerReservedNames } from './check-identifiers.ts'
import {
  serviceOnlyGlobalAdvice,
  serviceOnlyMemberAdvice,
  unavailableGlobalAdvice,
  unavailableMemberAdvice,
  unavailableModuleAdvice,
} from './unavailable-globals.ts'

function problem(result: CompileResult): RunProblem {
  if (result.ok) throw new Error(`compiled: ${result.module.code}`)
  return result.problem
}
/**
 * Formats the first compile error as `line:column code message`, without its location prefix.
 */
function formatCompileError(source: string): string {
  const found = problem(compileService('order.ts', source))
  const { code, message, line, column } = found.parts?.[0] ?? found
  expect(message).toMatch(new RegExp(`^order\\.ts, line ${line}: .*\\.$`))
  return `${line}:${column} ${code} ${message.replace(/^.*?: /, '').slice(0, -1)}`
}

test.each(
  `let x = = 1
f(a b)
f(
const a = [1, 2
let a = b ? c
}
handle('x', () => {\\n  if (a) {\\n    b()\\n})
const text = 'abc
/* abc
const pattern = /[/
a b
type A =
f(1))
const a
let a; let a
function f(a, a) {}
return 1
break
const f = () => { await g() }
1 = x
0777
class A { f() { this.#x } }
super.x()
with (a) {}
a ?? b || c
throw\\n1
import fs = require('fs')
export = 1
const a = <string>b
@log class A {}
for (await using a = b(); ; ) {}
class A { accessor x = 1 }
import { call } from 'orrery' with { type: 'x' }
const é = 'ü'; export = é`
    .split('\n')
    .map((source) => source.replaceAll('\\n', '\n')),
)('syntax: %s', (source) => {
  expect(formatCompileError(source)).toMatchSnapshot()
})

test.each([
  ['try { const a = f()}\nconst { b } = g({ a })\n    h(b)\n  } catch {\n  }', 'one `}` too many'],
  ['  if (a) {}\n    f({ a })\n  }', 'one `}` too many'],
  ['  f(g(1), 2))', 'one `)` too many'],
  ['  }', 'one `}` too many'],
  ['  if (a) {\n    f()\n  if (b) {\n    g()\n  }', '`{` is never closed'],
  ['  f(g(1)\n  h()', '`(` is never closed'],
  ['  f([1, 2))', 'Add, remove, or correct'],
  ['  f(["a","\n    `b`,\n  ])', 'string is never closed'],
  ["  f(select a')", 'string is never closed'],
  ["  f(['a' // first\n\n    'b',\n  ])", '`,` at the end of this line'],
])('reports the line that causes the error in %j', (body, reason) => {
  const error = formatCompileError(`on(async (a: A) => {\n  f({ a })\n${body}\n  g()\n})\nh({})`)
  expect(error).toMatch(/^3:/)
  expect(error).toContain(reason)
})

// These characters are escaped because some of them are invisible.
test.each([
  '```ts\nlog(1)\n```',
  '\n~~~\nlog(1)\n~~~\n',
  'log(1)\n```\n',
  'Here is the code:\n\n```typescript\nlog(1)\n```',
  'const a = 1\n\u200Bconst b = 2\u200B',
  'const or\u200Dder = 1\nlog(or\u200Dder)',
  '\uFEFFconst a = 1;\u00A0const b\u00A0=\u30002\nb c',
  'const ä = 😀\u2060',
  'log(\u2018a\u2019)',
  'log(\u201Ca\u201D)',
  'const a = 1 \u2212 2',
  'log(a\uFF0Cb)\uFF1B',
  'const a = [\u2026b]',
  'const stra\uFFFDe = 1',
  'const a = 1 \u00A7',
])('pasted: %j', (source) => {
  expect(formatCompileError(source)).toMatchSnapshot()
})

test('allows pasted characters in strings, regular expressions, and comments', () => {
  const texts =
    "'“\u200B” − …，'; const b = `\n```js\n\u200D`.length; const c = /[‘’]/ // “×”".replace(
      '```',
      '\\`\\`\\`',
    )
  expect(compileService('order.ts', `const a = ${texts}`).ok).toBe(true)
})

test.each([
  "import { zap } from 'orrery'",
  "import { crash } from 'orrery'",
  "import orrery from 'orrery'",
  "import * as orrery from 'orrery'",
  "import { call as Date } from 'orrery'",
  "import lodash from 'lodash'",
  "export * from 'orrery'",
  'require(name)',
  "const a = await import('./a.ts')",
  'String(import.meta.url)',
  "log('a')",
  "import { log } from 'orrery'\nlog = 1",
  "import { log } from 'orrery'\nfor ({ a: [log] } of []) {}",
  "import { state } from 'orrery'\nstate++",
  'const f = () => arguments[0]',
  'f(1)\nconst $c = 1',
])('refused: %s', (source) => {
  expect(formatCompileError(source)).toMatchSnapshot()
})

test('reports several errors in the order of their lines', () => {
  expect(formatCompileError('const ok = 1\nalert(ok)\nprocess.abort()')).toMatch(
    /^2:1 import `alert`/,
  )
})

test.each([...unavailableGlobalAdvice].filter(([name]) => !serviceLinkedGlobals.has(name)))(
  'rejects the global %s and suggests an alternative',
  (name, advice) => {
    for (const use of [`${name}()`, `const a = { ${name} }`, `new ${name}.x()`]) {
      const { code, message, line } = problem(compileService('order.ts', `\n${use}`))
      expect([code, line]).toEqual(['import', 2])
      expect(message).toContain(`\`${name}\` is not available. ${advice}`)
    }
    // Feature detection with `typeof` is allowed.
    const guarded = compileService('order.ts', `if (typeof ${name} !== 'undefined') ${name}.x()`)
    expect(guarded.ok).toBe(!['Function', 'globalThis'].includes(name))
    // A local variable, a property, or a type can have the same name.
    if (name === 'eval') return
    const shadowed = `const f = (${name}) => ${name}; f.${name} = { ${name}: 1 }; type A = typeof ${name}`
    expect(compileService('order.ts', shadowed)).toMatchObject({ ok: true })
  },
)

test.each([...unavailableMemberAdvice])(
  'rejects the member %s and suggests an alternative',
  (name, advice) => {
    const { message } = problem(compileService('order.ts', `${name}(1)`))
    expect(message).toContain(`\`${name}\` is not available. ${advice}`)
  },
)

test('rejects a call to an unsupported member and lists the supported members', () => {
  expect(formatCompileError("const a = crypto\n  .createHash('md5')")).toMatchInlineSnapshot(
    `"1:11 import \`crypto.createHash\` is not available. \`crypto\` supports only randomUUID, getRandomValues, subtle"`,
  )
  expect(formatCompileError('await crypto.subtle.encrypt(1)')).toMatchInlineSnapshot(
    `"1:7 import \`crypto.subtle.encrypt\` is not available. \`crypto.subtle\` supports only digest, importKey, generateKey, exportKey, sign, verify"`,
  )
  expect(formatCompileError('console.profile()')).toMatchInlineSnapshot(
    `"1:1 import \`console.profile\` is not available. \`console\` supports only log, info, warn, error, debug, trace, dir, dirxml, table, assert, count, countReset, time, timeLog, timeEnd, group, groupCollapsed, groupEnd, clear"`,
  )
  for (const source of ['performance.mark?.()', 'if (crypto.createHash) f()', "crypto['x']()"]) {
    expect(compileService('order.ts', source)).toMatchObject({ ok: true })
  }
  expect(compileService('order.ts', 'const crypto = f(); crypto.createHash()').ok).toBe(true)
})

test.each([...unavailableModuleAdvice])(
  'rejects the module %s and suggests an alternative',
  (name, advice) => {
    for (const from of [name, `node:${name}`]) {
      const { code, message } = problem(compileService('order.ts', `import x from '${from}'`))
      expect(code).toBe('import')
      expect(message).toContain(advice)
      expect(message).toContain('--service NAME=COMMAND')
    }
  },
)

test.each([
  ['sequelize', "Use 'kysely' or 'drizzle-orm'"],
  ['pg-listen', "of a client from 'pg'"],
  ['pg-cursor', "The closest bundled library is 'pg'"],
  ['connect-redis', "The closest bundled library is 'redis'"],
  ['expresss', "The closest bundled library is 'express'"],
])('names only the closest library for %s', (name, advice) => {
  const { message } = problem(compileService('order.ts', `import x from '${name}'`))
  expect(message).toContain(advice)
  expect(message).not.toContain('opossum')
})

test.each([...serviceOnlyGlobalAdvice, ...serviceOnlyMemberAdvice])(
  'rejects %s in lab files but allows it in services',
  (name, advice) => {
    const { message } = problem(compileLab('lab.ts', `export default ${name}(1)`))
    expect(message).toContain(`\`${name}\` is not available. ${advice}`)
    expect(compileService('order.ts', `${name}('pg')`)).toMatchObject({ ok: true })
  },
)

test.each([...compilerReservedNames])('rejects the reserved name %s', (name) => {
  for (const use of [
    `let ${name} = 1`,
    `f(${name})`,
    `const f = (${name}) => 1`,
    `function ${name}() {}`,
  ]) {
    expect(problem(compileService('order.ts', use)).message).toContain(
      `\`${name}\` is reserved by Orrery`,
    )
  }
  expect(compileService('order.ts', `const f = { ${name}: 1 }; f.${name}; let ${name}2`).ok).toBe(
    true,
  )
})

test('reports code that is nested too deeply and then compiles the next file', () => {
  const deep = (open: string, close: string, n: number) =>
    problem(compileService('order.ts', `const a = ${open.repeat(n)}1${close.repeat(n)}`)).message
  expect(deep('(', ')', 20_000)).toMatch(/nested too deeply/)
  expect(compileService('order.ts', 'const a: number = 1').ok).toBe(true)
  expect(deep('[', ']', 100_000)).toMatch(/nested too deeply/)
  expect(compileService('order.ts', 'const a: number = 1').ok).toBe(true)
})
