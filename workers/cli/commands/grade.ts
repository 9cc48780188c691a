/** The `grade` command grades a class and writes a report for each student and a CSV file. */
import path from 'node:path'
import { writeCsvChunks } from '../../../app/analysis/formats/csv.ts'
import { suggestAlternatives } from '../../../app/model/lab/name-suggestions.ts'
import { readChallenges } from '../../read-challenges.ts'
import type { GradeArgs } from '../args/grade.ts'
import { UsageError } from '../args/usage-error.ts'
import { AnswerGrader, type Grade, loadExercise } from '../grade/answer-grader.ts'
import { statusLabels } from '../grade/grade-status.ts'
import { gradeStudent } from '../grade/grade-student.ts'
import { listStudents, type Student } from '../grade/list-students.ts'
import { formatDetails, toPrintableLine } from '../grade/printable-text.ts'
import { ResultsFolder } from '../grade/results-folder.ts'
import { noSandbox, openSandbox } from '../grade/sandbox.ts'
import { statIfPresent } from '../lab-folder/paths.ts'
import type { Terminal } from '../output/terminal.ts'
import { type CliCommandContext, loadStartingCode } from '../resolve-run-arguments.ts'

interface StudentResult
  extends Omit<Grade, 'details' | 'hasImportError'>,
    Omit<Student, 'entries'> {
  /** The name of the report's file. */
  readonly report: string
}

const maxReportNameBytes = 230
const barWidth = 20
const colors = { passed: 'green', failed: 'red', ungraded: 'yellow' } as const

/** Returns 0 whatever the grades are, or 1 if the user has stopped the grading. */
export async function executeGradeCommand(
  context: CliCommandContext,
  args: GradeArgs,
): Promise<number> {
  const { terminal } = context
  const { folder, lab, exercise, json } = args
  const requested = chooseOutputFolder(args)
  if (args.design) requireStage(context, args.design)
  const assigned = lab && exercise ? await loadExercise(context, { lab, exercise }) : null
  const sources = assigned ? loadStartingCode(assigned.lab, assigned.exercise).files : {}
  const students = await listStudents(folder, requested, Object.keys(sources))
  if (students.length === 0)
    throw new UsageError(`${folder} is empty. Add one folder or file for each student.`)
  const output = new ResultsFolder(requested, (message) => terminal.printError(message))
  const hidden = [folder, requested, output.path]
  const sandbox = args.usesSandbox ? await openSandbox(hidden) : noSandbox
  if (!json) await terminal.print(sandbox.message, '')
  const grader = new AnswerGrader(context, output, sandbox)
  context.setActiveJob({ id: 0, stop: () => grader.stop(), done: Promise.resolve() })
  const results: StudentResult[] = []
  const reportNames = new Set<string>()
  for (const [index, submission] of students.entries()) {
    const { studentId } = submission
    const student = toPrintableLine(submission.student)
    const end = terminal.progress(() => formatProgress(index, students.length, student), 'never')
    const grades = (await gradeStudent({ context, args, grader, assigned }, submission)).map(
      ({ hasImportError: _, ...grade }) => ({ ...grade, reason: toPrintableLine(grade.reason) }),
    )
    end()
    const report = chooseReportName(studentId ? `${student}_${studentId}` : student, reportNames)
    results.push(
      ...grades.map(({ details: _, ...grade }) => ({ student, studentId, ...grade, report })),
    )
    output.write({ [report]: formatReport(student, grades), 'grades.csv': formatCsv(results) })
    if (!json) await terminal.print(...grades.map((grade) => formatRow(terminal, student, grade)))
  }
  const csv = path.join(output.path, 'grades.csv')
  const counts = Object.entries(statusLabels).map(
    ([status, label]) => `${results.filter((result) => result.status === status).length} ${label}`,
  )
  const confinement = { used: sandbox.fork !== null, message: sandbox.message }
  const located = results.map((it) => ({ ...it, report: path.join(output.path, it.report) }))
  if (json) await terminal.print(JSON.stringify({ results: located, csv, sandbox: confinement }))
  else
    await terminal.print(
      '',
      counts.join(', '),
      `Wrote the reports and grades.csv to ${output.path}.`,
    )
  return grader.isStopped ? 1 : 0
}

