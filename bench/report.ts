/** Formats results for the terminal and for their page, and stores them. */
import { readFileSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { median } from './statistics.ts'
import { type Row, type Sample, suites } from './suites.ts'

export interface SuiteResult {
  readonly environment: string
  readonly wasBusy: boolean
  readonly samples: readonly Sample[]
}
/** The samples of another build, from the same rounds. They are printed but never stored. */
interface OtherBuild {
  readonly commit: string
  readonly samples: readonly Sample[]
}
type StoredResults = Readonly<Record<string, SuiteResult>>

export const resultPage = 'bench/README.md'
const resultsFile = 'bench/measurements.json'

/** Formats the median, followed by the range if there are several values. */
function formatValues(values: readonly number[], digits: number, unit = ''): string {
  const format = (value: number) =>
    value.toLocaleString('en-US', { minimumFractionDigits: digits, maximumFractionDigits: digits })
  const range = ` (${format(Math.min(...values))} to ${format(Math.max(...values))})`
  return `${format(median(values))}${unit}${values.length > 1 ? range : ''}`
}

/** Divides the values round by round. */
function formatRatio(values: readonly number[], others: readonly Sample[], id: string): string {
  const ratios = values.map((value, round) => value / others[round]![id]!)
  return formatValues(ratios, 2)
}

function formatResult({ id, unit, baseline }: Row, samples: readonly Sample[]): string {
  const values = samples.map((sample) => sample[id]!)
  // A baseline is missing if the computer lacks its server.
  const comparison =
    baseline && samples[0]?.[baseline.id] !== undefined
      ? `, ${formatRatio(values, samples, baseline.id)} times that of ${baseline.name}`
      : ''
  return formatValues(values, 0, ` ${unit ?? 'ms'}`) + comparison
}

export function formatTerminalRow(
  row: Row,
  samples: readonly Sample[],
  other: OtherBuild | null,
): string {
  const text = `  ${row.title}\n    ${formatResult(row, samples)}`
  // An older build can lack the feature.
  if (other?.samples[0]?.[row.id] === undefined) return text
  const values = samples.map((sample) => sample[row.id]!)
  return `${text}; ratio to ${other.commit}: ${formatRatio(values, other.samples, row.id)}`
}

function formatPageRow(suite: string, row: Row, result: SuiteResult | undefined): string {
  // On a busy machine, an elapsed time mostly measures the other programs.
  const isShown =
    result?.samples[0]?.[row.id] !== undefined && !(result.wasBusy && row.unit === undefined)
  const value = isShown ? formatResult(row, result.samples) : 'Not measured on an idle machine'
  const note = isShown && result.wasBusy ? ', on a busy machine' : ''
  return `| \`${suite}\` | ${row.title} | ${value}${note} |`
}

function listConditions(results: StoredResults): string[] {
  const namesByText = new Map<string, string[]>()
  for (const [name, { samples, environment, wasBusy }] of Object.entries(results)) {
    const rounds = samples.length === 1 ? '1 round' : `${samples.length} rounds`
    const text = `${rounds} on ${wasBusy ? 'a busy' : 'an idle'} machine with ${environment}`
    namesByText.set(text, [...(namesByText.get(text) ?? []), `\`${name}\``])
  }
  return [...namesByText].map(([text, names]) => `- ${names.join(', ')}: ${text}.`)
}

/** Replaces the text between the page's two comments. */
export function updatePage(page: string, results: StoredResults): string {
  const lines = [
    '| Suite | Benchmark | Result |',
    '|---|---|---|',
    ...suites.flatMap(({ name, rows }) =>
      rows.map((row) => formatPageRow(name, row, results[name])),
    ),
    '',
    ...listConditions(results),
  ]
  return page.replace(/-->.*?<!--/s, () => `-->\n\n${lines.join('\n').trim()}\n\n<!--`)
}

export function readResults(root: string): StoredResults {
  return JSON.parse(readFileSync(path.join(root, resultsFile), 'utf8'))
}

/** Keeps the results of the other suites. */
export function storeResult(root: string, suite: string, result: SuiteResult): void {
  const round = (_: string, value: unknown) =>
    typeof value === 'number' ? Number(value.toFixed(1)) : value
  const results = { ...readResults(root), [suite]: result }
  writeFileSync(path.join(root, resultsFile), `${JSON.stringify(results, round, 2)}\n`)
  const page = path.join(root, resultPage)
  writeFileSync(page, updatePage(readFileSync(page, 'utf8'), readResults(root)))
}
