/** Runs all checks of a shipped lab, and reports each problem once. */

import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { describeFingerprintChanges } from '../../determinism/runs.ts'
import { isDeepTestRun, isThoroughTestRun } from '../../support/test-scope.ts'
import { type LabPart, listChangedParts } from './changed-parts.ts'
import { checkExperiments } from './check-experiments.ts'
import { checkChartData, checkChartNames, checkDrawings } from './check-figures.ts'
import { checkIncidents } from './check-incidents.ts'
import { checkContent, checkCourseNotes, checkLesson } from './check-lesson.ts'
import { checkOverviews } from './check-overview.ts'
import * as robustness from './check-robustness.ts'
import { checkScenarios } from './check-scenarios.ts'
import { executeGoldenRuns } from './golden-runs.ts'
import { gradeAnswers } from './grade-answers.ts'
import { openUsableLab } from './invalid-files.ts'
import { readLabRecords, writeLabRecord } from './lab-records.mjs'
import { type LabCheck, withLabSession, withSupervisor } from './lab-session.ts'

export interface LabVerificationOptions {
  /** Omits the parts that have not changed since this commit. */
  readonly base?: string | undefined
  /** Which fingerprints to record: any, or only those of changed code. By default, nothing is. */
  readonly renews?: 'always' | 'changed-code' | undefined
  /** Records the rejections that the record lacks, and leaves its fingerprints as they are. */
  readonly addsRejections?: boolean
}

const codeChecks: readonly LabCheck[] = [
  checkScenarios,
  robustness.checkKnobRanges,
  ...(isThoroughTestRun && !isDeepTestRun ? [robustness.checkVerificationSample] : []),
  ...(isDeepTestRun
    ? [
        robustness.checkComparisonsOnManySeeds,
        robustness.checkCrashPoints,
        robustness.checkCompleteVerification,
      ]
    : []),
]

function printNewFingerprints(id: string, runs: Readonly<Record<string, string>>): void {
  const recorded = readLabRecords()[id]?.runs
  const changed = Object.keys(runs).filter((key) => runs[key] !== recorded?.[key])
  if (changed.length > 0)
    process.stdout.write(`${id} has new fingerprints for: ${changed.join(', ')}.\n`)
}

/** Executes only the golden runs, and records them if their checks have the expected results. */
export function renewFingerprints(lab: LabFiles): Promise<string[]> {
  return withLabSession(lab, async (session) => {
    const { runs, problems } = await executeGoldenRuns(session)
    if (problems.length > 0) return problems
    printNewFingerprints(lab.id, runs)
    writeLabRecord(lab.id, { ...readLabRecords()[lab.id], runs })
    return []
  })
}

export function findLabProblems(
  lab: LabFiles,
  { base, renews, addsRejections }: LabVerificationOptions,
): Promise<string[]> {
  return withSupervisor(async (supervisor) => {
    const { session, exercises, problems: invalid } = await openUsableLab(supervisor, lab)
    if (session === null) return [...invalid]
    const problems = new Set(invalid)
    const run = async (check: LabCheck): Promise<boolean> => {
      const found = await check(session).catch((error: Error) => [error.message])
      // A run that aborts fails every check that needs it, with a message that quotes the error.
      for (const problem of found)
        if (![...problems].some((cause) => problem.includes(cause))) problems.add(problem)
      return found.length === 0
    }

    const changes = base === undefined ? 'unknown' : await listChangedParts(session, base)
    const isSelective = Array.isArray(changes) && renews !== 'always' && !isThoroughTestRun
    const isDue = (part: LabPart): boolean => !isSelective || changes.includes(part)
    if (isSelective) {
      const subject = changes.join(', ') || 'only comments and formatting'
      process.stdout.write(`${lab.id} has changed in: ${subject}.\n`)
    }

    // The lesson comes first, because its queries repeat a run that is no longer the latest.
    if (isDue('lesson')) {
      const isLessonValid = await run(checkLesson)
      if (await run(checkCourseNotes)) await run(checkExperiments)
      for (const check of [checkChartNames, checkChartData, checkOverviews]) await run(check)
      // These checks would repeat the problems of the links, the views, and the exercises.
      if (isLessonValid && invalid.length === 0) await run(checkDrawings)
      if (session.description.viewsError === undefined) {
        await run(checkContent)
        if (invalid.length === 0) await run(() => session.verify({ only: 'figures' }))
      }
    }

    const record = readLabRecords()[lab.id]
    let runs = record?.runs
    const isCodeNew = changes === 'unknown' || (changes !== 'unchanged' && changes.includes('code'))
    await run(async () => {
      const golden = await executeGoldenRuns(session, (all) => (isDue('code') ? all : [all[0]!]))
      const isAccepted = renews === 'always' || (renews && isDue('code') && (isCodeNew || !runs))
      if (!isAccepted) {
        const lines = describeFingerprintChanges(readLabRecords(), { [lab.id]: golden })
        return [...(lines.length > 0 ? [lines.join('\n')] : []), ...golden.problems]
      }
      if (golden.problems.length > 0) return golden.problems
      printNewFingerprints(lab.id, golden.runs)
      runs = golden.runs
      return []
    })
    if (isDue('code')) for (const check of codeChecks) await run(check)

    if (invalid.length === 0) await run(checkIncidents)

    const rejections = { ...record?.rejections }
    for (const id of exercises.filter((exercise) => isDue(`exercise ${exercise}`))) {
      await run(async () => {
        const result = await gradeAnswers(session, id, renews ? [] : rejections[id])
        if (result.problems.length === 0) rejections[id] = result.rejections
        return result.problems
      })
    }
    if ((renews || addsRejections) && runs && invalid.length === 0) {
      const used = exercises.filter((id) => rejections[id]?.some(Boolean))
      const entries = used.map((id) => [id, rejections[id]!] as const)
      writeLabRecord(lab.id, { runs, rejections: Object.fromEntries(entries) })
    }
    return [...problems]
  })
}
