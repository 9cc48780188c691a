/** Formats the verdict on an outside program. */

import { deriveProgramVerdict, programStatuses } from '../../../app/judge/verdict.ts'
import type { OmittedCheck, ProgramOutputLine } from '../../../app/model/protocol/program-types.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { capitalize, toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import type {
  ProgramReport,
  ProgramVerdict,
} from '../../../app/simulation/judging/exercise/program-report.ts'
import { listProgramVariables } from '../../live/program/list-program-variables.ts'
import type { OutsideProgram } from '../../live/program/run-program-trial.ts'
import { RunRedactor } from '../../live/redaction/run-redactor.ts'
import { type ExerciseSubject, formatExerciseStatus } from '../output/exercise-report.ts'
import { formatFaultForTerminal } from '../output/format-fault.ts'
import { formatSection, formatText } from '../output/format-text.ts'
import { formatRequirement, formatStatus } from '../output/format-verdict.ts'
import { escapeControlCharacters } from '../output/input-report.ts'
import { formatStorySection } from '../output/story-report.ts'
import type { Terminal } from '../output/terminal.ts'
import { reportVerdict } from '../output/violation-exit-code.ts'

const maxOutputLines = 20

const omissionReasons: Readonly<Record<OmittedCheck['reason'], string>> = {
  speed: 'it measures performance',
  links: 'it follows a request through the program',
  internals: 'it reads what only the SDK records',
}

export function formatProgramNotice(program: OutsideProgram): string {
  const given = { chosen: program.env ?? {}, files: [], inherited: process.env }
  const variables = listProgramVariables(program.command, given)
  const command = new RunRedactor({}, variables).redactOutput(program.command)
  return `Running \`${escapeControlCharacters(command)}\` as ${program.service}. It has no sandbox, so it has the same access to this computer as you.`
}

export function formatOutputLine({ atMs, instance, kind, text }: ProgramOutputLine): string {
  const shown = kind === 'end' ? `--- The process ${text}. ---` : escapeControlCharacters(text)
  return `${formatTime(Math.round(atMs) * 1000).padStart(9)}  ${instance} | ${shown}`
}

export const formatOmittedChecks = (
  terminal: Terminal,
  checks: readonly OmittedCheck[],
): string[] =>
  formatSection(
    terminal,
    'Checks that do not apply to a program',
    checks.flatMap(({ name, reason }) =>
      formatText(terminal, '  - ', `${capitalize(name)} (${omissionReasons[reason]})`),
    ),
  )

/** Says what was observed, or why there is no verdict and what to do about it. */
export function explainVerdict(verdict: ProgramVerdict): string {
  if (verdict.result === 'passed') return ''
  if (verdict.result === 'failed')
    return `Not met: ${toSentence(verdict.failure.check)}\nObserved: ${verdict.failure.because}`
  const { reason, remedy, fault } = verdict
  return [reason, ...(fault ? [`The fault: ${formatFaultForTerminal(fault)}.`] : []), remedy].join(
    '\n',
  )
}

/** Returns the exit code. A program that could not be tested is an error under every option. */
export function reportProgramVerdict(
  terminal: Terminal,
  verdict: ProgramVerdict,
  failOnViolation: boolean | undefined,
): number {
  if (failOnViolation)
    return reportVerdict(terminal, {
      violations:
        verdict.result === 'failed' ? [`The check "${verdict.failure.check}" failed.`] : [],
      gaps: verdict.result === 'withheld' ? [verdict.reason] : [],
    })
  if (verdict.result !== 'withheld' || verdict.cause !== 'start') return 0
  terminal.printError(terminal.style('red', verdict.reason))
  return 1
}

export function formatResultLabel(terminal: Terminal, result: ProgramVerdict['result']): string {
  return formatStatus(terminal, programStatuses[result])
}

/** Shows the lines up to the first crash or exit and a few after it, or else the last ones. */
export function formatProgramOutput(
  terminal: Terminal,
  { output, verdict }: Pick<ProgramReport, 'output' | 'verdict'>,
): string[] {
  const endAt = verdict.result === 'failed' ? output.findIndex(({ kind }) => kind === 'end') : -1
  const from = endAt < 0 ? -maxOutputLines : Math.max(0, endAt - maxOutputLines / 2)
  const lines = output.slice(from).slice(0, maxOutputLines)
  const count = lines.length < output.length ? ` (${lines.length} lines; --json has more)` : ''
  return formatSection(
    terminal,
    `Output of your program${count}`,
    lines.map((line) => formatOutputLine(line)),
  )
}

/** `answer` is the model answer to the exercise's closing question. */
export function formatProgramReport(
  terminal: Terminal,
  { exercise }: ExerciseSubject,
  report: ProgramReport,
  answer: string,
): string[] {
  const { verdict, trials, decisiveTrial, story } = report
  const { success, question } = exercise
  const derived = deriveProgramVerdict(report)
  const summary = [
    formatExerciseStatus(terminal, exercise, derived),
    ...derived.requirements.flatMap((item) => formatRequirement(terminal, item)),
    ...formatOmittedChecks(terminal, report.omittedChecks),
  ]
  if (verdict.result === 'passed') {
    const notes = [success, question && answer && `${question}\n${answer}`]
    return [
      ...summary,
      ...notes.flatMap((note) => (note ? ['', ...formatText(terminal, '  ', note)] : [])),
      '',
    ]
  }
  const trial = trials[decisiveTrial]!
  const conditions = [
    `Run ${decisiveTrial + 1} of ${trials.length} is based on the scenario "${trial.title}".`,
    ...trial.faults.map((fault) => `- ${formatFaultForTerminal(fault)}`),
    ...(trial.faults.length === 0 ? ['No fault was injected.'] : []),
  ]
  const section = (heading: string, text: string): string[] =>
    formatSection(terminal, heading, formatText(terminal, '  ', text))
  const heading = verdict.result === 'failed' ? 'What was observed' : 'Why there is no verdict'
  return [
    ...summary,
    ...section('What was injected', conditions.join('\n')),
    ...section(heading, explainVerdict(verdict)),
    ...(story === null ? [] : formatStorySection(terminal, story)),
    ...formatProgramOutput(terminal, report),
    '',
  ]
}
