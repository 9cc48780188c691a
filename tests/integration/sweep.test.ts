/**
 * Tests what sweeps find and how far they shrink it, using programs whose bugs need one or two
 * faults.
 */
import { expect, test } from 'vitest'
import type { Fault, LinkSpec } from '../../app/model/sdk/orrery.d.ts'
import { enableDeliveryOrderLog } from '../../app/simulation/engine/faults/reordering.ts'
import type { Simulation } from '../../app/simulation/engine/simulation.ts'
import { DeliveryOrderPlanSource } from '../../app/simulation/judging/sweep/delivery-orders.ts'
import {
  countCombinations,
  generateCombinationsAcrossGroups,
  listMessageFaults,
} from '../../app/simulation/judging/sweep/message-faults.ts'
import { shrinkSchedule } from '../../app/simulation/judging/sweep/shrink-failing-schedule.ts'
import { listSimplerFaults } from '../../app/simulation/judging/sweep/simplify-fault.ts'
import {
  advanceToEnd,
  createTestSimulation,
  singleBurstLoad,
  type TestRunSetup,
  type TestServiceCode,
} from '../engine/harness.ts'

const links: LinkSpec[] = [{ from: '*', to: '*', latencyMs: 2 }]

interface Program {
  /** Called again for each run. */
  readonly setup: () => TestRunSetup
  /** Returns whether the last run violated the program's invariant. */
  readonly isBroken: () => boolean
}

async function runProgram({ setup }: Program, faults: readonly Fault[], watched = false) {
  const sim: Simulation = createTestSimulation({ ...setup(), faults })
  if (watched) enableDeliveryOrderLog(sim)
  await advanceToEnd(sim)
  return sim
}

async function breaks(program: Program, faults: readonly Fault[]): Promise<boolean> {
  await runProgram(program, faults)
  return program.isBroken()
}

/**
 * One payment and two audit records. The program fails only if the account is paid twice and an
 * audit record is missing, which no single message fault can cause.
 */
function twoCauses(): Program {
  let paid = 0
  let audits = 0
  const account: TestServiceCode = ({ handle }) => handle('pay', () => void paid++)
  const audit: TestServiceCode = ({ handle }) => handle('note', () => void audits++)
  return {
    setup: () => {
      paid = 0
      audits = 0
      const loads = [
        singleBurstLoad('account', 'pay', { from: 'teller' }),
        singleBurstLoad('audit', 'note', { from: 'teller', startMs: 10 }),
        singleBurstLoad('audit', 'note', { from: 'clerk', startMs: 20 }),
      ]
      return { services: { account, audit }, links, loads, fingerprint: false }
    },
    isBroken: () => paid === 2 && audits === 1,
  }
}

const used = [
  { from: 'teller', to: 'account', sent: 1 },
  { from: 'teller', to: 'audit', sent: 1 },
  { from: 'clerk', to: 'audit', sent: 1 },
]

test('finds a bug that needs two message faults only at bound 2 and shrinks it to two faults', async () => {
  const program = twoCauses()
  const groups = listMessageFaults(used, 250)
  for (const plan of generateCombinationsAcrossGroups(groups, 1))
    expect(await breaks(program, plan)).toBe(false)
  const found: (readonly Fault[])[] = []
  for (const plan of generateCombinationsAcrossGroups(groups, 2))
    if (await breaks(program, plan)) found.push(plan)
  // Either audit record can be dropped, but a delayed one still arrives.
  expect(found.length).toBe(2)
  const noise: Fault[] = [
    { kind: 'delay', from: 'clerk', to: 'audit', nth: 1, byMs: 40 },
    { kind: 'pause', target: 'audit', fromMs: 100, untilMs: 300 },
    { kind: 'slow', target: 'account', factor: 10, fromMs: 0, untilMs: 900 },
  ]
  const start = { seed: 5, faults: [noise[0]!, ...found[0]!, noise[1]!, noise[2]!] }
  const { smallest, tries } = await shrinkSchedule(
    start,
    ({ faults }) => breaks(program, faults),
    300,
  )
  expect(smallest).toEqual({
    seed: 1,
    faults: [
      { kind: 'duplicate', from: 'teller', to: 'account', nth: 1 },
      { kind: 'drop', from: 'teller', to: 'audit', nth: 1 },
    ],
  })
  expect(tries).toBeLessThan(40)
})

/**
 * Checks the stock, calls another service, and then acts on the stale value, so two buyers can get
 * the last item.
 */
