/** Compares the shipped recordings of a lab with its runs on the server, or renews them. */
import { isDeepStrictEqual } from 'node:util'
import { parseNote } from '../../../app/model/lab/parse-note.ts'
import type { Supervisor } from '../../../app/simulation/supervisor/supervisor.ts'
import { listReadingRuns } from '../../../main/labs/list-reading-runs.ts'
import { captureRun, getRecordedRunName } from '../../../main/labs/recorded-runs.ts'
import {
  type Recordings,
  readRecordings,
  writeRecordings,
} from '../../../main/labs/shipped-recordings.ts'
import { readCourseChapters } from '../../../workers/read-courses.ts'
import { labsFolder } from '../../support/test-scope.ts'
import type { LabSession } from './lab-session.ts'

/** Omits what differs between two executions, such as their durations. */
const summarize = (runs: Recordings) =>
  [...runs].map(([name, { done, answers = [] }]) => ({
    name,
    fingerprint: done.result.fingerprint,
    numbers: [...answers].map(([sql, { rows }]) => [sql, rows]),
  }))

export async function checkRecordings(
  supervisor: Supervisor,
  { lab, description }: LabSession,
  renews: boolean,
): Promise<string[]> {
  const note = parseNote(lab.files['note.md'] ?? '')
  if (!note.ok) return []
  const chapters = readCourseChapters(labsFolder)
  const { inLesson, inNotes } = listReadingRuns(lab, note.value, description, chapters)
  const runs: Recordings = new Map()
  for (const { spec, queries } of [...inLesson, ...inNotes]) {
    const name = getRecordedRunName(spec)
    const run = runs.get(name) ?? (await captureRun(supervisor, spec, queries))
    if (run === null)
      return [`${spec.variant} in ${spec.scenario} fails, so it cannot be recorded.`]
    runs.set(name, run)
  }
  if (isDeepStrictEqual(summarize(runs), summarize(readRecordings(labsFolder, lab.id)))) return []
  if (!renews) return [`recordings.br is outdated. Run \`npm run test:lab -- ${lab.id}\`.`]
  writeRecordings(labsFolder, lab.id, runs)
  return []
}
