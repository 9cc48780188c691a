import { expect, test } from 'vitest'
import { createLabDefinition } from './lab-definition.ts'
import { resolveLinks } from './link-config.ts'

function resolve(links: unknown) {
  const scenarios = { calm: { title: 'Calm', about: 'No load.', endMs: 100, load: [] } }
  const spec = { services: { shop: {} }, scenarios, links }
  return resolveLinks(createLabDefinition('shop', { 'lab.ts': spec }), { delayMs: 7 })
}

test('accepts no links, an array, or a function of the parameters', () => {
  const link = { from: '*', to: 'shop', latencyMs: 7 }
  expect(resolve(undefined)).toEqual([])
  expect(resolve([link])).toEqual([link])
  const createLinks = ({ delayMs }: { delayMs: number }) => [{ ...link, latencyMs: delayMs }]
  expect(resolve(createLinks)).toEqual([link])
})

test('rejects a function that does not return an array', () => {
  expect(() => resolve(() => undefined)).toThrow("'links' must be an array")
})
