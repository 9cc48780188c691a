/** The trials in which a model is tested. */
import type { ChallengeTrial } from '../challenge/challenge-types.ts'
import type { Board } from '../whiteboard/board-types.ts'
import type { ModelPromise } from './model-promises.ts'
import type { PlannedSubject, WorkloadPlan } from './plan-types.ts'

export interface ModelTrial {
  readonly id: string
  readonly trial: ChallengeTrial
  /** The promise that a failed or slow request of this trial breaks. */
  readonly objective: 'normal' | 'peak' | 'machine' | 'zone'
  /** Whether the trial can reach code that no other trial does. Code without a board gets all. */
  isNeeded?(board: Board): boolean
}

/** Faults need only enough traffic to meet them. */
const maxFaultRate = 8
/** This leaves room for the crashes of an outbox and a consumer on each step. */
const countTurns = (steps: number): number => 10 + 10 * steps

export function planTrials(plan: WorkloadPlan, promises: readonly ModelPromise[]): ModelTrial[] {
  const { scale, subjects, operations } = plan
  const getLimitSeconds = (list: readonly PlannedSubject[]) =>
    Math.ceil(Math.max(0, ...list.flatMap(({ checks }) => checks.map((c) => c.withinMs))) / 1000)
  const limitSeconds = getLimitSeconds(subjects)
  const base = {
    ...{ success: 0.99, p99Ms: 3000, ending: 'restart' as const, remedy: 'redundancy' },
    ...{ settleSeconds: Math.max(6, limitSeconds + 1), auditSeconds: 12 + limitSeconds },
  }
  const loads = plan.tables.reduce((sum, { rows }) => sum + Math.ceil(rows / plan.loadSize), 0)
  const withTraffic = (id: ModelTrial['objective'], title: string, rate: number, rest = {}) => {
    const p99Ms = promises.find((promise) => promise.id === id)?.withinMs ?? base.p99Ms
    const seconds =
      Math.max(2.5, Math.min(8, Math.ceil(100 / rate))) + Math.max(0, p99Ms / 1000 - 3)
    const setup = { setup: Math.max(1, loads), setupRate: 3 }
    const trial = { ...base, ...setup, title, rate, seconds, p99Ms, probes: true, ...rest }
    return { id, objective: id, trial }
  }
  const withProbes = (title: string, list: readonly PlannedSubject[], seconds: number) => ({
    ...{ ...base, title, rate: 0, setup: 1 },
    probedWrites: list.map(({ name }) => name),
    seconds: 8 + seconds + 2 * getLimitSeconds(list),
  })
  const faultRate = Math.min(scale.normalRate, maxFaultRate)
  const trials: ModelTrial[] = []

  for (const subject of subjects.filter(({ name, operation }) => name === operation)) {
    const { id, label, steps } = operations.find((item) => item.id === subject.operation)!
    const waitsForPush = steps.some(({ verb }) => verb === 'push')
    const turnSeconds = Math.max(3, waitsForPush ? 1 + getLimitSeconds([subject]) : 0)
    const seconds = countTurns(steps.length) * turnSeconds
    const title = `A crash at each effect of ${label}`
    const trial: ChallengeTrial = {
      ...withProbes(title, [subject], seconds),
      ...{ faults: ['each-effect'], ending: 'power-cut' },
    }
    const hot = { ...trial, title: `${title}, for a popular key`, workload: { hot: 1 } }
    const isNeeded = ({ routes }: Board) =>
      Object.values(routes).some((hops) => hops.some(({ part }) => part === 'fork'))
    trials.push({ id: `crashes-${id}`, objective: 'machine', trial })
    trials.push({ id: `hot-${id}`, objective: 'machine', trial: hot, isNeeded })
  }

  const repeat = (list: readonly PlannedSubject[]) => [...list, ...list, ...list]
  const races = repeat(subjects.filter(({ name, operation }) => name !== operation))
  const rivals = repeat(subjects.filter(({ mode }) => mode === 'rivals'))
  if (races.length > 0) {
    const trial = withProbes('Simultaneous requests', races, 2 * races.length)
    trials.unshift({ id: 'races', objective: 'normal', trial })
  }
  if (rivals.length > 0) {
    const trial = withProbes('Overlapping transactions', rivals, 2 * rivals.length)
    trials.push({
      ...{ id: 'overlaps', objective: 'normal' },
      trial: { ...trial, overlappingTransactions: true },
      // The built-in database runs one transaction at a time, which hides this race.
      isNeeded: () => operations.some(({ steps }) => steps.some(({ readsFirst }) => readsFirst)),
    })
  }

  for (const { name: write, checks } of subjects) {
    for (const { promise, reader, step, withinMs } of checks.filter((check) => check.reader)) {
      const route = operations.flatMap(({ steps }) => steps).find(({ id }) => id === reader)!.name
      const settings = { ...base, title: 'Reads through several caches', rate: 1, setup: 1 }
      const stalenessProbes = [{ promise, write }]
      trials.push({
        ...{ id: `caches-${reader}-${step}`, objective: 'normal' },
        trial: { ...settings, seconds: 4 + withinMs / 1000, stalenessProbes },
        isNeeded: ({ routes }) =>
          (routes[route] ?? []).filter((h) => h.part === 'cache').length > 1,
      })
    }
  }
  return [
    withTraffic('normal', 'Normal traffic', scale.normalRate),
    ...trials,
    withTraffic('machine', 'A crash of each machine', faultRate, {
      faults: ['each-machine', 'cache-outage', 'duplicate-delivery'],
    }),
    withTraffic('zone', 'A lost zone', faultRate, { faults: ['each-zone'] }),
    withTraffic('peak', 'Peak traffic', scale.peakRate, { probes: false }),
  ]
}
