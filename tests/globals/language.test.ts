/** Verifies that lab code has the same built-ins on every Node.js version. */
import vm from 'node:vm'
import { beforeAll, expect, test } from 'vitest'
import { diffBuiltinsWithAllowlist } from '../../app/simulation/platform/globals/language-allowlist.ts'
import {
  partiallySupportedGlobals,
  unavailableGlobalAdvice,
} from '../../workers/compile/unavailable-globals.ts'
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
  const advice =
    'Add each name to app/simulation/platform/globals/language-allowlist.ts: as required, ' +
    'as optional (`?`), or to the denylist.'
  expect(unknown, advice).toEqual([])
})

test('provides every required built-in on this Node.js version', () => {
  const { missing } = diffBuiltinsWithAllowlist(realm)
  expect(missing).toEqual([])
  expect(Object.getOwnPropertyNames(realm)).not.toContain('Temporal')
})

test('provides each Node.js global or rejects it at compile time with an alternative', () => {
  const timers = /^(set|clear)(Timeout|Interval|Immediate)$/
  const names = Object.getOwnPropertyNames(globalThis).filter(
    (name) =>
      !(name in realm) && !timers.test(name) && !/^(__vitest|__vite|console$|fetch$)/.test(name),
  )
  // The Vitest worker adds its own globals.
  expect(names.filter((name) => !unavailableGlobalAdvice.has(name))).toEqual([])
})

test('provides the listed members of partially supported globals', () => {
  expect(Object.keys(realm.crypto!)).toEqual(partiallySupportedGlobals.get('crypto'))
  expect(Object.keys(realm.crypto!.subtle!)).toEqual(partiallySupportedGlobals.get('crypto.subtle'))
  expect(Object.keys(realm.performance!)).toEqual(partiallySupportedGlobals.get('performance'))
})
