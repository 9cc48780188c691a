/**
 * This script takes optional lab IDs. It verifies that services see the same globals, that a design
 * stays within the memory limit, and that the golden runs have the same fingerprints on Node.js 26
 * and on 24, whose engine some builds of Electron have. It downloads each version as the npm
 * package `node`, so it needs a network connection and is not part of `npm test`.
 */
import { execFile, execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { buildProgram, fingerprints } from '../../tests/determinism/program.mjs'
import { readLabRecords } from '../../tests/labs/verification/lab-records.mjs'

/** @import { FingerprintsByLab } from '../../tests/determinism/runs.ts' */

const execute = promisify(execFile)
const root = fileURLToPath(new URL('../..', import.meta.url))
const majors = [24, 26]
/** An empty list selects all labs. */
const labIds = process.argv.slice(2)
const golden = readLabRecords()

/**
 * Installs a major version of Node.js in a subfolder and returns the path of its executable.
 * @param {string} folder
 * @param {number} major
 */
async function installNode(folder, major) {
  const prefix = path.join(folder, String(major))
  const npm = process.platform === 'win32' ? 'npm.cmd' : 'npm'
  // Scripts must be enabled, because the install script selects the binary for this platform.
  const options = ['--no-audit', '--no-fund', '--loglevel=error', '--ignore-scripts=false']
  await execute(npm, ['install', ...options, '--prefix', prefix, `node@${major}`], {
    shell: process.platform === 'win32',
  })
  const name = process.platform === 'win32' ? 'node.exe' : 'node'
  const program = path.join(prefix, 'node_modules', 'node', 'bin', name)
  if (!existsSync(program)) throw new Error(`The package node@${major} did not install ${program}.`)
  return program
}

/**
 * Runs the tests of the globals that are available to services.
 * @param {string} node The path of the Node.js executable.
 */
function hasExpectedGlobals(node) {
  const args = ['node_modules/vitest/vitest.mjs', 'run', 'tests/globals', 'determinism/engines']
  return spawnSync(node, args, { cwd: root, stdio: 'inherit' }).status === 0
}

/**
 * Makes a practice run in a new process, whose memory use depends on the compilers of its V8.
 * @param {string} node
 * @param {string} design A folder that does not exist yet.
 */
function passesPracticeRun(node, design) {
  const commands = [
    ['reference', 'url-shortener', design],
    ['run', 'url-shortener', design, '--fail-on-violation'],
  ]
  return commands.every((command) => {
    const args = ['out/workers/cli.js', 'challenge', ...command]
    return spawnSync(node, args, { cwd: root, stdio: 'inherit' }).status === 0
  })
}

/**
 * Returns the runs that differ from the records, each as `lab scenario variant seed`.
 * @param {FingerprintsByLab} actual
 */
function findMismatches(actual) {
  return Object.entries(actual).flatMap(([lab, { runs }]) =>
    Object.entries(runs)
      .filter(([key, fingerprint]) => golden[lab]?.runs[key] !== fingerprint)
      .map(([key]) => `${lab} ${key}`),
  )
}

const unknown = labIds.find((id) => !(id in golden))
if (unknown !== undefined) {
  process.stderr.write(`There is no record of the lab '${unknown}'.\n`)
  process.exit(2)
}
await buildProgram()
const folder = mkdtempSync(path.join(tmpdir(), 'orrery-nodes-'))
// This file stops npm from searching the parent folders for a project.
writeFileSync(path.join(folder, 'package.json'), '{ "private": true }\n')
let failureCount = 0
try {
  for (const major of majors) {
    const node = await installNode(folder, major)
    const version = execFileSync(node, ['--version'], { encoding: 'utf8' }).trim()
    if (!hasExpectedGlobals(node)) failureCount++
    if (!passesPracticeRun(node, path.join(folder, `design-${major}`))) failureCount++
    const startedMs = Date.now()
    const actual = await fingerprints(labIds.length === 0 ? {} : { labs: labIds }, { node })
    const runs = Object.values(actual).reduce((sum, lab) => sum + Object.keys(lab.runs).length, 0)
    const mismatches = findMismatches(actual)
    failureCount += mismatches.length
    const seconds = ((Date.now() - startedMs) / 1_000).toFixed(1)
    process.stdout.write(
      `Node ${version}: ${runs} runs in ${seconds} s, ${mismatches.length} differ\n`,
    )
    for (const run of mismatches) process.stdout.write(`  ${run}\n`)
  }
} finally {
  rmSync(folder, { recursive: true, force: true })
}
process.exitCode = failureCount === 0 ? 0 : 1
