/** Tests `orrery starter` and its files. These tests need no toolchain. */
import { execSync } from 'node:child_process'
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  realpathSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { starterToolchains } from '../../app/content/starters/starter-toolchains.ts'
import { starterLanguages } from '../../app/content/starters/starter-types.ts'
import { version } from '../../package.json' with { type: 'json' }
import { findOrreryCommand } from '../../workers/orrery-command.ts'
import { createStarter, listStarters } from '../../workers/starters.ts'
import { runCommand } from '../support/run-command.ts'
import { repositoryRoot } from '../support/source-files.ts'

const patterns = path.join(repositoryRoot, 'patterns')
const contracts = listStarters(patterns)
const root = realpathSync(mkdtempSync(path.join(os.tmpdir(), 'orrery-starter-')))
afterAll(() => rmSync(root, { recursive: true, force: true }))

const outbox = ['transactional-outbox', 'build-the-outbox']
const writeOutbox = (folder: string, ...flags: string[]) =>
  runCommand('starter', ...outbox, path.join(root, folder), ...flags)
const read = (...parts: string[]): string => readFileSync(path.join(root, ...parts), 'utf8')

test.for(contracts)('the solutions of $exercise change only the main file', (contract) => {
  for (const language of starterLanguages) {
    const request = { contract, language, task: { title: 'Title' }, orreryCommand: 'orrery' }
    const { files, solutionFiles } = createStarter(patterns, request)
    const { mainFile } = starterToolchains[language]
    expect(Object.keys(solutionFiles)).toEqual([mainFile])
    expect(Object.keys(files)).toContain(mainFile)
    expect(solutionFiles[mainFile]).not.toBe(files[mainFile])
    expect(files['.gitignore']).toContain('result.json')
  }
})

test.for(contracts)('the README of $exercise names no TypeScript file', async (contract) => {
  const { lab, exercise, service } = contract
  const folder = path.join(root, exercise)
  await runCommand('starter', lab, exercise, '--language', 'other', folder)
  expect(readdirSync(folder)).toEqual(['README.md'])
  const readme = read(exercise, 'README.md')
  expect(readme).toMatch(/## Requirements\n\n- /)
  expect(readme).toContain(`--service ${service}="COMMAND"`)
  expect(readme).toContain('no sandbox')
  expect(readme).not.toMatch(/\.ts\b/)
})

test('writes a project, and with --solution its solution', async () => {
  const { out } = await writeOutbox('go', '--language', 'go')
  expect(out).toMatch(/go build -o service && node .* --service order="\.\/service" --result/)
  expect(readdirSync(path.join(root, 'go')).sort().join(' ')).toBe(
    '.gitignore README.md database.go go.mod go.sum main.go publisher.go server.go',
  )
  expect(read('go', 'main.go')).not.toContain('outbox')
  await writeOutbox('solved', '--language', 'go', '--solution')
  expect(read('solved', 'main.go')).toContain('insert into outbox')
})

test('writes nothing if one of the files exists', async () => {
  mkdirSync(path.join(root, 'mine'))
  writeFileSync(path.join(root, 'mine', 'main.py'), 'my answer')
  const { code, error } = await writeOutbox('mine', '--language', 'python')
  expect(code).toBe(2)
  expect(error).toContain('already contains main.py')
  expect(readdirSync(path.join(root, 'mine'))).toEqual(['main.py'])
  expect(read('mine', 'main.py')).toBe('my answer')
  expect((await writeOutbox('mine/main.py', '--language', 'go')).error).toContain('Cannot write')
})

test.for([
  { args: ['outbox', 'build-the-outbox', '--language', 'go'], told: outbox.join(' ') },
  { args: ['idempotency', 'cancel-by-key', '--language', 'go'], told: 'store-key-atomically' },
  { args: [...outbox, '--language', 'rust'], told: 'python, go, java and other' },
  { args: outbox, told: 'Missing --language' },
  { args: [...outbox, '--language', 'other', '--solution'], told: 'only for python, go and java' },
])('$args is refused with the valid choices', async ({ args, told }) => {
  const folder = path.join(root, 'refused')
  const { code, error } = await runCommand('starter', ...args, folder)
  expect(code).toBe(2)
  expect(error).toContain(told)
  expect(existsSync(folder)).toBe(false)
})

test('the command of a clone works from another folder', () => {
  expect(String(execSync(`${findOrreryCommand()} --version`, { cwd: root }))).toContain(version)
})

test('an installed app is called orrery only if that name leads to it', () => {
  const app = path.join(root, 'my apps')
  const bin = path.join(root, 'bin')
  for (const folder of [app, bin]) mkdirSync(folder)
  writeFileSync(path.join(app, 'orrery'), '')
  const find = (platform: string, name: string): string =>
    findOrreryCommand({
      platform,
      packageFolder: path.join(app, 'app.asar'),
      executable: path.join(app, name),
      searchFolders: [bin],
    })
  expect(find('darwin', 'Orrery')).toBe(`'${app}/Orrery'`)
  expect(find('win32', 'Orrery.exe')).toBe(`"${app}/orrery.cmd"`)
  writeFileSync(path.join(bin, 'orrery.cmd'), '')
  expect(find('win32', 'Orrery.exe')).toBe('orrery')

  writeFileSync(path.join(bin, 'orrery'), 'another version')
  expect(find('linux', 'orrery-bin')).toBe(`'${app}/orrery'`)
  rmSync(path.join(bin, 'orrery'))
  symlinkSync(path.join(app, 'orrery'), path.join(bin, 'orrery'))
  expect(find('linux', 'orrery-bin')).toBe('orrery')
})
