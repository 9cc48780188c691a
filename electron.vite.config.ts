/**
 * Builds the main entry points (Electron, Node, and three build steps), the preload script, and the
 * renderer.
 */
import path from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'electron-vite'
import type { Plugin, Rolldown } from 'vite'
import { libraryTypesPlugin, omitDefaultTypeScriptWorker } from './scripts/build/library-types.ts'
import { sdkReferencePlugin } from './scripts/build/sdk-reference.ts'

const fromRoot = (file: string) => path.resolve(import.meta.dirname, file)

/** Inlines the style sheets, so that the first paint needs no second request. */
const inlineStyles: Plugin = {
  name: 'whole-page',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {} }) {
      const link = /<link rel="stylesheet"[^>]*href="\.\/([^"]+)">/g
      return html.replaceAll(link, (_, file) => `<style>${takeStyles(bundle, file)}</style>`)
    },
  },
}

/**
 * Removes a style sheet from the bundle and returns its text, with URLs made relative to the page.
 */
function takeStyles(bundle: Rolldown.OutputBundle, file: string): string {
  const { source } = bundle[file] as Rolldown.OutputAsset
  delete bundle[file]
  for (const part of Object.values(bundle)) {
    if (part.type === 'chunk') part.viteMetadata?.importedCss.delete(file)
  }
  return String(source).replaceAll('url(./', `url(./${path.posix.dirname(file)}/`)
}

export default defineConfig({
  main: {
    publicDir: false,
    build: {
      outDir: fromRoot('out/main'),
      // The folder also contains the lab descriptions, which take longer to build.
      emptyOutDir: false,
      target: 'node24',
      // Zod has about 100 modules, which would delay the window if they were loaded separately.
      externalizeDeps: { exclude: ['zod'] },
      rolldownOptions: {
        input: {
          electron: fromRoot('main/electron/entry-point.ts'),
          // As an entry point, this file stays in `out/main`, from where it finds the other output.
          window: fromRoot('main/electron/electron-main.ts'),
          node: fromRoot('main/web/node-entry-point.ts'),
          'index-content': fromRoot('main/labs/precompute-content-index.ts'),
          describe: fromRoot('main/labs/precompute-lab-descriptions.ts'),
          record: fromRoot('main/labs/record-opening-runs.ts'),
          'record-verdicts': fromRoot('main/labs/record-board-verdicts.ts'),
        },
      },
    },
  },
  preload: {
    publicDir: false,
    build: {
      outDir: fromRoot('out/preload'),
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: fromRoot('main/electron/preload.ts') },
        // The preload script of a sandboxed page must be CommonJS.
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: fromRoot('renderer'),
    // The base is relative so that assets and workers inherit the token in the page's path.
    base: './',
    publicDir: false,
    plugins: [
      react(),
      inlineStyles,
      omitDefaultTypeScriptWorker,
      sdkReferencePlugin(fromRoot('.')),
    ],
    worker: { format: 'es', plugins: () => [libraryTypesPlugin(fromRoot('.'))] },
    build: {
      outDir: fromRoot('out/renderer'),
      minify: true,
      license: { fileName: 'licenses.md' },
      // An inlined font would be a data: URL, which the content security policy blocks.
      assetsInlineLimit: 0,
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: fromRoot('renderer/index.html'),
        // Bundle all startup code in one file, because a browser makes only six requests at a time.
        output: { codeSplitting: { groups: [{ name: 'window', tags: ['$initial'] }] } },
      },
    },
  },
})