function requireStage(
  { folder }: CliCommandContext,
  { challenge, stage }: NonNullable<GradeArgs['design']>,
): void {
  const all = readChallenges(folder)
  const count = all.find(({ id }) => id === challenge)?.spec.stages.length
  const ids = all.map(({ id }) => id)
  if (count === undefined)
    throw new UsageError(`Unknown challenge "${challenge}": ${suggestAlternatives(challenge, ids)}`)
  if (stage > count)
    throw new UsageError(`${challenge} has no stage ${stage}. Specify 1 to ${count}.`)
}

/** A name from a zip file can be invalid on this system, or differ from another only in case. */
function chooseReportName(student: string, used: Set<string>): string {
  const valid = student.replace(/[<>:"/\\|?*]|^(?=(con|prn|aux|nul|com\d|lpt\d)(\.|$))/gi, '_')
  const stem = Buffer.from(valid.normalize()).toString('utf8', 0, maxReportNameBytes)
  let name = `${stem}.txt`
  for (let count = 2; used.has(name.toLowerCase()); count++) name = `${stem} (${count}).txt`
  used.add(name.toLowerCase())
  return name
}

function chooseOutputFolder({ folder, output }: GradeArgs): string {
  const stats = statIfPresent(folder)
  const isZip = stats?.isFile() && /\.zip$/i.test(folder)
  if (!isZip && !stats?.isDirectory())
    throw new UsageError(
      `${folder} is not a folder or a zip file. Specify the one that holds the submissions.`,
    )
  const stem = path.resolve(isZip ? folder.slice(0, -'.zip'.length) : folder)
  if (output === undefined) return path.relative('', `${stem}-grades`) || '.'
  if (path.relative(folder, output) !== '') return output
  throw new UsageError('The reports could overwrite submissions. Choose another folder for -o.')
}

function formatProgress(done: number, total: number, student: string): string {
  const bar = '█'.repeat(Math.floor((barWidth * done) / total)).padEnd(barWidth, '░')
  return `${bar} Grading ${done + 1} of ${total}: ${student}`
}

function formatRow(terminal: Terminal, student: string, grade: Grade): string {
  const { status, assignment, reason } = grade
  const label = statusLabels[status].padEnd(statusLabels.ungraded.length)
  const remark = status === 'ungraded' ? reason : assignment
  return `${terminal.style(colors[status], label)}  ${student}${terminal.style('dim', ` · ${remark}`)}`
}

function formatReport(student: string, grades: readonly Grade[]): string {
  const sections = grades.flatMap(({ assignment, status, reason, details }) => [
    ...(assignment ? [`Assignment: ${assignment}`] : []),
    `Result: ${statusLabels[status]}`,
    ...(reason ? [`Reason: ${reason}`] : []),
    '',
    ...formatDetails(details),
  ])
  return [`Student: ${student}`, ...sections, ''].join('\n')
}

function formatCsv(results: readonly StudentResult[]): string {
  const records = results.map(({ student, studentId, status, assignment, appVersion, reason }) => {
    // A spreadsheet would turn a name such as 00123 or 3-12 into a number or a date.
    const name = /^\d[\d.,:e-]*$/i.test(student) ? `'${student}` : student
    return [name, status, assignment, appVersion, reason, studentId]
  })
  const header = ['student', 'status', 'assignment', 'app_version', 'reason', 'student_id']
  // Without a byte order mark, Excel misreads names that are not ASCII.
  return ['\uFEFF', ...writeCsvChunks(header, records)].join('')
}
