/** Repeats faults that the sample in the ordinary verification can miss. */

import path from 'node:path'
import { expect, test } from 'vitest'
import { isCheckViolated } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { readLabFiles } from '../../workers/read-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'
import { repositoryRoot } from '../support/source-files.ts'

type Case = readonly [lab: string, name: string, scenario: string, seed: number, fault: Fault]

const cases: readonly Case[] = [
  [
    'eventual-consistency',
    'a repeated visit',
    'replies',
    2,
    { kind: 'duplicate', from: 'people', to: 'phone', nth: 5 },
  ],
  [
    'eventual-consistency',
    'a restart during a database outage',
    'replica-crash',
    7,
    { kind: 'crash', target: 'database/replica#2', when: { atMs: 580 }, restartAfterMs: 300 },
  ],
  [
    'object-store',
    'an outage that outlasts all retries',
    'log',
    1,
    { kind: 'crash', target: 'store', when: { atMs: 255 }, restartAfterMs: 1012 },
  ],
]

test.each(cases)('%s tolerates %s', { timeout: 120_000 }, async (id, _, scenario, seed, fault) => {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), id)
  const spec = { lab, variant: 'pattern', scenario, seed, knobs: {}, faults: [fault] }
  const { result } = await supervisor.run(spec).done
  expect(result.error).toBeNull()
  expect(result.uncaught).toEqual([])
  const { checks } = (await supervisor.describe(lab)).lab!
  const invariants = result.checks.filter((check) =>
    checks.some(({ name, role }) => name === check.name && role === 'invariant'),
  )
  expect(invariants.length).toBeGreaterThan(0)
  expect(invariants.filter(isCheckViolated)).toEqual([])
})

test('idempotency calls the first response the original if a later request overtakes', {
  timeout: 120_000,
}, async () => {
  const lab = readLabFiles(path.join(repositoryRoot, 'patterns'), 'idempotency')
  const faults: Fault[] = [{ kind: 'delay', from: 'partner', to: 'account', nth: 1, byMs: 50 }]
  const spec = { lab, variant: 'naive', scenario: 'concurrent-duplicates', seed: 1, knobs: {} }
  const { result } = await supervisor.run({ ...spec, faults }).done
  const { witness } = result.checks.find(({ name }) => name.includes('original response'))!
  const [, duplicate, original] = /balance (\d+); expected the original (\d+)/.exec(
    witness!.because,
  )!
  expect(Number(duplicate)).toBe(2 * Number(original))
})
