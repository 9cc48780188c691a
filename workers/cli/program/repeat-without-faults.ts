/** Shows a program's lost update without the faults that it does not need. */
import { showsLostUpdate } from '../../../app/model/protocol/story-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type { CliCommandContext } from '../resolve-run-arguments.ts'
import { tellFailureStory } from './create-program-report.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'

/** A held commit only makes requests overlap, as they can at any time. */
const isOverlap = ({ kind }: Fault): boolean => kind === 'overlap'

function hasLostUpdate(result: JudgedTrial): boolean {
  const story = tellFailureStory(result)
  return story !== null && showsLostUpdate(story)
}

/**
 * If the first failure is a lost update with faults, this tries each scenario without them. It
 * returns the first such run that loses an update too, with the index of its trial.
 */
export async function repeatWithoutFaults(
  context: CliCommandContext,
  judge: ProgramJudge,
  results: readonly (JudgedTrial | undefined)[],
): Promise<{ index: number; result: JudgedTrial } | undefined> {
  const first = results.find((it) => it?.verdict.result === 'failed')
  if (first?.verdict.result !== 'failed' || !hasLostUpdate(first)) return undefined
  if ((first.ended!.done.faults ?? []).every(isOverlap)) return undefined
  const { trials } = judge.plan
  for (const scenario of new Set([first.trial, ...trials].map((it) => it.scenario))) {
    const index = trials.findIndex((it) => it.scenario === scenario)
    const planned = trials[index]!
    const faults = planned.faults.filter(isOverlap)
    const job = judge.runTrial(planned, {}, { ...planned, faults, withoutScenarioFaults: true })
    context.setActiveJob({ id: 0, ...job })
    const result = await job.done
    const { verdict, ended } = result
    if (ended?.done.result.error?.code === 'stopped') break
    const isSame =
      verdict.result === 'failed' && verdict.failure.check === first.verdict.failure.check
    if (isSame && hasLostUpdate(result)) return { index, result }
  }
  return undefined
}
