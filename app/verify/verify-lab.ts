/** Runs the parts of `orrery verify` on a lab, one after another. */
import { patternVariantId } from '../lab/lab-files.ts'
import type { SweepProgress } from '../protocol/sweep-types.ts'
import { runParallelSweep } from '../supervisor/parallel-sweep.ts'
import type { LabProcessJobHandle, Supervisor } from '../supervisor/supervisor.ts'
import { contentPart } from './content/content-part.ts'
import { faultsPart } from './faults/faults-part.ts'
import type { PartResult, VerificationContext, VerificationPart } from './verification-part.ts'

export const verificationParts: readonly VerificationPart[] = [faultsPart, contentPart]

export interface VerificationOptions extends Omit<VerificationContext, 'sweep'> {
  readonly supervisor: Supervisor
  readonly processCount: number
  /** The ID of the only part to run. By default, all parts run. */
  readonly only?: string | null
  /** Called when a part starts, with a null progress, and while its sweeps run. */
  readonly onProgress?: (part: VerificationPart, progress: SweepProgress | null) => void
  /** Called with each job, so that the caller can stop it. */
  readonly onJob?: (job: LabProcessJobHandle<unknown>) => void
}

export interface PartReport extends PartResult {
  readonly id: string
  readonly title: string
}

const createSkippedResult = (reason: string): PartResult => ({
  ...{ findings: [], warnings: [], tried: [], notTried: [reason] },
  ...{ skipped: true, error: null },
})

/** Returns a report for every part, including the parts that did not run. */
export async function verifyLab(options: VerificationOptions): Promise<PartReport[]> {
  const reports: PartReport[] = []
  for (const part of verificationParts) {
    const { id, title } = part
    let result: PartResult
    if ((options.only ?? id) !== id) result = createSkippedResult('This part was not selected.')
    else if (reports.some(({ error }) => error?.code === 'stopped'))
      result = createSkippedResult('The verification was stopped before this part.')
    else {
      options.onProgress?.(part, null)
      result = await part.verify(createContext(options, part))
    }
    reports.push({ id, title, ...result })
  }
  return reports
}

function createContext(options: VerificationOptions, part: VerificationPart): VerificationContext {
  const { lab, description, glossary, sample, supervisor, processCount } = options
  const { id: scenario, seed } = description.scenarios[0]!
  const base = { lab, variant: patternVariantId, scenario, seed, knobs: {} }
  return {
    ...{ lab, description, glossary, sample },
    async sweep(spec, maxProcesses = processCount) {
      const parts = Math.min(processCount, maxProcesses)
      const job = runParallelSweep(supervisor, { ...spec, base }, parts, (report) => {
        if (report.type === 'sweep-progress') options.onProgress?.(part, report)
      })
      options.onJob?.(job)
      return (await job.done).result
    },
  }
}
