import { expect, test } from 'vitest'
import { createServiceConsole } from './console.ts'

/** Returns the summaries that the fingerprint covers. The clock advances by 5 ms on each read. */
function captureLog(program: (console: Console) => void): string[] {
  const lines: string[] = []
  let nowMs = 0
  const log = (_line: number, summary: string) => void lines.push(summary)
  program(createServiceConsole(log, () => (nowMs += 5)) as unknown as Console)
  return lines
}

test('substitutes format specifiers as Node.js does', () => {
  const lines = captureLog((console) => {
    console.log('order %s: %d of %i, %f, %j %%', 'o-1', '5', 7.9, '1.5x', { a: 1 }, 'and', [2])
    console.warn('100% done', 1)
    console.error('%s')
    console.info({ a: 1 }, '%s', 2)
  })
  expect(lines).toEqual([
    'order o-1: 5 of 7, 1.5, {"a":1} % and [2]',
    '100% done 1',
    '%s',
    '{"a":1} %s 2',
  ])
})

test('logs a table with one line per row', () => {
  const lines = captureLog((console) => {
    console.table([
      { item: 'lens', quantity: 2 },
      { item: 'tripod', left: Number.NaN },
    ])
    console.table([{ a: 1, b: 2 }], ['b'])
    console.table(new Map([['o-1', 5]]))
    console.table('text')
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

test('supports groups, counters, timers, and assertions', () => {
  const lines = captureLog((console) => {
    console.group('order', 'o-1')
    console.count()
    console.count()
    console.countReset()
    console.count()
    console.time('call')
    console.timeLog('call', 'half')
    console.timeEnd('call')
    console.groupEnd()
    console.assert(1 > 0, 'never')
    console.assert(1 < 0, 'stock is %d', -1)
    console.assert(false)
    console.dir({ a: 1 }, { depth: 0 })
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
