/** Rows about the first run a reader makes: how long it is waited for. */
import path from 'node:path'
import type { Report } from '../app/protocol/messages.ts'
import { nodeFork } from '../workers/fork-lab-process.ts'
import { createCostFigure, measureReferenceJob } from './baselines.ts'
import { type Figure, median, patternFiles, root, rounds } from './measure.ts'

/** A process that did nothing for so long has made itself ready, ms. */
const quietMs = 3_000
/** The budget, as a multiple of the time of the reference job. */
const limit = 1.75
const lab = () =>
  patternFiles('transactional-outbox', [
    'lab.ts',
    'checks.ts',
    'services/order.ts',
    'services/shipping.ts',
  ])

/** From asking to the result, and processor time of all threads meanwhile. */
interface Took {
  readonly waitMs: number
  readonly cpuMs: number
  /** Until the process could be asked. */
  readonly startMs: number
}

/** The first run of a new lab process. It starts with the app, long before a window can ask. */
function firstRun(isAtOnce: boolean): Promise<Took> {
  const forkedAt = performance.now()
  let [askedAt, startMs, waitMs] = [0, 0, 0]
  const child = nodeFork(path.join(root, 'out', 'workers', 'lab.process.js'))()
  const spec = { lab: lab(), variant: 'pattern', scenario: 'crash-between', seed: 1, knobs: {} }
  return new Promise((resolve, reject) => {
    let stage: 'waiting' | 'running' | 'done' = 'waiting'
    let [beforeMs, workedMs, workedAt] = [0, 0, performance.now()]
    const begin = () => {
      stage = 'running'
      askedAt = performance.now()
      child.send({ type: 'run', run: 1, spec })
    }
    child.onExit(({ said }) => reject(new Error(`The lab process ended: ${said}`)))
    child.onReport((report: Report) => {
      if (report.type === 'ready') startMs = performance.now() - forkedAt
      if (report.type === 'ready' && isAtOnce) begin()
      if (report.type === 'done') {
        const { error } = report.result
        if (error !== null) reject(new Error(error.message))
        stage = 'done'
        waitMs = performance.now() - askedAt
      }
      if (report.type !== 'alive') return
      const { cpuMs = 0 } = report
      if (stage === 'done') {
        resolve({ waitMs, cpuMs: cpuMs - beforeMs, startMs })
        child.kill()
      }
      // Its heartbeat alone takes a little.
      if (cpuMs - workedMs > 50) [workedMs, workedAt] = [cpuMs, performance.now()]
      if (stage !== 'waiting' || performance.now() - workedAt < quietMs) return
      beforeMs = cpuMs
      begin()
    })
  })
}

/** Rows of the budget about the first run. */
export async function firstRunFigures(): Promise<Figure[]> {
  const figure = async (what: string, isAtOnce: boolean): Promise<Figure> => {
    const samples: Took[] = []
    for (let i = 0; i < rounds; i++) samples.push(await firstRun(isAtOnce))
    const middle = (of: keyof Took) => median(samples.map((sample) => sample[of]))
    const ms = middle('waitMs')
    const start = isAtOnce ? ` after a ${middle('startMs').toFixed(0)} ms start` : ''
    const text = `${ms.toFixed(0)} ms (${middle('cpuMs').toFixed(0)} ms CPU)${start}`
    return createCostFigure(what, { amount: ms, text }, await measureReferenceJob('wall'), limit)
  }
  return [
    await figure('first run of transactional-outbox, a moment after the start', false),
    await figure('the same, asked the moment its process can hear', true),
  ]
}
