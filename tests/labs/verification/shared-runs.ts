/** Lets the checks of one lab share their runs. */
import type { RunDoneReport, RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { LabProcessJobHandle } from '../../../app/simulation/supervisor/lab-process-job.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'

type Report = Parameters<NonNullable<Parameters<Supervisor['run']>[1]>>[0]

interface SharedRun {
  readonly job: LabProcessJobHandle<RunDoneReport>
  readonly hasHistory: boolean
  readonly reports: readonly Report[]
}

/** Returns null for a run with further options, which no second check needs. */
function formatKey(spec: RunSpec): string | null {
  const { lab: _lab, history: _history, variant, scenario, seed, ...settings } = spec
  const { knobs, code = {}, faults, ...rest } = settings
  if (Object.keys(rest).length > 0) return null
  const sorted = [knobs, code].map((values) => Object.entries(values).sort())
  return JSON.stringify([variant, scenario, seed, sorted, faults])
}

/** A run that recorded its history also serves a request without one. */
export function shareRuns(supervisor: Supervisor, lab: RunSpec['lab']): Supervisor {
  const runs = new Map<string, SharedRun>()
  const start = (spec: RunSpec): SharedRun => {
    const reports: Report[] = []
    const job = supervisor.run(spec, (report) => void reports.push(report))
    return { job, hasHistory: spec.history === true, reports }
  }
  return {
    run(spec, listener, options) {
      const key = spec.lab === lab ? formatKey(spec) : null
      if (key === null) return supervisor.run(spec, listener, options)
      const known = runs.get(key)
      const run = known && (known.hasHistory || !spec.history) ? known : start(spec)
      runs.set(key, run)
      const done = run.job.done.then((result) => {
        for (const report of run.reports) listener?.(report)
        return result
      })
      return { id: run.job.id, stop: () => run.job.stop(), done }
    },
    keep: supervisor.keep.bind(supervisor),
    execute: supervisor.execute.bind(supervisor),
    sweep: supervisor.sweep.bind(supervisor),
    grade: supervisor.grade.bind(supervisor),
    describe: supervisor.describe.bind(supervisor),
    prepare: supervisor.prepare.bind(supervisor),
    prepareGrading: supervisor.prepareGrading.bind(supervisor),
    query: supervisor.query.bind(supervisor),
    close: supervisor.close.bind(supervisor),
  }
}
