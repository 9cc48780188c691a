/** In every lab, verdicts survive harmless edits, and a recorded request can be sent again. */

import { describe, expect, test } from 'vitest'
import { findFirstDivergence } from '../../app/analysis/compare/divergence.ts'
import { listExampleInputs } from '../../app/analysis/inputs/recorded-inputs.ts'
import { parseReplay } from '../../app/analysis/replay/parse-replay.ts'
import {
  createReplay,
  type Replay,
  replayToRunSpec,
  serializeReplay,
} from '../../app/analysis/replay/replay-format.ts'
import { isCheckViolated, type RunSpec } from '../../app/model/protocol/run-types.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder, sampleEvery, selectedLabIds } from '../support/test-scope.ts'
import { runWithTrace } from '../support/traced-run.ts'
import { openLabSession } from './verification/lab-session.ts'

const timeout = 600_000

// A replay needs a valid lab ID, which the template gets only when it is copied.
const labs = selectedLabIds.map((id) => ({
  ...readLabFiles(labsFolder, id),
  id: id.replace(/^_/, ''),
}))

describe.each(sampleEvery(8, labs))('$id', (lab) => {
  test('verdicts survive harmless edits', { timeout }, async () => {
    const session = await openLabSession(supervisor, lab)
    expect(await session.verify({ only: 'edits' })).toEqual([])
  })

  test('a recorded request can be sent again', { timeout }, async () => {
    const { id: scenario, seed } = (await supervisor.describe(lab)).lab!.scenarios[0]!
    const base = { lab, variant: 'pattern', scenario, seed, knobs: {}, history: true }
    const before = await runWithTrace(supervisor, base)
    const atMs = Math.round(before.result.virtualMs / 2)
    const spec: RunSpec = {
      ...base,
      inputs: [{ kind: 'send', atMs, ...listExampleInputs(before.trace)[0]! }],
    }
    const { done, result, trace } = await runWithTrace(supervisor, spec)

    expect(result.error).toBeNull()
    const { event } = result.inputs![0]!.response
    expect(event).toBe(before.trace.rowAt(atMs * 1000) + 1)
    expect(findFirstDivergence(before.trace, trace)?.row).toBe(event)
    expect(done.views?.filter(({ kind }) => kind === 'problem')).toEqual([])
    // A check that finds something in a repeated request has not thrown.
    const thrown = result.checks.filter((it) => !it.judged && !/ found: /.test(it.witness!.because))
    expect(thrown).toEqual([])
    expect(result.checks.filter((it) => isCheckViolated(it) && it.withoutInputs)).toEqual([])

    const replay = parseReplay(serializeReplay(createReplay(spec, result) as Replay)) as Replay
    const repeated = await supervisor.run(replayToRunSpec(replay, lab) as RunSpec).done
    expect(repeated.result.fingerprint).toBe(result.fingerprint)
  })
})
