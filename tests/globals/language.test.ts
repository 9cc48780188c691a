/** The language is the same on every Node: nothing unknown gets in, nothing known is missing. */
import vm from 'node:vm'
import { beforeAll, expect, test } from 'vitest'
import { differences } from '../../app/runtime/globals/language-allowlist.ts'
import { absentNames, partialGlobals } from '../../workers/compile/unavailable-globals.ts'
import { openRealm } from '../../workers/simulation/realm.ts'
import { build } from '../support/build.ts'
import { root } from '../support/source-files.ts'

let realm: Record<string, Record<string, unknown>>
beforeAll(() => {
  build()
  const { makeFunction } = openRealm(`${root}/out/workers/realm.js`)
  realm = makeFunction({ file: 'lab.ts', code: 'return globalThis', imports: [] }, [])() as never
})

test(`language: every name that Node ${process.versions.node} brings has been thought about`, () => {
  const bare = vm.createContext(vm.constants.DONT_CONTEXTIFY as unknown as vm.Context)
  const { unknown } = differences(vm.runInContext('globalThis', bare))
  const advice =
    'Put it into a row of app/runtime/globals/language-allowlist.ts: known to all (newer.ts gives it to older Nodes), ' +
    'left where it is (`?`), or absent.'
  expect(unknown, advice).toEqual([])
})

test('language: the realm has what the rows say, whatever Node it is', () => {
  const { missing } = differences(realm)
  expect(missing).toEqual([])
  expect(Object.getOwnPropertyNames(realm)).not.toContain('Temporal')
})

test('language: what Node has besides is here, or said before the run with a way out', () => {
  const timers = /^(set|clear)(Timeout|Interval|Immediate)$/
  const names = Object.getOwnPropertyNames(globalThis).filter(
    (name) => !(name in realm) && !timers.test(name) && !/^(__vitest|__vite|console$)/.test(name),
  )
  // vitest's worker adds names of its own.
  expect(names.filter((name) => !absentNames.has(name))).toEqual([])
})

test('language: globals of which only a part is here have the parts that are said', () => {
  expect(Object.keys(realm.crypto!)).toEqual(partialGlobals.get('crypto'))
  expect(Object.keys(realm.crypto!.subtle!)).toEqual(partialGlobals.get('crypto.subtle'))
  expect(Object.keys(realm.performance!)).toEqual(partialGlobals.get('performance'))
})
