import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { parsePatch } from './app/simulation/judging/exercise/parse-patch.ts'
import { listQuickFiles, listUnitTestFiles, needsIsolation } from './scripts/test/test-plan.mjs'

const isQuick = process.env.ORRERY_SUITE === 'quick'
const files = isQuick ? listQuickFiles() : [...listUnitTestFiles(), 'tests/**/*.test.{ts,tsx}']
const unitFiles = files.filter((file) => !file.startsWith('tests/'))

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
      {
        extends: true,
        test: {
          name: 'unit',
          include: unitFiles.filter((file) => !needsIsolation(file)),
          isolate: false,
        },
      },
      { extends: true, test: { name: 'isolated', include: unitFiles.filter(needsIsolation) } },
      {
        extends: true,
        test: {
          name: 'integration',
          include: files.filter((file) => file.startsWith('tests/')),
          globalSetup: 'tests/support/global-setup.ts',
          maxConcurrency: 2,
        },
      },
    ],
    setupFiles: 'tests/support/seed-property-tests.ts',
    // A test that ends without an assertion fails, such as one that loops over an empty list.
    expect: { requireAssertions: true },
    tags: [{ name: 'slow', description: '`npm test` leaves this test to the selection.' }],
    // Vitest would otherwise spend seconds on transforming the compiler that Monaco bundles.
    server: { deps: { external: [/monaco-editor/] } },
    // Each unit of `test:full` starts Vitest, which would transform the same modules every time.
    fsModuleCache: true,
    // Runs use separate processes, so more test workers than cores would only slow each other down.
    pool: 'forks',
    maxWorkers: 2,
    // These timeouts stop hanging tests. They are not performance limits.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})
