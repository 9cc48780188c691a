/** Verifies that `Temporal` and UUIDs read the virtual clock, and that local time is always UTC. */

import { expect, test } from 'vitest'
import { runEpochMs } from '../../app/model/protocol/run-epoch.ts'
import { compileLab } from '../../workers/compile.ts'
import { createProgramSpec, runProgram } from '../libraries/run-program.ts'
import { supervisor } from '../support/shared-supervisor.ts'

function runApp(code: string, options = '{}') {
  const source = `import { handle, log, sleep } from 'orrery'\nhandle('go', () => 1)\n${code}`
  return runProgram(supervisor, createProgramSpec({ 'app.ts': source }, `{ app: ${options} }`))
}

test('Temporal.Now follows the virtual clock', async () => {
  const { texts } = await runApp(`await sleep(1_250)
const { Now } = Temporal
log(String([Now.instant(), Now.timeZoneId(), Now.zonedDateTimeISO(), Now.plainDateTimeISO()]))
log(String([Now.zonedDateTimeISO('Asia/Tokyo'), Now.plainDateISO('-08:00'), Now.plainTimeISO()]))`)
  const now = Temporal.Instant.fromEpochMilliseconds(runEpochMs + 1_250)
  const [utc, tokyo, west] = ['UTC', 'Asia/Tokyo', '-08:00'].map((id) => now.toZonedDateTimeISO(id))
  expect(texts).toEqual([
    String([now, 'UTC', utc, utc!.toPlainDateTime()]),
    String([tokyo, west!.toPlainDate(), utc!.toPlainTime()]),
  ])
})

test("a lab's own files have no Temporal.Now", () => {
  expect(compileLab('lab.ts', 'export default Temporal.Now.instant()')).toMatchObject({
    problem: { message: expect.stringContaining('`Temporal.Now` is not available') },
  })
})

test.each([
  "Temporal.Now.zonedDateTimeISO('Europe/Berlin').toLocaleString()",
  "Temporal.Now.plainDateISO().toLocaleString('de')",
  "Temporal.Now.plainDateISO().toLocaleString('en-US', { hour: 'numeric' })",
  "Temporal.Duration.from('PT1H').toLocaleString()",
  'new Intl.DateTimeFormat().format(Temporal.Now.plainDateISO())',
])('refuses the format %s', async (expression) => {
  const { result } = await runApp(expression)
  expect(result.error?.message).toContain('is not available in the simulation')
})

test('a version 7 UUID has the virtual time, and repeats with the seed', async () => {
  const code = `import { randomUUIDv7 } from 'node:crypto'
await sleep(5)
log(randomUUIDv7())
log(randomUUIDv7())`
  const { texts } = await runApp(code)
  expect(new Set(texts).size).toBe(2)
  for (const id of texts)
    expect(Number.parseInt(id.replace('-', '').slice(0, 12), 16)).toBe(runEpochMs + 5)
  expect((await runApp(code)).texts).toEqual(texts)
})

test('refuses a TZ other than UTC, in lab.ts and in the code', async () => {
  const problem = "cannot be 'America/New_York', because the local time of a simulated service"
  const declared = await runApp('', "{ env: { TZ: 'America/New_York' } }")
  expect(declared.result.error?.message).toContain(`TZ in the env of service 'app' ${problem}`)
  const assigned = await runApp("process.env.TZ = 'America/New_York'")
  expect(assigned.result.error).toMatchObject({
    line: 3,
    message: expect.stringContaining(`process.env.TZ ${problem}`),
  })
  const utc = await runApp("process.env.TZ = 'UTC'", "{ env: { TZ: 'Etc/UTC' } }")
  expect(utc.result.error).toBeNull()
})
