/** Stores the measurements in `measurements.json`, and derives the budgets from them. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { type Benchmark, benchmarksBySuite, type SuiteName } from './benchmark-list.ts'
import type { BenchmarkResult } from './measure.ts'

/** A result meets its budget if it is worse than its reference by at most this factor. */
export const budgetMargin = 1.3

export interface Measurement extends Omit<BenchmarkResult, 'id'> {
  /** The measured ratio from which the budget derives. */
  readonly referenceRatio: number
}

export interface SuiteMeasurements {
  /** The hardware, the software, and the date. */
  readonly environment: string
  /** True if other programs competed for the processor, which invalidates the results. */
  readonly wasBusy: boolean
  readonly results: Readonly<Record<string, Measurement>>
}

export type Measurements = Readonly<Partial<Record<SuiteName, SuiteMeasurements>>>

const getPath = (root: string): string => path.join(root, 'bench', 'measurements.json')
const roundRatio = (ratio: number): number => Number(ratio.toPrecision(3))

export function readMeasurements(root: string): Measurements {
  return JSON.parse(readFileSync(getPath(root), 'utf8')) as Measurements
}

export function writeMeasurements(root: string, measurements: Measurements): void {
  writeFileSync(getPath(root), `${JSON.stringify(measurements, null, 2)}\n`)
}

/** Pairs each result with its earlier reference. A result without one becomes its own reference. */
export function attachReferences(
  suite: SuiteName,
  results: readonly BenchmarkResult[],
  earlier: SuiteMeasurements['results'],
): SuiteMeasurements['results'] {
  const expected = benchmarksBySuite[suite].map(({ id }) => id).join(', ')
  const actual = results.map(({ id }) => id).join(', ')
  if (actual !== expected) {
    throw new Error(`The suite '${suite}' measured ${actual}, but it declares ${expected}.`)
  }
  return Object.fromEntries(
    results.map(({ id, value, baseline, ratio }) => {
      const referenceRatio = earlier[id]?.referenceRatio ?? roundRatio(ratio)
      return [id, { value, baseline, ratio: roundRatio(ratio), referenceRatio }]
    }),
  )
}

export function computeBudget({ better }: Benchmark, { referenceRatio }: Measurement): number {
  return roundRatio(referenceRatio * (better === 'higher' ? 1 / budgetMargin : budgetMargin))
}

export function meetsLimit({ better }: Benchmark, { ratio }: Measurement, limit: number): boolean {
  return better === 'higher' ? ratio >= limit : ratio <= limit
}
