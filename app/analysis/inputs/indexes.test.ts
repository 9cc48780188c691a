import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import { CopyIndex } from './copy-index.ts'
import { TextIndex } from './text-index.ts'
import { occursIn } from './value-forms.ts'

const createText = (minLength: number, maxLength: number) =>
  fc.string({ unit: fc.constantFrom('a', 'b', ' ', '"'), minLength, maxLength, size: 'max' })

test('a text index finds the oldest text that a plain search finds', async () => {
  const property = fc.asyncProperty(
    fc.array(createText(0, 60)),
    fc.nat(),
    fc.nat(24),
    async (texts, at, length) => {
      const index = new TextIndex<number>()
      const all = texts.join('')
      const value = `${all}a`.slice(at % (all.length + 1)).slice(0, length + 1)
      for (const [number, text] of texts.entries()) {
        index.add(text, number)
        // This search fills the filter, and the padding starts another chunk.
        index.findSource('absent')
        if (number === 2) index.add('-'.repeat(70_000), -2)
      }
      expect(index.findSource(value) ?? -1).toBe(texts.findIndex((text) => occursIn([text], value)))
    },
  )
  await fc.assert(property, { seed: 1, numRuns: 100 })
})

test('a copy index replaces the first and longest value at each place', async () => {
  const values = fc.uniqueArray(createText(16, 18), { minLength: 1 })
  const property = fc.asyncProperty(values, fc.array(createText(0, 5)), async (values, gaps) => {
    const index = new CopyIndex()
    for (const [number, value] of values.entries()) index.add(value, `<${number}>`)
    const text = gaps.map((gap, number) => gap + values[number % values.length]).join('')
    const pattern = new RegExp(values.toSorted((a, b) => b.length - a.length).join('|'), 'g')
    expect(index.replace(text)).toBe(text.replace(pattern, (it) => `<${values.indexOf(it)}>`))
  })
  await fc.assert(property, { seed: 1 })
})

test('a shortened copy is replaced, and a value that only starts alike is not', () => {
  const index = new CopyIndex()
  index.add('0123456789abcdefghijkl', 'P')
  const texts = ['=0123456789abcdefg… b', '=0123456789abcdefg', '=0123456789abcdefX']
  expect(texts.map((text) => index.replace(text, { mayBeShortened: true }))).toEqual([
    '=P… b',
    '=P',
    texts[2],
  ])
  expect(index.replace('\0\x160123456789abcdefghijkl', { keepsLength: true })).toHaveLength(24)
})
