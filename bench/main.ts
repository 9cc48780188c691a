/** Runs one benchmark suite and prints its results as JSON. */

import { benchmarkApp, benchmarkIdleMemory } from './app.ts'
import type { SuiteName } from './benchmark-list.ts'
import { benchmarkChallenges } from './challenges.ts'
import { benchmarkEngine } from './engine.ts'
import { benchmarkFirstRun } from './first-run.ts'
import { benchmarkGrading } from './grading.ts'
import { benchmarkLabs } from './labs.ts'
import { benchmarkLargeRun } from './large-run.ts'
import { benchmarkLibrarySweep } from './libraries.ts'
import type { BenchmarkResult } from './measure.ts'
import { benchmarkMemory } from './memory.ts'
import { benchmarkOutboxSweep, benchmarkSweeps } from './sweeps.ts'
import { benchmarkThreads } from './threads.ts'
import { benchmarkTraceOpening } from './trace-open.ts'

const suites: Record<SuiteName, () => Promise<BenchmarkResult[]>> = {
  engine: benchmarkEngine,
  large: benchmarkLargeRun,
  labs: benchmarkLabs,
  sweeps: benchmarkSweeps,
  outbox: benchmarkOutboxSweep,
  libraries: benchmarkLibrarySweep,
  first: benchmarkFirstRun,
  app: benchmarkApp,
  grading: benchmarkGrading,
  challenges: benchmarkChallenges,
  idle: benchmarkIdleMemory,
  memory: benchmarkMemory,
  trace: benchmarkTraceOpening,
  threads: benchmarkThreads,
}
const results = await suites[process.argv[2] as SuiteName]()
process.stdout.write(JSON.stringify(results), () => process.exit(0))
