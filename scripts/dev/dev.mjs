/**
 * `npm run dev -- [--web] [--port N] [--data DIR] [--no-open]` opens the app with the renderer
 * served from its sources. Other arguments are passed to Electron.
 */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'
import { buildIfStale } from '../../main/launcher/build-if-stale.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const buildExitCode = await buildIfStale('backend')
if (buildExitCode !== 0) process.exit(buildExitCode)
/** @type {{ module: typeof import('./launch.ts') }} */
const { module } = await runnerImport(path.join(root, 'scripts/dev/launch.ts'), { root })
process.exit(await module.launchDevelopmentApp(root, process.argv.slice(2)))
