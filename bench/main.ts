/** Runs one benchmark suite and prints its results as JSON. */
import { createCostFigure, measureReferenceJob } from './baselines.ts'
import { engineFigures } from './engine.ts'
import { firstRunFigures } from './first-run.ts'
import { labFigures, outboxFigures } from './labs.ts'
import { largeFigures } from './large.ts'
import type { Figure } from './measure.ts'
import { memoryFigures } from './memory.ts'
import { threadFigures } from './threads.ts'
import { traceOpen } from './trace-open.ts'

async function benchmarkTrace(): Promise<Figure[]> {
  const reference = await measureReferenceJob('wall')
  return traceOpen().figures.map(({ what, ms, limit }) =>
    createCostFigure(what, { amount: ms, text: `${ms.toFixed(1)} ms` }, reference, limit),
  )
}

const suites: Record<string, () => Promise<Figure[]>> = {
  engine: engineFigures,
  large: largeFigures,
  labs: labFigures,
  outbox: outboxFigures,
  first: firstRunFigures,
  memory: memoryFigures,
  trace: benchmarkTrace,
  threads: threadFigures,
}
const figures = await suites[process.argv[2] ?? '']!()
process.stdout.write(JSON.stringify(figures), () => process.exit(0))
