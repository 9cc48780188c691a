/** Prepares the builds that are measured, and runs a suite against one of them. */
import { execFileSync, spawnSync } from 'node:child_process'
import { cpSync, existsSync, mkdirSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { createRequire, isBuiltin } from 'node:module'
import os from 'node:os'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { build } from 'rolldown'
import { electronBinary } from '../tests/e2e/electron.ts'
import type { Sample } from './suites.ts'

/** Both builds use the same Electron, and neither inherits the settings of the tests. */
const env = {
  ...process.env,
  ORRERY_ELECTRON: electronBinary,
  ORRERY_COLD: undefined,
  ORRERY_CODE_CACHE: undefined,
  ORRERY_PACKAGED_APP: undefined,
}

export function resolveCommit(root: string, name: string): string {
  const args = ['rev-parse', '--verify', '--quiet', '--end-of-options', `${name}^{commit}`]
  const { status, stdout } = spawnSync('git', args, { cwd: root, encoding: 'utf8' })
  if (status !== 0) throw new Error(`--against needs a commit of this repository, not '${name}'.`)
  return stdout.trim()
}

function listLockedPackages(folder: string): string[] {
  const { packages } = JSON.parse(readFileSync(path.join(folder, 'package-lock.json'), 'utf8'))
  // The first entry is the project itself.
  return Object.entries<{ version: string }>(packages)
    .slice(1)
    .map(([name, { version }]) => `${name}@${version}`)
}

/** Returns a cached folder with the files and dependencies of a commit. */
export function checkOutCommit(root: string, commit: string): string {
  const cache = process.env.XDG_CACHE_HOME || path.join(os.homedir(), '.cache')
  const folder = path.join(cache, 'orrery-benchmarks', commit)
  if (existsSync(folder)) return folder
  console.log(`Preparing ${folder} …`)
  const partial = `${folder}.partial`
  rmSync(partial, { recursive: true, force: true })
  mkdirSync(partial, { recursive: true })
  const input = execFileSync('git', ['archive', commit], { cwd: root, maxBuffer: 1 << 30 })
  execFileSync('tar', ['-xf', '-'], { cwd: partial, input })
  const installed = new Set(listLockedPackages(root))
  if (listLockedPackages(partial).every((name) => installed.has(name))) {
    const options = { recursive: true, verbatimSymlinks: true }
    cpSync(path.join(root, 'node_modules'), path.join(partial, 'node_modules'), options)
  } else {
    const shell = process.platform === 'win32'
    execFileSync('npm', ['ci', '--ignore-scripts'], { cwd: partial, stdio: 'inherit', shell })
  }
  renameSync(partial, folder)
  return folder
}

export function updateBuild(folder: string, target: 'workers' | 'all'): void {
  const args = ['scripts/build.mjs', '--quiet', target]
  execFileSync(process.execPath, args, { cwd: folder, env, stdio: 'inherit' })
}

/**
 * Bundles a suite of this checkout with the `app` and `workers` of a build, so that the same code
 * measures both builds. Returns a function that takes one sample in a new process.
 *
 * Each suite has its own bundle, because a library such as Playwright enlarges the heap. V8 then
 * frees old trace buffers less often, and the page faults of new ones slow down traced runs.
 */
export async function loadSuite(root: string, folder: string, name: string): Promise<() => Sample> {
  const sources = path.join(root, 'bench')
  const file = path.join(folder, 'out', '.bench', `${name}.mjs`)
  // The helpers of the tests can need a package that an older commit lacks.
  const resolvePackage = (id: string) => {
    const name = id.split('/').slice(0, id.startsWith('@') ? 2 : 1)
    const isMissing = !existsSync(path.join(folder, 'node_modules', ...name))
    if (isBuiltin(id) || !isMissing) return { id, external: true }
    return { id: pathToFileURL(createRequire(`${root}/`).resolve(id)).href, external: true }
  }
  const resolveId = (id: string, importer = '') => {
    if (!id.startsWith('.') && !path.isAbsolute(id)) return resolvePackage(id)
    const isMeasured = path.dirname(importer) === sources && /^\.\.\/(app|workers)\//.test(id)
    if (!isMeasured) return null
    const source = path.join(folder, 'bench', id)
    // Older commits have no layers in `app`, so `app/model/trace` is `app/trace` there.
    const older = path.join(folder, 'bench', id.replace(/app\/\w+/, 'app'))
    const withoutJudging = path.join(folder, 'bench', id.replace('/judging', ''))
    const withoutJudge = source.replace(
      /judge.create-supervisor/,
      'simulation/supervisor/supervisor',
    )
    const candidates = [source, withoutJudging, older, withoutJudge]
    return candidates.find((candidate) => existsSync(candidate)) ?? null
  }
  await build({
    input: path.join(sources, `${name}.ts`),
    platform: 'node',
    plugins: [{ name: 'measured-build', resolveId }],
    output: { file, codeSplitting: false },
  })
  const args = [path.join(sources, 'take-sample.mjs'), pathToFileURL(file).href]
  return () =>
    JSON.parse(
      execFileSync(process.execPath, args, {
        cwd: folder,
        env,
        encoding: 'utf8',
        stdio: ['ignore', 'pipe', 'inherit'],
      }),
    )
}
