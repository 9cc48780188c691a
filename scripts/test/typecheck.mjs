/**
 * `npm run typecheck` checks every top-level folder that has a `tsconfig.json`, two at a time.
 * `npm run typecheck -- LAB…` checks only those labs. The incremental build information is cached
 * in `out/types`.
 */
import { spawn } from 'node:child_process'
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { programTemplateNames } from '../../workers/cli/args/template.ts'
import { restoreVariantPath, writeLabProjects } from './lab-projects.mjs'

const root = fileURLToPath(new URL('../..', import.meta.url))
const compiler = path.join(root, 'node_modules', 'typescript', 'bin', 'tsc')

const folders = readdirSync(root, { withFileTypes: true })
  .filter((entry) => entry.isDirectory() && !/^(\.|node_modules$|out$)/.test(entry.name))
  .map((entry) => entry.name)
  .filter((name) => existsSync(path.join(root, name, 'tsconfig.json')))

const cacheFolder = path.join(root, 'out', 'types')
const fixtures = ['sdk-lab', 'outbox-lab'].map((name) => path.join(root, 'tests', 'fixtures', name))
const labsFolder = path.join(root, 'patterns')
const templates = ['lab', 'starter', 'starter-http', ...programTemplateNames]
const resources = ['challenges', 'courses', 'guides']
  .concat(templates.map((name) => `templates/${name}`))
  .map((name) => path.join(root, 'resources', name))
const labs = process.argv
  .slice(2)
  .map((id) => id.replace('_template', '../resources/templates/lab'))
const unknownLab = labs.find((id) => !existsSync(path.join(labsFolder, id, 'lab.ts')))
if (unknownLab !== undefined) {
  process.stderr.write(`There is no lab "${unknownLab}". Use the name of a folder in patterns.\n`)
  process.exit(2)
}

// The generated projects of the labs replace the entry for `patterns`.
const projects = new Map([
  ...(labs.length === 0 ? folders : []).map(
    (name) => /** @type {const} */ ([name, path.join(name, 'tsconfig.json')]),
  ),
  ...writeLabProjects(labsFolder, cacheFolder, labs, [...fixtures, ...resources]),
])

/**
 * @param {string} folder
 * @param {string} project
 * @returns {Promise<boolean>} Whether the folder has no type errors.
 */
function check(folder, project) {
  return new Promise((resolve, reject) => {
    const cacheFile = path.join(cacheFolder, `${folder.replaceAll('/', '.')}.json`)
    const cacheArgs = ['--incremental', '--tsBuildInfoFile', cacheFile]
    // Two projects already run at a time, and parallel checkers would repeat each other's work.
    const args = [compiler, '-p', project, '--checkers', '1', ...cacheArgs]
    const child = spawn(process.execPath, args, {
      cwd: root,
      env: { GOGC: '400', ...process.env },
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    createInterface(child.stdout).on('line', (line) => console.log(restoreVariantPath(line)))
    child.on('error', reject)
    child.on('close', (code) => resolve(code === 0))
  })
}

const queue = [...projects]
/** @type {string[]} */
const failed = []
async function drainQueue() {
  for (let next = queue.shift(); next !== undefined; next = queue.shift()) {
    const [folder, project] = next
    if (!(await check(folder, project))) failed.push(folder)
  }
}
await Promise.all([drainQueue(), drainQueue()])
if (failed.length > 0) {
  process.stderr.write(`Found type errors in ${failed.sort().join(', ')}.\n`)
  process.exitCode = 1
}
