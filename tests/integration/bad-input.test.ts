/** Unusual input gets its ordinary result or a clear refusal on the command line. */

import { readFileSync, truncateSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { requiresPosix } from '../support/prerequisites.ts'
import { runCommand } from '../support/run-command.ts'
import { createTestFolder, writeFiles } from '../support/temporary-files.ts'

vi.setConfig({ testTimeout: 120_000 })

function createFolder(files: Record<string, string>): string {
  const folder = createTestFolder('orrery-bad-input-')
  writeFiles(folder, files)
  return folder
}

test('a wrong answer with very long words, lines, and gaps gets its report', async () => {
  const folder = path.join(createFolder({}), 'answer')
  const exercise = ['exercise', 'retry', 'cap-the-backoff']
  await runCommand(...exercise, '--start', folder)
  const comments = ['3fa9'.repeat(50_000), 'a = '.repeat(25_000), `${' '.repeat(150_000)}.`]
  const shop = readFileSync(path.join(folder, 'shop.ts'), 'utf8')
  writeFiles(folder, { 'shop.ts': [shop, ...comments].join('\n// ') + '\n'.repeat(30_000) })
  const { code, out, error } = await runCommand(...exercise, '--code', folder)
  expect(code, out + error).toBe(3)
  expect(out).toContain('observed')
})

test('a source file beyond a limit is named, together with the limit', async () => {
  const proto = readFileSync('patterns/rpc-and-rest/services/proto/bank.proto', 'utf8')
  const folder = createFolder({ 'proto/bank.proto': proto + '\n'.repeat(34_000) })
  const run = () => runCommand('run', 'rpc-and-rest', '--code', folder)
  expect((await run()).error).toMatch(/bank\.proto:1: this file has 34,\d+ lines.* 32,767 lines/i)
  const refusal = {
    code: 2,
    error: expect.stringContaining('bank.proto is too large. The limit is 524,288 characters.'),
  }
  writeFiles(folder, { 'proto/bank.proto': `${proto}// ${'x'.repeat(600_000)}` })
  expect(await run()).toMatchObject(refusal)
  // Node.js could not even read a file of this size. It occupies no space on most file systems.
  if (process.platform !== 'win32') truncateSync(path.join(folder, 'proto/bank.proto'), 3e9)
  expect(await run()).toMatchObject(refusal)
})

test('a service file with too many lines is named, together with the limit', async () => {
  const shop = readFileSync('patterns/retry/services/shop.ts', 'utf8')
  const folder = createFolder({ 'shop.ts': '\n'.repeat(33_000) + shop })
  const { error } = await runCommand('run', 'retry', '--code', folder)
  expect(error).toMatch(/shop\.ts:1: this file has 33,\d+ lines.* 32,768/i)
})

test('the color codes in a service’s log do not reach the output', async () => {
  const shop = readFileSync('patterns/retry/services/shop.ts', 'utf8')
  const folder = createFolder({ 'shop.ts': `${shop}console.log('a \\x1b[31mred\\x1b[0m word')` })
  const { out } = await runCommand('run', 'retry', '--code', folder, '--watch')
  expect(out).toContain('a red word')
  expect(out).not.toContain('\x1b')
})

test.runIf(requiresPosix())('a verdict appears if its file cannot be saved', async () => {
  const folder = createFolder({ 'results/keep': '' })
  const file = path.join(folder, 'results', 'result.json')
  // The program moves the folder, so every later write fails.
  const program = `account=mv "${folder}/results" "${folder}/moved"; echo moved it; false`
  const exercise = ['exercise', 'idempotency', 'store-key-atomically']
  const { code, out, error } = await runCommand(...exercise, '--service', program, '--result', file)
  expect(out).toContain('moved it')
  expect(error).toContain(`${file} could not be saved`)
  expect(error).not.toMatch(/^\s+at /m)
  expect(code).toBe(1)
})
