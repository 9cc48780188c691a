/** Runs the editor's TypeScript service, with Monaco's compiler, on files in memory. */
import { describe, expect, onTestFinished, test } from 'vitest'
import { compilerOptions } from '../../app/analysis/advice/compiler-options.ts'
import { listForgottenAwaits } from '../../app/analysis/advice/forgotten-awaits.ts'
import { editorDeclarations } from '../../app/model/sdk/declarations.ts'
import { listPackageSpecifiers, simulatedPackages } from '../../app/model/sdk/libraries.ts'
import {
  findPartialSpecifier,
  listImportSpecifiers,
} from '../../renderer/panes/editor/typescript/import-specifiers.ts'
import { LabLanguageService } from '../../renderer/panes/editor/typescript/language-service.ts'
import type { LibraryTypes } from '../../renderer/panes/editor/typescript/library-types.ts'
import { collectLibraryTypes, typedPackages } from '../../scripts/build/library-types.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { createRealSupervisor } from '../support/build.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { languageSnippet } from './language-snippet.ts'
import { librarySnippets, nodeSnippet } from './library-snippets.ts'

const folder = 'file:///labs/shop/mine/'
const service = `${folder}order.ts`
const extraLibs = Object.fromEntries(
  Object.entries(editorDeclarations).map(([name, content]) => [
    `file:///node_modules/orrery/${name.replace('orrery', 'index')}`,
    { content, version: 1 },
  ]),
)

function createEditor() {
  let files: Readonly<Record<string, string>> = {}
  let version = 0
  const state = { loaded: new Set<string>(), failsToLoad: false }
  const loaders = typedPackages.flatMap((library) => {
    let types: LibraryTypes | undefined
    const load = async () => {
      if (state.failsToLoad) throw new Error('The chunk is unavailable.')
      state.loaded.add(library.name)
      types ??= collectLibraryTypes(repositoryRoot, library)
      return types
    }
    return listPackageSpecifiers(library).map((specifier) => [specifier, load] as const)
  })
  const getMirrorModels = () =>
    Object.entries(files).map(([name, text]) => ({
      uri: { path: name, toString: () => folder + name },
      version,
      getValue: () => text,
    }))
  const settings = { compilerOptions, extraLibs }
  const worker = new LabLanguageService({ getMirrorModels }, settings, new Map(loaders))
  const open = (text: string, modules: Readonly<Record<string, string>> = {}) => {
    files = { 'order.ts': text, ...modules }
    version += 1
  }
  /** Returns each error as its line and message. */
  const check = async (text: string, modules?: Readonly<Record<string, string>>) => {
    open(text, modules)
    return (await worker.getSemanticDiagnostics(service)).map(({ start, messageText }) => {
      const message = typeof messageText === 'string' ? messageText : messageText.messageText
      return `${text.slice(0, start).split('\n').length}: ${message}`
    })
  }
  return { worker, state, open, check }
}

describe('forgotten awaits', () => {
  const { worker, open } = createEditor()
  const createFiles = (body: string) => ({
    'lib/save.ts': 'export async function save(): Promise<void> {}',
    'order.ts': `import { sleep } from 'orrery'; import pg from 'pg'; import { save } from './lib/save.ts'
export async function run(pool: pg.Pool, retry: (work: () => unknown) => void) {
${body}
}`,
  })
  const listLines = async (attempt: string, given = ['', 'await save()']) => {
    const found = await listForgottenAwaits(
      createFiles(attempt),
      given.map(createFiles),
      (...args) => worker.findMissingAwaits(...args),
    )
    return found.map(({ file, line }) => `${file}:${line}`)
  }

  test.each([
    'sleep(5000)',
    'save()',
    "pool.query('commit')",
    'Array.of(1).forEach(async () => await save())',
  ])('finds %s, whatever the editor contains', async (body) => {
    open(createFiles('await save()')['order.ts'])
    expect(await listLines(body)).toEqual(['order.ts:3'])
  })

  test.each(['await sleep(1)', 'void save()', 'save().catch(() => {})', 'retry(save())'])(
    'does not report %s',
    async (body) => expect(await listLines(body)).toEqual([]),
  )

  test('accepts only those that the starting or the suggested code has', async () => {
    expect(await listLines('\nsave()', ['save()', ''])).toEqual([])
    expect(await listLines('\nsave()', ['', 'save()'])).toEqual([])
    expect(await listLines('save()\nsleep(1)', ['', 'save()'])).toEqual(['order.ts:4'])
    expect(await listLines('save()\nsave()', ['save()', 'save()'])).toEqual(['order.ts:4'])
  })
})

