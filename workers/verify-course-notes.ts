/** Runs the course notes of one lab. */

import type { LabCharts } from '../app/analysis/charts/chart-definition.ts'
import type { SteppedRun } from '../app/analysis/stepping/stepped-run.ts'
import { findNoteRun } from '../app/content/course/find-lesson-block.ts'
import { listSqlBlocks } from '../app/content/course/list-sql-blocks.ts'
import type { CourseNote } from '../app/content/course/parse-chapter.ts'
import {
  locatePanes,
  type PanesReport,
  type PanesRunner,
  verifyPanes,
} from '../app/content/course/verify-panes.ts'
import { verifyPreparedInputs } from '../app/content/course/verify-prepared-inputs.ts'
import { parseMarkdownBlocks } from '../app/content/lesson/parse-markdown-blocks.ts'
import {
  type ResolvedRunReference,
  resolveRunReference,
} from '../app/content/lesson/resolve-run-reference.ts'
import { createCachedLessonRunner } from '../app/content/lesson/run-cache.ts'
import { verifyLinks } from '../app/content/lesson/verify-note.ts'
import { listReasonsNotDone } from '../app/judge/verify-experiment.ts'
import { parseNote } from '../app/model/lab/parse-note.ts'
import type { LabDescription } from '../app/model/protocol/lab-description.ts'
import type { LabFiles } from '../app/model/protocol/run-types.ts'
import type { ExampleDatabases } from '../app/simulation/supervisor/example-databases.ts'
import type { Supervisor } from '../app/simulation/supervisor/supervisor.ts'
import { recordFinishedRun } from './cli/record-run.ts'

export interface NoteReport extends PanesReport, Partial<ResolvedRunReference> {
  readonly lab?: string
  readonly file?: string
  /** The marked line, which is highlighted and executes. */
  readonly line?: number
  readonly lines?: readonly number[]
  readonly charts?: readonly string[]
  readonly hasEdit?: boolean
}

/** Executes the SQL of a note. A block may fail only to demonstrate a constraint (class 23). */
export async function verifyNoteSql(
  note: CourseNote,
  databases: ExampleDatabases,
): Promise<PanesReport> {
  const report: PanesReport = { found: [], problems: [] }
  const scripts = listSqlBlocks(parseMarkdownBlocks(note.markdown))
  for (const [index, sql] of scripts.entries()) {
    const { problem, tag, rows } = await databases.executeScript(sql, scripts.slice(0, index))
    const text = `SQL block ${index + 1}: ${problem?.message ?? [tag, ...rows].join(' · ')}`
    report.found.push(text.slice(0, 600))
    if (problem && !problem.code?.startsWith('23')) report.problems.push(text)
  }
  return report
}

/** Returns a function that verifies a note with a run. The notes share their runs. */
export function createNoteVerifier(
  supervisor: Pick<Supervisor, 'run' | 'query'>,
  lab: LabFiles,
  description: LabDescription,
  labCharts: LabCharts | undefined,
): (note: CourseNote) => Promise<NoteReport> {
  const execute = createCachedLessonRunner(supervisor, lab, true)
  const complete = new Map<object, SteppedRun>()
  const runner: PanesRunner = {
    listReasonsNotDone: (...given) => listReasonsNotDone(...given, description, lab.files, runner),
    run: execute,
    async record(run, row) {
      const done = await execute(run)
      const stepped =
        complete.get(done) ??
        (await recordFinishedRun(supervisor, { lab, ...run }, done.trace, done, row)).run
      if ('message' in stepped) throw new Error(stepped.message)
      if (stepped.steps.cuts.length === 0) complete.set(done, stepped)
      return stepped
    },
  }
  const lesson = parseNote(lab.files['note.md'] ?? '')
  const figures = lesson.ok ? lesson.value.figures : {}
  return async (note) => {
    const run = resolveRunReference(findNoteRun(note)!, description)
    if (typeof run === 'string') return { lab: lab.id, found: [], problems: [run] }
    const located = locatePanes(note.panes, lab.files, run.variant, labCharts)
    if (typeof located === 'string') return { lab: lab.id, ...run, found: [], problems: [located] }
    const text = { file: note.markdown, parts: parseMarkdownBlocks(note.markdown), figures }
    const links = await verifyLinks(text, description, execute, 'all')
    const { found, problems } = await verifyPanes(located, run, description, runner)
    const sent = await verifyPreparedInputs(text.parts, run, execute)
    return {
      lab: lab.id,
      ...run,
      file: located.excerpt.file,
      line: located.excerpt.markedLines[0]!,
      lines: located.excerpt.lineNumbers,
      charts: located.charts.map(({ id }) => id),
      hasEdit: located.panes.edit !== undefined,
      found: [...found, ...sent.found],
      problems: [...links.flatMap(({ problem }) => problem ?? []), ...problems, ...sent.problems],
    }
  }
}
