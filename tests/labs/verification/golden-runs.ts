/** Executes the runs whose fingerprints a lab's record stores. */
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import {
  formatGoldenRunKey,
  type GoldenRun,
  type LabFingerprints,
  listGoldenRuns,
} from '../../determinism/runs.ts'
import type { LabSession } from './lab-session.ts'

/**
 * Returns the fingerprints, and the runs whose checks contradict their variant. A fingerprint does
 * not cover the checks, which are evaluated after the run.
 */
export async function executeGoldenRuns(
  session: LabSession,
  select: (runs: GoldenRun[]) => GoldenRun[] = (runs) => runs,
): Promise<LabFingerprints & { problems: string[] }> {
  const { lab, description } = session
  const scenarios = Object.fromEntries(description.scenarios.map((item) => [item.id, item]))
  const goldenRuns = listGoldenRuns(lab, scenarios)
  const runs: Record<string, string> = {}
  const problems: string[] = []
  for (const run of select(goldenRuns)) {
    const key = formatGoldenRunKey(run)
    const { result } = await session.supervisor.run({ lab, ...run, knobs: {} }).done
    if (result.error !== null) {
      problems.push(`${key}: ${result.error.message}`)
      continue
    }
    runs[key] = result.fingerprint
    const violation = result.checks.find(isCheckViolated)
    const { seed, variant } = scenarios[run.scenario]!
    if (session.isCorrectVariant(run.variant)) {
      if (violation) problems.push(`${key}: ${violation.name}: ${violation.witness?.because}`)
    } else if (!violation && run.seed === seed && run.variant === variant) {
      problems.push(`${key}: the faulty variant passes every check`)
    }
  }
  return { runs, problems }
}
