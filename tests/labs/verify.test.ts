/**
 * Verifies the selected labs. `test:lab` runs the stages whose record is stale and renews it.
 * The other commands run further checks and write nothing. `answers.test.ts` does their grading.
 */
import { afterAll, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import {
  canRunLabOnThisMachine,
  installedPostgresBinaries,
  requiresPostgresServer,
} from '../fixtures/postgres-server.ts'
import { isDeepTestRun, labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { checkLesson } from './verification/check-lesson.ts'
import * as robustness from './verification/check-robustness.ts'
import { checkScenarios } from './verification/check-scenarios.ts'
import {
  closeLabSessions,
  collectProblems,
  type LabCheck,
  withLabSession,
} from './verification/lab-session.ts'
import { renewRecord } from './verification/renew-record.ts'

const options = { timeout: isDeepTestRun ? 0 : 1_800_000, concurrent: !isDeepTestRun }

afterAll(closeLabSessions)

for (const id of selectedLabIds) {
  const lab = readLabFiles(labsFolder, id)
  const testLab = (title: string, checks: readonly LabCheck[], canRun = true) =>
    test.runIf(canRun && canRunLabOnThisMachine(lab))(
      `${id}: ${title}`,
      options,
      async ({ expect }) => {
        const problems = await withLabSession(lab, (session) =>
          collectProblems(checks, (check) => check(session)),
        )
        expect(problems.join('\n')).toBe('')
      },
    )

  if (process.env.ORRERY_SUITE === 'lab') {
    testLab('passes the stages whose inputs have changed', [renewRecord])
    continue
  }
  testLab('has valid scenarios and a lesson that matches its runs', [checkScenarios, checkLesson])
  testLab('passes at both ends of each numeric knob', [robustness.checkKnobRanges])
  if (robustness.usesDatabase(lab) && !requiresPostgresServer(lab)) {
    const checks = [robustness.checkOverlappingTransactions]
    testLab('keeps its invariants when transactions overlap', checks, !!installedPostgresBinaries)
  }
  if (isDeepTestRun) {
    testLab('passes its comparisons on 100 seeds and survives its crash points', [
      robustness.checkComparisonsOnManySeeds,
      robustness.checkCrashPoints,
    ])
    testLab('passes orrery verify', [robustness.checkCompleteVerification])
  } else {
    testLab('has figures that stay true after edits', [
      (session) => session.verify({ only: 'figures' }),
    ])
    testLab('passes a sample of orrery verify', [robustness.checkVerificationSample])
  }
}
