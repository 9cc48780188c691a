/**
 * Tests installing Orrery from a tarball and from a git repository. Both reuse the checkout's
 * build. With `--thorough`, the tarball gets all recordings, and the repository starts unbuilt.
 */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  renameSync,
  rmSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, onTestFinished, test } from 'vitest'
import { demoLab, demoRun } from '../../app/content/lesson/opening-runs.ts'
import manifest from '../../package.json' with { type: 'json' }
import { listLabIds } from '../../workers/read-labs.ts'
import { readLanguageFiles } from '../../workers/starters.ts'
import { connectToNodeHost } from '../fixtures/connect-to-node-host.ts'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { programsFolder, selectProgram } from '../live/run-program.ts'
import { repositoryRoot } from '../support/source-files.ts'
import { isThoroughTestRun, labsFolder } from '../support/test-scope.ts'

const run = promisify(execFile)
const timeout = 1_200_000
/**
 * npm sets these variables for this package's scripts, so they must not reach another installation.
 */
const packageVariables = /^npm_(package|lifecycle)_|^npm_config_local_prefix$/
const withoutServers = { ORRERY_POSTGRES: '', ORRERY_SYSTEM_POSTGRES: '0' }
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(([name]) => !packageVariables.test(name)),
  ),
  ...withoutServers,
}

