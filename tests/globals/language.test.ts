/** Verifies that lab code has the built-ins of the allowlist. */
import vm from 'node:vm'
import { beforeAll, expect, test } from 'vitest'
import { diffBuiltinsWithAllowlist } from '../../app/simulation/platform/globals/language-allowlist.ts'
import { partiallySupportedGlobals } from '../../workers/compile/unavailable-globals.ts'
import { createSimulationRealm } from '../../workers/simulation/create-sandbox-realm.ts'
import { repositoryRoot } from '../support/source-files.ts'

let realm: Record<string, Record<string, unknown>>
beforeAll(() => {
  const { makeFunction } = createSimulationRealm(`${repositoryRoot}/out/workers/realm.js`)
  const module = { file: 'lab.ts', code: 'return globalThis', imports: [] }
  realm = makeFunction({ ...module, isLabFile: true }, [])() as never
})

test(`lists every built-in of Node.js ${process.versions.node} as allowed or removed`, () => {
  const bare = vm.createContext(vm.constants.DONT_CONTEXTIFY as unknown as vm.Context)
  const { unknown } = diffBuiltinsWithAllowlist(vm.runInContext('globalThis', bare))
  const advice = 'Add each name to a list in app/simulation/platform/globals/language-allowlist.ts.'
  expect(unknown, advice).toEqual([])
})

test('provides every allowed built-in', () => {
  const { missing } = diffBuiltinsWithAllowlist(realm)
  expect(missing).toEqual([])
})

test('provides the listed members of partially supported globals', () => {
  expect(Object.keys(realm.crypto!)).toEqual(partiallySupportedGlobals.get('crypto'))
  expect(Object.keys(realm.crypto!.subtle!)).toEqual(partiallySupportedGlobals.get('crypto.subtle'))
  expect(Object.keys(realm.performance!)).toEqual(partiallySupportedGlobals.get('performance'))
})
