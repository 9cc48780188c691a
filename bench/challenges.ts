/** Measures a submission of each challenge's last stage, with the app's supervisor. */
import path from 'node:path'
import { setTimeout } from 'node:timers/promises'
import { getReferenceDesign } from '../app/challenge/challenge-library.ts'
import { judgeDesign } from '../app/challenge/judge-design.ts'
import { createSupervisor } from '../app/supervisor/supervisor.ts'
import { createLabProcessForker, systemClock } from '../workers/fork-lab-process.ts'
import { readChallenges } from '../workers/read-challenges.ts'
import { compareWithBaseline, measureBaselineJob } from './baselines.ts'
import { type BenchmarkResult, benchmarkRepoRoot, median } from './measure.ts'

export async function benchmarkChallenges(): Promise<BenchmarkResult[]> {
  const program = path.join(benchmarkRepoRoot, 'out', 'workers', 'lab.process.js')
  const supervisor = createSupervisor({ fork: createLabProcessForker(program), clock: systemClock })
  await setTimeout(8_000)
  const unit = await measureBaselineJob('wall')
  const times = new Map<string, number>()
  for (const challenge of readChallenges(path.join(benchmarkRepoRoot, 'patterns'))) {
    const stage = challenge.spec.stages.length
    const request = { challenge, stage, files: getReferenceDesign(challenge, stage) }
    const startMs = performance.now()
    const { passed } = await judgeDesign(request, { run: (spec) => supervisor.run(spec).done })
    if (!passed) throw new Error(`The reference design of ${challenge.id} failed.`)
    times.set(challenge.id, performance.now() - startMs)
  }
  supervisor.close()
  const [slowest, amount] = [...times].reduce((a, b) => (b[1] > a[1] ? b : a))
  const format = (ms: number) => `${(ms / 1_000).toFixed(1)} s`
  const text = `${format(amount)} for ${slowest} (median: ${format(median([...times.values()]))})`
  return [compareWithBaseline('challenge-judging', { amount, text }, unit)]
}
