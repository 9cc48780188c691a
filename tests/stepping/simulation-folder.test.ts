import { expect, test } from 'vitest'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

const spec = createProgramSpec(
  {
    'app.ts': `import { call, handle, log } from 'orrery'
      import { pickAmount } from './simulation/sample-data.ts'
      handle('go', async () => log(await call('bank', 'charge', pickAmount())))`,
    'simulation/sample-data.ts': 'export function pickAmount() { const n = 7; return n }',
    'simulation/bank.ts': `import { handle } from 'orrery'
      handle('charge', (amount) => 'charged ' + amount)`,
  },
  '{ app: {}, bank: {} }',
)

test.each(['simulation', 'threads'] as const)(
  'a service can be in simulation/ (%s)',
  async (host) => {
    const { result, texts } = await runProgram(supervisor, { ...spec, host })
    expect(result.error).toBeNull()
    expect(new Set(texts)).toEqual(new Set(['charged 7']))
  },
)

test('the stepper steps over everything in simulation/', async () => {
  const { steps, run, requests } = await record(supervisor, spec)
  const files = Array.from({ length: steps.count }, (_, step) => steps.site(step).file)
  expect(new Set(files)).toEqual(new Set(['app.ts']))
  expect(run.getRoute(requests[0]!).steps.length).toBeGreaterThan(0)
})

test('the stepper enters a module that only a simulated service imports', async () => {
  const files = {
    'app.ts': "import { call, handle } from 'orrery'; handle('go', () => call('bank', 'fee'))",
    'simulation/bank.ts':
      "import { handle } from 'orrery'; import { fee } from '../lib/fee.ts'; handle('fee', fee)",
    'lib/fee.ts': 'export function fee() {\nreturn 7\n}',
  }
  const { executions } = await record(supervisor, createProgramSpec(files, '{ app: {}, bank: {} }'))
  expect(executions(2, 'lib/fee.ts')).toHaveLength(3)
})
