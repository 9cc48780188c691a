import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, beforeAll, expect, test, vi } from 'vitest'
import type { LabProcessExit } from '../../app/supervisor/lab-process-interface.ts'
import { createUtilityProcessFactory } from './utility-process.ts'

vi.mock('electron', () => import('../../tests/fake-electron/utility-process.ts'))

let folder: string
beforeAll(() => {
  folder = mkdtempSync(path.join(os.tmpdir(), 'orrery-utility-'))
  vi.stubEnv('ORRERY_PARENT_PORT', path.resolve('tests/fake-electron/parent-port.cjs'))
  vi.stubEnv('ORRERY_SECRET', 'ours')
})
afterAll(() => {
  vi.unstubAllEnvs()
  rmSync(folder, { recursive: true, force: true })
})

function runToExit(program: string): Promise<LabProcessExit> {
  const file = path.join(folder, 'program.cjs')
  writeFileSync(file, program)
  return new Promise((resolve) => createUtilityProcessFactory(file)().onExit(resolve))
}

test('reports the signal and the last stderr output of a process that aborts', async () => {
  const output = 'x'.repeat(3_000)
  const exit = await runToExit(`process.stderr.write('${output} last', () => process.abort())`)
  expect(exit).toMatchObject({ code: null, signal: 'SIGABRT' })
  expect(exit.stderr).toContain(`${output} last`)
})

test("reports the exit code, limits the heap, and does not pass on the parent's environment", async () => {
  const exit = await runToExit(`
    const heap = require('node:v8').getHeapStatistics().heap_size_limit >> 20
    const words = [heap < 1_000, process.env.ORRERY_SECRET].join(' ')
    process.stderr.write(words, () => process.exit(70))`)
  expect(exit).toEqual({ code: 70, signal: null, stderr: 'true ' })
})
