/** Every lab goes live and replays identically, with and without a viewer. */

import { expect, test } from 'vitest'
import type { LiveAccess } from '../../app/model/protocol/live-types.ts'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import { parseRequestLine } from '../../app/model/protocol/user-inputs.ts'
import { getLabFolder } from '../../workers/content-paths.ts'
import { readLiveSettings } from '../../workers/live/live-settings.ts'
import { createLivePassword, startLiveRun } from '../../workers/live/start-live-run.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { labsFolder, sampleEvery, selectedLabIds } from '../support/test-scope.ts'

const labs = selectedLabIds.map((id) => readLabFiles(labsFolder, id))

function sendExample({ system, addresses }: LiveAccess): Promise<unknown> {
  const {
    to = system.services[0]!,
    method: line = 'GET /',
    headers = {},
    body = null,
  } = system.examples[0] ?? {}
  const { method, path } = parseRequestLine(line) ?? { method: 'POST', path: `/${line}` }
  // Some requests take longer than the run.
  return fetch(addresses.http[to] + path, { method, headers, body }).catch(() => {})
}

test.each(sampleEvery(8, labs))('$id', { timeout: 300_000 }, async (lab) => {
  const { id: scenario, seed } = (await supervisor.describe(lab)).lab!.scenarios[0]!
  for (const history of [true, false]) {
    let [hasInput, reports] = [false, 0]
    const live = startLiveRun(supervisor, {
      spec: { lab, variant: 'pattern', scenario, seed, knobs: {}, history },
      settings: readLiveSettings(labsFolder, getLabFolder(labsFolder, lab.id)),
      password: createLivePassword(),
      firstPort: 0,
      ports: new Map(),
      onReady: sendExample,
      onActivity(entries) {
        hasInput ||= entries.some(({ kind }) => kind === 'http')
      },
      onReport(report) {
        if (!hasInput || report.type !== 'progress' || (history && !report.snapshot)) return
        if (++reports === 1 && history) live.control({ kind: 'traffic' })
        else live.stop()
      },
    })
    const { done, recorded, reason } = await live.done
    expect(reason).toBeUndefined()
    const { result } = await supervisor.run({ ...recorded!, history: !history }).done
    expect(result.fingerprint).toBe(done.result.fingerprint)
    expect(result.live?.divergence).toBeUndefined()
    expect(result.checks.filter(isCheckViolated)).toEqual([])
  }
})
