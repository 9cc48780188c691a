import { resolveVariantFiles } from '../../app/model/lab/lab-files.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'

/** V8 has optimized most of a lab's code after this many runs. */
const maxRuns = 8
/** No run starts after this time, because the learner's own run would have to stop it. */
const maxDurationMs = 3_000

/**
 * Repeats a run of shipped code while the learner types their first edit of `file`. Each run adds
 * a statement to that file, so that the compiler and the analysis of edits warm up as well. The
 * learner's unfinished code never runs, and their next run ends the warm-up.
 */
export async function warmUpForEdit(
  supervisor: Pick<Supervisor, 'prepare'>,
  spec: RunSpec,
  file: string,
): Promise<void> {
  const text = resolveVariantFiles(spec.lab.files, spec.variant)?.[file]
  const endMs = performance.now() + maxDurationMs
  for (let run = 0; run < maxRuns && performance.now() < endMs; run++) {
    const code = text === undefined ? {} : { [file]: `${text}\nvoid ${run}` }
    const hasFinished = await supervisor.prepare({ ...spec, code }, { isUrgent: true })
    if (!hasFinished) return
  }
}
