import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { parsePatch } from './app/simulation/judging/exercise/parse-patch.ts'
import { listQuickFiles, listVitestFiles, needsIsolation } from './scripts/test/test-plan.mjs'

const isQuick = process.env.ORRERY_SUITE === 'quick'
const files = isQuick ? listQuickFiles() : listVitestFiles()
const isolatedFiles = files.filter(needsIsolation)
const sharedFiles = files.filter((file) => !isolatedFiles.includes(file))
const isIntegrationTest = (file: string): boolean => file.startsWith('tests/')

/** Only the integration tests need the built workers. */
const listProjects = (suffix: string, include: string[], isolate: boolean) => [
  {
    extends: true as const,
    test: {
      name: `unit${suffix}`,
      include: include.filter((file) => !isIntegrationTest(file)),
      isolate,
    },
  },
  {
    extends: true as const,
    test: {
      name: `integration${suffix}`,
      include: include.filter(isIntegrationTest),
      isolate,
      globalSetup: 'tests/support/global-setup.ts',
      maxConcurrency: 2,
    },
  },
]

export default defineConfig({
  // Tests import lab exercises directly. Elsewhere, only the lab compiler resolves the `orrery`
  // module.
  resolve: {
    alias: { orrery: fileURLToPath(new URL('tests/engine/lab-builders.ts', import.meta.url)) },
  },
  plugins: [
    {
      name: 'orrery-patches',
      transform(text, file) {
        if (!file.endsWith('.patch')) return null
        const edits = parsePatch(file.replace(/^.*\/(?=exercises\/)/, ''), text)
        return { code: `export default ${JSON.stringify(edits)}`, map: null }
      },
    },
    {
      // Vitest's cache overlooks a glob with a type argument, and would keep its old list of files.
      name: 'orrery-uncached-globs',
      configureVitest({ defineCacheKeyGenerator }) {
        defineCacheKeyGenerator(({ sourceCode }) =>
          sourceCode.includes('import.meta.glob<') ? false : undefined,
        )
      },
    },
  ],
  test: {
    projects: [
      ...listProjects('', sharedFiles, false),
      ...listProjects(' (isolated)', isolatedFiles, true),
    ],
    setupFiles: 'tests/support/seed-property-tests.ts',
    // A test that ends without an assertion fails, such as one that loops over an empty list.
    expect: { requireAssertions: true },
    tags: [
      { name: 'slow', description: '`npm test` leaves this test to the selection.' },
      { name: 'real-time', description: 'No other test runs at the same time as this file.' },
      { name: 'isolated', description: 'This file shares no modules with other files.' },
    ],
    // Vitest would otherwise spend seconds on transforming the compiler that Monaco bundles.
    server: { deps: { external: [/monaco-editor/] } },
    // Each batch of `test:full` starts Vitest, which would transform the same modules every time.
    fsModuleCache: true,
    // Runs use separate processes, so more test workers than cores would only slow each other down.
    pool: 'forks',
    maxWorkers: 2,
    // These timeouts stop hanging tests. They are not performance limits.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})
