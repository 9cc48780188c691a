/**
 * Baselines for rows that have no competing implementation. Every budget is a ratio to a baseline
 * measured in the same run, so a slower machine does not by itself cause a missed budget.
 */
import { execFileSync } from 'node:child_process'
import type { BenchmarkId } from './benchmark-list.ts'
import { type BenchmarkResult, measureCpuMs, measureInterleaved, median } from './measure.ts'
import { benchmarkCustomerCount, createSimjsMessagingJob, loadSimjs } from './simjs-baseline.ts'

/** A measured quantity, and how to print it. */
export interface BenchmarkMeasurement {
  readonly amount: number
  readonly text: string
}

/** Each round trip of the reference job consists of four simjs events. */
export const baselineJobEventCount = 4 * benchmarkCustomerCount

let referenceJob: (() => void) | undefined

/** Runs the reference job, the request/response queue in simjs, and returns its CPU time in ms. */
export function timeBaselineJob(): Promise<number> {
  referenceJob ??= createSimjsMessagingJob(loadSimjs())
  return measureCpuMs(async () => referenceJob!())
}

/** Returns the median time of the reference job in ms, on the clock that the row itself uses. */
export async function measureBaselineJob(clock: 'cpu' | 'wall'): Promise<BenchmarkMeasurement> {
  const job = async () => {
    const startMs = performance.now()
    const usedMs = await timeBaselineJob()
    return clock === 'cpu' ? usedMs : performance.now() - startMs
  }
  const amount = (await measureInterleaved({ job })).median('job')
  return { amount, text: `${amount.toFixed(0)} ms for the simjs job` }
}

/** Returns the resident memory of a Node.js process that does nothing, in MB. */
export function measureEmptyProcess(): BenchmarkMeasurement {
  const sample = () => Number(execFileSync(process.execPath, ['-p', 'process.memoryUsage.rss()']))
  const amount = median([sample(), sample(), sample()]) / 2 ** 20
  return { amount, text: `${amount.toFixed(0)} MB for an empty Node.js process` }
}

/** Creates a row whose ratio is a measurement divided by its baseline. */
export function compareWithBaseline(
  id: BenchmarkId,
  measured: BenchmarkMeasurement,
  baseline: BenchmarkMeasurement,
): BenchmarkResult {
  const ratio = measured.amount / baseline.amount
  return { id, value: measured.text, baseline: baseline.text, ratio }
}
