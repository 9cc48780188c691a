/** `note --courses` verifies the code, the charts, and the request beside each course note. */
import { findNoteRun } from '../../../app/content/course/find-lesson-block.ts'
import { getLineAtOffset } from '../../../app/content/lesson/find-lesson-links.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { readCourseChapters } from '../../read-courses.ts'
import { createNoteVerifier, type NoteReport, readLabCharts } from '../../verify-course-notes.ts'
import { UsageError } from '../args/usage-error.ts'
import { loadLab } from '../load-lab.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'

/** Each of `subjects` is a lab, `course`, `course/chapter`, or `course/chapter/note`. */
export async function executeVerifyCoursesCommand(
  context: CliCommandContext,
  { subjects, json }: { readonly subjects: readonly string[]; readonly json: boolean },
): Promise<number> {
  const { terminal, supervisor, folder } = context
  const all = readCourseChapters(folder).flatMap(({ course, id: chapter, notes, file, text }) =>
    notes.map((note) => {
      const id = `${course}/${chapter}/${note.id}`
      const lab = findNoteRun(note) ? note.lesson?.lab : undefined
      const names = [course, `${course}/${chapter}`, id, lab ?? id]
      const source = `${file}:${getLineAtOffset(text, note.offset)}`
      return { note, lab, names, place: { id, course, chapter, section: note.id, source } }
    }),
  )
  const known = [...new Set(all.flatMap(({ names }) => names))]
  const unknown = subjects.find((subject) => !known.includes(subject))
  if (unknown !== undefined)
    throw new UsageError(`No note belongs to "${unknown}": ${suggestAlternatives(unknown, known)}`)
  const chosen = all.filter(
    ({ names }) => subjects.length === 0 || names.some((name) => subjects.includes(name)),
  )
  const reports = new Map<string, NoteReport>()
  for (const id of new Set(chosen.flatMap(({ lab }) => lab ?? []))) {
    const lab = loadLab(context, id)
    const described = await supervisor.describe(lab)
    if (described.lab === null) throw new InvalidLabError(described.error!, lab)
    const verify = createNoteVerifier(supervisor, lab, described.lab, readLabCharts(folder, id))
    for (const { note, place } of chosen.filter((entry) => entry.lab === id)) {
      const report = await verify(note)
      reports.set(place.id, report)
      if (json) continue
      const { file, lines, line, found, problems } = report
      const code = lines ? [`Code: ${id}, ${file}:${line}, lines ${lines[0]}–${lines.at(-1)}`] : []
      await terminal.print(
        place.id,
        ...[...code, ...found].map((text) => terminal.style('dim', `  ${text}`)),
        ...problems.map((text) => terminal.style('red', `  ${place.source}: ${text}`)),
      )
    }
  }
  const wrong = [...reports.values()].filter(({ problems }) => problems.length > 0).length
  const notes = chosen.map(({ place }) => ({ ...place, ...reports.get(place.id) }))
  await terminal.print(
    json
      ? JSON.stringify({ notes, wrong })
      : `${pluralize(notes.length, 'note')}, ${reports.size} with a run, ${wrong} wrong.`,
  )
  return wrong > 0 ? 1 : 0
}
