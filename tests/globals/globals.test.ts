/** Verifies that the declarations and the realm agree on the available globals. */
import { readFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, expect, test } from 'vitest'
import { diffBuiltinsWithAllowlist } from '../../app/simulation/platform/globals/language-allowlist.ts'
import { serviceGlobalNames } from '../../app/simulation/platform/load-module.ts'
import { partiallySupportedGlobals } from '../../workers/compile/unavailable-globals.ts'
import { createSimulationRealm } from '../../workers/simulation/create-sandbox-realm.ts'
import { repositoryRoot } from '../support/source-files.ts'

const read = (file: string) => readFileSync(path.join(repositoryRoot, file), 'utf8')
const declared = read('app/model/sdk/globals.d.ts')
/** Maps each declared name to the text of its declaration. */
const declarations = new Map(
  declared
    .split(/^declare (?:function|const|class) /m)
    .slice(1)
    .map((text) => [/^\w+/.exec(text)![0], text.split(/^}/m)[0]!]),
)
const listMembers = (text: string) =>
  [...text.matchAll(/^ {2}(?:static |readonly )*(\w+)(?=[(<:?])/gm)].map(([, name]) => name!)

let realm: Record<string, unknown>
beforeAll(() => {
  const { makeFunction } = createSimulationRealm(`${repositoryRoot}/out/workers/realm.js`)
  const module = {
    file: 'lab.ts',
    code: 'return globalThis',
    imports: [],
    isLabFile: true,
  } as const
  realm = makeFunction(module, [])() as never
})

test('declares exactly the globals that the realm provides', () => {
  const ambientGlobals = serviceGlobalNames.filter((name) => !name.startsWith('$'))
  const { unknown } = diffBuiltinsWithAllowlist(realm)
  const provided = unknown.filter((name) => !name.includes('.'))
  expect([...declarations.keys()].sort()).toEqual([...provided, ...ambientGlobals].sort())
})

test('provides the declared members of global objects', () => {
  for (const [name, members] of partiallySupportedGlobals) {
    const text = name.includes('.') ? '' : declarations.get(name)!
    if (text !== '') expect(listMembers(text)).toEqual(members)
  }
})

test('provides the declared members of global classes', () => {
  const samples: Record<string, readonly unknown[]> = {
    URL: ['https://a.b'],
    URLPattern: [],
    Request: ['https://a.b'],
    Headers: [],
    Blob: [],
    File: [[], 'a.txt'],
    TextDecoder: [],
    TextDecoderStream: [],
    ReadableStreamDefaultReader: [{ lock: null }],
    WritableStreamDefaultWriter: [{}],
  }
  for (const [name, text] of declarations) {
    const Class = realm[name] as { new (...provided: unknown[]): object; abort(): object }
    if (!new RegExp(`^declare class ${name}\\b`, 'm').test(declared)) continue
    const create = () =>
      name === 'AbortSignal' ? Class.abort() : new Class(...(samples[name] ?? ['']))
    // A key can only be created asynchronously, and all of its members are on the prototype.
    const sample = name === 'CryptoKey' ? {} : create()
    const own = new Set([
      ...Object.getOwnPropertyNames(sample),
      ...Object.getOwnPropertyNames(Class.prototype),
      ...Object.getOwnPropertyNames(Class),
    ])
    const missing = listMembers(text).filter((member) => !own.has(member))
    expect([name, missing]).toEqual([name, []])
  }
})
