/** Runs and steps through `using` declarations, whose resources are disposed of implicitly. */

import { describe, expect, test } from 'vitest'
import { describeStep } from '../../app/analysis/stepping/describe-step.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { record } from './record.ts'

const metered =
  '{ app: { meter: { requestMs: 1, sendMs: 1, kilobyteMs: 1, stepMs: 0.0001, memoryKb: 999, broker: false } } }'

describe.each([
  ['a plain service', '', undefined],
  ['a service with imports', "import 'node:assert';", undefined],
  ['a metered service', '', metered],
])('%s', (_, prefix, services) => {
  const createSpec = (source: string) =>
    createProgramSpec(
      { 'app.ts': `import { handle, log, sleep } from 'orrery';${prefix}${source}` },
      services,
    )

  test('keeps the request while a resource waits for something that the requests share', async () => {
    const spec = createSpec(`const gates = [500, 600, 700, 800].map((ms) => sleep(ms))
const take = (n, gate) => ({ [Symbol.asyncDispose]: () => (log(n), gates[gate]) })
handle('go', async (n) => {
  {
    using last = { [Symbol.dispose]: () => log(n) }
    await using first = take(n, 1), second = take(n, 0)
  }
  log(n)
  for (await using each of [take(n, 2)]) log(n)
  log(n)
  try { await using failing = take(n, 3); throw new Error() } catch { log(n) }
})`)
    const { logs, result } = await runProgram(supervisor, spec)
    expect(result.error).toBeNull()
    expect(logs).toHaveLength(27)
    expect(new Set(logs.map(({ text, request }) => `${text} ${request}`)).size).toBe(3)
    expect(logs.map(({ request }) => request)).not.toContain(0)
    const { steps, variables } = await record(supervisor, spec)
    await variables.findOrigin({ step: steps.count - 1, path: [] })
  })

  test('disposes of a resource before a returned promise settles', async () => {
    const spec = createSpec(`handle('go', async () => {
  const start = performance.now()
  using timer = { [Symbol.dispose]: () => log(performance.now() - start < 5) }
  return sleep(50)
})`)
    expect((await runProgram(supervisor, spec)).texts).toEqual(['true', 'true', 'true'])
  })

  test('shows each disposal as a step on the line of its declaration', async () => {
    const { steps, requests } = await record(
      supervisor,
      createSpec(`const take = () => ({ async [Symbol.asyncDispose]() {
  await sleep(5) } })
handle('go', async (n) => {
  try {
    await using lock = take()
    using timer = setTimeout(log, 50)
    const until = Temporal.Instant.fromEpochMilliseconds(n)
    await sleep(1).then(() => Promise.reject(new Error('lost')))
  } catch (error) {
    return n
  }
})`),
    )
    const texts = Array.from({ length: steps.count }, (_, step) => step)
      .filter((step) => steps.ofFrame(step, 'request') === requests[0] && steps.site(step).line > 4)
      .map((step) => `${steps.site(step).line} ${describeStep(steps, step)}`)
    expect([...new Set(texts.filter((text) => !text.endsWith(' ')))]).toEqual([
      '5 lock = {}',
      '6 timer = setTimeout(log, 50) = Timeout',
      '7 until = fromEpochMilliseconds(1) = Instant 1970-01-01T00:00:00.001Z',
      '8 returns reject(Error: lost)',
      '6 disposes of timer',
      '5 disposes of lock',
      '8 throws Error: lost',
      '9 error = Error: lost',
      '10 returns 1',
    ])
  })
})
