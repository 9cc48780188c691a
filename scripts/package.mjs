/**
 * `npm run package [-- --linux|--mac|--win …]`: what is given to others, into `dist/`: the npm
 * package, this system's installers, and a release page with their checksums. Installers hold
 * Electron's program, which is fetched; without it there is the npm package, and a line that says
 * so.
 */
import { spawnSync } from 'node:child_process'
import { mkdirSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { writeRelease } from './release.mjs'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const dist = path.join(root, 'dist')
const isWindows = process.platform === 'win32'

const run = (...words) =>
  spawnSync(words[0], words.slice(1), { cwd: root, stdio: 'inherit', shell: isWindows }).status

mkdirSync(dist, { recursive: true })
// Packing builds what is stale.
if (run('npm', 'pack', '--pack-destination', 'dist') !== 0) process.exit(1)
const builder = ['npx', '--yes', 'electron-builder@26.18.1', '--publish', 'never']
const made = run(...builder, ...process.argv.slice(2)) === 0

process.stdout.write(`\ndist/\n${writeRelease(dist)}`)
if (!made) {
  process.stderr.write('The installers could not be made: see above. The npm package is there.\n')
  process.exitCode = 1
}
