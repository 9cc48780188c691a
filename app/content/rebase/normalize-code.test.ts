import { expect, test } from 'vitest'
import { isSameCode, normalizeCode } from './normalize-code.ts'

test.each([
  ['comments', '// Old.\nf(/* a */ 1)', '/** New. */\n\nf(1) // Done.'],
  [
    'line breaks and trailing commas',
    'f(a, [b], { c })',
    'f(\r\n  a,\r\n  [b,],\r\n  { c, },\r\n)',
  ],
  ['quotes', `f("it's", { "a": 1 })`, `f('it\\'s', { a: 1 })`],
  ['semicolons', 'a();\n{ [1].map(f); }', 'a()\n{ ;[1].map(f) }'],
  ['parentheses', 'f(x => (a * b) + new C)', 'f((x) => a * b + new C())'],
  ['numbers', 'f(1000, .5, 0XFF)', 'f(1_000, 0.5, 0xff)'],
  ['types', 'type A = ({ a: 1, b: 2 }) | B', 'type A =\n  | { a: 1; b: 2 }\n  | B'],
  ['imported names', "import { b, a } from 'c'", "import { a, b } from 'c'"],
  ['line endings in a template', 'f(`a\r\nb`)', 'f(`a\nb`)'],
  ['line endings in invalid code', 'f(\r\n', 'f(\n'],
])('%s do not count', (_, a, b) => {
  expect(normalizeCode(a)).toBe(normalizeCode(b))
})

test.each([
  ['a name', 'f(a)', 'f(b)'],
  ['precedence', '(a + b) * c', 'a + b * c'],
  ['a line break that ends a statement', '() => { return a }', '() => { return\na }'],
  ['a semicolon that ends a statement', 'a\n;[1]', 'a\n[1]'],
  ['an empty branch', 'if (a); f()', 'if (a) f()'],
  ['a comment in a string', "f('// a')", "f('// b')"],
  ['whitespace in SQL', 'f(`select  1`)', 'f(`select 1`)'],
  ['a regular expression', 'f(/a b/)', 'f(/ab/)'],
  ['a hole in an array', 'f([a, , b])', 'f([a, b])'],
  ['a computed key', 'f({ [a]: 1 })', 'f({ a: 1 })'],
  ['the end of an optional chain', '(a?.b).c', 'a?.b.c'],
  ['a type', 'let a: string', 'let a: number'],
  ['the order of modules', "import 'a'\nimport 'b'", "import 'b'\nimport 'a'"],
  ['a change in invalid code', 'f(a', 'f(b'],
  ['a missing file', '', undefined],
])('%s counts', (_, a, b) => {
  expect(isSameCode(a, b)).toBe(false)
})

test('a filter omits nodes', () => {
  const normalize = (source: string) =>
    normalizeCode(
      source,
      (node, ancestors) =>
        node.type === 'ObjectProperty' && ancestors.at(-2)?.type === 'CallExpression',
    )
  expect(normalize('f({ a: 1 })')).toBe(normalize('f({})'))
  expect(normalize('f([{ a: 1 }])')).not.toBe(normalize('f([{}])'))
})
