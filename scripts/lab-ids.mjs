/**
 * `npm run ids -- LAB` prints the IDs of a lab's released cards, predictions, and checks, and exits
 * with code 1 if any of them can no longer be found.
 *
 * `npm run ids -- --record FOLDER` adds the labs in the `patterns` folder of a release to the
 * tables.
 */
import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'

const root = fileURLToPath(new URL('..', import.meta.url))
const patterns = path.join(root, 'patterns')
const resolve = { alias: { orrery: path.join(root, 'tests/engine/lab-builders.ts') } }
/** @type {(file: string) => Promise<any>} */
const importFile = async (file) => (await runnerImport(file, { root, resolve })).module
/** @type {(folder: string, lab: string) => boolean} */
const isLab = (folder, lab) => /^[a-z0-9]/.test(lab) && existsSync(path.join(folder, lab, 'lab.ts'))

/** @type {typeof import('./released-items.ts')} */
const tables = await importFile(path.join(root, 'scripts/released-items.ts'))
const [argument = '', releaseFolder] = process.argv.slice(2)

if (argument === '--record' && releaseFolder !== undefined && existsSync(releaseFolder)) {
  const labs = readdirSync(releaseFolder).filter((lab) => isLab(releaseFolder, lab))
  for (const lab of labs) {
    const items = await tables.readLabItems(path.resolve(releaseFolder, lab), importFile)
    tables.recordReleasedItems(patterns, lab, items)
  }
  process.stdout.write(`Recorded ${labs.length} labs in patterns/_ids.\n`)
} else if (isLab(patterns, argument) && releaseFolder === undefined) {
  const items = await tables.readLabItems(path.join(patterns, argument), importFile)
  const { lines, problems } = tables.describeReleasedIds(patterns, argument, items)
  process.stdout.write(`${lines.join('\n')}\n`)
  for (const problem of problems)
    process.stderr.write(`patterns/_ids/${argument}.json: ${problem}\n`)
  process.exitCode = problems.length === 0 ? 0 : 1
} else {
  process.stderr.write(
    'Name a shipped lab or an existing folder. Usage: npm run ids -- LAB | --record FOLDER\n',
  )
  process.exitCode = 2
}
