/** Prints the findings of a sweep and decides its exit code. */
import { formatList } from '../../../app/model/lab/name-suggestions.ts'
import type {
  ShrunkViolation,
  SweepMode,
  SweepResult,
  SweepSpec,
  SweepViolation,
} from '../../../app/model/protocol/sweep-types.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { isOverlapFault } from '../../../app/simulation/judging/sweep/race-candidates.ts'
import { resolveSourcePath } from '../lab-folder/source-paths.ts'
import { formatComparisonResults } from './comparisons-report.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import { formatProblemLine, formatRerunCommand, formatRunTitle } from './run-report.ts'
import { formatSignificantDigits, formatTextTable, groupDigits, wrapText } from './table.ts'
import type { Terminal } from './terminal.ts'
import { evaluateSweep, listRaceGaps, reportVerdict } from './violation-exit-code.ts'

/** Comparisons define their own runs, so their title omits the settings of the base run. */
export const formatSweepTitle = (terminal: Terminal, title: string, spec: SweepSpec): string =>
  spec.mode === 'comparisons'
    ? terminal.style('bold', title)
    : formatRunTitle(terminal, title, spec.base)

/** Prints the reason for a nonzero exit code and returns the code. */
export function reportSweepOutcome(
  terminal: Terminal,
  spec: SweepSpec,
  result: SweepResult,
  code: string | null,
  { failOnViolation }: { failOnViolation?: true },
): number {
  if (result.error !== null) {
    terminal.printError(terminal.style('red', formatProblemLine(result.error, spec.base)))
    return 1
  }
  if (!failOnViolation) return 0
  const { violations, gaps } = evaluateSweep(spec, result)
  // Only the merged result shows whether a sweep is inconclusive.
  const exitCode = reportVerdict(terminal, {
    violations,
    gaps: [...(spec.shard ? [] : gaps), ...listRaceGaps(result)],
  })
  const uncaught = result.audit?.uncaught
  if (!uncaught) return exitCode
  // As in a single run, an uncaught error takes precedence over the results of the checks.
  const problem = formatProblemLine(uncaught.problem, spec.base)
  const message = `${pluralize(uncaught.count, 'run')} had an uncaught error: ${problem}`
  terminal.printError(terminal.style('red', message))
  terminal.printError(`  reproduce    ${formatScheduleCommand(spec, uncaught, code)}`)
  return 1
}

/** Returns the shell command that repeats one run of a sweep. */
function formatScheduleCommand(
  { base, mode }: SweepSpec,
  { seed, faults }: Pick<SweepViolation, 'seed' | 'faults'>,
  code: string | null,
): string {
  const scenarioFaults = mode === 'seeds' ? {} : { withoutScenarioFaults: true }
  return formatRerunCommand({ ...base, ...scenarioFaults, seed }, { code, faults })
}

const nouns: Readonly<Record<SweepMode, readonly [singular: string, plural: string]>> = {
  seeds: ['seed', 'seeds'],
  'crash-points': ['crash point', 'crash points'],
  messages: ['message fault plan', 'message fault plans'],
  orders: ['delivery order', 'delivery orders'],
  mix: ['mixed fault plan', 'mixed fault plans'],
  clocks: ['clock fault', 'clock faults'],
  comparisons: ['run', 'runs'],
}

