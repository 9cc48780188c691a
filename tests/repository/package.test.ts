/** Tests installing Orrery from a tarball and from a git repository. */
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { readLabRecords } from '../labs/verification/lab-records.mjs'
import { repositoryRoot } from '../support/source-files.ts'
import { hasToolchain } from '../support/toolchains.ts'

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
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const args = 'run acid-transactions --variant locked --scenario last-seats --seed 1'.split(' ')
  const { stdout } = await run(program, [...args, '--fail-on-violation'], { cwd, env })
  expect(stdout).toContain(readLabRecords()['acid-transactions']!.runs['last-seats locked 1'])
  expect(stdout).toContain('npx orrery run acid-transactions')
}

/** Takes the shop live with the installed command, and reads its page and a product. */
async function expectLabIsServed(cwd: string): Promise<void> {
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const child = spawn(program, ['serve', 'reference-shop', '--json', '--port', '0'], {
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
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  await run(program, ['new', 'shop'], { cwd, env })
  expect(readdirSync(path.join(cwd, 'shop', '.orrery'))).toContain('orrery.d.ts')
  const { stdout } = await run(program, ['run', 'shop', '--fail-on-violation'], { cwd, env })
  expect(stdout).toContain('npx orrery run ./shop --scenario')
}

/** Writes a starter outside the installation, and runs its commands as printed. */
async function expectStarterIsJudged(cwd: string): Promise<void> {
  if (!hasToolchain('python')) return
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const project = `${cwd}-starter`
  const args = ['transactional-outbox', 'build-the-outbox', project, '--language', 'python']
  const written = await run(program, ['starter', ...args, '--json'], { cwd, env })
  const { setupCommands, checkCommand } = JSON.parse(written.stdout)
  const options = { cwd: project, env: { ...process.env, ...withoutServers } }
  await run('sh', ['-c', setupCommands.join(' && ')], options)
  const { stdout } = await run('sh', ['-c', `${checkCommand}; test $? = 3`], options)
  expect(stdout).toMatch(/is stored, but 0 events were published/)
}

/** Checks that the installed app starts and serves the UI. */
async function expectAppStarts(cwd: string): Promise<void> {
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const child = spawn(program, ['--no-open', '--data', path.join(cwd, 'data')], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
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
  child.kill('SIGTERM')
  expect(await ended).toBe(0)
}

test('the tarball installs, runs a lab, and starts the app', { timeout }, async () => {
  await run('npm', ['pack', '--pack-destination', folder], {
    cwd: repositoryRoot,
    env: { ...env, ORRERY_COLD: '' },
  })
  const file = readdirSync(folder).find((name) => name.endsWith('.tgz'))!
  const cwd = await install('packed', path.join(folder, file))
  const files = readdirSync(path.join(cwd, 'node_modules', 'orrery'), { recursive: true })
  expect(files).toContain(path.join('resources', 'glossary.md'))
  expect(files).toContain(path.join('resources/starters/languages/go/project/gitignore'))
  const recordedRuns = readdirSync(path.join(cwd, 'node_modules/orrery/out/main/runs'))
  expect(recordedRuns.length).toBeGreaterThan(70)
  const developmentFiles =
    /^(app|renderer|tests|workers)$|^main\/.*\.ts$|\.map$|\.test\.ts$|^out\/\./
  expect(files.filter((name) => developmentFiles.test(String(name)))).toEqual([])
  await expectAcidLabRuns(cwd)
  await expectLabIsServed(cwd)
  await expectStarterIsJudged(cwd)
  await expectNewLabRuns(cwd)
  await expectAppStarts(cwd)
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
  await git('add', '-A')
  await git('-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '-qm', 'All')
  const cwd = await install('cloned', `git+file://${repository}`)
  await expectAcidLabRuns(cwd)
  await expectLabIsServed(cwd)
  await expectStarterIsJudged(cwd)
})
