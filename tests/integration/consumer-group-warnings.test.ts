/** Checks that consumer group warnings appear in a run's result, at the line that subscribed. */
import { afterAll, expect, test } from 'vitest'
import { createRealSupervisor } from '../support/build.ts'
import { readReleasedLab } from '../support/released-lab.ts'

const lab = readReleasedLab('partitioned-log')
const lines = lab.files['services/ledger.ts']!.split('\n')
const line = lines.findIndex((text) => text.startsWith('subscribe(')) + 1

const supervisor = createRealSupervisor()
afterAll(() => supervisor.close())

test.each([
  ['pause', {}, []],
  ['slow', {}, []],
  ['audit', {}, []],
  ['reader-dies', {}, [/session\.timeout\.ms/]],
  ['slow', { keepMs: 1_000 }, [/^\d+ records expired unread/]],
])('the scenario %s with %j has the warnings %s', async (scenario, knobs, messages) => {
  const { result } = await supervisor.run({ lab, variant: 'pattern', scenario, seed: 1, knobs })
    .done
  expect(result.error).toBeNull()
  expect(result.remarks).toEqual(
    messages.map((pattern) => ({
      message: expect.stringMatching(pattern),
      file: 'ledger.ts',
      line,
      service: 'ledger',
    })),
  )
})
