/** Makes the runs that a note means, each once. */

import type { LabFiles, RunResult, RunSpec } from '../protocol/run.ts'
import type { SqlAnswer } from '../protocol/sql-query.ts'
import type { Supervisor } from '../supervisor/supervisor.ts'
import { TraceReader } from '../trace/reader.ts'
import type { Traced } from './resolve-instant.ts'
import type { Askable } from './resolve-number.ts'
import type { MeantRun } from './resolve-run.ts'

/** Rows an answer is read to: one is right, more are counted. */
const mostRows = 1_000

/** Makes a run that a note means; asked for the same one twice it may answer the first. */
export type MakeRun = (run: MeantRun) => Promise<Askable & Traced & { readonly result: RunResult }>

/** Runs a lab's shipped code. Throws if a run does not complete: then nothing can be said of it. */
export function runsOf(supervisor: Pick<Supervisor, 'run' | 'query'>, lab: LabFiles): MakeRun {
  const made = new Map<string, ReturnType<MakeRun>>()
  const make: MakeRun = async (meant) => {
    const spec: RunSpec = { lab, ...meant }
    const trace = new TraceReader()
    const work = supervisor.run(spec, (report) => {
      if (report.type === 'trace') trace.append(report)
    })
    const { run, result } = await work.done
    if (result.error !== null) throw new Error(result.error.message)
    const ask = (sql: string): Promise<SqlAnswer> =>
      supervisor.query(run, spec, { service: null, at: null, sql, rows: mostRows })
    return { result, trace, ask }
  }
  return (meant) => {
    const key = JSON.stringify([meant.scenario, meant.variant, meant.seed, meant.knobs])
    const run = made.get(key) ?? make(meant)
    made.set(key, run)
    return run
  }
}
