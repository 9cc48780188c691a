/** Formats the text report of a finished run. */

import { formatFaultArgument } from '../../../app/analysis/formats/fault-argument.ts'
import { joinFaultList } from '../../../app/model/protocol/input-settings.ts'
import {
  type CheckResult,
  getCheckResultLabel,
  isCheckViolated,
  type LabFiles,
  type MetricTotal,
  type RunDoneReport,
  type RunProblem,
  type RunResult,
  type RunSpec,
} from '../../../app/model/protocol/run-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import {
  computeLaneColumnWidth,
  formatTraceRow,
} from '../../../app/model/trace/text/format-trace.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { resolveSourcePath, type SourceSelection } from '../lab-folder/source-paths.ts'
import { cliCommandPrefix } from '../program-name.ts'
import { quoteShellArg } from '../shell-quoting.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import {
  formatElapsedMs,
  formatSignificantDigits,
  formatTextTable,
  groupDigits,
  wrapText,
} from './table.ts'
import type { Terminal } from './terminal.ts'
import { selectTraceExcerpt } from './trace-excerpt.ts'

/** The maximum number of trace rows in the report. */
const maxTraceRows = 40
/** The column at which a check's name starts, after its result and kind. */
const nameColumn = 30
/** The maximum number of latency rows. The rest are available with `--json`. */
const maxLatencyRows = 16

/** Returns a location such as `services/order.ts:12:5`, or an empty string. */
function formatProblemLocation(problem: RunProblem): string {
  if (problem.file === undefined) return ''
  const { file, line, column } = problem
  return [file, line, column].filter((part) => part !== undefined).join(':')
}

/**
 * Formats a problem as its location followed by its message. If `sources` is a lab in a folder, the
 * location is the file's path.
 */
export function formatProblemLine(problem: RunProblem, sources?: SourceSelection): string {
  const { file, line, message, parts } = problem
  if (parts !== undefined) return parts.map((part) => formatProblemLine(part, sources)).join('\n')
  if (file === undefined) return message
  const path = sources === undefined ? file : resolveSourcePath(sources, file)
  const place = formatProblemLocation({ ...problem, file: path })
  if (path === file && message.includes(place)) return message
  // Compiler messages already start with their location, which is removed to avoid repeating it.
  const prefixes = [`${file}, line ${line}: `, `${file}: `]
  const prefix = prefixes.find((candidate) => message.startsWith(candidate)) ?? ''
  return `${place}: ${message.slice(prefix.length)}`
}

/** Formats the heading that identifies a run. */
export function formatRunTitle(terminal: Terminal, title: string, spec: RunSpec): string {
  const own = spec.code === undefined ? '' : ' with your code'
  const rest = ` · ${spec.variant}${own} · ${spec.scenario} · seed ${spec.seed}`
  return `${terminal.style('bold', title)}${terminal.style('dim', rest)}`
}

/** Formats the rows around the first failed check or the error, or otherwise the first requests. */
export function formatTraceSection(
  terminal: Terminal,
  trace: TraceReader,
  done: RunDoneReport,
): string[] {
  const { checks, error } = done.result
  const failed = checks.find((check) => isCheckViolated(check) && (check.witness?.event ?? 0) > 0)
  const witness = failed?.witness?.event ?? error?.event ?? 0
  const { rows, centre } = selectTraceExcerpt(trace, witness, maxTraceRows)
  if (rows.length === 0) return []
  const width = computeLaneColumnWidth(trace)
  const about = centre > 0 ? `around event ${groupDigits(centre)}` : 'from the first request'
  const heading = `Trace ${about} (${rows.length} of ${groupDigits(trace.count)} events)`
  const lines = ['', terminal.style('bold', heading)]
  for (const row of rows) {
    const maxWidth = Math.max(20, terminal.width - width - 50)
    const line = formatTraceRow(trace, row, width, maxWidth).slice(0, terminal.width)
    lines.push(row === centre ? terminal.style('red', line) : line)
  }
  return lines
}

