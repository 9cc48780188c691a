import { expect, test } from 'vitest'
import { colourOf, laneColour, serviceColour } from './colours.ts'

const services = ['order', 'stock', 'email']

test("colors every replica by its service's position in the lab", () => {
  expect(colourOf(services, 'stock')).toBe('var(--s2)')
  expect(laneColour(services, { name: 'stock#2', service: 'stock', kind: 'service' })).toBe(
    'var(--s2)',
  )
})

test('uses gray for loads, the broker, and unknown services', () => {
  expect(laneColour(services, { name: 'shop', service: 'shop', kind: 'load' })).toBe('var(--s0)')
  expect(laneColour(services, { name: 'broker', service: 'broker', kind: 'broker' })).toBe(
    'var(--s0)',
  )
  expect(colourOf(services, 'nobody')).toBe('var(--s0)')
})

test('reuses the first color for the ninth service', () => {
  expect(serviceColour(7)).toBe('var(--s8)')
  expect(serviceColour(8)).toBe('var(--s1)')
})
