/** Formats the result of the `verify` command. */

import type { Finding } from '../../../app/content/verify/verification-part.ts'
import type { PartReport } from '../../../app/content/verify/verify-lab.ts'
import { patternVariantId } from '../../../app/model/lab/lab-files.ts'
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type { LabFiles } from '../../../app/model/protocol/run-types.ts'
import { groupBy } from '../../../app/model/trace/collections.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import { formatLabArgument, formatRerunCommand } from './run-report.ts'
import { wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'

/** Returns the command for the run that shows a finding, or otherwise for the finding's part. */
export function formatReproduceCommand(lab: LabFiles, part: string, finding: Finding): string {
  const { example, exercise, variant = patternVariantId } = finding
  if (example === undefined) {
    const filter = exercise === undefined ? '' : ` --exercise ${exercise}`
    return `${cliCommandPrefix} verify ${formatLabArgument(lab)} --only ${part}${filter}`
  }
  const { fault, overlaps = [], ...settings } = example
  const faults = fault === null ? overlaps : [fault, ...overlaps]
  return formatRerunCommand({ lab, variant, ...settings }, { code: null, faults })
}

export function formatPartReport(terminal: Terminal, lab: LabFiles, part: PartReport): string[] {
  const wrap = (prefix: string, text: string) =>
    wrapText(text, terminal.width - prefix.length).map(
      (line, index) => (index === 0 ? prefix : ' '.repeat(prefix.length)) + line,
    )
  const lines = ['', `${terminal.style('bold', part.title)}: ${formatStatus(terminal, part)}`]
  const { advice = [] } = part
  for (const [title, findings] of groupBy([...part.findings, ...advice], ({ title }) => title)) {
    const isAdvice = advice.includes(findings[0]!)
    const mark = isAdvice ? terminal.style('yellow', 'Advice:') : terminal.style('red', '✗')
    lines.push('', `${mark} ${terminal.style('bold', title)}`)
    const commands = findings.map((finding) => formatReproduceCommand(lab, part.id, finding))
    for (const [index, { message, example, occurrences, mutant }] of findings.entries()) {
      // An author copies a mutant's ID, so it is not wrapped.
      if (mutant !== undefined) lines.push(`  - ${mutant}`, ...wrap('    ', message))
      else if (occurrences === undefined) lines.push(...wrap('  - ', message))
      else {
        const { cause, runs, scenarios } = occurrences
        lines.push(
          ...wrap('  - ', `${cause}: ${pluralize(runs, 'run')} in ${formatList(scenarios)}`),
        )
        if (example?.fault) lines.push(`    example    ${formatFaultForTerminal(example.fault)}`)
        lines.push(...wrap('    result     ', message))
      }
      if (commands[index] !== commands[index + 1]) lines.push(`    reproduce  ${commands[index]}`)
    }
  }
  const lists = { Warnings: part.warnings, Tried: part.tried, 'Not tried': part.notTried }
  for (const [heading, items] of Object.entries(lists))
    if (items.length > 0) lines.push('', heading, ...items.flatMap((item) => wrap('  - ', item)))
  return lines
}

function formatStatus(terminal: Terminal, { findings, skipped, error, races }: PartReport): string {
  if (skipped) return terminal.style('yellow', 'skipped')
  const count = pluralize(findings.length, 'finding')
  if (error !== null) return terminal.style('red', `incomplete, ${count} so far`)
  if (findings.length === 0 && races?.untested) return terminal.style('yellow', 'inconclusive')
  return findings.length === 0 ? terminal.style('green', 'passed') : terminal.style('red', count)
}
