/** A verdict on a live run does not ask for traffic that the user has added. */

import { expect, test } from 'vitest'
import { blankLabFiles } from '../../app/model/lab/lab-templates.ts'
import type { LiveInput } from '../../app/model/sdk/orrery.d.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const checks = `import { always, eventually } from 'orrery'
export default [
  always('No refund', (run) => run.requests('POST /refunds').map(() => ({ because: 'a refund' }))),
  eventually('An order', (run) => (run.requests().length > 0 ? [] : [{ because: 'no order' }])),
]`

async function judge(inputs: LiveInput[]): Promise<string[]> {
  const lab = { id: 'my-lab', files: { ...blankLabFiles, 'checks.ts': checks } }
  const recording = { epochMs: 0, endMs: 4_000, checks: [], views: [], routes: [], answers: [] }
  const liveRecording = { kind: 'live' as const, ...recording, inputs }
  const spec = { lab, variant: 'pattern', scenario: 'steady', seed: 1, knobs: {}, liveRecording }
  const { result } = await supervisor.run(spec).done
  return result.checks.map(({ held, witness }) => (held ? 'held' : witness!.because))
}

test('says what a check lacks, and judges the others', { timeout: 60_000 }, async () => {
  expect(await judge([{ kind: 'crash', target: 'api', atMs: 500 }])).toEqual([
    expect.stringContaining("without the scenario's traffic"),
    expect.stringContaining('It found: no order'),
  ])
  expect(await judge([{ kind: 'traffic', atMs: 500 }])).toEqual([
    'this live run produced none of the data that this requirement reads',
    'held',
  ])
})
