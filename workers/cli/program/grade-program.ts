/** Implements `exercise --service`, which grades an outside program. */

import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { timingCauses } from '../../../app/judge/plan-program.ts'
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type { RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { OutsideProgram } from '../../live/program/run-program-trial.ts'
import type { ExerciseArgs } from '../args/exercise.ts'
import { UsageError } from '../args/usage-error.ts'
import type { ExerciseSubject } from '../output/exercise-report.ts'
import { saveReplayFile } from '../output/save-replay.ts'
import { assertWritableFile } from '../output/write-file.ts'
import { type CliCommandContext, loadStartingCode } from '../resolve-run-arguments.ts'
import { createProgramReport, type GradedProgram } from './create-program-report.ts'
import {
  formatProgramNotice,
  formatProgramReport,
  formatResultLabel,
  reportProgramVerdict,
} from './format-program-report.ts'
import { type JudgedTrial, ProgramJudge } from './program-judge.ts'
import { repeatWithoutFaults } from './repeat-without-faults.ts'
import { ResultFileWriter } from './result-file-writer.ts'
import { runProgramTrials } from './run-program-trials.ts'

export async function createExerciseJudge(
  context: CliCommandContext,
  subject: Pick<ExerciseSubject, 'lab' | 'exercise'>,
  program: OutsideProgram,
): Promise<ProgramJudge> {
  const { lab, exercise } = subject
  const { id, variant, scenario, knobs = {}, seed = 1, editable } = exercise
  // The tables of the starting code exist, because its migrations run before the program starts.
  const code = exercise.start && { code: loadStartingCode(lab, exercise).overrides }
  const base: RunSpec = { lab, variant, scenario, knobs, seed, exercise: id, ...code }
  const judge = await ProgramJudge.create(context, base, program)
  if (!editable.includes(`${program.service}.ts`))
    throw new UsageError(
      `This exercise is about ${formatList(editable)}, so a program cannot solve it as ${program.service}.`,
    )
  return judge
}

/** Returns null if the user stops the grading. */
async function gradeProgram(
  context: CliCommandContext,
  subject: ExerciseSubject,
  program: OutsideProgram,
  onResult: (result: JudgedTrial, index: number, total: number) => void = () => {},
): Promise<GradedProgram | null> {
  const judge = await createExerciseJudge(context, subject, program)
  const { trials } = judge.plan
  for (const trial of trials) await judge.runReference(trial)
  const job = runProgramTrials(judge, {
    trials,
    // A fault may have been aimed at a step that only the lab's solution has.
    retriedCauses: [...timingCauses, 'fault'],
    onResult: (result, index) => onResult(result, index, trials.length),
  })
  context.setActiveJob({ id: 0, ...job })
  const { results: planned, isStopped } = await job.done
  if (isStopped) return null
  const simpler = await repeatWithoutFaults(context, judge, planned)
  const results = simpler ? planned.with(simpler.index, simpler.result) : planned
  const report = createProgramReport(subject, judge, results, simpler?.index)
  return { report, run: results[report.decisiveTrial]!.ended }
}

/** Returns the exit code. `answer` is the model answer to the exercise's closing question. */
export async function executeProgramExercise(
  context: CliCommandContext,
  subject: ExerciseSubject,
  { service, save, result, json, failOnViolation }: ExerciseArgs,
  answer: string,
): Promise<number> {
  const { terminal } = context
  if (save !== undefined) assertWritableFile(save, '--save')
  const program = { ...service!, folder: process.cwd() }
  const resultFile = result === undefined ? undefined : new ResultFileWriter(result, subject)
  terminal.printError(terminal.style('dim', formatProgramNotice(program)))
  const endProgress = terminal.progress(() => 'Grading in real time …', 'never')
  let graded: GradedProgram | null = null
  let resultError: unknown
  try {
    graded = await gradeProgram(context, subject, program, ({ trial, verdict }, index, total) => {
      const label = formatResultLabel(terminal, verdict.result)
      const reason = verdict.result === 'withheld' ? `. ${verdict.reason}` : ''
      terminal.printError(`Run ${index + 1} of ${total} (${trial.scenario}): ${label}${reason}`)
      resultFile?.noteTrial(index, total)
    })
  } finally {
    endProgress()
    // The report must appear even if its file cannot be saved.
    resultError = await resultFile?.finish(context, graded).catch((error: unknown) => error)
  }
  if (graded === null) {
    terminal.printError('Grading was stopped.')
    return 1
  }
  const { report, run } = graded
  if (json) await terminal.print(stringifyLosslessJson(report))
  else await terminal.print(...formatProgramReport(terminal, subject, report, answer))
  if (save !== undefined && run !== undefined) {
    terminal.printError(await saveReplayFile(context, save, run))
  }
  if (resultError !== undefined) throw resultError
  return reportProgramVerdict(terminal, report.verdict, failOnViolation)
}
