/** Compares the text of logged values and localized dates with Node.js on seeded inputs. */
import { execFileSync } from 'node:child_process'
import { inspect } from 'node:util'
import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  formatDate,
  resolveDateOptions,
} from '../../app/simulation/platform/globals/intl/date-format.ts'
import { inspectValue } from '../../app/simulation/platform/sdk/inspect/inspect-value.ts'

class Order {}

const names = fc.constantFrom(
  'id',
  'customerName',
  'content-type',
  '7',
  "it's",
  'a_long_field_name',
)
const texts = fc.string({
  unit: fc.constantFrom('a', 'word ', "'", '"', '`', '\n', '\\', '\x01'),
  maxLength: 40,
})
const { value: values } = fc.letrec((tie) => {
  const record = fc.dictionary(names, tie('value'), { maxKeys: 6 })
  return {
    value: fc.oneof(
      { maxDepth: 5, depthSize: 'medium' },
      fc.oneof(texts, fc.integer(), fc.double(), fc.date(), fc.constantFrom(null, undefined, 1n)),
      record,
      record.map((fields) => Object.assign(new Order(), fields)),
      fc.array(tie('value'), { maxLength: 8 }),
      fc.array(fc.nat(2000), { maxLength: 120, size: 'max' }),
      fc.array(names, { maxLength: 40, size: 'max' }),
      record.map((fields) => new Map(Object.entries(fields))),
      fc.array(tie('value'), { maxLength: 4 }).map((items) => new Set(items)),
    ),
  }
})

test('lays out data as util.inspect does', async () => {
  const property = fc.property(values, fc.constantFrom(0, 2, 4), (value, depth) => {
    expect(inspectValue(value, { depth })).toBe(inspect(value, { depth, breakLength: 80 }))
  })
  await fc.assert(property, { numRuns: 500 })
})

const optional = <Value>(...choices: Value[]) => fc.constantFrom(undefined, ...choices)
const digits = optional('numeric', '2-digit')
const style = optional('full', 'long', 'medium', 'short')
const clock = { hour12: optional(true, false), hourCycle: optional('h12', 'h23') }
const dateOptions = fc.oneof(
  { weight: 1, arbitrary: fc.record({ dateStyle: style, timeStyle: style, ...clock }) },
  {
    weight: 9,
    arbitrary: fc.record({
      weekday: optional(undefined, 'long', 'short', 'narrow'),
      year: digits,
      month: optional('numeric', '2-digit', 'long', 'short', 'narrow'),
      day: digits,
      hour: digits,
      minute: digits,
      second: optional(undefined, 'numeric', '2-digit'),
      fractionalSecondDigits: optional(undefined, undefined, 2),
      timeZoneName: optional(undefined, undefined, 'short', 'long'),
      ...clock,
    }),
  },
)
const methods = { all: 'toLocaleString', date: 'toLocaleDateString', time: 'toLocaleTimeString' }

const formatInNode = `
  const cases = JSON.parse(require('node:fs').readFileSync(0, 'utf8'))
  console.log(JSON.stringify(cases.map(({ ms, method, options }) => {
    try { return new Date(ms)[method]('en-US', { ...options, timeZone: 'UTC' }) }
    catch (error) { return error.name }
  })))`

test('formats dates as Node.js does, or refuses the options', async () => {
  const defaults = fc.constantFrom('all' as const, 'date' as const, 'time' as const)
  const samples = await fc.sample(fc.noBias(fc.tuple(fc.integer(), defaults, dateOptions)), {
    numRuns: 6_000,
  })
  const cases = samples.flatMap(([seconds, fields, options]) => {
    const ms = seconds * 997
    const input = { ms, method: methods[fields], options }
    try {
      const resolved = resolveDateOptions('en-US', options as object, fields)
      return [{ ...input, text: formatDate(new Date(ms), resolved) }]
    } catch (error) {
      return error instanceof RangeError ? [] : [{ ...input, text: (error as Error).name }]
    }
  })
  const output = execFileSync(process.execPath, ['-e', formatInNode], {
    input: JSON.stringify(cases),
  })
  const texts: string[] = JSON.parse(String(output))
  const differences = cases.flatMap((it, i) =>
    it.text === texts[i] ? [] : [`${JSON.stringify(it)} ${texts[i]}`],
  )
  expect(cases.length).toBeGreaterThan(1_000)
  expect(differences).toEqual([])
})
