/** Tests the effect of `skew` faults on service code, and the sweep that injects them. */

import { expect, test } from 'vitest'
import { sweepAndShrink } from '../../app/judge/sweep-and-shrink.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Fault } from '../../app/model/sdk/orrery.d.ts'
import { createFixtureLab, createResultCheck } from '../fixtures/verify-labs.ts'
import { supervisor } from '../support/shared-supervisor.ts'

const createSpec = (files: Record<string, string>, faults: Fault[] = []): RunSpec => ({
  lab: { id: 'fixture', files },
  variant: 'pattern',
  scenario: 'steady',
  seed: 1,
  knobs: {},
  faults,
})

/** Each instance logs `virtual time:offset of Date` at its start and then every second. */
async function readClocks(...faults: Fault[]) {
  const code = `const now = () => Number(process.hrtime.bigint()) / 1e6
    const read = () => console.log(
      Math.round(now()) + ':' + Math.round(Date.now() - Date.UTC(2026, 0) - now()),
      +new Date() === Date.now() ? '' : 'new Date() disagrees')
    read(); setInterval(read, 1000); handle('get', () => 1)`
  const files = createFixtureLab({
    code: { api: code, other: code },
    checks: `always('log', (run) => ({ because: ['api', 'other'].map((name) => run.events('log')
      .filter(({ instance }) => instance === name).map(({ payload }) => String(payload).trim()).join(' ')).join('|') }))`,
  })
  const { result } = await supervisor.run(createSpec(files, faults)).done
  return result.error?.message ?? result.checks[0]!.witness!.because
}

const skew = (atMs: number, change: object): Fault => ({
  kind: 'skew',
  target: 'api',
  atMs,
  ...change,
})
const exact = '0:0 1000:0 2000:0 3000:0 4000:0'

test('an offset applies from the first line, and only to Date on that instance', async () => {
  expect(await readClocks(skew(0, { stepMs: -700 }))).toBe(
    `0:-700 1000:-700 2000:-700 3000:-700 4000:-700|${exact}`,
  )
})

test('steps add up, a step keeps the drift, and a new drift keeps the offset', async () => {
  const faults = [
    skew(500, { driftPpm: 100_000 }),
    skew(1_500, { stepMs: -5_000 }),
    skew(2_500, { driftPpm: 0, stepMs: 1_000 }),
  ]
  expect(await readClocks(...faults)).toBe(`0:0 1000:50 2000:-4850 3000:-3800 4000:-3800|${exact}`)
})

test('the clock belongs to the machine, so it survives a restart', async () => {
  const crash: Fault = { kind: 'crash', target: 'api', when: { atMs: 1_200 }, restartAfterMs: 800 }
  expect(await readClocks(crash, skew(500, { stepMs: 30 }), skew(1_500, { stepMs: 3 }))).toBe(
    `0:0 1000:30 2000:33 3000:33 4000:33|${exact}`,
  )
})

test.each([
  [{}, 'needs stepMs, driftPpm, or both'],
  [{ driftPpm: -2e6 }, 'must be from -1000000 to 1000000, but is -2000000'],
  [{ stepMs: 1, target: 'broker' }, 'not supported for the broker'],
])('rejects %j', async (change, message) => {
  expect(await readClocks(skew(0, change))).toContain(message)
})

test('a sweep finds a backward step for a wall clock, and nothing for a monotonic one', async () => {
  const sweep = async (clock: string) => {
    const files = createFixtureLab({
      rate: 5,
      code: {
        api: `let last = -Infinity
          handle('get', () => { const gap = ${clock}.now() - last; last = ${clock}.now(); return gap > 0 })`,
      },
      checks: createResultCheck('IDs increase', 'result !== true', 'invariant'),
    })
    const spec = { base: createSpec(files), mode: 'clocks', seeds: 1 } as const
    return (await sweepAndShrink(supervisor, spec, 1).done).result
  }
  const { shrunk, coverage } = await sweep('Date')
  // The requests are 200 ms apart, so no smaller step can fail.
  expect(shrunk[0]!.faults).toMatchObject([{ kind: 'skew', target: 'api', stepMs: -200 }])
  expect(coverage).toMatchObject({ faultKinds: { tried: ['skew'] }, targets: [{ runs: 46 }] })
  expect(await sweep('performance')).toMatchObject({ schedules: 46, violations: 0 })
})
