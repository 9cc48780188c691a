import { expect, test } from 'vitest'
import type { JudgeProgress } from '../model/protocol/task-types.ts'
import { SeededRandom } from '../simulation/engine/random.ts'
import { executePlan } from './execute-plan.ts'
import { type Plan, planInOrder, planRun } from './plan.ts'

interface Run {
  readonly name: string
}

/** A run named `doubt` needs a second run, and one named `fail` ends the plan. */
function* planCase(name: string): Plan<Run, string, string> {
  const result = yield* planRun<Run, string>({ name })
  return result === 'doubt' ? yield* planRun<Run, string>({ name: 'reference' }) : result
}

function start(names: readonly string[], concurrency: number) {
  const running = new Map<Run, (result: string) => void>()
  const log = { started: [] as string[], stopped: [] as string[], progress: [] as JudgeProgress[] }
  const plan = planInOrder(names.map(planCase), (result) => /fail|stopped/.test(result))
  const job = executePlan(plan, {
    start(run) {
      const { promise: done, resolve } = Promise.withResolvers<string>()
      const finish = (result: string) => running.delete(run) && resolve(result)
      running.set(run, finish)
      log.started.push(run.name)
      expect(running.size).toBeLessThanOrEqual(concurrency)
      return { done, stop: () => void (log.stopped.push(run.name) && finish('stopped')) }
    },
    getConcurrency: () => concurrency,
    onProgress: (progress) => log.progress.push(progress),
  })
  const finish = async (position: number) => {
    const [run, resolve] = [...running][position]!
    resolve(run.name)
    await new Promise((resolve) => setTimeout(resolve))
  }
  return { job, running, finish, ...log }
}

test.each([1, 2, 3, 8])('%i processes give the outcome of one in any timing', async (count) => {
  for (let seed = 1; seed <= 20; seed++) {
    const random = new SeededRandom(seed, 0)
    const { job, running, finish } = start(['a', 'doubt', 'b', 'fail 1', 'fail 2', 'c'], count)
    while (running.size > 0) await finish(random.below(running.size))
    expect(await job.done).toEqual(['a', 'reference', 'b', 'fail 1'])
  }
})

test('a failure stops the runs after it, and the verdict does not wait for them', async () => {
  const { job, finish, started, stopped } = start(['fail', 'a', 'b', 'c'], 3)
  await finish(0)
  expect(await job.done).toEqual(['fail'])
  expect([started, stopped]).toEqual([
    ['fail', 'a', 'b'],
    ['a', 'b'],
  ])
})

test('stopping ends the runs and starts no upcoming one', async () => {
  const { job, started } = start(['a', 'b', 'c'], 2)
  job.stop()
  expect([await job.done, started]).toEqual([['stopped'], ['a', 'b']])
})

test('the total grows when the plan derives a run', async () => {
  const { finish, progress } = start(['doubt', 'a'], 1)
  for (const _ of [1, 2]) await finish(0)
  expect(progress.map(({ done, total }) => `${done}/${total}`)).toEqual(['0/2', '1/3', '2/3'])
})

test('a run starts only when the previous one is ready', async () => {
  const readiness: (() => void)[] = []
  const startRun = () => {
    const { promise: ready, resolve } = Promise.withResolvers<void>()
    readiness.push(resolve)
    return { ready, done: new Promise<string>(() => {}), stop() {} }
  }
  const plan = planInOrder(['a', 'b', 'c'].map(planCase), () => false)
  executePlan(plan, { start: startRun, getConcurrency: () => 3 })
  expect(readiness).toHaveLength(1)
  readiness[0]!()
  await new Promise((resolve) => setTimeout(resolve))
  expect(readiness).toHaveLength(2)
})
