/**
 * Connects the development server to the Node.js host. The page's socket can run code, so the
 * development server requires the host's token too, and never reveals it.
 */
import { randomBytes } from 'node:crypto'
import type { Plugin } from 'vite'

export interface BackendGateway {
  readonly plugin: Plugin
  /** A path that redirects to the page once, so it is safe to pass on a command line. */
  readonly ticketPath: string
}

/** `backend` is the host's URL, whose path contains the token. */
export function createBackendGateway(backend: URL): BackendGateway {
  const base = backend.pathname
  const ticketPath = `/open/${randomBytes(32).toString('base64url')}`
  let isTicketUsed = false
  const plugin: Plugin = {
    name: 'backend-gateway',
    config: () => ({
      base,
      server: {
        proxy: {
          [`^${base}(socket|key)$`]: {
            target: backend.origin,
            ws: true,
            changeOrigin: true,
            bypass({ headers }) {
              // Any other origin is forwarded unchanged, so the host rejects it.
              if (headers.origin === `http://${headers.host}`) headers.origin = backend.origin
            },
          },
        },
      },
    }),
    configureServer({ middlewares }) {
      // Vite would redirect other requests to the base path, which contains the token.
      middlewares.use(({ url = '' }, response, next) => {
        if (url.startsWith(base)) return next()
        if (url !== ticketPath || isTicketUsed) return void response.writeHead(403).end()
        isTicketUsed = true
        response.writeHead(303, { Location: base }).end()
      })
    },
  }
  return { plugin, ticketPath }
}
