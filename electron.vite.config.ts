/** Builds main (for Electron, for Node, and a step of the build), the preload and the window. */
import path from 'node:path'
import react from '@vitejs/plugin-react'
import { defineConfig } from 'electron-vite'
import type { Plugin, Rolldown } from 'vite'

const at = (file: string) => path.resolve(import.meta.dirname, file)

/** The page is painted without a second request: its styles are in it. */
const wholePage: Plugin = {
  name: 'whole-page',
  transformIndexHtml: {
    order: 'post',
    handler(html, { bundle = {} }) {
      const link = /<link rel="stylesheet"[^>]*href="\.\/([^"]+)">/g
      return html.replaceAll(link, (_, file) => `<style>${takeStyles(bundle, file)}</style>`)
    },
  },
}

/** Takes a style sheet out of the build; answers its text, with addresses from the page on. */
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
      outDir: at('out/main'),
      target: 'node20',
      rolldownOptions: {
        input: {
          electron: at('main/electron/electron.ts'),
          node: at('main/web/node.ts'),
          describe: at('main/labs/describe-labs.ts'),
        },
      },
    },
  },
  preload: {
    publicDir: false,
    build: {
      outDir: at('out/preload'),
      externalizeDeps: false,
      rolldownOptions: {
        input: { preload: at('main/electron/preload.ts') },
        // A sandboxed page's preload is CommonJS.
        output: { format: 'cjs', entryFileNames: '[name].cjs' },
      },
    },
  },
  renderer: {
    root: at('renderer'),
    // Relative, so that assets and workers inherit the token in the page's path.
    base: './',
    publicDir: false,
    plugins: [react(), wholePage],
    worker: { format: 'es' },
    build: {
      outDir: at('out/renderer'),
      minify: true,
      license: { fileName: 'licences.md' },
      // An inlined font would be a data: URL, which the content security policy refuses.
      assetsInlineLimit: 0,
      chunkSizeWarningLimit: 10_000,
      rolldownOptions: {
        input: at('renderer/index.html'),
        // All that the window begins with is one file: a browser asks for six at a time.
        output: { codeSplitting: { groups: [{ name: 'window', tags: ['$initial'] }] } },
      },
    },
  },
})
