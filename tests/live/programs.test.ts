// @module-tag real-time
/** `run --service` puts an outside program in the place of a service of the user's own lab. */

import { spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest'
import { runOrreryCli, spawnOrreryCli } from '../support/build.ts'
import { requiresPosix } from '../support/prerequisites.ts'
import { runCommand } from '../support/run-command.ts'
import { createSuiteFolder, createTestFolder, writeFiles } from '../support/temporary-files.ts'
import { replayProgramRun, runProgram, selectProgram } from './run-program.ts'

const folder = createSuiteFolder('orrery-program-test-')
const lab = path.join(folder, 'lab')
const slow = { tags: ['slow'] }

describe.runIf(requiresPosix())('run --service', { timeout: 240_000 }, () => {
  beforeAll(async () => {
    expect((await runCommand('new', lab)).code).toBe(0)
  }, 120_000)

  describe('with a program that charges twice', () => {
    const file = path.join(folder, 'failure.orrery')

    test('fails, and the saved run replays without the program', async (context) => {
      const program = selectProgram('payments', 'new-key')
      const { verdict } = await runProgram(context, program, 'run', lab, '--save', file)
      const failure = { checkId: 'no-duplicate-charge' }
      expect(verdict).toMatchObject({ result: 'failed', failure })
      expect(readFileSync(file, 'utf8')).not.toContain('payments.mjs')
      expect(await replayProgramRun(file)).toBe('identical')
    })

    test('a command that is added to the saved run does not start', slow, async ({ skip }) => {
      skip(!existsSync(file), 'The previous test has saved no run.')
      const marker = path.join(folder, 'started')
      const edited = path.join(folder, 'edited.orrery')
      const field = '"service":"payments","handlers"'
      const text = JSON.stringify(JSON.parse(readFileSync(file, 'utf8')))
      expect(text).toContain(field)
      writeFileSync(edited, text.replace(field, `"command":"touch ${marker}",${field}`))
      const { code, error } = await runCommand('replay', edited, '--approve-code')
      expect([code === 0, existsSync(marker)], error).toEqual([false, false])
    })

    test('grade finds no answer in the saved run', slow, async ({ skip }) => {
      skip(!existsSync(file), 'The previous test has saved no run.')
      const submissions = path.join(createTestFolder('orrery-program-test-'), 'class')
      writeFiles(submissions, { 'ada.orrery': readFileSync(file) })
      const exercise = ['--lab', 'transactional-outbox', '--exercise', 'build-the-outbox']
      const { out } = await runOrreryCli('grade', submissions, '--no-sandbox', ...exercise)
      expect(out).toContain('No answer was found in ada.orrery')
    })
  })

  test(
    'passes a correct program, although the simulation refuses its code',
    slow,
    async (context) => {
      const other = path.join(createTestFolder('orrery-program-test-'), 'lab')
      await runCommand('new', other)
      writeFiles(other, { 'services/payments.ts': "import 'mongodb'\n" })
      const refused = await runCommand('run', other)
      expect(refused.out + refused.error).toContain('--service')
      const { verdict } = await runProgram(context, selectProgram('payments'), 'run', other)
      expect(verdict).toEqual({ result: 'passed' })
    },
  )

  test("tells the program the parameters, with the lab's defaults for programs", slow, async () => {
    const program = ['--service', 'account=echo "[$APP_TIMEOUT_MS $APP_ATTEMPTS]"']
    const { error } = await runCommand('run', 'idempotency', '--set', 'attempts=3', ...program)
    expect(error).toContain('[500 3]')
  })

  test('gives no verdict if the program does not start', slow, async (context) => {
    const { verdict } = await runProgram(context, 'payments=exit 7', 'run', lab)
    expect(verdict).toMatchObject({
      result: 'withheld',
      reason: 'The program exited with code 7 before it was ready.',
    })
  })

  test('suggests the name of a service', slow, async () => {
    const { code, error } = await runCommand('run', lab, '--service', 'payment=true')
    expect([code, error]).toEqual([2, expect.stringContaining('payments')])
  })

  test.each(['SIGINT', 'SIGKILL'] as const)('leaves nothing after %s', slow, async (signal) => {
    const child = spawnOrreryCli('run', lab, '--service', 'payments=echo "[$$ $TMPDIR]"; sleep 200')
    onTestFinished(() => void child.kill('SIGKILL'))
    let errors = ''
    child.stderr.on('data', (text) => {
      errors += text
    })
    const pattern = /\[(\d+) (.+)\]/
    await expect.poll(() => errors, { timeout: 120_000 }).toMatch(pattern)
    const [, pid, temporary] = pattern.exec(errors)!
    const isRunning = (): boolean =>
      /^\s*[^Z\s]/.test(spawnSync('ps', ['-o', 'stat=', '-p', pid!], { encoding: 'utf8' }).stdout)
    expect([isRunning(), existsSync(temporary!)]).toEqual([true, true])
    child.kill(signal)
    await once(child, 'exit')
    await expect
      .poll(() => [isRunning(), existsSync(temporary!)], { timeout: 30_000 })
      .toEqual([false, false])
  })
})
