/**
 * Builds the workers and the app: `node scripts/build.mjs [--quiet] [workers|backend|app|all]`.
 * `backend` is everything except the renderer, and `all` adds the recorded runs to `app`.
 * `--if-current` builds nothing if an earlier target is stale, because a running app may use it.
 *
 * A target is skipped if the hash of its sources matches its stamp in `out/.stamps.json`, and the
 * files that its bundles contain are unchanged (`build-inputs.mjs`). A lock serializes concurrent
 * builds. The workers and the Postgres image are renamed into place, so a starting process never
 * reads a partial file. All output goes to stderr, because stdout belongs to the command that runs
 * after the build.
 */
import '../main/launcher/check-node.mjs'
import { spawn, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import path from 'node:path'
import { fileURLToPath } from 'node:url'
import { areInputsUnchanged } from './build/build-inputs.mjs'
import { acquireBuildLock } from './build/build-lock.mjs'
import { explainBuildFailure } from './build/explain-build-failure.mjs'
import { appendLicenses } from './build/licenses.mjs'
import { renameWithRetries } from './build/retry-rename.mjs'
import { getErrorCode } from './error-code.mjs'

const root = path.dirname(path.dirname(fileURLToPath(import.meta.url)))
const out = path.join(root, 'out')
const stampsFile = path.join(out, '.stamps.json')
const descriptionsFile = path.join(out, 'main', 'descriptions.json')
const engineFile = path.join(out, 'main', 'engine.txt')
const recordedRunsFolder = path.join(out, 'main', 'runs')
const commitFile = path.join(out, 'main', 'commit.txt')
/** The key in the stamps file for the workers that computed the stored lab descriptions. */
const describerKey = 'the workers that described the labs'
const recordedRunsTitle = 'the runs of the notes and lessons'
const progressAfterMs = 300

/**
 * @typedef {object} Target
 * @property {'workers' | 'backend' | 'app' | 'all'} name The first argument that includes it.
 * @property {string} title The name in progress messages and the key in the stamps file.
 * @property {readonly string[]} [needs] The titles of the earlier targets whose output it uses.
 * @property {() => string} stamp Computes the hash of the target's inputs.
 * @property {readonly string[]} [bundles] The bundles whose recorded inputs it also depends on.
 * @property {() => boolean} hasOutput
 * @property {() => Promise<void>} build
 */

/**
 * Matches the entry point of a process, a worker thread, or a command-line program.
 * @param {string} name
 */
const isProgram = (name) => /(^cli|\.cli|\.process|\.worker)\.ts$/.test(name)
/**
 * Matches a classic script that runs in its own VM context and cannot import modules at run time.
 * @param {string} name
 */
const isRealm = (name) => name.endsWith('.entry.ts')
/**
 * Matches the large part of a program, which loads with a code cache.
 * @param {string} name
 */
const isCachedBundle = (name) => name.endsWith('.bundle.ts')

/** @param {string} file */
const getOutputName = (file) =>
  path
    .basename(file, '.ts')
    .replace(/\.(entry|bundle)$/, '')
    .concat(isCachedBundle(file) ? '.cjs' : '.js')

/**
 * Returns the sorted paths of all files in a repository folder, except for tests.
 * @param {string} folder
 */
function listSources(folder) {
  const directory = path.join(root, folder)
  if (!existsSync(directory)) return []
  const files = readdirSync(directory, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && !/\.test\.tsx?$/.test(entry.name))
    .map((entry) => path.relative(root, path.join(entry.parentPath, entry.name)))
  return files.sort()
}

/** @param {readonly string[]} files */
function hashFiles(files) {
  const hash = createHash('sha256')
  for (const file of files) {
    const bytes = readFileSync(path.join(root, file))
    hash.update(`${file}\0${bytes.length}\0`).update(bytes)
  }
  return hash.digest('hex')
}

const listContent = () =>
  ['patterns', 'resources'].flatMap(listSources).filter((file) => !file.endsWith('record.json'))

const libraryBundler = 'scripts/build/bundle-libraries.ts'
const buildInputs = ['scripts/build.mjs', 'scripts/build/licenses.mjs', 'package-lock.json']
const hashWorkerInputs = () =>
  hashFiles([
    ...buildInputs,
    'scripts/build/cached-bundles.mjs',
    ...listSources('app'),
    ...listSources('workers'),
    'resources/courses/courses.ts',
    'resources/courses/outlines.ts',
  ])

/** The image depends on the PGlite version and on the program that creates the image. */
function hashImageInputs() {
  const pglite = path.join('node_modules', '@electric-sql', 'pglite', 'package.json')
  return hashFiles([pglite, path.join('out', 'workers', 'image.cli.js')])
}

function hashLibraryInputs() {
  const shared = ['sdk/libraries', 'sdk/manifest', 'protocol/builtin-modules'].map(
    (name) => `app/model/${name}.ts`,
  )
  shared.push(
    ...listSources('scripts/build').filter((file) => path.basename(file).startsWith('patch-')),
    'scripts/build/package-edits.ts',
    'scripts/build/apache-2.0.txt',
  )
  return hashFiles([...buildInputs, libraryBundler, ...shared, ...listSources('workers/compile')])
}

const bundleInputs = [
  ...buildInputs,
  'scripts/build/build-bundle.mjs',
  'scripts/build/build-inputs.mjs',
  'electron.vite.config.ts',
]

/** The folders are included because a new translation, image, or page is in no record yet. */
function hashRendererInputs() {
  const licenses = path.join('out', 'libraries', 'licenses.md')
  const sources = ['renderer', 'docs'].flatMap(listSources)
  const assets = listContent().filter((file) =>
    /((charts|live)\.json|\.webp|icon\.\w+|races.[\w-]+\.sql)$/.test(file),
  )
  return hashFiles([...bundleInputs, licenses, ...sources, ...assets])
}

/** Returns an empty string if the sources are not a Git checkout or Git is not installed. */
function readCommit() {
  if (!existsSync(path.join(root, '.git'))) return ''
  const { status, stdout } = spawnSync('git', ['rev-parse', 'HEAD'], { cwd: root })
  return status === 0 ? stdout.toString().trim() : ''
}

const listDescriberFiles = () => ['out/workers', 'out/libraries'].flatMap(listSources)
const listMainPrograms = () => listSources('out/main').filter((file) => file.endsWith('.js'))

/** A description depends only on a lab's code, not on its prose. */
function hashDescriptionInputs() {
  const code = listContent().filter((file) => /\.(ts|proto|patch)$/.test(file))
  return hashFiles([...listDescriberFiles(), ...listMainPrograms(), ...code])
}

async function buildWorkers() {
  const { build } = await import('vite')
  const { cachedBundlePlugin, copyTypeStripper } = await import('./build/cached-bundles.mjs')
  const temporary = path.join(out, `.workers-${process.pid}`)
  /** @type {import('vite').InlineConfig} */
  const base = {
    configFile: false,
    root,
    logLevel: 'warn',
    publicDir: false,
    mode: 'production',
    // An installed app has no development dependencies, so every package but these is bundled.
    ssr: { noExternal: true, external: ['@electric-sql/pglite', 'amaro', 'amqplib', 'pg', 'ws'] },
  }
  const common = {
    outDir: temporary,
    emptyOutDir: false,
    minify: false,
    reportCompressedSize: false,
  }
  const files = listSources('workers')
  rmSync(temporary, { recursive: true, force: true })
  try {
    for (const file of files.filter(
      (name) => isProgram(path.basename(name)) || isCachedBundle(name),
    )) {
      // Each program is a single file, so `import.meta.url` refers to that file in every module.
      /** @type {import('vite').Rolldown.OutputOptions} */
      const output = { format: 'es', entryFileNames: getOutputName(file), codeSplitting: false }
      if (isCachedBundle(file)) Object.assign(output, { format: 'cjs', strict: true })
      await build({
        ...base,
        plugins: isCachedBundle(file) ? [cachedBundlePlugin] : [],
        build: {
          ...common,
          ssr: true,
          target: 'node24',
          rolldownOptions: { input: path.join(root, file), output },
        },
      })
    }
    for (const file of files.filter((name) => isRealm(path.basename(name)))) {
      /** @type {import('vite').LibraryOptions} */
      const lib = {
        entry: path.join(root, file),
        formats: ['iife'],
        name: 'orreryRealm',
        fileName: () => getOutputName(file),
      }
      // The sources are modules and expect strict mode, which a classic script must enable.
      // A service can log the name of a class such as Blob, which the bundler would change.
      const rolldownOptions = { output: { banner: "'use strict'", keepNames: true } }
      await build({ ...base, build: { ...common, target: 'node24', lib, rolldownOptions } })
    }
    // The command line loads the editor's compiler to find the warnings in a failed answer.
    const compiler = path.join(
      root,
      'node_modules/monaco-editor/esm/vs/languages/features/typescript/lib',
    )
    copyFileSync(
      path.join(compiler, 'typescriptServices.js'),
      path.join(temporary, 'typescript.js'),
    )
    copyFileSync(path.join(compiler, 'lib.js'), path.join(temporary, 'typescript-lib.js'))
    copyTypeStripper(temporary)
    moveInto(temporary, path.join(out, 'workers'))
  } finally {
    rmSync(temporary, { recursive: true, force: true })
  }
}

/**
 * Moves every file to another folder and atomically replaces any file with the same name.
 * @param {string} from
 * @param {string} to
 */
function moveInto(from, to) {
  mkdirSync(to, { recursive: true })
  for (const name of readdirSync(from))
    renameWithRetries(path.join(from, name), path.join(to, name))
}

async function buildLibraries() {
  const { bundleLibraries } = await import('./build/bundle-libraries.ts')
  const temporary = path.join(out, `.libraries-${process.pid}`)
  mkdirSync(temporary, { recursive: true })
  try {
    await bundleLibraries(root, temporary)
    moveInto(temporary, path.join(out, 'libraries'))
  } finally {
    rmSync(temporary, { recursive: true, force: true })
  }
}

async function buildImage() {
  const folder = path.join(out, 'postgres')
  const temporary = path.join(folder, `image-${process.pid}.bin`)
  mkdirSync(folder, { recursive: true })
  try {
    await run([path.join(out, 'workers', 'image.cli.js'), temporary])
    renameWithRetries(temporary, path.join(folder, 'image.bin'))
  } finally {
    rmSync(temporary, { force: true })
  }
}

const bundler = path.join(root, 'scripts', 'build', 'build-bundle.mjs')

async function buildMain() {
  // The bundler does not empty this folder, because the lab descriptions in it remain valid.
  rmSync(path.join(out, 'main', 'chunks'), { recursive: true, force: true })
  await run([bundler, 'main', 'preload'])
}

async function buildRenderer() {
  await run([bundler, 'renderer'])
  appendLicenses(root, path.join(out, 'renderer', 'licenses.md'))
  copyFileSync(path.join(root, 'LICENSE'), path.join(out, 'renderer', 'LICENSE.txt'))
  copyFileSync(path.join(root, 'resources', 'icon.png'), path.join(out, 'renderer', 'icon.png'))
}

/**
 * Describes the labs whose code has changed, or all labs if the workers have changed, and records
 * the run of the home page.
 */
async function buildDescriptions() {
  const describer = hashFiles(listDescriberFiles())
  if (readStamps()[describerKey] !== describer) {
    rmSync(descriptionsFile, { force: true })
    rmSync(recordedRunsFolder, { recursive: true, force: true })
    writeStamps({ ...readStamps(), [describerKey]: describer, [recordedRunsTitle]: null })
  }
  await run([path.join(out, 'main', 'describe.js')])
}

/** A stored verdict is valid only for the programs and the content that these stamps cover. */
function identifyEngine() {
  const stamps = readStamps()
  const inputs = `${stamps[describerKey]} ${stamps['the content index']}`
  return createHash('sha256').update(inputs).digest('hex').slice(0, 32)
}

/**
 * Runs a Node.js program. Its output is shown only if it fails.
 * @param {readonly string[]} args
 * @returns {Promise<void>}
 */
function run(args) {
  return new Promise((resolve, reject) => {
    const child = spawn(process.execPath, args, { cwd: root, stdio: 'pipe' })
    /** @type {Buffer[]} */
    const output = []
    child.stdout.on('data', (bytes) => output.push(bytes))
    child.stderr.on('data', (bytes) => output.push(bytes))
    child.on('error', reject)
    child.on('close', (code) => {
      if (code === 0) return resolve()
      const command = args.map((part) => path.relative(root, part) || part).join(' ')
      reject(new Error(`node ${command} exited with code ${code}:\n${Buffer.concat(output)}`))
    })
  })
}

/**
 * Targets that do not need each other are built at the same time.
 * @type {readonly Target[]}
 */
const targets = [
  {
    name: 'workers',
    title: 'the workers',
    stamp: hashWorkerInputs,
    hasOutput: () => existsSync(path.join(out, 'workers', 'cli.js')),
    build: buildWorkers,
  },
  {
    name: 'workers',
    title: 'the Postgres image',
    needs: ['the workers'],
    stamp: hashImageInputs,
    hasOutput: () => existsSync(path.join(out, 'postgres', 'image.bin')),
    build: buildImage,
  },
  {
    name: 'workers',
    title: 'the libraries',
    stamp: hashLibraryInputs,
    hasOutput: () => existsSync(path.join(out, 'libraries')),
    build: buildLibraries,
  },
  {
    name: 'backend',
    title: 'the main process',
    stamp: () => hashFiles(bundleInputs),
    bundles: ['main', 'preload'],
    hasOutput: () => ['main/node.js', 'preload'].every((name) => existsSync(path.join(out, name))),
    build: buildMain,
  },
  {
    name: 'backend',
    title: 'the lab descriptions',
    needs: ['the Postgres image', 'the libraries', 'the main process'],
    stamp: hashDescriptionInputs,
    hasOutput: () => existsSync(descriptionsFile),
    build: buildDescriptions,
  },
  {
    name: 'backend',
    title: 'the content index',
    needs: ['the lab descriptions'],
    stamp: () => hashFiles([...listMainPrograms(), ...listContent()]),
    hasOutput: () => existsSync(path.join(out, 'main', 'search-index.bin')),
    build: () => run([path.join(out, 'main', 'index-content.js')]),
  },
  {
    name: 'backend',
    title: 'the identity of the engine',
    needs: ['the content index'],
    stamp: identifyEngine,
    hasOutput: () => existsSync(engineFile),
    build: async () => writeFileSync(engineFile, identifyEngine()),
  },
  {
    // The commit is not part of a bundle, so a new commit rebuilds nothing else.
    name: 'backend',
    title: 'the commit file',
    needs: ['the main process'],
    stamp: readCommit,
    hasOutput: () => existsSync(commitFile),
    build: async () => writeFileSync(commitFile, readCommit()),
  },
  {
    name: 'app',
    title: 'the renderer',
    needs: ['the libraries'],
    stamp: hashRendererInputs,
    bundles: ['renderer'],
    hasOutput: () => existsSync(path.join(out, 'renderer', 'index.html')),
    build: buildRenderer,
  },
  {
    name: 'all',
    title: recordedRunsTitle,
    needs: ['the lab descriptions'],
    stamp: () =>
      hashDescriptionInputs() + hashFiles(listContent().filter((file) => file.endsWith('.md'))),
    hasOutput: () => existsSync(recordedRunsFolder),
    build: () => run([path.join(out, 'main', 'record.js')]),
  },
]

/**
 * The titles of the unfinished targets that have taken more than a moment.
 * @type {Set<string>}
 */
const slowTargets = new Set()

/** On a terminal, one line names the oldest unfinished target, and `text` appears above it. */
function printAboveProgress(text = '') {
  const [title] = slowTargets
  const progress = title === undefined ? '' : `Building ${title} …`
  process.stderr.write(process.stderr.isTTY ? `\r\x1b[2K${text}${progress}` : text)
}

/**
 * Announces a target after a short delay. Call the returned function when the target has finished.
 * @param {string} title
 */
function showProgress(title) {
  const timer = setTimeout(() => {
    slowTargets.add(title)
    printAboveProgress(process.stderr.isTTY ? '' : `Building ${title} …\n`)
  }, progressAfterMs)
  return () => {
    clearTimeout(timer)
    if (slowTargets.delete(title)) printAboveProgress()
  }
}

/** @returns {Record<string, string | null>} */
function readStamps() {
  try {
    return JSON.parse(readFileSync(stampsFile, 'utf8'))
  } catch {
    return {}
  }
}

/** @param {Record<string, string | null>} stamps */
function writeStamps(stamps) {
  const temporary = `${stampsFile}-${process.pid}`
  writeFileSync(temporary, `${JSON.stringify(stamps, null, 2)}\n`)
  renameWithRetries(temporary, stampsFile)
}

/**
 * Returns null if an input does not exist yet, which marks the target as stale.
 * @param {Target} target
 */
function computeStamp(target) {
  try {
    return target.stamp()
  } catch (error) {
    if (getErrorCode(error) === 'ENOENT') return null
    throw error
  }
}

/** @param {Target} target */
const isFresh = (target) => {
  const stamp = computeStamp(target)
  if (stamp === null || !target.hasOutput() || readStamps()[target.title] !== stamp) return false
  return (target.bundles ?? []).every((bundle) => areInputsUnchanged(root, bundle))
}

/** @param {readonly string[]} args */
async function main(args) {
  const quiet = args.includes('--quiet')
  const [requested = 'all', ...extraArgs] = args.filter(
    (arg) => !['--quiet', '--if-current'].includes(arg),
  )
  const names = ['workers', 'backend', 'app', 'all']
  if (extraArgs.length > 0 || !names.includes(requested)) {
    process.stderr.write(`Usage: node scripts/build.mjs [--quiet] [${names.join('|')}]\n`)
    return 2
  }
  // With this variable, the app does not use recorded runs.
  const last = requested === 'all' && process.env.ORRERY_COLD ? 'app' : requested
  const selected = targets.filter(({ name }) => names.indexOf(name) <= names.indexOf(last))
  if (selected.every(isFresh)) return 0
  unlock = await acquireBuildLock(out)
  const earlier = selected.filter(({ name }) => name !== requested)
  if (args.includes('--if-current') && !earlier.every(isFresh)) return 0
  /** @type {Map<string, Promise<void>>} */
  const builds = new Map()
  for (const target of selected) {
    const needed = Promise.all((target.needs ?? []).map((title) => builds.get(title)))
    builds.set(
      target.title,
      needed.then(() => updateTarget(target, quiet)),
    )
  }
  // The lock is held until every build has ended, even if one fails.
  await Promise.allSettled(builds.values())
  await Promise.all(builds.values())
  return 0
}

/**
 * @param {Target} target
 * @param {boolean} quiet
 */
async function updateTarget(target, quiet) {
  if (isFresh(target)) return
  const startedMs = Date.now()
  const hideProgress = showProgress(target.title)
  // The stamp is computed first, so a file that changes during the build triggers another build.
  const stamp = computeStamp(target)
  // A build that fails halfway must not look fresh when the sources are restored.
  writeStamps({ ...readStamps(), [target.title]: null })
  try {
    await target.build()
  } finally {
    hideProgress()
  }
  writeStamps({ ...readStamps(), [target.title]: stamp ?? computeStamp(target) })
  if (!quiet) printAboveProgress(`Built ${target.title} in ${Date.now() - startedMs} ms\n`)
}

let unlock = () => {}
try {
  process.exitCode = await main(process.argv.slice(2))
} catch (error) {
  process.stderr.write(explainBuildFailure(error))
  process.exitCode = 1
} finally {
  unlock()
}
