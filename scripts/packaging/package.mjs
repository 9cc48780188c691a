/**
 * `npm run package` writes the npm package, the installers for this system, and a release page
 * with their checksums to `dist/`. Building an installer downloads electron-builder and Electron.
 */
import { spawnSync } from 'node:child_process'
import { copyFileSync, existsSync, mkdirSync, readFileSync, rmSync } from 'node:fs'
import path from 'node:path'
import { exitWithUsageError, parseCommandLine, root } from '../test/test-steps.mjs'
import { linuxPackageBuilders } from './linux-packages.mjs'
import { getUnpackedProgram } from './unpacked-app.mjs'
import { writeReleasePage } from './write-release-page.mjs'

const dist = path.join(root, 'dist')
const packaging = path.join(root, 'scripts', 'packaging')
const isWindows = process.platform === 'win32'
const isLinux = process.platform === 'linux'

const usage = 'npm run package -- [--electron-dist DIR] [--no-verdicts] [--dir | --format FORMAT …]'
const { values, positionals } = parseCommandLine(usage, {
  'electron-dist': { type: 'string' },
  'no-verdicts': { type: 'boolean', default: false },
  dir: { type: 'boolean', default: false },
  format: { type: 'string', multiple: true },
})
const installerFormats = isLinux ? Object.keys(linuxPackageBuilders) : [isWindows ? 'exe' : 'dmg']
const allFormats = ['npm', ...installerFormats]
const requestedFormats = values.format ?? (values.dir ? [] : allFormats)
/** @type {Readonly<Record<string, readonly string[]>>} */
const requiredPrograms = { deb: ['dpkg-deb'], 'tar.gz': ['tar', 'gzip'] }

function requireValidArguments() {
  if (positionals.length > 0)
    exitWithUsageError(`Unexpected argument "${positionals[0]}".\nUsage: ${usage}`)
  if (values.dir && values.format) exitWithUsageError('Use either --dir or --format, not both.')
  const unknown = requestedFormats.find((format) => !allFormats.includes(format))
  if (unknown !== undefined)
    exitWithUsageError(
      `This system cannot build the format "${unknown}". Use one of: ${allFormats.join(', ')}.`,
    )
}

/**
 * A format whose program is missing is an error if the user named it, and is otherwise omitted.
 * @param {string} format
 */
function canBuildFormat(format) {
  const missing = requiredPrograms[format]?.find((name) => spawnSync(name, ['--version']).error)
  if (missing === undefined) return true
  const problem = `The format "${format}" needs ${missing}, which is not in PATH.`
  if (values.format) exitWithUsageError(`${problem} Install it, or select another format.`)
  process.stderr.write(`${problem} That format is omitted.\n`)
  return false
}

/** Returns the options that make electron-builder use the distribution of `--electron-dist`. */
function readElectronOptions() {
  if (values['electron-dist'] === undefined) return []
  // `npm run` changes to the project root and records the user's folder in INIT_CWD.
  const folder = path.resolve(process.env.INIT_CWD ?? '', values['electron-dist'])
  const versionFile = path.join(folder, 'version')
  if (!existsSync(versionFile))
    exitWithUsageError(
      `${folder} is not an Electron distribution, because it has no file named "version". ` +
        'Pass the folder of an unpacked Electron release to --electron-dist.',
    )
  const version = readFileSync(versionFile, 'utf8').trim().replace(/^v/, '')
  return [`-c.electronDist=${folder}`, `-c.electronVersion=${version}`]
}

/**
 * Runs `npm` or `node`, and throws if it fails.
 * @param {'npm' | 'node'} program
 * @param {readonly string[]} args
 */
function run(program, args, cwd = root) {
  const { status } =
    program === 'npm'
      ? spawnSync('npm', args, { cwd, stdio: 'inherit', shell: isWindows })
      : spawnSync(process.execPath, args, { cwd, stdio: 'inherit' })
  if (status !== 0) throw new Error(`${program} ${args[0]} failed. See the errors above.`)
}

/** Installs electron-builder, unless it was installed from the current lock file. */
function installBuilder() {
  const lock = path.join(packaging, 'package-lock.json')
  const installedLock = path.join(packaging, 'node_modules', '.installed-lock.json')
  if (existsSync(installedLock) && readFileSync(installedLock).equals(readFileSync(lock))) return
  run('npm', ['ci'], packaging)
  copyFileSync(lock, installedLock)
}

/** @param {readonly string[]} electronOptions */
function buildApp(electronOptions) {
  const installers = formats.filter((format) => format !== 'npm')
  run('node', ['scripts/build.mjs'])
  if (!values['no-verdicts']) run('node', ['out/main/record-verdicts.js'])
  const builder = 'scripts/packaging/node_modules/electron-builder/cli.js'
  const target = installers.length === 0 ? ['--dir'] : []
  // A workflow passes a missing secret as an empty string, which the builder would read as a path.
  if (!process.env.CSC_LINK) delete process.env.CSC_LINK
  // Notarization needs the hardened runtime. Without a certificate, the signature is ad hoc.
  const signing = process.env.CSC_LINK ? '-c.mac.hardenedRuntime=true' : '-c.mac.identity=-'
  run('node', [builder, '--publish', 'never', signing, ...target, ...electronOptions])
  if (!isLinux) return
  const app = path.dirname(getUnpackedProgram())
  // electron-builder removes Electron's demo app only from a distribution that it has downloaded.
  rmSync(path.join(app, 'resources', 'default_app.asar'), { force: true })
  for (const format of installers) linuxPackageBuilders[format]?.(app)
}

requireValidArguments()
const electronOptions = readElectronOptions()
const formats = requestedFormats.filter(canBuildFormat)
const needsApp = values.dir || formats.some((format) => format !== 'npm')
mkdirSync(dist, { recursive: true })
try {
  if (needsApp) installBuilder()
  // `npm pack` runs the `prepack` script, which rebuilds stale output and records the first runs.
  if (formats.includes('npm')) run('npm', ['pack', '--loglevel=warn', '--pack-destination', 'dist'])
  if (needsApp) buildApp(electronOptions)
} catch (error) {
  process.stderr.write(`Packaging failed: ${error instanceof Error ? error.message : error}\n`)
  process.exitCode = 1
}
if (!values.dir) process.stdout.write(`\ndist/\n${writeReleasePage(dist)}`)
