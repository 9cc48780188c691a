/** Formats what a sweep tried and what it did not try for the terminal. */
import { describeRaceSearch } from '../../../app/model/protocol/race-types.ts'
import type {
  SweepCoverage,
  SweepMode,
  SweepResult,
  SweepSkipReason,
} from '../../../app/model/protocol/sweep-types.ts'
import { groupBy } from '../../../app/model/trace/collections.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { formatTextTable, groupDigits, wrapText } from './table.ts'

const reasons: Readonly<Record<SweepSkipReason, string>> = {
  'not-selected': 'excluded by --services',
  'calls-only': 'excluded by --crashes calls, which crashes only at SDK calls',
  'never-started': 'never started',
  unused: 'not used in this run',
  'name-taken': 'a service has the same name',
  'no-alternative': 'no messages that can be reordered',
  limit: 'skipped because of --max',
  stopped: 'not reached before the sweep ended',
}

/** Returns the sections "Tried" and "Not tried", or nothing if the sweep could not start. */
export function formatSweepCoverage(mode: SweepMode, result: SweepResult, width: number): string[] {
  const { coverage, schedules, error, limited, races } = result
  if (coverage === undefined) return []
  if (schedules === 0 && error !== null && error.code !== 'stopped') return []
  const indent = (sentence: string): string[] =>
    wrapText(sentence, width - 4).map((line, index) => `${index === 0 ? '  ' : '    '}${line}`)
  return [
    '',
    'Tried',
    ...describeTried(mode, coverage).flatMap(indent),
    ...targetTable(coverage),
    ...(races?.runs
      ? indent(`Overlapping transactions: ${pluralize(races.runs, 'run')}, with invariants only.`)
      : []),
    ...(races?.search ? indent(describeRaceSearch(races.search)) : []),
    'Not tried',
    ...(races?.untested ? indent('Overlapping transactions: a race test did not finish.') : []),
    ...describeNotTried(coverage, limited || mode === 'mix').flatMap(indent),
  ]
}

function describeTried(mode: SweepMode, coverage: SweepCoverage): string[] {
  const { seeds, faultKinds, faultsPerRun, scenarioFaults } = coverage
  const lines = [
    `Seeds: ${groupDigits(seeds.tried)} of ${groupDigits(seeds.requested)}, starting at ${seeds.first}.`,
  ]
  if (mode === 'comparisons') lines.push('The runs that the comparisons of the lab name.')
  if (scenarioFaults) lines.push("The scenario's own faults, if it has any.")
  if (faultKinds.tried.length > 0) {
    lines.push(`Injected faults: ${faultKinds.tried.join(', ')} (at most ${faultsPerRun} per run).`)
  }
  return lines
}

function targetTable({ targets, faultsPerRun }: SweepCoverage): string[] {
  const rows = targets
    .filter(({ runs }) => runs > 0)
    .map(({ target, runs, points }) => [
      `    ${target}`,
      points === null || faultsPerRun > 1
        ? pluralize(runs, 'run')
        : `${groupDigits(runs)} of ${pluralize(points, 'point')}`,
    ])
  return rows.length === 0 ? [] : formatTextTable(rows)
}

function describeNotTried(coverage: SweepCoverage, isSample: boolean): string[] {
  const { seeds, faultKinds, crashes, targets } = coverage
  const { skippedByLimit, skippedByStop } = coverage.schedules
  const lines: string[] = []
  const skipped = targets.filter((entry) => entry.skipped !== null)
  for (const [reason, entries] of groupBy(skipped, (entry) => reasons[entry.skipped!])) {
    lines.push(`${entries.map(({ target }) => target).join(', ')}: ${reason}.`)
  }
  if (skippedByLimit === null) {
    if (isSample) lines.push('Other combinations of faults: the runs are a sample.')
  } else if (skippedByLimit > 0) {
    lines.push(`${pluralize(skippedByLimit, 'schedule')}: ${reasons.limit}.`)
  }
  if (skippedByStop === null) lines.push(`The remaining schedules: ${reasons.stopped}.`)
  else if (skippedByStop > 0) {
    lines.push(`${pluralize(skippedByStop, 'planned schedule')}: ${reasons.stopped}.`)
  }
  if (coverage.faultsPerRun > 0 && seeds.tried < seeds.requested) {
    lines.push(`${pluralize(seeds.requested - seeds.tried, 'seed')}: not reached.`)
  }
  if (!coverage.scenarioFaults) lines.push("The scenario's own faults.")
  if (faultKinds.notTried.length > 0) {
    lines.push(`Faults that the sweep did not inject: ${faultKinds.notTried.join(', ')}.`)
  }
  if (crashes !== null) {
    const restart = `restarts after ${crashes.restartAfterMs} ms with its disk intact`
    lines.push(`Disk loss and longer outages: each crashed target ${restart}.`)
    if (crashes.points === 'all')
      lines.push('Database and broker crashes during the initial startup of their clients.')
    else lines.push(`Crashes between requests: ${reasons['calls-only']}.`)
  }
  if (coverage.isTraceTruncated) {
    lines.push('The trace reached its size limit, so later events contributed no crash points.')
  }
  if (coverage.isRecordIncomplete) {
    lines.push('A process ended without a report, so these counts are incomplete.')
  }
  return lines
}
