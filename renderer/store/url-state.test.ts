import fc from 'fast-check'
import { expect, test } from 'vitest'
import { type Address, parseAddress, printAddress } from './url-state.ts'

test('encodes the lab, variant, scenario, seed, and event in the hash', () => {
  const address: Address = {
    lab: 'transactional-outbox',
    variant: 'naive',
    scenario: 'crash-between',
    seed: 42,
    event: 318,
  }
  const hash = '#transactional-outbox?variant=naive&scenario=crash-between&seed=42&event=318'
  expect(printAddress(address)).toBe(hash)
  expect(parseAddress(hash)).toEqual(address)
})

test('parses every hash that it formats', () => {
  const id = fc.stringMatching(/^[a-z0-9][a-z0-9-]{0,20}$/)
  fc.assert(
    fc.property(id, id, fc.string({ minLength: 1 }), fc.nat(), (lab, variant, scenario, seed) => {
      const address = { lab, variant, scenario, seed }
      expect(parseAddress(printAddress(address))).toEqual(address)
    }),
  )
})

test('ignores invalid lab IDs and parameters', () => {
  expect(parseAddress('')).toEqual({ lab: null })
  expect(parseAddress('#../../etc')).toEqual({ lab: null })
  expect(parseAddress('#a?seed=-1&event=x&variant=../b')).toEqual({ lab: 'a' })
})
