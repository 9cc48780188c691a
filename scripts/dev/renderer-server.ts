/** Serves the renderer from its sources, and updates the page when a source or a lab changes. */
import { randomBytes } from 'node:crypto'
import type { AddressInfo } from 'node:net'
import { resolveConfig } from 'electron-vite'
import { createServer, type InlineConfig, mergeConfig, type Plugin } from 'vite'
import { securityHeaders } from '../../main/static-assets.ts'
import { libraryTypesPlugin } from '../build/library-types.ts'
import { watchLabsPlugin } from './watch-labs.ts'

export interface RendererServer {
  readonly origin: string
  close(): Promise<void>
}

export async function startRendererServer(
  root: string,
  overrides: InlineConfig,
): Promise<RendererServer> {
  const { config } = await resolveConfig({ root }, 'serve', 'development')
  // The production policy applies, except that it allows the inline script of React Fast Refresh.
  const nonce = randomBytes(16).toString('base64')
  const policy = securityHeaders['Content-Security-Policy']!.replace(
    'script-src',
    `script-src 'nonce-${nonce}'`,
  )
  const development: InlineConfig = {
    base: '/',
    clearScreen: false,
    html: { cspNonce: nonce },
    // In development, workers use the plugins of the page.
    plugins: [libraryTypesPlugin(root), watchLabsPlugin(root)],
    // The scan does not follow workers. A dependency that is found later reloads the page.
    optimizeDeps: {
      entries: ['index.html', '**/*.worker.ts'],
      include: ['monaco-editor/editor/editor.worker'],
    },
    server: { host: '127.0.0.1', cors: false, headers: { 'Content-Security-Policy': policy } },
  }
  const renderer = config?.renderer as InlineConfig
  // This plugin would warn about the token in the base path of the browser mode.
  const validator = 'vite:electron-renderer-config-validator'
  renderer.plugins = (renderer.plugins as Plugin[]).filter((plugin) => plugin?.name !== validator)
  const server = await createServer(mergeConfig(mergeConfig(renderer, development), overrides))
  try {
    await server.listen()
  } catch (error) {
    await server.close()
    throw error
  }
  const { port } = server.httpServer!.address() as AddressInfo
  return { origin: `http://127.0.0.1:${port}`, close: () => server.close() }
}
