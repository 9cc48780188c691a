import { expect, test } from 'vitest'
import { type FieldRules, parseField } from './parse-field.ts'

const ttl = { min: 100, max: 60_000, unit: 'ms', isInteger: true, needsUnit: true }
const count = { min: 0, max: Number.MAX_SAFE_INTEGER, isInteger: true }
const inUnit = (unit: string) => ({ min: -1e6, max: 1e6, unit })

test.each<[string, number | string, FieldRules]>([
  ['2.4 s|2,4s|2,400 ms|0.04 min', 2400, ttl],
  ['300 s|5 min|50 ms|-1 s', 'outsideRange', ttl],
  ['300|5|2k', 'needsUnit', ttl],
  ['1 m', 'millionOrMinutes', ttl],
  ['5 GB|5 mi', 'otherUnit', ttl],
  ['soon', 'notNumber', ttl],
  ['1,000|1 000|1k', 1000, count],
  ['1.000', 'separator', count],
  ['1,5|1.5', 'fraction', count],
  ['5 s', 'otherUnit', count],
  ['0|-0', 0, count],
  ['9007199254740991', Number.MAX_SAFE_INTEGER, count],
  ['-2500|−2.5 s', -2500, inUnit('ms')],
  ['50|50%', 50, inUnit('%')],
  ['2|2/s|120/min', 2, inUnit('1/s')],
  ['3|3 lamps', 3, inUnit('lamps')],
  ['1.5', 1.5, inUnit('×')],
  ['2', 2, inUnit('times')],
  ['2', 2, inUnit('votes per round')],
])('reads %s as %s', (texts, expected, rules) => {
  for (const text of texts.split('|')) {
    const parsed = parseField(text, rules)
    expect(parsed.ok ? parsed.value : parsed.problem, text).toBe(expected)
  }
})
