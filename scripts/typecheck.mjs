/**
 * `npm run typecheck` checks every top-level folder that has a `tsconfig.json`, two at a time. The
 * incremental build information is cached in `out/types`.
 */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const compiler = path.join(root, 'node_modules', 'typescript', 'bin', 'tsc')

const folders = readdirSync(root, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !/^(\.|node_modules$|out$)/.test(entry.name))
  .map((entry) => entry.name)
  .filter((name) => existsSync(path.join(root, name, 'tsconfig.json')))

/**
 * @param {string} folder
 * @returns {Promise<boolean>} Whether the folder has no type errors.
 */
function check(folder) {
  return new Promise((resolve, reject) => {
    const project = path.join(folder, 'tsconfig.json')
    const cacheFile = path.join('out', 'types', `${folder}.json`)
    const cacheArgs = ['--incremental', '--tsBuildInfoFile', cacheFile]
    const child = spawn(process.execPath, [compiler, '-p', project, ...cacheArgs], {
      cwd: root,
      stdio: 'inherit',
    })
    child.on('error', reject)
    child.on('close', (code) => resolve(code === 0))
  })
}

const queue = [...folders]
/** @type {string[]} */
const failed = []
async function drainQueue() {
  for (let folder = queue.shift(); folder !== undefined; folder = queue.shift()) {
    if (!(await check(folder))) failed.push(folder)
  }
}
await Promise.all([drainQueue(), drainQueue()])
if (failed.length > 0) {
  process.stderr.write(`Found type errors in ${failed.sort().join(', ')}.\n`)
  process.exitCode = 1
}
