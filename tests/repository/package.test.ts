/** Orrery as others install it: from a packed file, and from a git repository. */
import { execFile, spawn } from 'node:child_process'
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, test } from 'vitest'
import { root } from '../support/source-files.ts'

const run = promisify(execFile)
const timeout = 600_000
/** What npm tells the scripts of one package is not true in another. */
const ofThisPackage = /^npm_(package|lifecycle)_|^npm_config_local_prefix$/
const env = Object.fromEntries(
  Object.entries(process.env).filter(([name]) => !ofThisPackage.test(name)),
)

let folder: string
beforeAll(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-package-'))
})
afterAll(() => rmSync(folder, { recursive: true, force: true }))

/** Installs a package in an empty folder and answers that. */
async function installed(name: string, source: string): Promise<string> {
  const cwd = path.join(folder, name)
  mkdirSync(cwd)
  writeFileSync(path.join(cwd, 'package.json'), '{ "private": true }')
  const quiet = ['--no-audit', '--no-fund', '--prefer-offline']
  await run('npm', ['install', ...quiet, source], { cwd, env })
  return cwd
}

/** A lab runs by the installed command, which tells how to run it again by itself. */
async function runsALab(cwd: string): Promise<void> {
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const { stdout } = await run(program, ['run', 'transactional-outbox'], { cwd, env })
  expect(stdout).toMatch(/^fingerprint {2}[0-9a-f]{64}$/m)
  expect(stdout).toContain('npx orrery run transactional-outbox --scenario')
}

/** The app opens from there, and serves its window. */
async function opens(cwd: string): Promise<void> {
  const program = path.join(cwd, 'node_modules', '.bin', 'orrery')
  const child = spawn(program, ['--no-open', '--data', path.join(cwd, 'data')], {
    cwd,
    env,
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = new Promise((resolve) => child.once('exit', resolve))
  const url = await new Promise<string>((resolve) => {
    let said = ''
    child.stdout.on('data', (bytes) => {
      said += bytes
      const found = /Orrery is at (\S+)/.exec(said)?.[1]
      if (found) resolve(found)
    })
  })
  expect(await (await fetch(url)).text()).toContain('<div id="root">')
  child.kill('SIGTERM')
  expect(await ended).toBe(0)
}

test('package: packed, it installs, runs a lab and opens', { timeout }, async () => {
  await run('npm', ['pack', '--pack-destination', folder], { cwd: root, env })
  const file = readdirSync(folder).find((name) => name.endsWith('.tgz'))!
  const cwd = await installed('packed', path.join(folder, file))
  const files = readdirSync(path.join(cwd, 'node_modules', 'orrery'), { recursive: true })
  expect(files).toContain(path.join('patterns', 'glossary.md'))
  const isForUs = /^(app|renderer|tests|workers)$|^main\/.*\.ts$|\.map$|\.test\.ts$|^out\/\./
  expect(files.filter((name) => isForUs.test(String(name)))).toEqual([])
  await runsALab(cwd)
  await opens(cwd)
})

test('package: from a git repository it is built by installing it', { timeout }, async () => {
  const repository = path.join(folder, 'repository')
  const own = /^(node_modules|out|dist|test-results|playwright-report|\.git|\.vite)$/
  cpSync(root, repository, {
    recursive: true,
    filter: (source) => !own.test(path.relative(root, source)),
  })
  const git = (...words: string[]) => run('git', ['-C', repository, ...words], { env })
  await git('init', '-q')
  await git('add', '-A')
  await git('-c', 'user.name=test', '-c', 'user.email=test@localhost', 'commit', '-qm', 'All')
  await runsALab(await installed('cloned', `git+file://${repository}`))
})
