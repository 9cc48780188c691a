/**
 * `npm run test:nodes [-- lab …]`: on Node 20, 22, 24 and 26, each fetched from the npm package
 * `node`, services must find the same language, and the golden runs of every lab must have the
 * fingerprints they have here. Needs the registry; not part of `npm test`.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { buildProgram, fingerprints } from '../tests/determinism/program.mjs'

const execute = promisify(execFile)
const root = fileURLToPath(new URL('..', import.meta.url))
const majors = [20, 22, 24, 26]
/** Labs named on the command line; none: all. */
const chosen = process.argv.slice(2)
const golden = JSON.parse(
  readFileSync(new URL('../tests/determinism/golden.json', import.meta.url), 'utf8'),
)

/** Installs a major version of Node in a folder of its own and answers its program. */
async function fetchNode(folder, major) {
  const prefix = path.join(folder, String(major))
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm'
  // Its installer chooses the platform's package; scripts must run for that.
  const options = ['--no-audit', '--no-fund', '--loglevel=error', '--ignore-scripts=false']
  await execute(npm, ['install', ...options, '--prefix', prefix, `node@${major}`], {
    shell: process.platform === 'win32',
  })
  const name = process.platform === 'win32' ? 'node.exe' : 'node'
  const program = path.join(prefix, 'node_modules', 'node', 'bin', name)
  if (!existsSync(program)) throw new Error(`The package node@${major} brought no ${program}.`)
  return program
}

/** Whether services find the same globals there as on every Node. */
function hasSameLanguage(node) {
  const words = ['node_modules/vitest/vitest.mjs', 'run', 'tests/globals']
  return spawnSync(node, words, { cwd: root, stdio: 'inherit' }).status === 0
}

/** Runs that are not as the golden file has them, as `lab scenario variant seed`. */
function unlike(found) {
  return Object.entries(found).flatMap(([lab, { runs }]) =>
    Object.entries(runs)
      .filter(([key, print]) => golden[lab]?.runs[key] !== print)
      .map(([key]) => `${lab} ${key}`),
  )
}

const unknown = chosen.find((id) => !(id in golden))
if (unknown !== undefined) {
  process.stderr.write(`There is no lab '${unknown}' in the golden file.\n`)
  process.exit(2)
}
await buildProgram()
const folder = mkdtempSync(path.join(tmpdir(), 'orrery-nodes-'))
// npm looks upwards for a project; this one is its own.
writeFileSync(path.join(folder, 'package.json'), '{ "private": true }\n')
let different = 0
try {
  for (const major of majors) {
    const node = await fetchNode(folder, major)
    const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim()
    if (!hasSameLanguage(node)) different++
    const startedMs = Date.now()
    const found = await fingerprints(chosen.length === 0 ? {} : { labs: chosen }, { node })
    const runs = Object.values(found).reduce((sum, lab) => sum + Object.keys(lab.runs).length, 0)
    const wrong = unlike(found)
    different += wrong.length
    const seconds = ((Date.now() - startedMs) / 1_000).toFixed(1)
    process.stdout.write(`Node ${version}: ${runs} runs in ${seconds} s, ${wrong.length} differ\n`)
    for (const run of wrong) process.stdout.write(`  ${run}\n`)
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
process.exitCode = different === 0 ? 0 : 1
