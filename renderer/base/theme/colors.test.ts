import { expect, test } from 'vitest'
import { getLaneColor, getServiceColorByIndex, getServiceColorByName } from './colors.ts'

const services = ['order', 'stock', 'email']

test("colors every replica by its service's position in the lab", () => {
  expect(getServiceColorByName(services, 'stock')).toBe('var(--s2)')
  expect(getLaneColor(services, { name: 'stock#2', service: 'stock', kind: 'service' })).toBe(
    'var(--s2)',
  )
})

test('uses gray for loads, the broker, and unknown services', () => {
  expect(getLaneColor(services, { name: 'shop', service: 'shop', kind: 'load' })).toBe('var(--s0)')
  expect(getLaneColor(services, { name: 'broker', service: 'broker', kind: 'broker' })).toBe(
    'var(--s0)',
  )
  expect(getServiceColorByName(services, 'nobody')).toBe('var(--s0)')
})

test('reuses the first color for the tenth service', () => {
  expect(getServiceColorByIndex(8)).toBe('var(--s9)')
  expect(getServiceColorByIndex(9)).toBe('var(--s1)')
})
