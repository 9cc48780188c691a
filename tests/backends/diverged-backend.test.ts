/** A backend that cannot continue its wait is a fault of Orrery, which no check may judge. */
import { afterAll, expect, test, vi } from 'vitest'
import { DivergedBackendError, LatchWaits } from '../../workers/postgres/embedded/latch-waits.ts'
import { closeTestRunner, createTestRunner, observeRun } from '../fixtures/sweep-parity.ts'
import { createProgramSpec } from '../libraries/run-program.ts'

const runner = createTestRunner()
afterAll(() => closeTestRunner(runner))

test('the run ends without a verdict, even if the service catches every error', async () => {
  const code = `import { db, handle } from 'orrery'
handle('go', () => db.query('select pg_sleep(0.1)').catch(() => {}))`
  const spec = createProgramSpec({ 'app.ts': code }, '{ app: { database: true } }', 3_000)
  const judge = vi.spyOn(runner, 'evaluateChecks')
  const resume = vi.spyOn(LatchWaits, 'resume').mockImplementation(() => {
    throw new DivergedBackendError()
  })
  await expect(observeRun(runner, spec)).rejects.toThrow('did not return to the state')
  expect(judge).not.toHaveBeenCalled()
  resume.mockRestore()
})
