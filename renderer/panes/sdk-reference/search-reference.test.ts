import { expect, test } from 'vitest'
import { sdkDeclarations } from '../../../app/model/sdk/declarations.ts'
import { buildSdkReference } from '../../../scripts/build/sdk-reference.ts'
import { searchReference } from './search-reference.ts'

const entries = buildSdkReference('.')
const readEntry = (id: string) => entries.find((entry) => entry.id === id)?.markdown

test('the reference has an entry for every export of the SDK, and no broken link', () => {
  const source = sdkDeclarations['orrery.d.ts']
  const names = new Set([...source.matchAll(/^export \w+ (\w+)/gm)].map(([, name]) => name))
  expect(entries.filter(({ kind }) => kind === 'api').map(({ id }) => id)).toEqual([...names])
  const ids = entries.map(({ id }) => id)
  expect(new Set(ids).size).toBe(ids.length)
  const links = entries.flatMap(({ markdown }) => [...markdown.matchAll(/\]\(#([^)]+)\)/g)])
  expect(links.map(([, id]) => id!).filter((id) => !ids.includes(id))).toEqual([])
})

test('an entry contains its description, its signatures, and its members', () => {
  expect(readEntry('handle')).toMatch(/^Registers the handler[\s\S]*\): void\n```/)
  expect(readEntry('subscribe')!.match(/function subscribe/g)).toHaveLength(2)
  expect(readEntry('ServiceSpec')).toContain('### `replicas`\n\nThe number of instances')
})

test('ranks a name first, then a member, and finds nothing for an unknown word', () => {
  const find = (query: string) =>
    searchReference(entries, query).map(({ entry, member }) => [entry.id, member])
  expect(find('Call')[0]).toEqual(['call', null])
  expect(find('replicas').slice(0, 2)).toContainEqual(['ServiceSpec', 'replicas'])
  expect(find('own database instance')).toContainEqual(['lab-definitions.md/databases', null])
  expect(find('kubelet')).toEqual([])
})
