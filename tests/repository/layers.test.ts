/**
 * Who may import whom: `patterns → app ← workers ← main | renderer`. The table below is the rule;
 * a file that no row covers fails, so that a new folder is thought about.
 */
import path from 'node:path'
import { expect, test } from 'vitest'
import { parsed, sourceFiles, textOf } from '../support/source-files.ts'

interface Layer {
  /** Files whose path begins so; the longest match decides. */
  readonly files: string
  /** Beginnings of paths that may be imported; `.` is the importing lab's own folder. */
  readonly from: readonly string[]
  /** Packages; `node:` for all of Node's own. `*` for any. */
  readonly packages: readonly string[]
}

const layers: readonly Layer[] = [
  // What remains without Electron, React, threads and Postgres: no clock, no platform.
  { files: 'app/', from: ['app/'], packages: [] },
  { files: 'app/contract/', from: ['app/'], packages: ['nanoevents', 'zod'] },
  { files: 'app/protocol/', from: ['app/'], packages: ['zod'] },
  { files: 'app/replay/', from: ['app/'], packages: ['zod'] },
  { files: 'app/study/', from: ['app/'], packages: ['ts-fsrs'] },
  { files: 'app/search/', from: ['app/'], packages: ['minisearch'] },
  { files: 'app/note/', from: ['app/'], packages: ['marked'] },
  // Threads and processes that host it.
  {
    files: 'workers/',
    from: ['app/', 'workers/'],
    packages: ['node:', 'acorn', 'amaro', 'magic-string', '@electric-sql/pglite'],
  },
  // The window's other half. It reaches workers by path only: none of their code runs in it.
  {
    files: 'main/',
    from: ['app/', 'main/', 'package.json', 'workers/fork-lab-process.ts'],
    packages: ['node:', 'electron', 'ws', 'zod'],
  },
  // The window: no Node, and of the application only what crosses to it.
  {
    files: 'renderer/',
    from: [
      'renderer/',
      'app/contract/',
      'app/trace/',
      'app/note/',
      'app/study/',
      'app/search/',
      'app/exercise/targets.ts',
      'app/protocol/exercise.ts',
      'app/compare/',
      'app/formats/',
      'app/sdk/orrery.d.ts',
      'app/sdk/globals.d.ts',
      'app/protocol/lab-description.ts',
      'app/protocol/run.ts',
      'app/protocol/sweep.ts',
      'app/protocol/sql-query.ts',
      'app/replay/version-changes.ts',
      'app/replay/replay.ts',
      'app/replay/rows-codec.ts',
      'app/replay/verdict.ts',
      // Which lab holds which section of a course: texts, and nothing else.
      'patterns/courses.ts',
      // What the first page shows at work, as text.
      'patterns/transactional-outbox/naive/order.ts',
      'patterns/transactional-outbox/services/shipping.ts',
    ],
    packages: [
      'react',
      'react-dom',
      '@base-ui/react',
      '@fontsource-variable/inter',
      '@fontsource-variable/jetbrains-mono',
      'monaco-editor',
      'nanoevents',
      'react-resizable-panels',
      'recharts',
      'use-intl',
    ],
  },
  // A lab knows the SDK's words and itself. What is beside the labs serves their authors.
  { files: 'patterns/', from: ['patterns/'], packages: ['node:'] },
  { files: 'patterns/*/', from: ['.'], packages: ['orrery'] },
  // Questions about the whole, and what builds it.
  { files: 'tests/', from: [''], packages: ['*'] },
  { files: 'bench/', from: [''], packages: ['*'] },
  ...['scripts/', 'vitest.config.ts', 'electron.vite.config.ts', 'playwright.config.ts'].map(
    (files) => ({ files, from: [''], packages: ['*'] }),
  ),
]

