/** Builds and runs the program that makes fingerprints, on any Node with any flags. */
import { execFile, execFileSync } from 'node:child_process'
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { transformSync } from 'amaro'
import { build } from 'vite'

const root = path.resolve(path.dirname(fileURLToPath(import.meta.url)), '../..')
const folder = path.join(root, 'out', 'determinism')
const file = path.join(folder, 'fingerprints.mjs')

/** Builds the workers and the program. */
export async function buildProgram() {
  const options = { cwd: root, stdio: 'inherit' }
  execFileSync(process.execPath, ['scripts/build.mjs', '--quiet', 'workers'], options)
  // Renamed into place: another test run may be starting the program that is there.
  const temporary = path.join(root, 'out', `.determinism-${process.pid}`)
  await build({
    configFile: false,
    root,
    logLevel: 'warn',
    publicDir: false,
    build: {
      ssr: true,
      target: 'node20',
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

/** Keeps all labs' files without their types, for a Node that cannot strip them. */
function keepStripped() {
  const patterns = path.join(root, 'patterns')
  const names = readdirSync(patterns, { recursive: true }).filter((name) => /\/.*\.ts$/.test(name))
  const texts = names.map((name) => readFileSync(path.join(patterns, name), 'utf8'))
  const pairs = texts.map((text) => [text, transformSync(text, { mode: 'strip-only' }).code])
  const kept = path.join(folder, 'stripped.json')
  writeFileSync(`${kept}-${process.pid}`, JSON.stringify(pairs))
  renameSync(`${kept}-${process.pid}`, kept)
  return kept
}

/** How to start a Node in which there is no compiled code at all, and so no WebAssembly. */
export function jitless() {
  const stripped = path.join(root, 'tests', 'determinism', 'stripped.mjs')
  return { flags: ['--jitless', '--import', stripped], env: { ORRERY_STRIPPED: keepStripped() } }
}

/** Lab → its fingerprints, from a process with these flags and this environment. */
export async function fingerprints(request = {}, { node, flags = [], env = {} } = {}) {
  const words = [...flags, file, JSON.stringify(request)]
  const options = { cwd: root, maxBuffer: 64 << 20, env: { ...process.env, ...env } }
  const { stdout } = await promisify(execFile)(node ?? process.execPath, words, options)
  return JSON.parse(stdout)
}