export function formatSweepFindings(
  terminal: Terminal,
  spec: SweepSpec,
  result: SweepResult,
  code: string | null,
): string[] {
  if (result.schedules === 0 && result.comparisons === undefined) return []
  if (result.comparisons !== undefined) {
    return [
      ...formatComparisonResults(terminal, spec.base.lab, result.comparisons, code),
      ...formatWarnings(terminal, spec, result, code),
    ]
  }
  const count = pluralize(result.schedules, ...nouns[spec.mode])
  const { runs = 0, untested = null, search } = result.races ?? {}
  const head = formatList([
    `${count} (${formatSignificantDigits(result.perSecond)} per second)`,
    ...(runs === 0 ? [] : [`${pluralize(runs, 'run')} with overlapping transactions`]),
    ...(search?.orders ? [`${pluralize(search.orders, 'order')} with a held step`] : []),
  ])
  const verdict =
    result.violations === 0
      ? terminal.style(
          untested ? 'yellow' : 'green',
          `no check failed${untested ? ' (inconclusive)' : ''}`,
        )
      : terminal.style('red', `${groupDigits(result.violations)} failed a check`)
  const lines = ['', `${head}: ${verdict}`, ...formatCaveats(result)]
  for (const line of untested ? wrapText(untested.message, terminal.width - 4) : [])
    lines.push(`  ${terminal.style('yellow', line)}`)
  const warnings = formatWarnings(terminal, spec, result, code)
  if (result.violations === 0) return [...lines, ...warnings]
  const byCheck = Object.entries(result.byCheck).map(([name, times]) => [
    `  ${name}`,
    groupDigits(times),
  ])
  lines.push('', ...formatTextTable(byCheck))
  for (const example of result.examples) {
    const found = result.shrunk.find(({ check }) => check === example.check) ?? example
    // The shrunk schedule may fail the check with a different message than the original.
    const { check, because } = found
    lines.push('', `${terminal.style('red', '✗')} ${terminal.style('bold', check)}`)
    for (const line of wrapText(because, terminal.width - 4)) lines.push(`  ${line}`)
    lines.push(...formatFinding(spec, result, found, code))
  }
  return [...lines, ...warnings]
}

function formatWarnings(
  terminal: Terminal,
  spec: SweepSpec,
  { warnings = [] }: SweepResult,
  code: string | null,
): string[] {
  if (warnings.length === 0) return []
  // A schedule does not identify a run of a comparison.
  const commands =
    spec.mode === 'comparisons'
      ? []
      : warnings.map((warning) => formatScheduleCommand(spec, warning, code))
  const lines = warnings.flatMap(({ file, line, message, runs }, at) => {
    const location = file === undefined ? '' : `${resolveSourcePath(spec.base, file)}:${line}: `
    // The message of an uncaught error already contains its location.
    const prefix = message.includes(`${file}:${line}`) ? '' : location
    const text = `${prefix}${message} (${pluralize(runs, 'run')})`
    return [
      ...wrapText(text, terminal.width - 4).map((part, i) => `${i === 0 ? '  ' : '    '}${part}`),
      ...(commands[at] === commands[at + 1] ? [] : [`    reproduce  ${commands[at]}`]),
    ]
  })
  return ['', terminal.style('bold', 'Warnings'), ...lines]
}

/** Describes the schedules that were pruned, skipped, or left without a verdict. */
function formatCaveats({ pruned, limited, unfinished }: SweepResult): string[] {
  const lines: string[] = []
  if (pruned > 0) {
    lines.push(`  Skipped ${pluralize(pruned, 'equivalent order')}.`)
  }
  if (limited) lines.push('  More schedules are available. Increase --max to run them.')
  if (unfinished !== null) {
    lines.push(
      `  ${pluralize(unfinished.count, 'run')} could not be evaluated: ${unfinished.because}`,
    )
  }
  return lines
}

function formatFinding(
  spec: SweepSpec,
  result: SweepResult,
  found: SweepViolation | ShrunkViolation,
  code: string | null,
): string[] {
  const { seed, faults, event } = found
  const lines: string[] = []
  if ('tries' in found && found.from > faults.filter(isOverlapFault).length)
    lines.push(`  shrunk to    ${formatShrinkResult(found)}`)
  lines.push(`  seed         ${seed}`)
  for (const fault of faults) lines.push(`  fault        ${formatFaultForTerminal(fault)}`)
  lines.push(`  event        ${groupDigits(event)}`)
  const { first } = result
  const isFirst = first !== null && first.schedule === found.schedule && first.check === found.check
  const fingerprint = 'tries' in found ? found.fingerprint : isFirst ? first.fingerprint : ''
  if (fingerprint !== '') lines.push(`  fingerprint  ${fingerprint}`)
  lines.push(`  reproduce    ${formatScheduleCommand(spec, found, code)}`)
  return lines
}

/** Describes how far a schedule was shrunk. */
function formatShrinkResult({ faults, from, tries }: ShrunkViolation): string {
  return `${faults.length} of ${pluralize(from, 'fault')} in ${pluralize(tries, 'attempt')}`
}