/** Formats every check with its result and witness. */
export function formatChecksSection(
  terminal: Terminal,
  trace: TraceReader,
  done: { readonly result: Pick<RunResult, 'checks'> },
): string[] {
  const { checks } = done.result
  if (checks.length === 0) return []
  const lines = ['', terminal.style('bold', 'Checks')]
  for (const check of checks) {
    lines.push(
      `  ${formatCheckResultCell(terminal, check)}  ${check.kind.padEnd(10)} ${check.name}`,
    )
    const { witness, count } = check
    if (witness === null || (check.held && check.kind !== 'sometimes')) continue
    const at = check.judged && witness.event > 0 && witness.event <= trace.count
    const where = at
      ? `event ${groupDigits(witness.event)}, ${formatTime(trace.time(witness.event))}`
      : ''
    const times = count > 1 ? `first of ${groupDigits(count)}` : ''
    const known = [where, times].filter((part) => part !== '').join(', ')
    const { because } = witness
    const text = known === '' ? because : `${because} (${known})`
    for (const line of wrapText(text, terminal.width - nameColumn)) {
      lines.push(`${' '.repeat(nameColumn)}${terminal.style('dim', line)}`)
    }
  }
  return lines
}

/** The width of the longest result label. */
export const checkResultWidth = '○ not evaluated'.length

const resultLabels = {
  held: 'passed',
  failed: 'failed',
  seen: 'observed',
  unseen: 'not observed',
  'not judged': 'not evaluated',
} as const

/** Formats a check result with its symbol and color, padded to a fixed width. */
export function formatCheckResultCell(terminal: Terminal, check: CheckResult): string {
  const [sign, color] = check.held
    ? (['✓', 'green'] as const)
    : isCheckViolated(check)
      ? (['✗', 'red'] as const)
      : (['○', 'yellow'] as const)
  return terminal.style(
    color,
    `${sign} ${resultLabels[getCheckResultLabel(check)]}`.padEnd(checkResultWidth),
  )
}

/** Formats the percentiles of every latency metric. */
export function formatLatencySection(terminal: Terminal, done: RunDoneReport): string[] {
  const timed = Object.entries(done.result.metrics).filter(([, total]) => total.p50 !== undefined)
  if (timed.length === 0) return []
  const shown = timed.slice(0, maxLatencyRows)
  const heading = ['Latency (ms)', 'count', 'rate/s', 'P50', 'P95', 'P99', 'P99.9', 'max']
  const lines = formatTextTable([
    heading,
    ...shown.map(([name, total]) => latencyCells(name, total)),
  ])
  const omitted = timed.length - shown.length
  return [
    '',
    terminal.style('bold', lines[0]!),
    ...lines.slice(1),
    ...(omitted > 0 ? [terminal.style('dim', `and ${omitted} more (use --json to see all)`)] : []),
  ]
}

function latencyCells(name: string, total: MetricTotal): string[] {
  const { count, rate, p50, p95, p99, p999, max } = total
  const percentiles = [p50, p95, p99, p999, max].map((value) =>
    value === undefined ? '' : formatSignificantDigits(value),
  )
  return [`  ${name}`, groupDigits(count), formatSignificantDigits(rate), ...percentiles]
}

/** Formats the uncaught errors that did not end the run. */
export function formatUncaughtErrorsSection(
  terminal: Terminal,
  { result }: RunDoneReport,
  sources?: SourceSelection,
): string[] {
  const { uncaught } = result
  const heading = uncaught.length === 1 ? 'Uncaught error' : `${uncaught.length} uncaught errors`
  return formatShortSection(
    terminal,
    heading,
    uncaught.map((problem) => formatProblemLine(problem, sources)),
  )
}

/**
 * Formats the faults that did not trigger, because passing checks prove nothing about those faults.
 */
export function formatUntriggeredFaultsSection(
  terminal: Terminal,
  { result }: RunDoneReport,
): string[] {
  const { idleFaults } = result
  const heading = idleFaults.length === 1 ? '1 fault' : `${idleFaults.length} faults`
  return formatShortSection(
    terminal,
    `${heading} not triggered`,
    idleFaults.map(formatFaultForTerminal),
  )
}

