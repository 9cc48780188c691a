import { isRealTimeHost, type RunResult, type RunSpec } from '../../model/protocol/run-types.ts'
import type { StepAnswer, StepQuestion, StepRefusal } from '../../model/protocol/step-recording.ts'
import type { Supervisor } from './supervisor.ts'

const refuse = (reason: StepRefusal['reason'], message: string): StepRefusal => ({
  kind: 'refused',
  reason,
  message,
})

/** Repeats a finished run with probes, and refuses the answer unless it was the same run. */
export async function askAboutSteps(
  supervisor: Pick<Supervisor, 'run'>,
  spec: RunSpec,
  original: {
    readonly fingerprint: string
    readonly error?: RunResult['error'] | undefined
  } & Partial<Pick<RunResult, 'remarks'>>,
  question: StepQuestion,
): Promise<StepAnswer | StepRefusal> {
  if (isRealTimeHost(spec.host)) {
    const message =
      'A run in real time cannot be repeated, so its lines cannot be recorded. Run it in the simulation.'
    return refuse('real-time', message)
  }
  if (original.fingerprint === '' || original.error?.code === 'stopped') {
    const message = 'The lines cannot be recorded, because the run did not finish.'
    return refuse('unfinished', `${message} ${original.error?.message ?? ''}`.trimEnd())
  }
  // The fingerprint shows whether a skipped loop was really endless.
  for (const skipsEndlessLoops of [true, false]) {
    const repeated = supervisor.run({ ...spec, steps: { ...question, skipsEndlessLoops } })
    const { steps, result } = await repeated.done
    if (steps === undefined || result.error?.code === 'stopped')
      return refuse('failed', `The lines could not be recorded. ${result.error?.message ?? ''}`)
    if (result.fingerprint === original.fingerprint) return steps
  }
  return refuse(
    'different',
    'The run took a different course while its lines were recorded, so the values would be wrong. ' +
      'This happens if the code depends on the source text of a function or on the depth of the stack.',
  )
}
