/** The editor, `tsc` and the realm know the same globals. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { differences } from '../../app/runtime/globals/language-allowlist.ts'
import { ambient } from '../../app/runtime/load-module.ts'
import { partialGlobals } from '../../workers/compile/unavailable-globals.ts'
import { openRealm } from '../../workers/simulation/realm.ts'
import { build } from '../support/build.ts'
import { root } from '../support/source-files.ts'

const read = (file: string) => readFileSync(path.join(root, file), 'utf8')
const declared = read('app/sdk/globals.d.ts')
/** Name → what stands between its braces, if there are any. */
const declarations = new Map(
  declared
    .split(/^declare (?:function|const|class) /m)
    .slice(1)
    .map((text) => [/^\w+/.exec(text)![0], text.split(/^}/m)[0]!]),
)
const membersOf = (text: string) =>
  [...text.matchAll(/^ {2}(?:static |readonly )*(\w+)(?=[(<:?])/gm)].map(([, name]) => name!)

let realm: Record<string, unknown>
beforeAll(() => {
  build()
  const { makeFunction } = openRealm(`${root}/out/workers/realm.js`)
  realm = makeFunction({ file: 'lab.ts', code: 'return globalThis', imports: [] }, [])() as never
})

test('globals: what is declared is there, and what is there is declared', () => {
  const ofRun = ambient.filter((name) => !name.startsWith('$'))
  const { unknown } = differences(realm)
  const given = unknown.filter((name) => !name.includes('.'))
  expect([...declarations.keys()].sort()).toEqual([...given, ...ofRun].sort())
})

test('globals: objects have the members that are declared', () => {
  for (const [name, members] of partialGlobals) {
    const text = name.includes('.') ? '' : declarations.get(name)!
    if (text !== '') expect(membersOf(text)).toEqual(members)
  }
})

test('globals: classes have the members that are declared', () => {
  const samples: Record<string, readonly unknown[]> = { URL: ['https://a.b'], TextDecoder: [] }
  for (const [name, text] of declarations) {
    const made = realm[name] as { new (...given: unknown[]): object; abort(): object }
    if (!new RegExp(`^declare class ${name}\\b`, 'm').test(declared)) continue
    const sample = name === 'AbortSignal' ? made.abort() : new made(...(samples[name] ?? ['']))
    const own = new Set([
      ...Object.getOwnPropertyNames(sample),
      ...Object.getOwnPropertyNames(made.prototype),
      ...Object.getOwnPropertyNames(made),
    ])
    const missing = membersOf(text).filter((member) => !own.has(member))
    expect([name, missing]).toEqual([name, []])
  }
})

test('globals: the editor and tsc read the same language', () => {
  const { compilerOptions } = JSON.parse(read('patterns/tsconfig.json'))
  const ofEditor = /^ {2}lib: \[(.*)\],$/m.exec(read('renderer/editor/monaco.ts'))![1]!
  const libs = compilerOptions.lib.map((lib: string) => `'${lib.toLowerCase()}'`)
  expect(ofEditor).toBe(libs.join(', '))
})
