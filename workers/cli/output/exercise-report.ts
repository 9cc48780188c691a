/** Formats the task of an exercise and the verdict on an answer. */

import type { CodeWarning } from '../../../app/analysis/advice/code-warnings.ts'
import { deriveExerciseVerdict, type Verdict } from '../../../app/judge/verdict.ts'
import {
  type ExerciseDescription,
  type ExerciseVerdict,
  isInconclusive,
} from '../../../app/model/protocol/exercise-types.ts'
import type { LabDescription } from '../../../app/model/protocol/lab-description.ts'
import { describeRaceSearch } from '../../../app/model/protocol/race-types.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { formatTime, pluralize } from '../../../app/model/trace/text/format-value.ts'
import {
  createExerciseReport,
  type InjectedFault,
  type ReportedFailure,
  type ReportedTarget,
} from '../../../app/simulation/judging/exercise/exercise-report.ts'
import {
  findSectionTitle,
  getExerciseTask,
} from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import { formatSection, formatText } from './format-text.ts'
import { formatRequirement, formatStatus } from './format-verdict.ts'
import { formatRerunCommand } from './run-report.ts'
import { formatStorySection } from './story-report.ts'
import { groupDigits, wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

export interface ExerciseSubject {
  readonly lab: LabFiles
  readonly description: LabDescription
  readonly exercise: ExerciseDescription
}

function formatTarget({ title, unit, value, atMost, atLeast }: ReportedTarget): string {
  const withUnit = (number: number) => `${number} ${unit}`.trim()
  const limits = [
    ...(atMost === undefined ? [] : [`at most ${withUnit(atMost)}`]),
    ...(atLeast === undefined ? [] : [`at least ${withUnit(atLeast)}`]),
  ].join(', ')
  if (value === null) return limits === '' ? title : `${title}: ${limits}`
  return `${title}: ${withUnit(value)}${limits === '' ? '' : ` (${limits})`}`
}

export function formatTask(terminal: Terminal, subject: ExerciseSubject): string[] {
  const { lab, description, exercise } = subject
  const { id, alias = id, title, level, section, editable } = exercise
  const { goal, checklist, constraints, question } = getExerciseTask(exercise, description)
  const { targets } = createExerciseReport(description, exercise, null)
  const list = (heading: string, texts: readonly string[]) =>
    formatSection(
      terminal,
      heading,
      texts.flatMap((text) => formatText(terminal, '  - ', text)),
    )
  const getText = ({ text }: { text: string }) => text
  const sectionTitle = section && findSectionTitle(lab.files['note.md'] ?? '', section)
  const notes = [
    ...(question === '' ? [] : [`Question: ${question}`]),
    ...(sectionTitle ? [`Read first: ${sectionTitle}`] : []),
    ...(exercise.incident ? [`Read first: ${exercise.incident.prerequisites.join(', ')}`] : []),
    `Editable files: ${editable.join(', ')}`,
  ]
  return [
    `${terminal.style('cyan', alias)}  ${title}${level ? terminal.style('dim', ` · ${level}`) : ''}`,
    ...formatText(terminal, '  ', goal),
    ...list('Requirements', checklist.map(getText)),
    ...list('Targets', targets.map(formatTarget)),
    ...list('Constraints', constraints.map(getText)),
    '',
    ...notes.flatMap((note) => formatText(terminal, '  ', note)),
    '',
  ]
}

export function formatHints(
  terminal: Terminal,
  { hint, incident }: ExerciseDescription,
  count = 1,
): string[] {
  if (incident === undefined) return wrapText(hint || 'This exercise has no hint.', terminal.width)
  const { hints } = incident
  return [
    ...hints.slice(0, count).flatMap((text, index) => formatText(terminal, `${index + 1}. `, text)),
    ...(count < hints.length ? ['', `For the next hint, use --hints ${count + 1}.`] : []),
  ]
}

/** Returns no lines unless the exercise is an incident. */
export function formatDebrief(terminal: Terminal, { incident }: ExerciseDescription): string[] {
  if (incident === undefined) return []
  const { cause, outage } = incident.debrief
  const section = (heading: string, text: string) =>
    formatSection(terminal, heading, formatText(terminal, '  ', text))
  if (outage === undefined) return section('Cause', cause)
  return [
    ...section('Cause', cause),
    ...section(`What happened at ${outage.company} (${outage.date})`, outage.happened),
    ...section('What they did', outage.remedy),
    ...section('What this model simplifies', outage.simplified),
    ...formatSection(terminal, 'Report', [`  ${outage.url}`]),
  ]
}

export function formatExerciseStatus(
  terminal: Terminal,
  { id, alias = id, title }: ExerciseDescription,
  { status, runs }: Verdict,
): string {
  const name = `${title}${terminal.style('dim', ` · ${alias}`)}`
  if (status !== 'passed') return `${formatStatus(terminal, status)}   ${name}`
  return `${formatStatus(terminal, status, 'solved')}   ${name} (${pluralize(runs, 'run')} passed)`
}

/** `code` is the folder of the answer, and `answer` is the model answer to the closing question. */
export function formatExerciseVerdict(
  terminal: Terminal,
  { lab, description, exercise }: ExerciseSubject,
  verdict: ExerciseVerdict,
  { code, answer, warnings }: { code: string; answer: string; warnings: readonly CodeWarning[] },
): string[] {
  const { solved, failed, error, waived, variant } = verdict
  const { id, alias = id, success } = exercise
  const report = createExerciseReport(description, exercise, verdict)
  const derived = deriveExerciseVerdict(verdict, report)
  const head = formatExerciseStatus(terminal, exercise, derived)
  const advice = formatSection(
    terminal,
    'Warnings',
    warnings.flatMap(({ file, line, message }) =>
      formatText(terminal, '  ', `${file}:${line}: ${message}`),
    ),
  )
  if (isInconclusive(verdict))
    return [head, ...formatText(terminal, '  ', error!.message), ...advice]
  if (error !== null) return [head, ...advice]
  const targets = report.targets.map((target) => ({ ...target, text: formatTarget(target) }))
  const lines = [
    head,
    ...formatHeadline(terminal, report.failure),
    ...[...derived.requirements, ...targets].flatMap((item) => formatRequirement(terminal, item)),
  ]
  if (failed !== null && report.failure !== null) {
    const command = formatRerunCommand({ lab, variant, exercise: alias, ...failed }, { code })
    const { event } = report.failure
    const where = event > 0 ? `See event ${groupDigits(event)} in:` : 'To reproduce:'
    const reproduction = terminal.style('dim', `  ${where} ${command}`)
    return [
      ...lines,
      ...advice,
      ...formatFailure(terminal, report.failure),
      ...formatOutput(terminal, verdict),
      '',
      reproduction,
      '',
    ]
  }
  const { question } = getExerciseTask(exercise, description)
  const notes = [
    derived.raceSearch && describeRaceSearch(derived.raceSearch),
    waived &&
      `Not counted: ${pluralize(waived.length, 'run')} that the reference solution does not pass either.`,
    success,
    question && answer && `${question}\n${answer}`,
  ]
  return [
    ...lines,
    ...notes.flatMap((note) => (note ? ['', ...formatText(terminal, '  ', note)] : [])),
    ...(solved ? formatDebrief(terminal, exercise) : []),
    '',
  ]
}

/** A listed requirement needs no headline, because the checklist marks it. */
function formatHeadline(terminal: Terminal, failure: ReportedFailure | null): string[] {
  const { exception, requirement, isListed, isRenamed } = failure ?? {}
  if (isRenamed)
    return [
      ...formatText(
        terminal,
        '  ',
        `Restore the name or the structure of the data so that this can be checked: ${requirement}`,
      ),
      '',
    ]
  const text = exception
    ? `${exception.file}:${exception.line}: ${exception.message}`
    : requirement && !isListed && `A check of the lab failed: ${requirement}`
  return text
    ? [...formatText(terminal, '  ', text).map((line) => terminal.style('red', line)), '']
    : []
}

function formatOutput(terminal: Terminal, { context }: ExerciseVerdict): string[] {
  const { lines = [], count = 0 } = context?.output ?? {}
  return formatSection(
    terminal,
    lines.length < count ? `Output (${lines.length} of ${groupDigits(count)} lines)` : 'Output',
    lines.map(
      ({ atMs, file, line, text }) => `  ${formatTime(atMs * 1000)}  ${file}:${line}  ${text}`,
    ),
  )
}

function formatInjectedFault({ fault, count }: InjectedFault): string {
  const text = formatFaultForTerminal(fault)
  if (count === 1) return text
  return text.replace(/^message \d+ (.*?) is /, `${count} messages $1 are `)
}

function formatFailure(terminal: Terminal, failure: ReportedFailure): string[] {
  const { injected, observed, atMs, location } = failure
  const { scenarioTitle = '', faults = [], knobs = [] } = injected ?? {}
  const conditions = [
    `Scenario: ${scenarioTitle}${injected?.omitsScenarioFaults ? ', without faults' : ''}`,
    ...knobs.map(({ id, alias, value }) => `- ${alias ?? id} is ${value}`),
    ...faults.map((fault) => `- ${formatInjectedFault(fault)}`),
  ]
  const place = location && `${location.file}:${location.line}`
  const role = location?.atMs === null ? 'The error is at' : 'This line ran before the failure:'
  const time = atMs === null ? '' : `, at ${formatTime(atMs * 1000)}`
  return [
    ...formatSection(
      terminal,
      'What was injected',
      formatText(terminal, '  ', conditions.join('\n')),
    ),
    ...formatSection(terminal, `What was observed${time}`, formatText(terminal, '  ', observed)),
    ...(place === null ? [] : [`  ${role} ${place}`]),
    ...(failure.story ? formatStorySection(terminal, failure.story) : []),
  ]
}
