/** Formats the result of a program's sweep. */
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { capitalize } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { formatFaultForTerminal } from '../output/format-fault.ts'
import { formatSection, formatText } from '../output/format-text.ts'
import { formatRequirement } from '../output/format-verdict.ts'
import { formatStorySection } from '../output/story-report.ts'
import type { Terminal } from '../output/terminal.ts'
import type { ProgramSweepReport } from './create-sweep-report.ts'
import {
  explainVerdict,
  formatOmittedChecks,
  formatProgramOutput,
  formatResultLabel,
} from './format-program-report.ts'

export const describeSweepRun = (run: { seed: number; faults: readonly Fault[] }): string =>
  [`seed ${run.seed}`, ...run.faults.map(formatFaultForTerminal)].join(', ')

/** Says whether the failure recurred. Returns nothing for another verdict. */
export function describeRepetitions({ repetitions }: ProgramSweepReport): string[] {
  if (repetitions === null) return []
  const { runs, failures } = repetitions
  if (runs === 0) return ['No repetition of this run had a verdict.']
  const total = pluralize(runs, 'repetition')
  if (failures > 0) return [`The failure recurred in ${failures} of ${total}.`]
  return [`The failure did not recur in ${total}, so it depends on timing. It still happened.`]
}

export function formatSweepReport(terminal: Terminal, report: ProgramSweepReport): string[] {
  const { verdict, runs, decisiveRun, story } = report
  const label = formatResultLabel(terminal, verdict.result)
  const notTried = formatSection(
    terminal,
    'Not tried',
    report.notTried.flatMap((text) => formatText(terminal, '  - ', text)),
  )
  const passed = runs.filter(({ result }) => result === 'passed').length
  if (verdict.result === 'passed') {
    return [
      '',
      `${label}   ${pluralize(passed, 'run')} met every requirement`,
      ...report.requirements.flatMap((name) =>
        formatRequirement(terminal, { text: capitalize(name), state: 'met' }),
      ),
      ...formatOmittedChecks(terminal, report.omittedChecks),
      ...notTried,
    ]
  }
  const run = runs[decisiveRun]!
  const isDecisive = run.result === verdict.result
  const findings = [explainVerdict(verdict), ...describeRepetitions(report)]
  if (verdict.result === 'withheld' && passed > 0)
    findings.unshift(`${passed} of ${pluralize(runs.length, 'run')} passed, and none failed.`)
  // The verdict comes last, because the history can be longer than the terminal.
  return [
    ...(story === null ? [] : formatStorySection(terminal, story)),
    ...formatProgramOutput(terminal, report),
    ...notTried,
    '',
    isDecisive ? `${label}   Run ${decisiveRun + 1}: ${describeSweepRun(run)}` : label,
    ...formatText(terminal, '  ', findings.join('\n')),
  ]
}
