/** Formats measurements for the terminal and for `docs/benchmarks.md`. */
import { type Benchmark, benchmarksBySuite, suiteNames } from './benchmark-list.ts'
import {
  budgetMargin,
  computeBudget,
  type Measurement,
  type Measurements,
  meetsLimit,
} from './measurements.ts'

export const benchmarksPage = 'docs/benchmarks.md'
const startMarker = '<!-- `npm run bench -- --write` generates the text up to the next comment. -->'
const endMarker = '<!-- The generated text ends here. -->'

type Row = readonly [Benchmark, Measurement]

function formatLimit(row: Row, limit: number | null, missed: string): string {
  if (limit === null) return 'None'
  const text = `${row[0].better === 'higher' ? '≥' : '≤'} ${limit}`
  return meetsLimit(...row, limit) ? text : `${text} ${missed}`
}

export function formatTerminalRow(...row: Row): string {
  const [{ title, goal }, { value, baseline, ratio }] = row
  const budget = formatLimit(row, computeBudget(...row), 'MISSED')
  const limits = `budget ${budget}, goal ${formatLimit(row, goal, 'MISSED').replace('None', 'none')}`
  return `${title}\n    ${value} against ${baseline}: ratio ${ratio}, ${limits}`
}

function formatTableRow(suite: string, row: Row): string {
  const [{ title, goal }, { value, baseline, ratio }] = row
  const limits = [computeBudget(...row), goal].map((limit) =>
    formatLimit(row, limit, '**(missed)**'),
  )
  return `| ${[`\`${suite}\``, title, value, baseline, ratio, ...limits].join(' | ')} |`
}

/** Returns how many budgets and goals the rows meet, as a sentence. */
export function summarize(rows: readonly Row[]): string {
  const budgets = rows.filter((row) => meetsLimit(...row, computeBudget(...row))).length
  const withGoal = rows.filter(([{ goal }]) => goal !== null)
  const goals = withGoal.filter((row) => meetsLimit(...row, row[0].goal!)).length
  return `The results meet ${budgets} of ${rows.length} budgets and ${goals} of ${withGoal.length} goals.`
}

/** Returns one list item for each environment, with the suites that were measured in it. */
function listEnvironments(measurements: Measurements): string[] {
  const suitesByText = new Map<string, string[]>()
  for (const suite of suiteNames) {
    const measured = measurements[suite]
    if (measured === undefined) continue
    const warning = measured.wasBusy ? ' **The machine was busy, so these are provisional.**' : ''
    const text = `${measured.environment}.${warning}`
    suitesByText.set(text, [...(suitesByText.get(text) ?? []), `\`${suite}\``])
  }
  return [...suitesByText].map(
    ([text, suites]) =>
      `- ${suites.length === suiteNames.length ? 'All suites' : suites.join(', ')}: ${text}`,
  )
}

/** Returns the page with its generated part replaced. */
export function updatePage(page: string, measurements: Measurements): string {
  const [start, end] = [page.indexOf(startMarker), page.indexOf(endMarker)]
  if (start < 0 || end < start) {
    throw new Error(`${benchmarksPage} must contain these lines:\n${startMarker}\n${endMarker}`)
  }
  const rows = suiteNames.flatMap((suite) =>
    benchmarksBySuite[suite].flatMap((benchmark) => {
      const measurement = measurements[suite]?.results[benchmark.id]
      return measurement ? [{ suite, row: [benchmark, measurement] as const }] : []
    }),
  )
  const lines = [
    startMarker,
    '',
    `Each budget allows a ratio that is ${budgetMargin} times worse than its reference measurement.`,
    summarize(rows.map(({ row }) => row)),
    '',
    ...listEnvironments(measurements),
    '',
    '| Suite | Benchmark | Result | Baseline | Ratio | Budget | Goal |',
    '|---|---|---|---|---:|---|---|',
    ...rows.map(({ suite, row }) => formatTableRow(suite, row)),
  ]
  return `${page.slice(0, start)}${lines.join('\n')}\n\n${page.slice(end)}`
}