/** The row for a file; a lab's folder is any folder of `patterns`. Tests may look at everything. */
function layerOf(file: string): Layer | undefined {
  if (/\.test\.tsx?$/.test(file)) return layers.find((layer) => layer.files === 'tests/')
  const general = file.replace(/^patterns\/[^/]+\//, 'patterns/*/')
  const covering = layers.filter(({ files }) => general.startsWith(files) || file === files)
  return covering.sort((a, b) => b.files.length - a.files.length)[0]
}

const packageOf = (name: string) =>
  name
    .split('/')
    .slice(0, name.startsWith('@') ? 2 : 1)
    .join('/')

/** What is wrong with an import, in a sentence; nothing if it is allowed. */
function violation(file: string, imported: string): string | undefined {
  const layer = layerOf(file)
  if (layer === undefined)
    return `${file} is in no row of the table in tests/repository/layers.test.ts.`
  if (imported.startsWith('.')) {
    // A query (`?worker`) is the bundler's.
    const target = path.posix.join(path.posix.dirname(file), imported.split('?')[0]!)
    const own = file.split('/').slice(0, 2).join('/')
    const allowed = layer.from.map((from) => (from === '.' ? `${own}/` : from))
    if (allowed.some((from) => target.startsWith(from))) return undefined
    return `${file} imports ${target}, but ${layer.files} may import only ${allowed.join(', ')}.`
  }
  const { packages } = layer
  const name = imported.startsWith('node:') ? 'node:' : packageOf(imported)
  if (packages.includes('*') || packages.includes(name)) return undefined
  const known = packages.length === 0 ? 'no package' : `only ${packages.join(', ')}`
  return `${file} imports ${imported}, but ${layer.files} may import ${known}.`
}

/** What a file imports, as it is written; `values`: not what it needs for its types only. */
function importsOf(file: string, values = false): readonly string[] {
  const text = textOf(file)
  const { module } = parsed(file, text)
  const found = module.staticImports
    .filter(({ entries }) => !values || entries.length === 0 || entries.some((it) => !it.isType))
    .map((it) => it.moduleRequest.value)
  for (const { entries } of module.staticExports) {
    for (const { moduleRequest } of entries)
      if (moduleRequest !== null) found.push(moduleRequest.value)
  }
  for (const { moduleRequest } of module.dynamicImports) {
    const literal = /^(['"`])(.*)\1$/.exec(text.slice(moduleRequest.start, moduleRequest.end))
    if (literal !== null && !literal[2]!.includes('${')) found.push(literal[2]!)
  }
  return found
}

test('layers: every file imports only what its row allows', () => {
  const wrong = sourceFiles.flatMap((file) => {
    if (layerOf(file) === undefined) return [violation(file, '')]
    return importsOf(file)
      .map((imported) => violation(file, imported))
      .filter(Boolean)
  })
  expect(wrong).toEqual([])
})

test('layers: the table refuses what it should', () => {
  const told = (file: string, imported: string) => violation(file, imported) ?? 'allowed'
  expect(told('app/engine/x.ts', '../sdk/words.ts')).toBe('allowed')
  expect(told('app/contract/x.ts', 'nanoevents')).toBe('allowed')
  expect(told('app/contract/x.ts', 'node:fs')).toBe(
    'app/contract/x.ts imports node:fs, but app/contract/ may import only nanoevents, zod.',
  )
  expect(told('app/lab/x.ts', '../../workers/cli.ts')).toBe(
    'app/lab/x.ts imports workers/cli.ts, but app/ may import only app/.',
  )
  expect(told('main/x.ts', '../../workers/compile.ts')).toMatch(/main\/ may import only app\//)
  expect(told('renderer/x.tsx', '../../app/engine/scheduler/scheduler.ts')).toMatch(
    /^renderer\/x.tsx imports/,
  )
  expect(told('patterns/a/services/x.ts', '../../b/lab.ts')).toBe(
    'patterns/a/services/x.ts imports patterns/b/lab.ts, but patterns/*/ may import only patterns/a/.',
  )
  expect(told('patterns/a/services/x.ts', 'orrery')).toBe('allowed')
  expect(told('somewhere/x.ts', 'react')).toMatch(/is in no row/)
})

/** Files that import one another in a circle, as a chain that ends where it began; none: `[]`. */
function circleIn(imports: ReadonlyMap<string, readonly string[]>): readonly string[] {
  const done = new Set<string>()
  const chain: string[] = []
  const walk = (file: string): readonly string[] => {
    const at = chain.indexOf(file)
    if (at >= 0) return [...chain.slice(at), file]
    if (done.has(file)) return []
    chain.push(file)
    for (const next of imports.get(file) ?? []) {
      const circle = walk(next)
      if (circle.length > 0) return circle
    }
    chain.pop()
    done.add(file)
    return []
  }
  for (const file of imports.keys()) {
    const circle = walk(file)
    if (circle.length > 0) return circle
  }
  return []
}

test('layers: no file imports itself by way of others; in tests, types may', () => {
  const files = new Set(sourceFiles)
  const imports = sourceFiles.map((file) => {
    const isTest = file.startsWith('tests/')
    const targets = importsOf(file, isTest)
      .filter((imported) => imported.startsWith('.'))
      .map((imported) => path.posix.join(path.posix.dirname(file), imported.split('?')[0]!))
    return [file, targets.filter((target) => files.has(target))] as const
  })
  expect(imports.flatMap(([, targets]) => targets).length).toBeGreaterThan(2_000)
  expect(circleIn(new Map(imports)).join(' → ')).toBe('')
})

test('layers: the subfolders of app, workers, main, and renderer have no import cycles', () => {
  const folderOf = (file: string) => /^((?:app|workers|main|renderer)\/[^/]+)\//.exec(file)?.[1]
  const imports = new Map<string, string[]>()
  for (const file of sourceFiles.filter((name) => !/\.test\.tsx?$/.test(name))) {
    const folder = folderOf(file)
    if (folder === undefined) continue
    const targets = importsOf(file)
      .filter((imported) => imported.startsWith('.'))
      .flatMap((imported) => folderOf(path.posix.join(path.posix.dirname(file), imported)) ?? [])
      .filter((target) => target !== folder)
    imports.set(folder, [...new Set([...(imports.get(folder) ?? []), ...targets])])
  }
  expect(imports.size).toBeGreaterThan(40)
  expect(circleIn(imports).join(' → ')).toBe('')
})

test('layers: a circle is found and told', () => {
  const imports = { a: ['b', 'd'], b: ['c'], c: [], d: ['e', 'c'], e: ['f'], f: ['d'] }
  expect(circleIn(new Map(Object.entries(imports)))).toEqual(['d', 'e', 'f', 'd'])
  expect(circleIn(new Map(Object.entries({ ...imports, f: [] })))).toEqual([])
})
