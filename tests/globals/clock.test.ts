/**
 * Verifies that virtual time does not advance during synchronous code and that busy-waiting is
 * reported.
 */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'
import { runServicesAndCollectLogs } from './run-services.ts'

const waits = [
  'const end = Date.now() + 50\n  while (Date.now() < end) {}',
  'const from = performance.now()\n  while (performance.now() - from < 50);',
  'const end = new Date().getTime() + 50\n  do {} while (new Date().getTime() < end)',
]
test.each(waits)('reports the busy-wait %j and suggests a fix', async (wait) => {
  const busy = `import { handle } from 'orrery'\nhandle('go', () => {\n  ${wait}\n})\n`
  const { error } = await runServicesAndCollectLogs(supervisor, busy)
  expect(error).toMatchObject({ file: 'first.ts', line: 4 })
  expect(error?.message).toMatch(
    /^RangeError: Virtual time does not advance .* `await work\(50, \{ blocking: true \}\)` to/,
  )
})

test('allows a loop to read the clock a million times', async () => {
  const code = `import { handle, log } from 'orrery'
handle('go', () => {
  let last = 0
  for (let i = 0; i < 1_000_000; i++) last = Date.now()
  log(last)
})`
  const { error, first } = await runServicesAndCollectLogs(supervisor, code)
  expect(error).toBeNull()
  expect(first).toHaveLength(2)
})
