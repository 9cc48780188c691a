/** Builds the fingerprint program and runs it with any Node.js version and flags. */
import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { transformSync } from 'amaro'
import { build } from 'vite'

/**
 * @typedef {object} LaunchOptions
 * @property {string} [node] The Node.js executable. The default is the current one.
 * @property {readonly string[]} [flags]
 * @property {Readonly<Record<string, string>>} [env]
 */

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..')
const folder = path.join(root, 'out', 'determinism')
const file = path.join(folder, 'fingerprints.mjs')

/** Builds the workers and the fingerprint program. */
export async function buildProgram() {
  execFileSync(process.execPath, ['scripts/build.mjs', '--quiet', 'workers'], {
    cwd: root,
    stdio: 'inherit',
  })
  // The output is renamed into place, because another test may be starting the existing program.
  const temporary = path.join(root, 'out', `.determinism-${process.pid}`)
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    publicDir: false,
    build: {
      ssr: true,
      target: 'node24',
      outDir: temporary,
      minify: false,
      rolldownOptions: {
        input: path.join(root, 'tests', 'determinism', 'fingerprints.ts'),
        output: { format: 'es', entryFileNames: 'fingerprints.mjs', codeSplitting: false },
      },
    },
  })
  mkdirSync(folder, { recursive: true })
  renameSync(path.join(temporary, 'fingerprints.mjs'), file)
  rmSync(temporary, { recursive: true, force: true })
}

/** Strips the types from all lab files in advance and returns the path of the resulting file. */
function writeStrippedSources() {
  const texts = ['patterns', 'resources/templates/lab'].flatMap((labs) =>
    readdirSync(path.join(root, labs), { recursive: true, encoding: 'utf8' })
      .filter((name) => name.endsWith('.ts'))
      .map((name) => readFileSync(path.join(root, labs, name), 'utf8')),
  )
  const pairs = texts.map((text) => [text, transformSync(text, { mode: 'strip-only' }).code])
  const outputFile = path.join(folder, 'stripped.json')
  writeFileSync(`${outputFile}-${process.pid}`, JSON.stringify(pairs))
  renameSync(`${outputFile}-${process.pid}`, outputFile)
  return outputFile
}

/**
 * Returns the options that disable the JIT compiler, which also disables WebAssembly.
 * @returns {LaunchOptions}
 */
export function jitless() {
  const stripped = path.join(root, 'tests', 'determinism', 'stripped.mjs')
  return {
    flags: ['--jitless', '--import', stripped],
    env: { ORRERY_STRIPPED: writeStrippedSources() },
  }
}

/**
 * Computes the fingerprints of the requested labs in a new process.
 * @param {import('./fingerprints.ts').FingerprintRequest} request
 * @param {LaunchOptions} launchOptions
 * @returns {Promise<import('./runs.ts').FingerprintsByLab>}
 */
export async function fingerprints(request = {}, { node, flags = [], env = {} } = {}) {
  const args = [...flags, file, JSON.stringify(request)]
  const options = { cwd: root, maxBuffer: 64 << 20, env: { ...process.env, ...env } }
  const { stdout } = await promisify(execFile)(node ?? process.execPath, args, options)
  return JSON.parse(stdout)
}
