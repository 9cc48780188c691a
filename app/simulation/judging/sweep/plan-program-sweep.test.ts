import { expect, test } from 'vitest'
import { type ProgramSweepSettings, planProgramSweep } from './plan-program-sweep.ts'

const settings: ProgramSweepSettings = {
  first: {
    name: 'main',
    scenario: 'orders',
    seed: 7,
    knobs: {},
    faults: [],
    withoutScenarioFaults: false,
    isDeclared: true,
    invariantsOnly: false,
  },
  service: 'shop',
  instances: 2,
  database: 'shop',
  crashPointCounts: {
    query: 9,
    'query:insert into orders': 8,
    'query:update stock': 1,
    'commit:update stock': 1,
    'publish:orders': 8,
    'ack:payments': 2,
  },
  seeds: 3,
  hasCrashes: true,
  pauseMs: 500,
}

const describePlan = (changes: Partial<ProgramSweepSettings>) =>
  planProgramSweep({ ...settings, ...changes }).map(({ seed, faults: [fault] }) => {
    if (fault?.kind === 'pause') return `pause ${fault.after!.point}`
    return fault?.kind === 'crash' ? Object.values(fault.when).join(' ') : (fault?.kind ?? seed)
  })

test('crashes around each distinct step once, and later in the run after a visible one', () => {
  expect(describePlan({})).toEqual([
    ...[8, 9, 'overlap', 'overlap'],
    ...['before query:insert into orders 1', 'after query:insert into orders 1'],
    ...['before commit:update stock 1', 'after commit:update stock 1'],
    ...['before publish:orders 1', 'after publish:orders 1', 'after publish:orders 4'],
    ...['before ack:payments 1', 'after ack:payments 1'],
    ...['pause commit:update stock', 'pause publish:orders'],
  ])
})

test('omits what cannot apply', () => {
  expect(describePlan({ hasCrashes: false, database: null })).toEqual([8, 9])
  expect(describePlan({ instances: 1 }).join()).not.toContain('pause')
})
