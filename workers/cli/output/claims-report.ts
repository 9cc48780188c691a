/** What a lab claims of several runs side by side, with the numbers and how to have each run. */
import type { LabDescription } from '../../../app/protocol/lab-description.ts'
import type { LabFiles, RunSpec } from '../../../app/protocol/run.ts'
import type { ComparisonResult, SweepResult } from '../../../app/protocol/sweep.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import type { Bench } from '../resolve-run.ts'
import { replayCommand } from './run-report.ts'
import { figure, grouped, wrapped } from './table.ts'
import type { Terminal } from './terminal.ts'

/** Makes the runs of all comparisons of a lab, with the seed and the code of this one. */
export async function judgeComparisons(bench: Bench, base: RunSpec): Promise<SweepResult> {
  const end = bench.terminal.progress(() => 'making the runs that are compared …', 'never')
  const work = bench.supervisor.sweep({ base, mode: 'comparisons', seeds: 1 })
  bench.working(work)
  const { result } = await work.done
  end()
  return result
}

/** Those that nobody has asked to judge. */
export function openComparisons(
  terminal: Terminal,
  { comparisons = [] }: LabDescription,
): string[] {
  if (comparisons.length === 0) return []
  return [
    '',
    terminal.style('bold', 'Over several runs'),
    ...comparisons.map(({ name }) => `${terminal.style('yellow', '○ not asked')}   ${name}`),
    terminal.style('dim', '              --comparisons makes their runs'),
  ]
}

/** Each with its verdict, its numbers, and the commands that make its runs again. */
export function comparisonLines(
  terminal: Terminal,
  lab: LabFiles,
  results: readonly ComparisonResult[],
  code: string | null,
): string[] {
  if (results.length === 0) return ['', 'This lab compares no runs.']
  const lines = ['', terminal.style('bold', 'Over several runs')]
  for (const { name, judged, held, because, unit, runs, seeds, failed } of results) {
    const [sign, colour] = held ? (['✓ held', 'green'] as const) : (['✗ failed', 'red'] as const)
    const word = judged ? sign : '○ not judged'
    const which = failed > 0 ? `${grouped(failed)} of ` : ''
    const often = seeds > 1 ? ` (on ${which}${counted(seeds, 'seed')})` : ''
    lines.push(`${terminal.style(judged ? colour : 'yellow', word.padEnd(12))}  ${name}${often}`)
    if (!judged)
      for (const line of wrapped(because, terminal.width - 14)) lines.push(indented(line))
    for (const { name: called, value, ...settings } of judged ? runs : []) {
      lines.push(indented(`${called}: ${figure(value)} ${unit}`.trimEnd()))
      const command = replayCommand({ lab, ...settings }, { code })
      lines.push(terminal.style('dim', indented(`  ${command}`)))
    }
  }
  return lines
}

const indented = (line: string) => `${' '.repeat(14)}${line}`
