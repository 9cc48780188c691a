import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { parsePatch } from './app/exercise/parse-patch.ts'
import { listTestFiles } from './tests/support/suites.ts'

const { labFiles, excludedFiles } = listTestFiles(process.env.ORRERY_SUITE)
const globalSetup = 'tests/support/global-setup.ts'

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
  ],
  test: {
    projects: [
      // These tests share modules between files, because they replace no module and no global.
      { extends: true, test: { name: 'app', include: ['app/**/*.test.ts'], isolate: false } },
      {
        extends: true,
        test: { name: 'unit', include: ['{workers,main,renderer,bench}/**/*.test.{ts,tsx}'] },
      },
      {
        extends: true,
        test: {
          name: 'integration',
          include: ['tests/**/*.test.ts'],
          exclude: excludedFiles,
          globalSetup,
        },
      },
      { extends: true, test: { name: 'labs', include: labFiles, globalSetup, maxConcurrency: 2 } },
    ],
    // A test that ends without an assertion fails, such as one that loops over an empty list.
    expect: { requireAssertions: true },
    tags: [{ name: 'slow', description: 'Only `npm run test:full` has time for this test.' }],
    // Vitest would otherwise spend seconds on transforming the compiler that Monaco bundles.
    server: { deps: { external: [/monaco-editor/] } },
    // Runs use separate processes, so more test workers than cores would only slow each other down.
    pool: 'forks',
    maxWorkers: 2,
    // These timeouts stop hanging tests. They are not performance limits.
    testTimeout: 180_000,
    hookTimeout: 180_000,
  },
})
