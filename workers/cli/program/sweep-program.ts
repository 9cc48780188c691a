/** Implements `sweep --service`, which searches for a failure of an outside program. */

import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import { timingCauses } from '../../../app/judge/plan-program.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { saveFailureReport } from '../output/save-failure-report.ts'
import { saveReplayFile } from '../output/save-replay.ts'
import type { Terminal } from '../output/terminal.ts'
import type { CliCommandContext, ResolvedCliRun } from '../resolve-run-arguments.ts'
import { createSweepReport, isMissed } from './create-sweep-report.ts'
import {
  explainVerdict,
  formatProgramNotice,
  formatResultLabel,
  reportProgramVerdict,
} from './format-program-report.ts'
import { describeRepetitions, describeSweepRun, formatSweepReport } from './format-sweep-report.ts'
import { ProgramJudge } from './program-judge.ts'
import { runProgramSweep, type SweepListeners } from './run-program-sweep.ts'
import { countConcurrentTrials } from './run-program-trials.ts'
import { toProgramTrial } from './run-with-program.ts'

/** A run with a fault also waits for a restart or a pause, and it shares the processors. */
const faultSlowdown = 1.3

const formatEstimate = (ms: number): string =>
  ms < 90_000 ? `${Math.ceil(ms / 5_000) * 5} s` : `${Math.round(ms / 60_000)} minutes`

/** Prints a line for each run. The expected duration follows from that of the first run. */
function printProgress(terminal: Terminal): SweepListeners {
  const startedMs = performance.now()
  let total = ''
  let attempts = 0
  return {
    onPlan({ length }) {
      total = ` of ${length}`
      if (length === 1) return
      // The race tests take one round of their own.
      const rounds = Math.ceil((length - 1) / countConcurrentTrials()) + 1
      const runMs = (performance.now() - startedMs) / attempts
      const estimate = formatEstimate(rounds * runMs * faultSlowdown)
      terminal.printError(`${pluralize(length - 1, 'more run')} will take about ${estimate}.`)
    },
    onResult(result, index) {
      attempts++
      const { trial, verdict } = result
      const run = `Run ${index + 1}${total}: ${describeSweepRun(trial)}`
      if (isMissed(result)) return terminal.printError(`- not reached  ${run}`)
      const label = formatResultLabel(terminal, verdict.result)
      if (verdict.result !== 'withheld') return terminal.printError(`${label}  ${run}`)
      if (timingCauses.includes(verdict.cause)) return terminal.printError(`- too slow  ${run}`)
      terminal.printError(`${label}  ${run}. ${verdict.reason}`)
    },
    onRepeat: (count) => terminal.printError(`Repeating the failed run ${count} times …`),
  }
}

/** Returns the exit code. */
export async function executeProgramSweep(
  context: CliCommandContext,
  { spec, title }: ResolvedCliRun,
  request: Extract<CliRequest, { command: 'sweep' }>,
): Promise<number> {
  const { terminal } = context
  const program = { ...request.service!, folder: process.cwd() }
  const judge = await ProgramJudge.create(context, spec, program)
  terminal.printError(terminal.style('dim', formatProgramNotice(program)))
  const endProgress = terminal.progress(
    () => 'Sweeping in real time. Press Ctrl-C to stop.',
    'never',
  )
  const first = toProgramTrial(spec)
  const listeners = printProgress(terminal)
  const sweep = await runProgramSweep(context, judge, first, request.sweep, listeners).finally(
    endProgress,
  )
  const report = createSweepReport(judge, sweep, request.sweep)
  const { verdict, decisiveRun, story } = report
  if (request.json) await terminal.print(stringifyLosslessJson(report))
  else await terminal.print(...formatSweepReport(terminal, report))

  const failed = verdict.result === 'failed' ? sweep.results[decisiveRun]!.ended : undefined
  const { file } = request.sweep
  if (file !== undefined) terminal.printError(await saveReplayFile(context, file, failed))
  if (request.report !== undefined) {
    const findings = [explainVerdict(verdict), ...describeRepetitions(report)]
    const failure = failed && { ...failed, title, findings, story }
    terminal.printError(await saveFailureReport(request.report, failure))
  }
  if (sweep.isStopped && failed === undefined) return 1
  return reportProgramVerdict(terminal, verdict, request.failOnViolation)
}
