/** Runs one benchmark suite and prints its results as JSON. */

import { createCostBenchmarkResult, measureBaselineJob } from './baselines.ts'
import { benchmarkEngine } from './engine.ts'
import { benchmarkFirstRun } from './first-run.ts'
import { benchmarkLabs, benchmarkOutboxSweep } from './labs.ts'
import { benchmarkLargeRun } from './large-run.ts'
import { benchmarkLibrarySweep } from './libraries.ts'
import type { BenchmarkResult } from './measure.ts'
import { benchmarkMemory } from './memory.ts'
import { benchmarkThreads } from './threads.ts'
import { benchmarkTraceOpening } from './trace-open.ts'

async function benchmarkTrace(): Promise<BenchmarkResult[]> {
  const reference = await measureBaselineJob('wall')
  return benchmarkTraceOpening().figures.map(({ what, ms, limit }) =>
    createCostBenchmarkResult(what, { amount: ms, text: `${ms.toFixed(1)} ms` }, reference, limit),
  )
}

const suites: Record<string, () => Promise<BenchmarkResult[]>> = {
  engine: benchmarkEngine,
  large: benchmarkLargeRun,
  labs: benchmarkLabs,
  outbox: benchmarkOutboxSweep,
  libraries: benchmarkLibrarySweep,
  first: benchmarkFirstRun,
  memory: benchmarkMemory,
  trace: benchmarkTrace,
  threads: benchmarkThreads,
}
const figures = await suites[process.argv[2] ?? '']!()
process.stdout.write(JSON.stringify(figures), () => process.exit(0))