/** Formats the warnings about behavior that would differ on real servers. */
export function formatWarningsSection(
  terminal: Terminal,
  { result }: RunDoneReport,
  sources?: SourceSelection,
): string[] {
  const lines = result.remarks.map(({ file, line, message }) => {
    const path = sources === undefined ? file : resolveSourcePath(sources, file)
    return `${path}:${line}: ${message}`
  })
  return formatShortSection(terminal, 'Warnings', lines)
}

/** Formats a section with the first three lines, or nothing if there are no lines. */
function formatShortSection(
  terminal: Terminal,
  heading: string,
  lines: readonly string[],
): string[] {
  if (lines.length === 0) return []
  const omitted = lines.length - 3
  return [
    '',
    terminal.style('bold', heading),
    ...lines.slice(0, 3).map((line) => `  ${line}`),
    ...(omitted > 0 ? [terminal.style('dim', `  and ${omitted} more`)] : []),
  ]
}

/** Formats the duration, the fingerprint, and the command that reproduces the run. */
export function formatRunFooter(
  terminal: Terminal,
  done: RunDoneReport,
  command: string,
): string[] {
  const { fingerprint, virtualMs, wallMs, events, truncated, host } = done.result
  const cut = truncated ? ', truncated' : ''
  const isMeasured = host !== 'simulation'
  const time = isMeasured
    ? `${formatElapsedMs(virtualMs)} measured on this machine (not deterministic)`
    : `${formatElapsedMs(virtualMs)} of virtual time in ${formatElapsedMs(wallMs)}`
  const size = `${time}, ${groupDigits(events)} events${cut}`
  return [
    '',
    terminal.style('dim', size),
    ...(fingerprint === '' ? [] : [`fingerprint  ${fingerprint}`]),
    `reproduce    ${command}`,
  ]
}

/** Returns the argument that selects a lab in a shell command. */
export const formatLabArgument = ({ id, folder }: LabFiles): string =>
  quoteShellArg(folder?.path ?? id)

/** Returns the shell command that repeats a saved run of a lab. */
export function formatReplayCommand(file: string, lab: LabFiles): string {
  const option = lab.folder === undefined ? '' : ` --lab ${formatLabArgument(lab)}`
  return `${cliCommandPrefix} replay ${quoteShellArg(file)}${option}`
}

/** Returns the shell command that reproduces a run. */
export function formatRerunCommand(
  spec: RunSpec,
  options: { code: string | null; faults?: readonly Fault[] },
): string {
  const parts = [`${cliCommandPrefix} run`, formatLabArgument(spec.lab)]
  if (spec.variant !== 'pattern') parts.push('--variant', spec.variant)
  parts.push('--scenario', quoteShellArg(spec.scenario), '--seed', String(spec.seed))
  for (const [id, value] of Object.entries(spec.knobs))
    parts.push('--set', quoteShellArg(`${id}=${value}`))
  if (spec.host !== undefined && spec.host !== 'simulation') parts.push('--host', spec.host)
  if (spec.timeScale !== undefined) parts.push('--time-scale', String(spec.timeScale))
  // A URL can contain a password, so only a placeholder is printed.
  for (const [flag, url] of Object.entries(spec.serverUrls ?? {}))
    if (url !== undefined) parts.push(`--${flag}`, 'URL')
  if (spec.withoutScenarioFaults) parts.push('--no-scenario-faults')
  if (spec.exercise !== undefined) parts.push('--exercise', spec.exercise)
  const faults = [...(spec.faults ?? []), ...(options.faults ?? [])]
  for (const fault of joinFaultList({ ...spec, faults }))
    parts.push('--fault', quoteShellArg(formatFaultArgument(fault)))
  if (options.code !== null) parts.push('--code', quoteShellArg(options.code))
  return parts.join(' ')
}
