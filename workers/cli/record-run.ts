import { SteppedRun } from '../../app/analysis/stepping/stepped-run.ts'
import type { RunDoneReport, RunSpec } from '../../app/model/protocol/run-types.ts'
import type {
  StepAnswer,
  StepFlow,
  StepQuestion,
  StepRefusal,
} from '../../app/model/protocol/step-recording.ts'
import type { TraceReader } from '../../app/model/trace/reader.ts'
import { askAboutSteps } from '../../app/simulation/supervisor/ask-about-steps.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { runWithProgress } from './commands/run.ts'
import type { CliCommandContext } from './resolve-run-arguments.ts'

export interface RecordedCliRun {
  readonly done: RunDoneReport
  readonly run: SteppedRun | StepRefusal
  readonly ask: (question: StepQuestion) => Promise<StepAnswer | StepRefusal>
}

/** Executes a run and records its steps. If they are too many, the recording starts at `row`. */
export async function recordRun(
  context: CliCommandContext,
  spec: RunSpec,
  row = 0,
): Promise<RecordedCliRun> {
  const { trace, done } = await runWithProgress(context, { ...spec, history: true }, 'quiet')
  const start: Supervisor['run'] = (repeated) => {
    const job = context.supervisor.run(repeated)
    context.setActiveJob(job)
    return job
  }
  return recordFinishedRun({ run: start }, spec, trace, done, row)
}

export async function recordFinishedRun(
  supervisor: Pick<Supervisor, 'run'>,
  spec: RunSpec,
  trace: TraceReader,
  done: RunDoneReport,
  row: number,
): Promise<RecordedCliRun> {
  let fromRow = 0
  const ask: RecordedCliRun['ask'] = (question) =>
    askAboutSteps(supervisor, spec, done.result, { ...question, fromRow })
  let flow = await ask({ kind: 'flow' })
  if (
    flow.kind === 'flow' &&
    row <= trace.count &&
    flow.cuts.some((cut) => ['steps', 'values'].includes(cut.reason) && cut.row <= row)
  ) {
    fromRow = trace.request(row) || row
    flow = await ask({ kind: 'flow' })
  }
  return {
    done,
    ask,
    run: flow.kind === 'refused' ? flow : new SteppedRun(flow as StepFlow, trace, done),
  }
}
