/**
 * What decides a run is arithmetic that every machine does alike. This looks for what is not: the
 * functions whose last digit is up to the engine, real time, real chance, and language.
 */
import { expect, test } from 'vitest'
import { lineAt, type Node, nodesOf, parsed, sourceFiles, textOf } from '../support/source-files.ts'

/** Exact by the standard: IEEE 754 and the language leave no choice. */
const exact = new Set(
  'abs ceil clz32 floor fround imul max min round sign sqrt trunc PI E LN2 LN10'.split(' '),
)
/** Members that differ between machines, or between runs. */
const members = new Map([
  ['Date', new Set(['now'])],
  ['performance', new Set(['now'])],
  ['crypto', new Set(['randomUUID', 'getRandomValues'])],
])
const methods = /^(toLocale\w+|localeCompare)$/
const names = new Set(['Intl', 'process', 'setTimeout', 'setImmediate', 'WeakRef'])

/** What a file uses that may decide otherwise elsewhere, as `file:line what`. */
function unsure(file: string, text = textOf(file)): string[] {
  const found: string[] = []
  const note = (node: Node, what: string) =>
    found.push(`${file}:${lineAt(text, node.start)} ${what}`)
  for (const node of nodesOf(parsed(file, text).program)) {
    if (node.type === 'BinaryExpression' && node.operator === '**') note(node, '**')
    const isNow = node.type === 'NewExpression' && (node.arguments as unknown[]).length === 0
    if (isNow && nameOf(node.callee) === 'Date') note(node, 'new Date()')
    if (node.type !== 'MemberExpression') continue
    const of = nameOf(node.object)
    const member = nameOf(node.property)
    if (of === 'Math' && !exact.has(member)) note(node, `Math.${member}`)
    else if (members.get(of)?.has(member)) note(node, `${of}.${member}`)
    else if (methods.test(member)) note(node, member)
    else if (names.has(of)) note(node, of)
  }
  return found
}

const nameOf = (node: unknown) => String((node as { name?: unknown } | null)?.name ?? '')

test('platform: nothing the engine or the SDK decides by differs between machines', () => {
  const files = sourceFiles.filter(
    (file) => /^app\/(engine|sdk)\/.*\.ts$/.test(file) && !/\.(test|d)\.ts$/.test(file),
  )
  expect(files.length).toBeGreaterThan(30)
  expect(files.flatMap((file) => unsure(file))).toEqual([])
})

test('platform: it is seen where it is used', () => {
  const used = [
    'const a = 2 ** 0.5 + Math.pow(2, 3) + Math.log(2) + Math.sqrt(2)',
    'const b = Date.now() + performance.now() + new Date().getTime()',
    "const c = 'a'.localeCompare('b') + (1).toLocaleString() + Math.random()",
    'const d = Intl.DateTimeFormat()',
  ].join('\n')
  expect(unsure('app/engine/x.ts', used).map((line) => line.split(' ').slice(1).join(' '))).toEqual(
    [
      '**',
      'Math.pow',
      'Math.log',
      'Date.now',
      'performance.now',
      'new Date()',
      'localeCompare',
      'toLocaleString',
      'Math.random',
      'Intl',
    ],
  )
})