describe('packages', () => {
  const { worker, open, check } = createEditor()
  const names = new Set([...typedPackages.map(({ name }) => name), ...simulatedPackages])
  const specifiers = listImportSpecifiers('order.ts', [])
  const allImports = specifiers
    .map((name, index) => `import * as m${index} from '${name}'`)
    .join('\n')
  /** This module stays open, so that TypeScript parses each package only once. */
  const allPackages = { 'lib/all.ts': allImports }

  test('resolves every specifier that it offers', async () => {
    expect(specifiers).toContain('hono/jwt')
    expect(await check(allImports, allPackages)).toEqual([])
  })

  test.each([...names])('infers the types of %s and reports mistakes', async (name) => {
    expect(librarySnippets[name]).toContain('@ts-expect-error')
    expect(await check(librarySnippets[name]!, allPackages)).toEqual([])
  })

  test('does not ask for types in CommonJS code', async () => {
    const code = "require('express')().get('/', (req, res) => res.send(req.url + typo))"
    expect(await check(code, allPackages)).toEqual([expect.stringContaining('typo')])
  })

  test('declares only the available parts of Node.js, without errors', async () => {
    expect(await check(nodeSnippet, allPackages)).toEqual([])
    const file = 'file:///node_modules/orrery/node.d.ts'
    expect((await worker.getSemanticDiagnostics(file)).map((it) => it.messageText)).toEqual([])
  })

  test('knows the language of Node.js 26', async () => {
    expect(await check(languageSnippet, allPackages)).toEqual([])
  })

  test('declares only names that exist in the simulation', async () => {
    const nodeModules = specifiers.filter((specifier) => specifier.startsWith('node:'))
    const imports = nodeModules.map((specifier, index) => `import m${index} from '${specifier}'`)
    const objects = [
      ...nodeModules.map((_, index) => `m${index}`),
      ...['Buffer', 'Buffer.alloc(1)', 'new EventEmitter()', 'new hooks.AsyncLocalStorage()'],
      ...["new hooks.AsyncResource('task')", "createHash('sha256')"],
    ]
    const header = `${imports.join('\n')}
      import * as hooks from 'node:async_hooks'
      import { createHash } from 'node:crypto'
      import { EventEmitter } from 'node:events'
      import { handle, log } from 'orrery'\n`
    let code = header
    for (const object of objects) {
      const text = `${header};(${object}).`
      open(text, allPackages)
      const { entries } = (await worker.getCompletionsAtPosition(service, text.length))!
      const names = entries.map(({ name }) => name).filter((name) => !/Symbol|prototype/.test(name))
      expect(names, object).not.toEqual([])
      code += `for (const name of ${JSON.stringify(names)}) if (!(name in ${object})) log(name)\n`
    }
    const supervisor = createRealSupervisor()
    onTestFinished(() => supervisor.close())
    const spec = createProgramSpec({ 'app.ts': `${code}handle('go', () => {})\nlog('done')` })
    const { result, texts } = await runProgram(supervisor, spec)
    expect([result.error, texts]).toEqual([null, ['done']])
  })

  test.each(['eventemitter3', 'hono/aws-lambda', 'pg-protocol', 'fastify'])(
    'does not resolve %s, which services cannot import',
    async (name) => {
      const errors = await check(`import * as it from '${name}'`, allPackages)
      expect(errors).toEqual([expect.stringContaining(`Cannot find module '${name}'`)])
    },
  )

  test('provides completions and hover help', async () => {
    const text = "import * as cockatiel from 'cockatiel'\ncockatiel.bulkhead"
    open(text, allPackages)
    const completions = await worker.getCompletionsAtPosition(service, text.lastIndexOf('.') + 1)
    expect(completions?.entries.map(({ name }) => name)).toContain('circuitBreaker')
    const help = await worker.getQuickInfoAtPosition(service, text.length - 1)
    expect(help?.documentation?.[0]?.text).toMatch(/concurren/)
  })
})

test('loads a package only when a file imports it, and recovers from a failed load', async () => {
  const { state, check } = createEditor()
  expect(await check("// import { z } from 'zod'\nconst name = 'hono'")).toEqual([])
  expect([...state.loaded]).toEqual([])

  const modules = { 'lib/id.ts': "export * as ids from 'nanoid'" }
  const text = "import { ids } from './lib/id.ts'\nconst id: number = ids.nanoid(5).trim()"
  state.failsToLoad = true
  expect(await check(text, modules)).toEqual([])
  state.failsToLoad = false
  expect(await check(text, modules)).toEqual([
    "2: Type 'string' is not assignable to type 'number'.",
  ])
  expect([...state.loaded]).toEqual(['nanoid'])
})

describe('modules', () => {
  const { check } = createEditor()
  const retry = `
    export enum Mode { Fixed }
    export namespace Limits { export const attempts = 3 }
    export class Retry { constructor(readonly attempts: number) {} }`
  const modules = { 'lib/retry.ts': retry, 'lib/index.ts': "export * from './retry.ts'" }

  test.each(['./lib/retry.ts', './lib/retry', './lib/retry.js', './lib'])(
    'resolves %s',
    async (specifier) => {
      const text = `import { Retry } from '${specifier}'\nnew Retry('3')`
      expect(await check(text, modules)).toEqual([expect.stringMatching(/^2: Argument of type/)])
    },
  )

  test('allows enums, namespaces, and parameter properties', async () => {
    expect(await check(retry)).toEqual([])
  })

  test('follows a module that is added and removed', async () => {
    const text = "import { Retry } from './lib/retry.ts'"
    const missing = [expect.stringContaining("Cannot find module './lib/retry.ts'")]
    expect(await check(text)).toEqual(missing)
    expect(await check(text, modules)).toEqual([])
    expect(await check(text)).toEqual(missing)
  })
})

describe('import completions', () => {
  test.each([
    ["import { retry } from 'cock", 'cock'],
    ['import {\n  retry,\n} from "', ''],
    ["export * from './lib/", './lib/'],
    ["import 'p-", 'p-'],
    ["import { retry } from 'cockatiel'", undefined],
    ["const rows = db.selectFrom('", undefined],
    ["// Copied from '", undefined],
  ])('finds the specifier in %j', (text, expected) => {
    expect(findPartialSpecifier(text)).toBe(expected)
  })

  test('offers modules relative to the importing file, but no services', () => {
    const files = ['order.ts', 'stock.ts', 'lib/retry.ts', 'lib/http/client.ts', 'db/items.ts']
    const list = (importer: string) =>
      listImportSpecifiers(importer, files).filter((specifier) => specifier.startsWith('.'))
    expect(list('order.ts')).toEqual(['./lib/retry.ts', './lib/http/client.ts', './db/items.ts'])
    expect(list('lib/retry.ts')).toEqual(['./http/client.ts', '../db/items.ts'])
  })
})
