/** Repeats the stages of a verification whose inputs have changed, and records the results. */
import { describeFingerprintChanges } from '../../determinism/runs.ts'
import { checkLesson } from './check-lesson.ts'
import { checkScenarios } from './check-scenarios.ts'
import { executeGoldenRuns } from './golden-runs.ts'
import { gradeAnswers } from './grade-answers.ts'
import { type ExerciseRecord, readLabRecords, writeLabRecord } from './lab-records.mjs'
import type { LabCheck } from './lab-session.ts'
import {
  hashExerciseInputs,
  hashStageInputs,
  listStaleStages,
  type StageName,
  stageNames,
} from './stage-inputs.ts'

const acceptsEngineChange = process.env.ORRERY_ENGINE_CHANGED === '1'
const regrades = process.env.ORRERY_REGRADE === '1'
const missingServerAdvice =
  'needs race tests. Run `npm run orrery -- postgres install`, or set ORRERY_POSTGRES.'

/** Each stage and exercise that passes is recorded, so a failure does not repeat the others. */
export const renewRecord: LabCheck = async (session) => {
  const { lab, description } = session
  const records = readLabRecords()
  const record = records[lab.id]
  const { fingerprints, problems } =
    record === undefined ||
    acceptsEngineChange ||
    listStaleStages(lab, record).includes('scenarios')
      ? await executeGoldenRuns(session)
      : { fingerprints: record, problems: [] as string[] }
  const { shipped, runs } = fingerprints
  if (record?.shipped === shipped && !acceptsEngineChange)
    problems.push(...describeFingerprintChanges(records, { [lab.id]: fingerprints }))
  if (problems.length > 0) return problems

  const exercises: Record<string, ExerciseRecord> = {}
  const checkExercises: LabCheck = async () => {
    const hasTargets = description.exercises.some(({ targets = [] }) => targets.length > 0)
    const found = hasTargets ? [] : ['No exercise has measurable targets.']
    for (const { id } of description.exercises) {
      const inputs = hashExerciseInputs(lab, runs, id)
      const known = record?.exercises?.[id]
      if (known?.inputs === inputs && !regrades) {
        exercises[id] = known
        continue
      }
      const { answers, problems: findings } = await gradeAnswers(session, id)
      if (answers.some(({ races }) => races === 'no-server'))
        findings.push(`The exercise ${id} ${missingServerAdvice}`)
      if (findings.length === 0) exercises[id] = { inputs, answers }
      found.push(...findings)
    }
    return found
  }
  const stages = { scenarios: checkScenarios, lesson: checkLesson, exercises: checkExercises }
  const inputs = hashStageInputs(lab, runs)
  const verified: Partial<Record<StageName, string>> = {}
  for (const stage of stageNames) {
    const isCurrent = stage !== 'exercises' && record?.verified[stage] === inputs[stage]
    const found = isCurrent ? [] : await stages[stage](session)
    if (found.length === 0) verified[stage] = inputs[stage]
    problems.push(...found)
  }
  writeLabRecord(lab.id, { shipped, runs, verified, exercises })
  return problems
}
