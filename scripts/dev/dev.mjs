/**
 * `npm run dev -- [--web] [--port N] [--data DIR] [--no-open]` opens the app with the renderer
 * served from its sources. Other arguments are passed to Electron.
 */
import { fileURLToPath } from 'node:url'
import { buildIfStale } from '../../main/launcher/build-if-stale.mjs'
import { launchDevelopmentApp } from './launch.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))
const buildExitCode = await buildIfStale('backend')
if (buildExitCode !== 0) process.exit(buildExitCode)
process.exit(await launchDevelopmentApp(root, process.argv.slice(2)))
