/**
 * `npm run package [-- --linux|--mac|--win …]` writes the npm package, the installers for this
 * system, and a release page with their checksums to `dist/`. Building an installer downloads
 * Electron. If that fails, the script reports an error and keeps the npm package.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { writeReleasePage } from './write-release-page.mjs'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const dist = path.join(root, 'dist')
const isWindows = process.platform === 'win32'

/**
 * @param {string} command
 * @param {string[]} args
 */
const run = (command, ...args) =>
  spawnSync(command, args, { cwd: root, stdio: 'inherit', shell: isWindows }).status

mkdirSync(dist, { recursive: true })
// `npm pack` runs the `prepare` script, which rebuilds stale output.
if (run('npm', 'pack', '--pack-destination', 'dist') !== 0) process.exit(1)
const builderArgs = ['--yes', 'electron-builder@26.18.1', '--publish', 'never']
const hasInstallers = run('npx', ...builderArgs, ...process.argv.slice(2)) === 0

process.stdout.write(`\ndist/\n${writeReleasePage(dist)}`)
if (!hasInstallers) {
  process.stderr.write(
    'Could not build the installers; see the errors above. The npm package is in dist/.\n',
  )
  process.exitCode = 1
}
