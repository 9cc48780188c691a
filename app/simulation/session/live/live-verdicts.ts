/** Withholds the verdicts that a repeated live run cannot support. */
import type { LiveResult } from '../../../model/protocol/live-types.ts'
import { type CheckResult, isCheckViolated } from '../../../model/protocol/run-types.ts'
import type { LiveRecording } from '../../../model/sdk/orrery.d.ts'
import { formatTime } from '../../../model/trace/text/format-value.ts'

export function limitLiveVerdict(
  check: CheckResult,
  { checks, inputs, program }: LiveRecording,
  { divergence, unfinished }: LiveResult,
): CheckResult {
  const { id = '', name, kind, witness } = check
  const skip = (event: number, because: string): CheckResult => ({
    id,
    name,
    kind,
    judged: false,
    held: false,
    count: 0,
    witness: { event, because },
  })
  if (divergence !== undefined)
    return skip(
      divergence.event,
      `at ${formatTime(divergence.atMs * 1000)}, a recorded client gets another answer than it got live (\`${divergence.title}\`), and it cannot react. ${program ? 'Run the program' : 'Go live'} again to test this code`,
    )
  if (program !== undefined || !isCheckViolated(check)) return check
  const doubt = (reason: string): CheckResult =>
    skip(witness!.event, `${reason}. It found: ${witness!.because}`)
  if (!checks.includes(id))
    return doubt("this requirement was written for the scenario's own requests and faults")
  if (inputs.filter((input) => input.kind === 'traffic').length > 1)
    return doubt(
      "this requirement expects each request once, but you added the scenario's traffic again",
    )
  return kind === 'eventually' && unfinished
    ? doubt(`this requirement needs a finished run, but the live run ended while ${unfinished}`)
    : check
}
