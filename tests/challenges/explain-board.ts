/** Judges a board in one trial, and explains that run as the whiteboard does. */
import type { Challenge } from '../../app/design/challenge/challenge-library.ts'
import type { DesignRun } from '../../app/design/challenge/design-run.ts'
import { explainRun } from '../../app/design/diagnosis/explain-run.ts'
import { designFailureSchema } from '../../app/design/diagnosis/failure-types.ts'
import { designMeasurementsSchema } from '../../app/design/diagnosis/measurement-types.ts'
import { analyzeBoard } from '../../renderer/screens/whiteboard/model/design.ts'
import { markFailure } from '../../renderer/screens/whiteboard/overview/mark-failure.ts'
import { type DesignCase, drawCase, host, judgeCase } from './design-cases.ts'

export type ExplainedBoard = Awaited<ReturnType<typeof explainBoard>>

/** The explanation treats the run as if it had no check with the ID `ignoredCheck`. */
export async function explainBoard(challenge: Challenge, item: DesignCase, ignoredCheck = '') {
  const drawn = drawCase(challenge, item)
  const runs: DesignRun[] = []
  const onDecisiveRun = (run: DesignRun) => runs.push(run)
  const verdict = await judgeCase(challenge, item, 1, { ...host, onDecisiveRun })
  // The result must not keep the trace in memory.
  const run = runs.pop()
  if (run === undefined) throw new Error(`${item.name} has no run. ${verdict.error?.message}`)
  const checks = run.report.result.checks.filter((check) => check.id !== ignoredCheck)
  const report = { ...run.report, result: { ...run.report.result, checks } }
  const { measurements, failure } = explainRun({ ...run, report }, drawn)
  return {
    challenge,
    changes: item.board ?? {},
    verdict,
    mark: failure && markFailure(analyzeBoard(drawn.kit, drawn.board, item.stage), failure),
    measurements: designMeasurementsSchema.parse(measurements),
    // An overload has no history, so only the tests that need one parse it.
    get failure() {
      return designFailureSchema.parse(failure)
    },
  }
}
