/** Executes and caches the runs that a lesson refers to. */

import type { LabFiles, RunDoneReport, RunResult, RunSpec } from '../../model/protocol/run-types.ts'
import type { SqlQueryResult } from '../../model/protocol/sql-query.ts'
import { TraceReader } from '../../model/trace/reader.ts'
import type { Supervisor } from '../../simulation/supervisor/supervisor.ts'
import type { TracedRun } from './resolve-event-link.ts'
import type { SqlQueryableRun } from './resolve-live-number.ts'
import type { ResolvedRunReference } from './resolve-run-reference.ts'

/** A figure must return one row. More rows are read only to report their count. */
const maxRows = 1_000

/** Executes a run. It may return a cached result for the same run. */
export type LessonRunner = (
  run: ResolvedRunReference & Partial<Pick<RunSpec, 'code' | 'faults' | 'inputs'>>,
) => Promise<SqlQueryableRun & TracedRun & { readonly result: RunResult }>

type ReportingRunner = (
  run: Parameters<LessonRunner>[0],
) => Promise<RunDoneReport & Awaited<ReturnType<LessonRunner>>>

/**
 * The runner throws if a run has an error, unless it `allowsErrors`. With `history`, it records the
 * changed rows.
 */
export function createCachedLessonRunner(
  supervisor: Pick<Supervisor, 'run' | 'query'>,
  lab: LabFiles,
  history = false,
  allowsErrors = false,
): ReportingRunner {
  const cache = new Map<string, ReturnType<ReportingRunner>>()
  const execute: ReportingRunner = async (resolvedRun) => {
    const spec: RunSpec = { lab, ...resolvedRun, ...(history && { history }) }
    const trace = new TraceReader()
    const job = supervisor.run(spec, (report) => {
      if (report.type === 'trace') trace.append(report)
    })
    const done = await job.done
    const { run, result } = done
    if (result.error !== null && !allowsErrors) throw new Error(result.error.message)
    const query = (sql: string): Promise<SqlQueryResult> =>
      supervisor.query(run, spec, { service: null, at: null, sql, rows: maxRows })
    return { ...done, trace, query }
  }
  return (resolvedRun) => {
    const key = JSON.stringify([
      resolvedRun.scenario,
      resolvedRun.variant,
      resolvedRun.seed,
      resolvedRun.knobs,
      resolvedRun.code,
      resolvedRun.faults,
      resolvedRun.inputs,
    ])
    const run = cache.get(key) ?? execute(resolvedRun)
    cache.set(key, run)
    return run
  }
}
