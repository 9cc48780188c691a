/**
 * Tests overtake faults and verifies that pruning loses no outcome. The oracle is an unpruned
 * search that uses only delays: it delays each message until just after each later message of the
 * run.
 */
import { describe, expect, test } from 'vitest'
import type { Fault, LinkSpec, Load } from '../../app/model/sdk/orrery.d.ts'
import { EventKind } from '../../app/model/trace/format.ts'
import { enableDeliveryOrderLog } from '../../app/simulation/engine/faults/reordering.ts'
import { SeededRandom } from '../../app/simulation/engine/random.ts'
import type { Simulation } from '../../app/simulation/engine/simulation.ts'
import { DeliveryOrderPlanSource } from '../../app/simulation/judging/sweep/delivery-orders.ts'
import {
  advanceToEnd,
  createTestSimulation,
  createTraceReader,
  singleBurstLoad,
  type TestRunSetup,
  type TestServiceCode,
} from '../engine/harness.ts'

const links: LinkSpec[] = [{ from: '*', to: '*', latencyMs: 1 }]

/** Returns loads named a, b, and so on, which each send one message to `shop`, 0.1 ms apart. */
function shoppers(count: number, method = 'buy'): Load[] {
  return Array.from({ length: count }, (_, i) => {
    const from = String.fromCharCode(97 + i)
    return singleBurstLoad('shop', method, { from, startMs: i / 10, payload: () => from })
  })
}

/** Runs a program once. If `watched` is true, its deliveries are logged. */
async function runProgram(
  program: Pick<Program, 'setup' | 'clock'>,
  faults: readonly Fault[],
  watched: boolean,
): Promise<Simulation> {
  const sim = createTestSimulation({ ...program.setup(), faults })
  program.clock = () => sim.now
  if (watched) enableDeliveryOrderLog(sim)
  await advanceToEnd(sim)
  return sim
}

type Runner = (faults: readonly Fault[], watched: boolean) => Promise<Simulation>

describe('an overtaken message', () => {
  const log = async (...faults: Fault[]) => {
    const seen: string[] = []
    const shop: TestServiceCode = ({ handle }) =>
      handle('buy', (who: string) => void seen.push(who))
    const setup = { services: { shop }, links, loads: shoppers(4), faults }
    await advanceToEnd(createTestSimulation(setup))
    return seen.join('')
  }
  const overtake = (nth: number, by: number): Fault => ({ kind: 'overtake', to: 'shop', nth, by })

  test('arrives after the requested number of messages, or after all if there are fewer', async () => {
    expect(await log()).toBe('abcd')
    expect(await log(overtake(1, 1))).toBe('bacd')
    expect(await log(overtake(1, 3))).toBe('bcda')
    expect(await log(overtake(2, 9))).toBe('acdb')
  })

  test('can be a request from a load that has no network link', async () => {
    const seen: string[] = []
    const shop: TestServiceCode = ({ handle }) =>
      handle('buy', (who: string) => void seen.push(who))
    const setup = { services: { shop }, loads: shoppers(3), faults: [overtake(1, 2)] }
    await advanceToEnd(createTestSimulation(setup))
    expect(seen.join('')).toBe('bca')
  })

  test('can itself overtake others, so any order can be expressed', async () => {
    expect(await log(overtake(1, 3), overtake(2, 2), overtake(3, 1))).toBe('dcba')
    expect(await log(overtake(1, 1), overtake(3, 1))).toBe('badc')
  })

  test('waits 250 ms for other messages unless the fault sets a timeout', async () => {
    const at = async (fault: Fault) => {
      let done = -1
      const shop: TestServiceCode = ({ handle }) =>
        handle('buy', () => {
          done = sim.now
        })
      const setup = { services: { shop }, links, loads: shoppers(1), faults: [fault] }
      const sim = createTestSimulation(setup)
      await advanceToEnd(sim)
      return done / 1000
    }
    expect(await at(overtake(1, 1))).toBe(251)
    expect(await at({ kind: 'overtake', to: 'shop', nth: 1, by: 1, withinMs: 20 })).toBe(21)
  })
})

/** Explores all schedules within a bound, and returns the explored and pruned counts. */
async function explore(run: Runner, bound: number, visit: (sim: Simulation) => void) {
  const root = await run([], true)
  const share = { index: 0, of: 1, limit: 1_000_000 }
  const source = new DeliveryOrderPlanSource(
    root.orders!,
    { bound, includesDestination: () => true },
    share,
  )
  let explored = 0
  for (let plan = source.next(); plan !== null; plan = source.next()) {
    const sim = await run(plan.faults, plan.watched)
    explored++
    visit(sim)
    if (plan.watched) source.recordRun(sim.orders!)
  }
  return { explored, pruned: source.pruned }
}

interface Arrival {
  readonly from: string
  readonly to: string
  readonly nth: number
  readonly us: number
}

/**
 * Returns the requests of a run in arrival order, numbered per link in the order in which they were
 * sent.
 */
