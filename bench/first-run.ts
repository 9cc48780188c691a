/** Measures how long a user waits for the first run. */
import path from 'node:path'
import type { LabProcessReport } from '../app/protocol/lab-process-messages.ts'
import { createLabProcessForker } from '../workers/fork-lab-process.ts'
import { compareWithBaseline, measureBaselineJob } from './baselines.ts'
import type { BenchmarkId } from './benchmark-list.ts'
import { type BenchmarkResult, benchmarkRepoRoot, median } from './measure.ts'
import { readFixtureLab } from './read-fixture.ts'

/** A process that has been idle this long has finished warming up. */
const quietMs = 3_000
const sampleCount = 3

/** The time from request to result, and the CPU time of all threads during it. */
interface RunTiming {
  readonly waitMs: number
  readonly cpuMs: number
  /** The time until the process accepted requests. */
  readonly startMs: number
}

/**
 * Times the first run of a new lab process. The process starts with the app, normally well before
 * the first request.
 */
function timeFirstRun(isImmediate: boolean): Promise<RunTiming> {
  const forkedAt = performance.now()
  let [requestedAt, startMs, waitMs] = [0, 0, 0]
  const child = createLabProcessForker(
    path.join(benchmarkRepoRoot, 'out', 'workers', 'lab.process.js'),
  )()
  const spec = {
    lab: readFixtureLab('outbox'),
    variant: 'pattern',
    scenario: 'crash-between',
    seed: 1,
    knobs: {},
  }
  return new Promise((resolve, reject) => {
    let stage: 'waiting' | 'running' | 'done' = 'waiting'
    let [beforeMs, workedMs, workedAt] = [0, 0, performance.now()]
    const begin = () => {
      stage = 'running'
      requestedAt = performance.now()
      child.send({ type: 'run', run: 1, spec })
    }
    child.onExit(({ stderr: output }) => reject(new Error(`The lab process exited: ${output}`)))
    child.onReport((report: LabProcessReport) => {
      if (report.type === 'ready') startMs = performance.now() - forkedAt
      if (report.type === 'ready' && isImmediate) begin()
      if (report.type === 'done') {
        const { error } = report.result
        if (error !== null) reject(new Error(error.message))
        stage = 'done'
        waitMs = performance.now() - requestedAt
      }
      if (report.type !== 'alive') return
      const { cpuMs = 0 } = report
      if (stage === 'done') {
        resolve({ waitMs, cpuMs: cpuMs - beforeMs, startMs })
        child.kill()
      }
      // The threshold allows for the CPU time of the heartbeat.
      if (cpuMs - workedMs > 50) [workedMs, workedAt] = [cpuMs, performance.now()]
      if (stage !== 'waiting' || performance.now() - workedAt < quietMs) return
      beforeMs = cpuMs
      begin()
    })
  })
}

export async function benchmarkFirstRun(): Promise<BenchmarkResult[]> {
  const measure = async (id: BenchmarkId, isImmediate: boolean): Promise<BenchmarkResult> => {
    const samples: RunTiming[] = []
    for (let i = 0; i < sampleCount; i++) samples.push(await timeFirstRun(isImmediate))
    const getMedian = (field: keyof RunTiming) => median(samples.map((sample) => sample[field]))
    const ms = getMedian('waitMs')
    const start = isImmediate ? ` after a ${getMedian('startMs').toFixed(0)} ms startup` : ''
    const text = `${ms.toFixed(0)} ms (${getMedian('cpuMs').toFixed(0)} ms CPU)${start}`
    return compareWithBaseline(id, { amount: ms, text }, await measureBaselineJob('wall'))
  }
  return [await measure('first-warm', false), await measure('first-cold', true)]
}
