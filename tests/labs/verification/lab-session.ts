/** Gives the tests of one lab a shared lab process, and executes each run only once. */
import { availableParallelism } from 'node:os'
import { createCachedLessonRunner } from '../../../app/content/lesson/run-cache.ts'
import type { VerificationJobOptions } from '../../../app/content/verify/verification-jobs.ts'
import { type VerificationOptions, verifyLab } from '../../../app/content/verify/verify-lab.ts'
import { resolveVariantFiles } from '../../../app/model/lab/lab-files.ts'
import type { ExerciseSolution } from '../../../app/model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import type { LabFiles, RunResult, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { SweepSpec } from '../../../app/model/protocol/sweep-types.ts'
import { runParallelSweep } from '../../../app/simulation/supervisor/parallel-sweep.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'
import { formatReproduceCommand } from '../../../workers/cli/output/verification-report.ts'
import { sourceAnalyzer } from '../../../workers/mutation/source-analyzer.ts'
import { readGlossary, readLabFiles } from '../../../workers/read-labs.ts'
import { createRealSupervisor } from '../../support/build.ts'
import { supervisor as sharedSupervisor } from '../../support/shared-supervisor.ts'
import { isDeepTestRun, labsFolder } from '../../support/test-scope.ts'
import { shareRuns } from './shared-runs.ts'

/** A further process compiles everything again, which pays off only for long sweeps. */
const processCount = isDeepTestRun ? availableParallelism() : 1
const parsedGlossary = readGlossary(labsFolder)
export const glossary = parsedGlossary.ok ? parsedGlossary.value : []

/** A function that tests a lab and returns one sentence for each problem. */
export type LabCheck = (session: LabSession) => Promise<readonly string[]>

export class LabSession {
  readonly supervisor: Supervisor
  readonly lab: LabFiles
  readonly description: LabDescription
  readonly solutions: readonly ExerciseSolution[]
  readonly runner: ReturnType<typeof createCachedLessonRunner>
  /** The files of the reference solution. */
  readonly services: Readonly<Record<string, string>>

  constructor(
    supervisor: Supervisor,
    lab: LabFiles,
    description: LabDescription,
    solutions: readonly ExerciseSolution[],
  ) {
    this.supervisor = shareRuns(supervisor, lab)
    this.lab = lab
    this.description = description
    this.solutions = solutions
    this.runner = createCachedLessonRunner(this.supervisor, lab, true)
    this.services = resolveVariantFiles(lab.files, 'pattern')!
  }

  /**
   * A variant is another correct implementation unless a scenario uses it to show a failure, a
   * warm-up asks the learner to complete it, or its name says that it lacks a part.
   */
  isCorrectVariant(name: string): boolean {
    if (name.startsWith('without-')) return false
    const { scenarios, exercises } = this.description
    const uses = [...scenarios, ...exercises.filter(({ level }) => level === 'warm-up')]
    return name === 'pattern' || uses.every(({ variant }) => variant !== name)
  }

  createSpec(variant: string, scenario: string): RunSpec {
    const { seed } = this.description.scenarios.find(({ id }) => id === scenario)!
    return { lab: this.lab, variant, scenario, seed, knobs: {} }
  }

  async runBaseline(variant: string, scenario: string): Promise<RunResult> {
    return (await this.runner(this.createSpec(variant, scenario))).result
  }

  /** Runs a sweep in which every check must pass. */
  async sweep(spec: SweepSpec): Promise<string[]> {
    const { result } = await runParallelSweep(this.supervisor, spec, processCount).done
    const { variant, scenario, schedules, violations, unfinished, first, error } = result
    const subject = `${variant} in ${scenario}`
    if (error !== null) return [`${subject}: ${error.message}`]
    if (unfinished !== null)
      return [`${subject}: ${unfinished.count} without a verdict: ${unfinished.because}`]
    if (violations === 0) return []
    const where = `seed ${first?.seed}: ${first?.check}: ${first?.because}`
    return [`${subject}: ${violations} of ${schedules} failed a check, first at ${where}`]
  }

  get verificationOptions(): VerificationJobOptions {
    const { lab, description, solutions, supervisor } = this
    const analyzer = sourceAnalyzer
    const sample = null
    return { lab, description, glossary, solutions, supervisor, analyzer, processCount, sample }
  }

  /** Runs `orrery verify`, and returns its errors, warnings, and findings with other codes. */
  async verify(
    selection: Partial<VerificationOptions>,
    ignoredCodes: readonly string[] = [],
  ): Promise<string[]> {
    const parts = await verifyLab({ ...this.verificationOptions, ...selection })
    return parts.flatMap((part) => [
      ...(part.error === null ? [] : [part.error.message]),
      // Additional faults make even correct code wait, so the warnings of runs are acceptable.
      ...part.warnings.filter((warning) => !/^\S+:\d+: /.test(warning)),
      ...part.findings.flatMap((finding) => {
        if (ignoredCodes.includes(finding.code)) return []
        const command = formatReproduceCommand(this.lab, part.id, finding)
        return [finding.title, finding.mutant, finding.message, command].filter(Boolean).join('\n')
      }),
    ])
  }
}

export async function openLabSession(supervisor: Supervisor, lab: LabFiles): Promise<LabSession> {
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new Error(error!.message)
  return new LabSession(supervisor, lab, description, solutions)
}

const idleSupervisors: Supervisor[] = isDeepTestRun ? [] : [sharedSupervisor]

/** Lends a lab process to `use`. Concurrent tests get separate ones, which later tests reuse. */
export async function withSupervisor<T>(use: (supervisor: Supervisor) => Promise<T>): Promise<T> {
  const supervisor = idleSupervisors.pop() ?? createRealSupervisor(0, processCount, 2_000)
  try {
    return await use(supervisor)
  } finally {
    idleSupervisors.push(supervisor)
  }
}

export function withLabSession<T>(
  lab: string | LabFiles,
  use: (session: LabSession) => Promise<T>,
): Promise<T> {
  const files = typeof lab === 'string' ? readLabFiles(labsFolder, lab) : lab
  return withSupervisor(async (supervisor) => use(await openLabSession(supervisor, files)))
}

/** Collects the problems of each item sequentially. */
export async function collectProblems<T>(
  items: Iterable<T>,
  find: (item: T) => Promise<readonly string[]>,
): Promise<string[]> {
  const problems: string[] = []
  for (const item of items) problems.push(...(await find(item)))
  return problems
}
