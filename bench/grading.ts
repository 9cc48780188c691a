/** Measures grading with the app's supervisor, after a run of the lab as in its lesson. */
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { buildAnswerCode } from '../app/exercise/exercise-files.ts'
import type { LabFiles } from '../app/protocol/run-types.ts'
import { createSupervisor, type Supervisor } from '../app/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import { listLabIds, readLabFiles } from '../workers/read-labs.ts'
import { compareWithBaseline, measureBaselineJob } from './baselines.ts'
import type { BenchmarkId } from './benchmark-list.ts'
import { type BenchmarkResult, benchmarkRepoRoot, median } from './measure.ts'

/** Grading all labs would take about 20 minutes. */
const labStep = 6
/** A longer grading is stopped. That does not change a median below this many simjs jobs. */
const maxUnits = 16

interface GradingTime {
  readonly isWarmUp: boolean
  readonly ms: number
}

async function timeSolutions(
  supervisor: Supervisor,
  lab: LabFiles,
  maxMs: number,
): Promise<GradingTime[]> {
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new Error(error?.message)
  const { id: scenario, variant, seed } = description.scenarios[0]!
  await supervisor.run({ lab, scenario, variant, seed, knobs: {}, history: true }).done
  const times: GradingTime[] = []
  for (const exercise of description.exercises) {
    const { edits } = solutions.find((solution) => solution.exercise === exercise.id)!
    const code = buildAnswerCode(lab.files, exercise, edits)
    const startMs = performance.now()
    const job = supervisor.grade({ lab, exercise: exercise.id, code })
    const cancelStop = systemClock.after(maxMs, job.stop)
    const { verdict } = await job.done
    cancelStop()
    const ms = performance.now() - startMs
    if (!verdict.solved && ms < maxMs) throw new Error(`${lab.id} rejected ${exercise.id}.`)
    times.push({ isWarmUp: exercise.level === 'warm-up', ms })
  }
  return times
}

export async function benchmarkGrading(): Promise<BenchmarkResult[]> {
  const program = path.join(benchmarkRepoRoot, 'out', 'workers', 'lab.process.js')
  const supervisor = createSupervisor({ fork: createLabProcessForker(program), clock: systemClock })
  await setTimeout(8_000)
  const unit = await measureBaselineJob('wall')
  const folder = path.join(benchmarkRepoRoot, 'patterns')
  const times: GradingTime[] = []
  for (const id of listLabIds(folder).filter((_, index) => index % labStep === 0))
    times.push(
      ...(await timeSolutions(supervisor, readLabFiles(folder, id), maxUnits * unit.amount)),
    )
  supervisor.close()
  const compare = (id: BenchmarkId, graded: readonly GradingTime[]) => {
    const amount = median(graded.map(({ ms }) => ms))
    const text = `${amount.toFixed(0)} ms, the median of ${graded.length}`
    return compareWithBaseline(id, { amount, text }, unit)
  }
  const warmUps = times.filter(({ isWarmUp }) => isWarmUp)
  return [compare('grading-warm-up', warmUps), compare('grading-answer', times)]
}
