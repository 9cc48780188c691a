/** `exercise`: a lab's tasks, and what is said of an answer to them. */

import { type Change, changesOf } from '../../../app/exercise/solution-diff.ts'
import { toJson } from '../../../app/formats/json.ts'
import { servicesOf } from '../../../app/lab/lab-files.ts'
import type { ExerciseVerdict, Solution } from '../../../app/protocol/exercise.ts'
import type { LabDescription } from '../../../app/protocol/lab-description.ts'
import type { LabFiles } from '../../../app/protocol/run.ts'
import type { SweepProgress } from '../../../app/protocol/sweep.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import type { Request } from '../args/request.ts'
import { problemLine, replayCommand } from '../output/run-report.ts'
import { grouped, wrapped } from '../output/table.ts'
import type { Terminal } from '../output/terminal.ts'
import { orrery } from '../program-name.ts'
import { readCode } from '../read-code-folder.ts'
import { type Bench, BrokenLab, findLab, refuse } from '../resolve-run.ts'

type Exercise = LabDescription['exercises'][number]
type Words = Extract<Request, { command: 'exercise' }>

/** Shows or judges, and answers the exit code: 0 for a verdict, whatever it is. */
export async function exercise(bench: Bench, words: Words): Promise<number> {
  const { terminal, supervisor, folder } = bench
  const lab = findLab(folder, words.lab)
  const { lab: description, solutions = [], error } = await supervisor.describe(lab)
  if (description === null) throw new BrokenLab(error!)
  const { exercises } = description
  const ids = exercises.map(({ id }) => id)
  if (words.exercise !== null) refuse('exercise', words.exercise, ids)
  const meant = exercises.filter(({ id }) => words.exercise === null || id === words.exercise)
  if (words.code !== null) return judge(bench, lab, meant, words)
  if (words.show === 'solution') {
    const solution = solutions.find((one) => one.exercise === words.exercise)!
    await terminal.print(...solutionLines(terminal, lab, meant[0]!, solution, words.json))
  } else if (words.json) await terminal.print(toJson(words.exercise === null ? meant : meant[0]))
  else if (words.show === 'hint') {
    const { hint } = meant[0]!
    await terminal.print(...wrapped(hint || 'There is no hint for this one.', terminal.width))
  } else await terminal.print(...meant.flatMap((one) => taskLines(terminal, one)), ...next(words))
  return 0
}

/** Judges one after the other: each takes a core. */
async function judge(
  bench: Bench,
  lab: LabFiles,
  exercises: readonly Exercise[],
  { code: from, exercise, json }: Words,
): Promise<number> {
  const { terminal, supervisor } = bench
  const verdicts: ExerciseVerdict[] = []
  const told = new Set<string>()
  const tell = (line: string) => {
    if (!told.has(line)) terminal.tell(line)
    told.add(line)
  }
  for (const { id, title, variant } of exercises) {
    const code = readCode(from!, lab, variant, tell)
    let latest: SweepProgress | null = null
    const end = terminal.progress(() => progressLine(id, latest), json ? 'never' : 'once')
    const work = supervisor.judge({ lab, exercise: id, code }, (report) => {
      if (report.type === 'sweep-progress') latest = report
    })
    bench.working(work)
    const { verdict } = await work.done
    end()
    verdicts.push(verdict)
    if (!json) await terminal.print(...verdictLines(terminal, lab, title, verdict, from!))
  }
  if (json) await terminal.print(toJson(exercise === null ? verdicts : verdicts[0]))
  const broken = verdicts.find(({ error }) => error !== null)?.error
  if (broken === undefined) return 0
  terminal.tell(terminal.style('red', problemLine(broken!)))
  return 1
}

function progressLine(id: string, latest: SweepProgress | null): string {
  if (latest === null) return `judging ${id} …`
  return `judging ${id} … ${grouped(latest.done)} of ${counted(latest.total, 'run')}`
}

function verdictLines(
  terminal: Terminal,
  lab: LabFiles,
  title: string,
  { exercise, variant, solved, runs, measured, failed, error }: ExerciseVerdict,
  code: string,
): string[] {
  const name = `${title}${terminal.style('dim', ` · ${exercise}`)}`
  const numbers = measured.map(({ title, value, unit }) => `           ${title}: ${value} ${unit}`)
  if (solved) {
    const line = `${terminal.style('green', '✓ solved')}   ${name}, in ${counted(runs, 'run')}`
    return [line, ...numbers]
  }
  const head = `${terminal.style('red', '✗ not yet')}  ${name}`
  if (failed === null || error !== null) return [head]
  const { scenario, seed, knobs, faults, withoutScenarioFaults, check, because, event } = failed
  const own = { lab, variant, exercise, scenario, seed, knobs, faults, withoutScenarioFaults }
  const room = terminal.width - 11
  const where = event > 0 ? `event ${grouped(event)} of` : 'seen in'
  return [
    head,
    ...wrapped(`${check}:`, room).map((line) => `           ${line}`),
    ...wrapped(because, room).map((line) => `           ${terminal.style('bold', line)}`),
    ...numbers,
    terminal.style('dim', `           ${where}  ${replayCommand(own, { code })}`),
  ]
}

function taskLines(terminal: Terminal, { id, title, task }: Exercise): string[] {
  const head = `${terminal.style('cyan', id)}  ${title}`
  return [head, ...wrapped(task, terminal.width - 2).map((line) => `  ${line}`), '']
}

function next({ lab, exercise }: Words): string[] {
  const id = exercise ?? '<id>'
  return [`${orrery} exercise ${lab} ${id} --code DIR judges your files; --hint helps.`]
}

function solutionLines(
  terminal: Terminal,
  lab: LabFiles,
  { variant }: Exercise,
  { edits, answer }: Solution,
  json: boolean,
): string[] {
  const changes = changesOf(servicesOf(lab.files, variant)!, edits)
  if (json) return [toJson({ changes, answer })]
  return [
    ...changes.flatMap((one) => changeLines(terminal, one)),
    ...wrapped(answer, terminal.width),
  ]
}

function changeLines(terminal: Terminal, { file, line, lines }: Change): string[] {
  const colours = { '-': 'red', '+': 'green', ' ': 'dim' } as const
  return [
    terminal.style('dim', `${file}:${line}`),
    ...lines.map(({ sign, text }) => terminal.style(colours[sign], `${sign} ${text}`)),
    '',
  ]
}
