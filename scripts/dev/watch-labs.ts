/** Reacts to changes in the files that the main process reads or contains. */
import path from 'node:path'
import type { Plugin } from 'vite'

/** An editor or a checkout can write several files at once, which should cause one reload. */
const settleMs = 100

/**
 * Returns what it takes for a change to reach the running main process. It reads a lab's folder on
 * every request, but it reads its own code, the challenges, and the released IDs only once.
 */
export function classifyChange(file: string): 'lesson' | 'reload' | 'restart' | null {
  const isSource = /\.(ts|proto|mjs|md|patch|json|br)$/.test(file) && !/\.test\.ts$|\/\./.test(file)
  if (!isSource) return null
  if (/^(app|main|workers|resources\/(challenges|released-ids))\//.test(file)) return 'restart'
  if (/^patterns\/[^/]+\/note\.md$/.test(file)) return 'lesson'
  // The page caches runs by their settings, so only a reload discards the runs of the old code.
  return /^(patterns|resources)\//.test(file) ? 'reload' : null
}

const messages = {
  lesson: 'Updating the lesson.',
  reload: 'Reloading the page.',
  restart: 'Restart npm run dev to apply it to the main process and to runs.',
}

export function watchLabsPlugin(root: string): Plugin {
  return {
    name: 'watch-labs',
    transformIndexHtml: {
      order: 'pre',
      handler: () => [
        {
          tag: 'script',
          attrs: { type: 'module', src: '/shell/window/refresh-lesson.ts' },
          injectTo: 'body',
        },
      ],
    },
    configureServer({ watcher, ws, config: { logger } }) {
      watcher.add(
        ['app', 'main', 'workers', 'patterns', 'resources'].map((name) => path.join(root, name)),
      )
      const timers = new Map<string, NodeJS.Timeout>()
      const handleChange = (changed: string) => {
        const file = path.relative(root, changed).replaceAll(path.sep, '/')
        const action = classifyChange(file)
        if (action === null) return
        const react = () => {
          logger.info(`${file} changed. ${messages[action]}`, { timestamp: true })
          if (action === 'lesson') ws.send('orrery:lesson', file.split('/')[1])
          if (action === 'reload') ws.send({ type: 'full-reload' })
        }
        const key = action === 'lesson' ? file : action
        clearTimeout(timers.get(key))
        timers.set(key, setTimeout(react, settleMs))
      }
      for (const event of ['add', 'change', 'unlink']) watcher.on(event, handleChange)
    },
  }
}
