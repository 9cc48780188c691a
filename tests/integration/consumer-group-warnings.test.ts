/** Checks that consumer group warnings appear in a run's result, at the line that subscribed. */

import { expect, test } from 'vitest'
import { supervisor } from '../support/shared-supervisor.ts'

const bank = `import { handle, publish } from 'orrery'
handle('deposit', (n) => publish('movements', n, { key: String(n) }))`
const ledger = `import { subscribe } from 'orrery'
subscribe('movements', { from: 'start' }, () => {})`

const defaults = { faults: '', replicas: 3, cpuMs: 2, retentionMs: 60_000 }

function createLab({ faults, replicas, cpuMs, retentionMs }: typeof defaults) {
  const definition = `import { constant, crash, lab, pause, scenario, start } from 'orrery'
export default lab({
  services: { bank: {}, ledger: { replicas: ${replicas}, cpuMs: { movements: ${cpuMs} } } },
  topics: { movements: { partitions: 3, retentionMs: ${retentionMs} } },
  scenarios: {
    main: scenario({
      title: 'Deposits',
      about: 'A test.',
      endMs: 9_000,
      load: [constant({ to: 'bank', method: 'deposit', rate: 40, count: 80, startMs: 450, payload: (n) => n })],
      faults: [${faults}],
    }),
  },
})`
  const services = { 'services/bank.ts': bank, 'services/ledger.ts': ledger }
  return {
    id: 'groups',
    files: { 'lab.ts': definition, 'checks.ts': 'export default []', ...services },
  }
}

test.each([
  ['a paused consumer', { faults: "pause('ledger#2').from(700).until(1_700)" }, []],
  ['a slow consumer', { replicas: 1, cpuMs: 60 }, []],
  ['a consumer that starts late', { replicas: 0, faults: "start('ledger').at(2_800)" }, []],
  [
    'a crash',
    { faults: "crash('ledger#1').at(1_000, { restartAfterMs: 500 })" },
    [/session\.timeout\.ms/],
  ],
  [
    'a short retention period',
    { replicas: 1, cpuMs: 60, retentionMs: 1_000 },
    [/^\d+ records expired unread/],
  ],
])('reports the warnings of %s', async (_, settings, messages) => {
  const lab = createLab({ ...defaults, ...settings })
  const spec = { lab, variant: 'pattern', scenario: 'main', seed: 1, knobs: {} }
  const { result } = await supervisor.run(spec).done
  expect(result).toMatchObject({ error: null, uncaught: [] })
  expect(result.remarks).toEqual(
    messages.map((pattern) => ({
      message: expect.stringMatching(pattern),
      file: 'ledger.ts',
      line: 2,
      service: 'ledger',
    })),
  )
})
