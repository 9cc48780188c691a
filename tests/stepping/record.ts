import { describeStep } from '../../app/analysis/stepping/describe-step.ts'
import { listLineExecutions } from '../../app/analysis/stepping/line-executions.ts'
import { StepVariables } from '../../app/analysis/stepping/step-variables.ts'
import { SteppedRun } from '../../app/analysis/stepping/stepped-run.ts'
import type { RunSpec } from '../../app/model/protocol/run-types.ts'
import type { StepFlow, StepQuestion } from '../../app/model/protocol/step-recording.ts'
import { askAboutSteps } from '../../app/simulation/supervisor/ask-about-steps.ts'
import type { Supervisor } from '../../app/simulation/supervisor/supervisor.ts'
import { runWithTrace } from '../support/traced-run.ts'

/**
 * Executes and records a run. It throws if the recording is refused, as for another fingerprint.
 */
export async function record(supervisor: Supervisor, spec: RunSpec) {
  const { done, trace } = await runWithTrace(supervisor, { ...spec, history: true })
  const ask = (question: StepQuestion) => askAboutSteps(supervisor, spec, done.result, question)
  const flow = await ask({ kind: 'flow' })
  if (flow.kind === 'refused') throw new Error(flow.message)
  const run = new SteppedRun(flow as StepFlow, trace, done)
  const { steps } = run
  const variables = new StepVariables(ask)
  const executions = (line: number, file = 'app.ts') => listLineExecutions(run.tree, file, line)
  return {
    ...{ run, steps, trace, done, ask, variables, executions },
    requests: [...run.origins.values()]
      .filter(({ kind }) => kind === 'request')
      .map(({ id }) => id),
    summarize: (line: number) =>
      executions(line).map((parts) => parts.map((step) => describeStep(steps, step)).join('; ')),
    readVariables: async (step: number) => {
      await variables.load(step, [])
      return Object.fromEntries(variables.get(step)!.map((node) => [node.label, node]))
    },
  }
}