function checkThenAct(): Program {
  let stock = 1
  let sold = 0
  const shop: TestServiceCode = ({ handle, call }) =>
    handle('buy', async () => {
      if (stock === 0) return
      await call('bank', 'charge')
      stock--
      sold++
    })
  const bank: TestServiceCode = ({ handle }) => handle('charge', () => true)
  return {
    setup: () => {
      stock = 1
      sold = 0
      const loads = [
        singleBurstLoad('shop', 'buy', { from: 'ann' }),
        singleBurstLoad('shop', 'buy', { from: 'bob', startMs: 20 }),
      ]
      return { services: { shop, bank }, links, loads, fingerprint: false }
    },
    isBroken: () => sold === 2,
  }
}

test('finds a check-then-act race that the default message order hides', async () => {
  const program = checkThenAct()
  const baseline = await runProgram(program, [], true)
  expect(program.isBroken()).toBe(false)
  const share = { index: 0, of: 1, limit: 1_000 }
  const source = new DeliveryOrderPlanSource(
    baseline.orders!,
    { bound: 1, includesDestination: () => true },
    share,
  )
  const broken: (readonly Fault[])[] = []
  for (let plan = source.next(); plan !== null; plan = source.next()) {
    if (await breaks(program, plan.faults)) broken.push(plan.faults)
  }
  // Either the first request is delayed until the second arrives, or the bank's first response
  // arrives after the second request has checked the stock.
  expect(broken).toEqual([
    [{ kind: 'overtake', to: 'shop', nth: 1, by: 1 }],
    [{ kind: 'overtake', to: 'shop', nth: 2, by: 1 }],
  ])
})

test('divides the orders among the parts without gaps or duplicates', async () => {
  const program = checkThenAct()
  const baseline = await runProgram(program, [], true)
  const listPlans = async (index: number, of: number) => {
    const share = { index, of, limit: 50 }
    const source = new DeliveryOrderPlanSource(
      baseline.orders!,
      { bound: 2, includesDestination: () => true },
      share,
    )
    const plans: string[] = []
    for (let plan = source.next(); plan !== null; plan = source.next()) {
      plans.push(JSON.stringify([plan.number, plan.faults]))
      if (plan.watched) source.recordRun((await runProgram(program, plan.faults, true)).orders!)
    }
    return plans
  }
  const whole = await listPlans(0, 1)
  const parts = [...(await listPlans(0, 3)), ...(await listPlans(1, 3)), ...(await listPlans(2, 3))]
  expect(parts.sort()).toEqual(whole.sort())
  expect(new Set(whole).size).toBe(whole.length)
})

test('counts as many combinations as it generates', () => {
  for (const [groups, bound] of [
    [0, 2],
    [1, 2],
    [4, 1],
    [5, 3],
  ] as const) {
    const generated = [
      ...generateCombinationsAcrossGroups(
        listMessageFaults([{ from: 'a', to: 'b', sent: groups }], 9),
        bound,
      ),
    ]
    expect(generated.length).toBe(countCombinations(groups, 3, bound))
  }
})

test('shrinks to the earliest equivalent fault and removes faults that become unnecessary', async () => {
  const from = async (start: Fault[], fails: (faults: readonly Fault[]) => boolean) => {
    const { smallest } = await shrinkSchedule(
      { seed: 1, faults: start },
      async ({ faults }) => fails(faults),
      99,
    )
    return smallest.faults
  }
  // Each request makes five calls, and only a crash after the second one causes a failure.
  const crash = (call: number): Fault => {
    return { kind: 'crash', target: 'a', when: { side: 'after', call } }
  }
  const isHarmful = (fault: Fault) => [2, 7, 12, 17, 22].some((call) => same(fault, crash(call)))
  const same = (a: Fault, b: Fault) => JSON.stringify(a) === JSON.stringify(b)
  expect(await from([crash(22)], (faults) => faults.some(isHarmful))).toEqual([crash(2)])
  // Dropping the first message has the same effect as dropping two later ones.
  const drop = (nth: number): Fault => ({ kind: 'drop', from: 'a', to: 'b', nth })
  const fails = (faults: readonly Fault[]) =>
    faults.length > 1 || faults.some((fault) => same(fault, drop(1)))
  expect(await from([drop(5), drop(6)], fails)).toEqual([drop(1)])
})

test('terminates when faults are simplified repeatedly', () => {
  let faults: Fault[] = [
    { kind: 'crash', target: 'a', when: { side: 'after', call: 40 }, restartAfterMs: 300 },
    { kind: 'overtake', to: 'a', nth: 9, by: 7, withinMs: 250 },
    { kind: 'partition', a: 'a', b: '*', fromMs: 700, untilMs: 910.5 },
  ]
  let steps = 0
  while (faults.length > 0 && steps++ < 5_000) {
    faults = faults.flatMap((fault) => listSimplerFaults(fault).slice(-1))
  }
  expect(steps).toBeLessThan(5_000)
})
