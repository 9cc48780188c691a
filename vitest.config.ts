import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vitest/config'
import { parsePatch } from './app/exercise/parse-patch.ts'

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
    include: ['{app,workers,main,renderer,bench,tests}/**/*.test.{ts,tsx}'],
    exclude: ['tests/e2e/**', 'node_modules/**', 'out/**'],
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