function arrivals(sim: Simulation): Arrival[] {
  const trace = createTraceReader(sim)
  const sent = new Map<string, number>()
  const numbers = new Map<number, number>()
  const found: Arrival[] = []
  for (let row = 1; row <= trace.count; row++) {
    const [from, to] = [trace.lane(trace.instance(row)).name, trace.lane(trace.peer(row)).name]
    if (trace.kind(row) === EventKind.send) {
      const nth = (sent.get(`${from} ${to}`) ?? 0) + 1
      sent.set(`${from} ${to}`, nth)
      numbers.set(row, nth)
    } else if (trace.kind(row) === EventKind.receive) {
      const nth = numbers.get(trace.parent(row))!
      found.push({ from: to, to: from, nth, us: trace.time(row) })
    }
  }
  return found
}

type Late = Extract<Fault, { kind: 'delay' }>

/** Explores without pruning, by delaying every message until just after every later one. */
async function bruteForce(run: Runner, bound: number, visit: (sim: Simulation) => void) {
  let runs = 0
  const exploreFrom = async (faults: readonly Late[], left: number): Promise<void> => {
    const sim = await run(faults, false)
    runs++
    visit(sim)
    if (left === 0) return
    const all = arrivals(sim)
    for (const [at, { from, to, nth, us }] of all.entries()) {
      const isLate = (fault: Late) => fault.from === from && fault.to === to && fault.nth === nth
      if (faults.some(isLate)) continue
      for (const later of all.slice(at + 1)) {
        const lateUs = later.us - us + 1
        if (lateUs > 250_000) break
        await exploreFrom(
          [...faults, { kind: 'delay', from, to, nth, byMs: lateUs / 1000 }],
          left - 1,
        )
      }
    }
  }
  await exploreFrom([], bound)
  return runs
}

/** A small program that is set up again for each run. */
interface Program {
  readonly setup: () => TestRunSetup
  /**
   * Returns the messages that each service received in the last run, in order. Runs with equal
   * outcomes are equivalent.
   */
  readonly outcome: () => string
  /** Each run sets this to its own clock. */
  clock: () => number
}

/**
 * Creates a program that sends nearly simultaneous messages to three services. Depending on what
 * they have received, some services send another message at a fixed time about one second later.
 * Send times do not depend on when other messages were handled, and for such programs pruning is
 * exact.
 */
function program(seed: number): Program {
  const random = new SeededRandom(seed, 1)
  const names = ['x', 'y', 'z']
  const pick = () => names[random.below(names.length)]!
  const rules = Array.from({ length: 6 }, (_, id) => {
    return { to: pick(), parity: random.below(3), atUs: 1_000_000 + id * 130 }
  })
  const count = 3 + random.below(3)
  const loads = Array.from({ length: count }, (_, id) =>
    singleBurstLoad(pick(), 'note', { from: `c${id}`, startMs: id * 0.37, payload: () => id }),
  )
  let seen = new Map<string, number[]>()
  const service = (name: string): TestServiceCode => {
    return ({ handle, sleep, call }) => {
      const own: number[] = []
      seen.set(name, own)
      handle('note', async (id: number) => {
        own.push(id)
        const rule = rules[id]
        // A rule applies always, or only after an even or an odd number of messages.
        if (rule === undefined || (rule.parity < 2 && own.length % 2 !== rule.parity)) return
        await sleep((rule.atUs - instance.clock()) / 1000)
        call(rule.to, 'note', 100 + id).catch(() => {})
      })
    }
  }
  const setup = () => {
    seen = new Map()
    const services = Object.fromEntries(names.map((name) => [name, service(name)]))
    return { services, links, loads, endMs: 2_000, fingerprint: false }
  }
  const instance: Program = {
    setup,
    outcome: () => JSON.stringify([...seen].sort(([a], [b]) => (a < b ? -1 : 1))),
    clock: () => 0,
  }
  return instance
}

describe('pruning loses no outcome that plain delays find within the bound', () => {
  test.each([
    [1, 30, [204, 337, 125]],
    [2, 8, [338, 1_344, 94]],
  ])(
    'with bound %i and %i programs, the schedule, unpruned, and outcome counts are %j',
    async (bound, programs, counts) => {
      let explored = 0
      let unpruned = 0
      let outcomes = 0
      for (let seed = 1; seed <= programs; seed++) {
        const instance = program(seed)
        const found = new Set<string>()
        const known = new Set<string>()
        const run = (faults: readonly Fault[], watched: boolean) =>
          runProgram(instance, faults, watched)
        explored += (await explore(run, bound, () => found.add(instance.outcome()))).explored
        unpruned += await bruteForce(run, bound, () => known.add(instance.outcome()))
        expect([...found].sort(), `program ${seed}`).toEqual([...known].sort())
        outcomes += found.size
      }
      expect([explored, unpruned, outcomes]).toEqual(counts)
    },
  )
})
