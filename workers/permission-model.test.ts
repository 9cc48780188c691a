import { spawnSync } from 'node:child_process'
import path from 'node:path'
import { expect, test } from 'vitest'
import { createTestFolder, writeFiles } from '../tests/support/temporary-files.ts'
import { listPermissionFlags } from './permission-model.ts'

/** Lab code runs in a worker thread, which has its own environment. */
const program = `
const fs = require('node:fs')
const { Worker, isMainThread } = require('node:worker_threads')
const attempts = [
  () => fs.readFileSync(__filename),
  () => fs.readFileSync(__dirname + '/../notes.txt'),
  () => fs.writeFileSync(__dirname + '/new.txt', ''),
  () => require('node:child_process').spawnSync(process.execPath, ['--version']),
]
if (isMainThread) new Worker(__filename, { env: { TZ: 'UTC' } })
else
  for (const attempt of attempts) {
    try {
      attempt()
      console.log('allowed')
    } catch (error) {
      console.log(error.code)
    }
  }
`

test('a thread reads only the program, writes nothing, and starts no other program', () => {
  const folder = createTestFolder('orrery-permissions-')
  writeFiles(folder, { 'app/main.cjs': program, 'notes.txt': 'private' })
  const app = path.join(folder, 'app')
  const args = [...listPermissionFlags([app]), path.join(app, 'main.cjs')]
  const { stdout, stderr } = spawnSync(process.execPath, args, { encoding: 'utf8' })
  expect(stderr).toBe('')
  expect(stdout.trim().split('\n')).toEqual(['allowed', ...Array(3).fill('ERR_ACCESS_DENIED')])
})
