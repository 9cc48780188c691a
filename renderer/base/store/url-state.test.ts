import * as fc from 'fast-check'
import { expect, test } from 'vitest'
import {
  formatLabUrlHash,
  type LabUrlState,
  parseLabUrlHash,
  resolveLabLayout,
} from './url-state.ts'

test('encodes the lab, variant, scenario, seed, and event in the hash', () => {
  const address: LabUrlState = {
    lab: 'transactional-outbox',
    variant: 'naive',
    scenario: 'crash-between',
    seed: 42,
    event: 318,
  }
  const hash = '#transactional-outbox?variant=naive&scenario=crash-between&seed=42&event=318'
  expect(formatLabUrlHash(address)).toBe(hash)
  expect(parseLabUrlHash(hash)).toEqual(address)
})

test('parses every hash that it formats', async () => {
  const id = fc.stringMatching(/^[a-z0-9][a-z0-9-]{0,20}$/)
  await fc.assert(
    fc.property(id, id, fc.string({ minLength: 1 }), fc.nat(), (lab, variant, scenario, seed) => {
      const address = { lab, variant, scenario, seed }
      expect(parseLabUrlHash(formatLabUrlHash(address))).toEqual(address)
    }),
  )
})

test('ignores invalid lab IDs and parameters', () => {
  expect(parseLabUrlHash('')).toEqual({ lab: null })
  expect(parseLabUrlHash('#../../etc')).toEqual({ lab: null })
  expect(parseLabUrlHash('#a?seed=-1&event=x&variant=../b')).toEqual({ lab: 'a' })
})

test.each([
  ['#retry', 'read'],
  ['#retry?revision=1', 'read'],
  ['#retry?layout=nonsense', 'read'],
  ['#retry?layout=cards', 'cards'],
  ['#retry?exercise=budget&variant=mine', 'solve'],
  ['#retry?variant=naive&event=318', 'explore'],
  ['#retry?seed=0', 'explore'],
  ['#retry?layout=read&variant=naive&event=318', 'read'],
])('%s opens the layout %s', (hash, layout) => {
  expect(resolveLabLayout(parseLabUrlHash(hash), false)).toBe(layout)
})

test('an address keeps the parameters of its run', () => {
  const hash = formatLabUrlHash({ lab: 'retry', knobs: { rate: 1.5, mode: 'a&b' }, event: 7 })
  expect(parseLabUrlHash(hash)).toEqual({
    lab: 'retry',
    knobs: { rate: '1.5', mode: 'a&b' },
    event: 7,
  })
})