let folder: string
beforeAll(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-package-'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const getProgram = (cwd: string): string => path.join(cwd, 'node_modules', '.bin', 'orrery')

/** Installs a package in a new folder and returns the folder. */
async function install(name: string, source: string): Promise<string> {
  const cwd = path.join(folder, name)
  mkdirSync(cwd)
  writeFileSync(path.join(cwd, 'package.json'), '{ "private": true }')
  const quiet = ['--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', ['install', ...quiet, source], { cwd, env })
  return cwd
}

/** Runs concurrent transactions with the installed command, and compares the fingerprint. */
async function expectAcidLabRuns(cwd: string): Promise<void> {
  const args = 'run acid-transactions --variant locked --scenario last-seats --seed 1'.split(' ')
  const { stdout } = await run(getProgram(cwd), [...args, '--fail-on-violation'], { cwd, env })
  expect(stdout).toContain(readLabRecords()['acid-transactions']!.runs['last-seats locked 1'])
  expect(stdout).toContain('npx orrery run acid-transactions')
}

/** Takes the shop live with the installed command, and reads its page and a product. */
async function expectLabIsServed(cwd: string): Promise<void> {
  const child = spawn(getProgram(cwd), ['serve', 'reference-shop', '--json', '--port', '0'], {
    cwd,
    env,
    stdio: ['pipe', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  try {
    const [line] = await Promise.race([
      once(createInterface({ input: child.stdout }), 'line'),
      ended,
    ])
    const { page } = JSON.parse(line)
    expect(await (await fetch(page)).text()).toContain('My orders')
    const product = await fetch(new URL('/products/lamp', page))
    expect(await product.json()).toMatchObject({ name: 'Desk lamp' })
  } finally {
    child.kill()
    await ended
  }
}

/** Creates a lab in a folder with the installed command, and runs it. */
async function expectNewLabRuns(cwd: string): Promise<void> {
  await run(getProgram(cwd), ['new', 'shop'], { cwd, env })
  expect(readdirSync(path.join(cwd, 'shop', '.orrery'))).toContain('orrery.d.ts')
  const { stdout } = await run(getProgram(cwd), ['run', 'shop', '--fail-on-violation'], {
    cwd,
    env,
  })
  expect(stdout).toContain('npx orrery run ./shop --scenario')
}

/** Writes a starter outside the installation, and runs its check command as printed. */
async function expectStarterIsWritten(cwd: string): Promise<void> {
  const project = `${cwd}-starter`
  const args = ['transactional-outbox', 'build-the-outbox', project, '--language', 'python']
  const written = await run(getProgram(cwd), ['starter', ...args, '--json'], { cwd, env })
  const expected = readLanguageFiles(labsFolder, 'python', ['server', 'publisher'])
  expect(readdirSync(project).sort()).toEqual(
    [...Object.keys(expected), 'README.md', 'main.py'].sort(),
  )
  // `tests/starters` sets up and judges the starters. Here, the shell does not find Python.
  const check = `${JSON.parse(written.stdout).checkCommand}; test $? = 4`
  const { stdout } = await run('sh', ['-c', check], { cwd: project, env })
  expect(stdout).toContain('exited with code 127')
}

/** The program receives a request, stores it, and publishes an event. */
async function expectProgramIsServed(cwd: string): Promise<void> {
  const service = ['--service', selectProgram('order', 'dual-write')]
  const args = ['run', 'transactional-outbox', '--variant', 'naive', ...service]
  const { stderr } = await run(getProgram(cwd), args, { cwd: programsFolder, env })
  expect(stderr).toMatch(/published \S+/)
}

/** Checks that the app serves the UI, and that it needs no lab process for a recorded run. */
async function expectAppUsesRecording(cwd: string): Promise<void> {
  const labProcess = path.join(cwd, 'node_modules/orrery/out/workers/lab.process.js')
  renameSync(labProcess, `${labProcess}.hidden`)
  const child = spawn(getProgram(cwd), ['--no-open', '--data', path.join(cwd, 'data')], {
    cwd,
    env: { ...env, ORRERY_COLD: '' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const ended = new Promise((resolve) => child.once('exit', resolve))
  const url = await new Promise<string>((resolve) => {
    let output = ''
    child.stdout.on('data', (bytes) => {
      output += bytes
      const found = /Orrery is at (\S+)/.exec(output)?.[1]
      if (found) resolve(found)
    })
  })
  expect(await (await fetch(url)).text()).toContain('<div id="root">')
  const { client, close } = connectToNodeHost(new URL(url))
  const done = new Promise((resolve) => client.on('done', resolve))
  await client.startRun({ lab: demoLab, ...demoRun, faults: [], history: true })
  expect(await done).toMatchObject({ result: { error: null } })
  close()
  child.kill('SIGTERM')
  expect(await ended).toBe(0)
  renameSync(`${labProcess}.hidden`, labProcess)
}

/** Runs the last step of a release's build in the package, after removing all labs but one. */
async function expectLessonIsRecorded(installed: string): Promise<void> {
  const [labs, runs] = [path.join(installed, 'patterns'), path.join(installed, 'out/main/runs')]
  for (const id of listLabIds(labs))
    if (id !== 'retry') rmSync(path.join(labs, id), { recursive: true })
  rmSync(runs, { recursive: true })
  await run(process.execPath, [path.join(installed, 'out/main/record.js')], { env })
  expect(readdirSync(runs)).not.toEqual([])
}

test('the tarball installs, runs a lab, and starts the app', { timeout }, async () => {
  // With this variable, the target `all` keeps the checkout's recordings and adds none.
  const ORRERY_COLD = isThoroughTestRun ? '' : '1'
  expect(manifest.scripts.prepack).toMatch(/build\.mjs .*\ball$/)
  await run('npm', ['pack', '--pack-destination', folder], {
    cwd: repositoryRoot,
    env: { ...env, ORRERY_COLD },
  })
  const file = readdirSync(folder).find((name) => name.endsWith('.tgz'))!
  const cwd = await install('packed', path.join(folder, file))
  const installed = path.join(cwd, 'node_modules', 'orrery')
  const files = readdirSync(installed, { recursive: true })
  expect(files).toContain(path.join('resources', 'glossary.md'))
  expect(files).toContain(path.join('resources/starters/languages/go/project/gitignore'))
  const recordedRuns = readdirSync(path.join(installed, 'out/main/runs'))
  expect(recordedRuns.length).toBeGreaterThan(isThoroughTestRun ? 70 : 0)
  const developmentFiles =
    /^(app|renderer|tests|workers)$|^main\/.*\.ts$|\.map$|\.test\.ts$|^out\/\./
  expect(files.filter((name) => developmentFiles.test(String(name)))).toEqual([])
  await expectAcidLabRuns(cwd)
  await expectLabIsServed(cwd)
  await expectStarterIsWritten(cwd)
  await expectProgramIsServed(cwd)
  await expectNewLabRuns(cwd)
  await expectAppUsesRecording(cwd)
  await expectLessonIsRecorded(installed)
})

test('installing from a git repository builds the package', { timeout }, async () => {
  const repository = path.join(folder, 'repository')
  const generated = /^(node_modules|out|dist|test-results|playwright-report|\.git|\.vite)$/
  cpSync(repositoryRoot, repository, {
    recursive: true,
    filter: (source) => !generated.test(path.relative(repositoryRoot, source)),
  })
  const git = (...args: string[]) => run('git', ['-C', repository, ...args], { env })
  await git('init', '-q')
  await git('config', 'maintenance.auto', 'false')
  // Compressing the files for the clone would take longer than the build.
  for (const name of ['core.compression', 'pack.window', 'gc.auto']) await git('config', name, '0')
  await git('add', '-A')
  if (!isThoroughTestRun) {
    // The installation must build the workers, and each other target whose inputs differ in it.
    const reused = '.inputs .stamps.json libraries main postgres preload renderer'.split(' ')
    for (const name of reused.map((it) => path.join('out', it)))
      cpSync(path.join(repositoryRoot, name), path.join(repository, name), { recursive: true })
    await git('add', '--force', 'out')
  }
  await git('-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '-qm', 'All')
  const cwd = await install('cloned', `git+file://${repository}`)
  expect(readdirSync(path.join(cwd, 'node_modules/orrery/out/renderer'))).toContain('index.html')
  await expectAcidLabRuns(cwd)
})
