import { expect, test } from 'vitest'
import { consoleOf } from './console.ts'

/** What a program writes; its clock goes on by 5 ms with each look. */
function written(program: (it: Console) => void): string[] {
  const lines: string[] = []
  let nowMs = 0
  const log = (_line: number, ...parts: unknown[]) => void lines.push(parts.join('|'))
  program(consoleOf(log, () => (nowMs += 5)) as unknown as Console)
  return lines
}

test('console: a text is filled in as Node does', () => {
  const lines = written((it) => {
    it.log('order %s: %d of %i, %f, %j %%', 'o-1', '5', 7.9, '1.5x', { a: 1 }, 'and', [2])
    it.warn('100% done', 1)
    it.error('%s')
    it.info({ a: 1 }, '%s', 2)
  })
  expect(lines).toEqual([
    'order o-1: 5 of 7, 1.5, {"a":1} % and [2]',
    '100% done 1',
    '%s',
    '{"a":1} %s 2',
  ])
})

test('console: tables are lines of the log', () => {
  const lines = written((it) => {
    it.table([
      { item: 'lens', quantity: 2 },
      { item: 'tripod', left: Number.NaN },
    ])
    it.table([{ a: 1, b: 2 }], ['b'])
    it.table(new Map([['o-1', 5]]))
    it.table('text')
  })
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "   item      quantity  left
    0  "lens"    2
    1  "tripod"            NaN
       b
    0  2
         value
    o-1  5
    text"
  `)
})

test('console: groups, counts, times and assertions', () => {
  const lines = written((it) => {
    it.group('order', 'o-1')
    it.count()
    it.count()
    it.countReset()
    it.count()
    it.time('call')
    it.timeLog('call', 'half')
    it.timeEnd('call')
    it.groupEnd()
    it.assert(1 > 0, 'never')
    it.assert(1 < 0, 'stock is %d', -1)
    it.assert(false)
    it.dir({ a: 1 }, { depth: 0 })
  })
  expect(lines.join('\n')).toMatchInlineSnapshot(`
    "order o-1
      default: 1
      default: 2
      default: 1
      call: 5 ms half
      call: 10 ms
    Assertion failed: stock is -1
    Assertion failed
    {"a":1}"
  `)
})
