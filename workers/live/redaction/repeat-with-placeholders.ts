/** Gives a run whose credentials were replaced a fingerprint that its replay can repeat. */
import { TraceReader } from '../../../app/model/trace/reader.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'
import type { FinishedRun } from './run-redactor.ts'

const describeOutcome = ({ done: { result, changes } }: FinishedRun): string =>
  JSON.stringify([
    result.events,
    result.error?.code,
    result.checks,
    changes.map(({ event, table, op }) => [event, table, op]),
  ])

function hasSameEvents(a: TraceReader, b: TraceReader): boolean {
  for (let row = 1; row <= Math.min(a.count, b.count); row++)
    for (const column of ['kind', 'instance', 'peer', 'parent'] as const)
      if (a[column](row) !== b[column](row)) return false
  return true
}

/**
 * Repeats the run with its placeholders. A placeholder can take another path than its value, as
 * when a constraint rejects it. The original events are then kept, because they have the verdict.
 */
export async function repeatWithPlaceholders(
  supervisor: Supervisor,
  run: FinishedRun,
): Promise<FinishedRun> {
  const { spec, redactor } = run
  if (redactor === undefined || run.done.result.fingerprint === '') return run
  const { liveRecording } = spec
  const withAnswers = (answers: readonly number[]) => ({
    ...spec,
    ...(liveRecording && { liveRecording: { ...liveRecording, answers: [...answers] } }),
  })
  const trace = new TraceReader()
  // The run of a program always records its rows.
  const history = Boolean(spec.history || liveRecording?.program)
  const done = await supervisor.run({ ...withAnswers([]), history }, (report) => {
    if (report.type === 'trace') trace.append(report)
  }).done
  const repeated = { spec: withAnswers(done.result.live?.answers ?? []), trace, done }
  const isSame =
    describeOutcome(repeated) === describeOutcome(run) && hasSameEvents(trace, run.trace)
  return isSame && !redactor.findsCredential(repeated) ? repeated : run
}
