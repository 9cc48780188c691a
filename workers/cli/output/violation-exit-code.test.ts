import { expect, test } from 'vitest'
import type { CheckResult } from '../../../app/model/protocol/run-types.ts'
import type { SweepAudit, SweepResult, SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import {
  auditRun,
  mergeAudits,
} from '../../../app/simulation/judging/sweep/summarize-verified-checks.ts'
import { evaluateRun, evaluateSweep } from './violation-exit-code.ts'

const check = (kind: CheckResult['kind'], held: boolean, judged = true): CheckResult => {
  return { name: kind, kind, held, judged, witness: null, count: 0 }
}
const passed = check('always', true)
const unobserved = check('sometimes', false)
const fault = { kind: 'drop', from: 'a', to: 'b', nth: 9 } as const

test('a run passes only if a check verified something', () => {
  const gaps = (...checks: CheckResult[]) =>
    evaluateRun({ checks, idleFaults: [] }, true).gaps.join()
  expect(gaps(passed, check('sometimes', true))).toBe('')
  expect(gaps()).toMatch(/No always or eventually check/)
  expect(gaps(check('sometimes', true))).toMatch(/No always or eventually check/)
  expect(gaps(passed, check('eventually', false, false))).toMatch(/could not be evaluated/)
  expect(gaps(passed, unobserved)).toMatch(/was not observed/)
  expect(evaluateRun({ checks: [passed, unobserved], idleFaults: [] }, false).gaps).toEqual([])
  expect(evaluateRun({ checks: [passed], idleFaults: [fault] }, true).gaps).toHaveLength(1)
})

const audit = (index: number, checks: CheckResult[], extra = {}): SweepAudit =>
  auditRun({ index, seed: index, faults: [] }, { checks, error: null, idleFaults: [], ...extra })

function listSweepGaps(options: Partial<SweepSpec>, overrides: Partial<SweepResult>): string {
  const base = { lab: { id: 'a', files: {} }, variant: '', scenario: '', seed: 1, knobs: {} }
  const result: SweepResult = {
    lab: 'a',
    variant: '',
    scenario: '',
    schedules: 1,
    pruned: 0,
    limited: false,
    perSecond: 1,
    violations: 0,
    byCheck: {},
    first: null,
    examples: [],
    shrunk: [],
    unfinished: null,
    error: null,
    audit: audit(0, [passed]),
    ...overrides,
  }
  return evaluateSweep({ base, mode: 'seeds', seeds: 1, ...options }, result).gaps.join()
}

test('a sweep that tested nothing or was cut short is inconclusive', () => {
  expect(listSweepGaps({}, {})).toBe('')
  expect(listSweepGaps({}, { schedules: 0 })).toMatch(/no schedule/)
  expect(listSweepGaps({}, { audit: audit(0, []) })).toMatch(/No always or eventually check/)
  expect(listSweepGaps({}, { audit: audit(0, [passed], { idleFaults: [fault] }) })).toMatch(/fault/)
  expect(listSweepGaps({}, { unfinished: { count: 1, schedule: 0, because: 'x' } })).toMatch(/: x/)
  expect(listSweepGaps({ mode: 'comparisons' }, { comparisons: [] })).toMatch(/no comparisons/)
  expect(listSweepGaps({ mode: 'messages' }, { limited: true })).toMatch(/default limit/)
  expect(listSweepGaps({ mode: 'messages', max: 5 }, { limited: true })).toBe('')
})

test('a sometimes check must be observed in one run of a seed sweep', () => {
  const never = audit(0, [passed, unobserved])
  const once = mergeAudits([never, audit(1, [passed, check('sometimes', true)])])
  expect(listSweepGaps({}, { audit: never })).toMatch(/was not observed/)
  expect(listSweepGaps({}, { audit: once, schedules: 2 })).toBe('')
  expect(listSweepGaps({ mode: 'crash-points' }, { audit: never })).toBe('')
})

test('merged audits report the uncaught error of the lowest schedule', () => {
  const failing = (place: number) => audit(place, [], { error: { code: 'uncaught', message: '' } })
  const { uncaught } = mergeAudits([failing(5), audit(0, []), failing(2)])
  expect(uncaught).toMatchObject({ count: 2, seed: 2 })
})
