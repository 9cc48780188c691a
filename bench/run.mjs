/** Starts `npm run bench`. Vite loads the command, because Node.js 20 cannot run TypeScript. */
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
/** @type {{ module: typeof import('./command.ts') }} */
const { module } = await runnerImport(path.join(root, 'bench', 'command.ts'), { root })
process.exitCode = await module.runBenchmarks(root, process.argv.slice(2))
