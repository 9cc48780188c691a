import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { requiresPosix } from '../../../tests/support/prerequisites.ts'
import { createTestFolder, writeFiles } from '../../../tests/support/temporary-files.ts'
import { readEnvFiles } from './read-env-files.ts'

function createFolder(files: Record<string, string | Buffer>): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-env-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  for (const [name, text] of Object.entries(files)) writeFileSync(path.join(folder, name), text)
  return folder
}

test('reads the files that loaders read, but no example', () => {
  const loaded = ['.env', '.env.local', '.env.production', '.envrc', 'dev.env']
  const ignored = ['.env.example', 'sample.env', '.environment', 'env.js']
  const folder = createFolder(Object.fromEntries([...loaded, ...ignored].map((it) => [it, 'A=1'])))
  expect(readEnvFiles(folder)).toEqual(loaded.map((name) => ({ name, variables: { A: '1' } })))
})

test("reads a file that the command names, and the parent's if the folder has none", () => {
  const parent = createFolder({ '.env': 'A=1', 'test.env': 'A=2', 'other.env': 'A=3' })
  const folder = path.join(parent, 'service')
  mkdirSync(folder)
  const listNames = () =>
    readEnvFiles(folder, 'node --env-file=../test.env .').map(({ name }) => path.basename(name))
  expect(listNames()).toEqual(['test.env', '.env'])
  mkdirSync(path.join(folder, '.env'))
  expect(listNames()).toEqual(['test.env'])
})

const workspace = {
  'shop/.env': '',
  'shop/config/.env': '',
  'shop/public/scene.env': ' '.repeat(2 << 20),
  'shop/node_modules/a/.env': '',
  'shop/tests/.env': '',
  'shop/package.json': '{ "scripts": { "start": "npm start -w @shop/api" } }',
  'shop/Makefile': 'serve:\n\tcd backend && gunicorn wsgi\n',
  'shop/apps/api/package.json': '{}',
  'shop/apps/api/.env.local': '',
  'shop/backend/pyproject.toml': '',
  'shop/backend/.env': '',
  'other/.env': '',
}
const ownFiles = ['.env', 'config/.env']

test.each([
  ['node .', ownFiles],
  ['npm start', ['.env', 'apps/api/.env.local', 'config/.env']],
  ['python backend/manage.py', ['backend/.env', ...ownFiles]],
  ['uvicorn backend.main:app', ['.env', 'backend/.env', 'config/.env']],
  ['gunicorn --chdir backend wsgi', ['backend/.env', ...ownFiles]],
  ['make serve', ['backend/.env', ...ownFiles]],
  ['cd "../other" && ./server', ['../other/.env', ...ownFiles]],
  ['python ../other/main.py', ['../other/.env', ...ownFiles]],
])('for %s, reads the subfolders but no unrelated project', (command, names) => {
  const parent = createTestFolder('orrery-env-')
  writeFiles(parent, workspace)
  const files = readEnvFiles(path.join(parent, 'shop'), command)
  expect(files.map(({ name }) => name)).toEqual(names.map(path.normalize))
})

test('ignores a folder and a broken link', () => {
  const folder = createFolder({})
  mkdirSync(path.join(folder, '.env'))
  symlinkSync('missing', path.join(folder, '.env.local'))
  expect(readEnvFiles(folder)).toEqual([])
})

test('reads a file as editors save it', () => {
  const text = '\ufeffA=1\r\nexport B="x y" # Comment\r\nEMPTY= \r\nC=\'a#b\'\r\n'
  const [file] = readEnvFiles(createFolder({ '.env': text }))
  expect(file!.variables).toEqual({ A: '1', B: 'x y', EMPTY: '', C: 'a#b' })
})

test('reads UTF-16, and the syntax of other loaders', () => {
  const text = Buffer.from('\ufeffA: 1\rexport\tB=2\n', 'utf16le')
  expect(readEnvFiles(createFolder({ '.env': text }))[0]!.variables).toEqual({ A: '1', B: '2' })
})

test.runIf(requiresPosix())('refuses a pipe and a huge file', () => {
  const folder = createFolder({})
  execFileSync('mkfifo', [path.join(folder, '.env')])
  expect(() => readEnvFiles(folder)).toThrow('.env is a named pipe')
  const huge = createFolder({ '.env': Buffer.alloc(2 << 20) })
  expect(() => readEnvFiles(huge)).toThrow('.env is larger than 1 MB')
})
