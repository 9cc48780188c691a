/**
 * Verifies the selected labs. `test:lab` runs the stages whose record is stale and renews it.
 * `test:full` and `test:deep` run every stage and further checks, and write nothing.
 */
import { afterAll, test } from 'vitest'
import { readLabFiles } from '../../workers/read-labs.ts'
import { describeFingerprintChanges } from '../determinism/runs.ts'
import {
  canRunLabOnThisMachine,
  installedPostgresBinaries,
  requiresPostgresServer,
} from '../fixtures/postgres-server.ts'
import { isDeepTestRun, isFullTestRun, labsFolder, selectedLabIds } from '../support/test-scope.ts'
import { checkExercises } from './verification/check-exercises.ts'
import { checkLesson } from './verification/check-lesson.ts'
import * as robustness from './verification/check-robustness.ts'
import { checkScenarios } from './verification/check-scenarios.ts'
import { executeGoldenRuns } from './verification/golden-runs.ts'
import { readLabRecords, writeLabRecord } from './verification/lab-records.mjs'
import {
  closeLabSessions,
  collectProblems,
  type LabCheck,
  withLabSession,
} from './verification/lab-session.ts'
import { hashStageInputs, type StageName, stageNames } from './verification/stage-inputs.ts'

const records = readLabRecords()
const stages: Record<StageName, LabCheck> = {
  scenarios: checkScenarios,
  lesson: checkLesson,
  exercises: checkExercises,
}
const acceptsEngineChange = process.env.ORRERY_ENGINE_CHANGED === '1'
const options = { timeout: isDeepTestRun ? 0 : 1_800_000, concurrent: !isDeepTestRun }

afterAll(closeLabSessions)

/** A stage is recorded only if it passes, so a failure in one stage does not repeat the others. */
const renewRecord: LabCheck = async (session) => {
  const { id } = session.lab
  const { fingerprints, problems } = await executeGoldenRuns(session)
  const changes = describeFingerprintChanges(records, { [id]: fingerprints })
  if (records[id]?.shipped === fingerprints.shipped && !acceptsEngineChange)
    problems.push(...changes)
  if (problems.length > 0) return problems
  const inputs = hashStageInputs(session.lab, fingerprints.runs)
  const verified: Record<string, string> = {}
  for (const stage of stageNames) {
    const isCurrent = records[id]?.verified[stage] === inputs[stage]
    const found = isCurrent ? [] : await stages[stage](session)
    if (found.length === 0) verified[stage] = inputs[stage]
    problems.push(...found)
  }
  writeLabRecord(id, { ...fingerprints, verified })
  return problems
}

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

  if (!isFullTestRun) {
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
    testLab('accepts every reference solution and rejects every starting code', [checkExercises])
    testLab('passes a sample of orrery verify', [robustness.checkVerificationSample])
  }
}
