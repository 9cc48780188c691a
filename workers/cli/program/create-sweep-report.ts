/** Combines the runs of a program's sweep into the report that the terminal and `--json` show. */

import type {
  OmittedCheck,
  ProgramOutputLine,
  ProgramTrial,
} from '../../../app/model/protocol/program-types.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import type { Fault } from '../../../app/model/sdk/orrery.d.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import type { ProgramVerdict } from '../../../app/simulation/judging/exercise/program-report.ts'
import type { SweepArgs } from '../args/sweep.ts'
import { formatFaultForTerminal } from '../output/format-fault.ts'
import { findDecisiveIndex, tellFailureStory } from './create-program-report.ts'
import type { JudgedTrial, ProgramJudge } from './program-judge.ts'
import type { ProgramSweep } from './run-program-sweep.ts'

export interface ProgramSweepReport {
  readonly service: string
  readonly verdict: ProgramVerdict
  readonly runs: readonly {
    readonly seed: number
    readonly faults: readonly Fault[]
    /** A run is `missed` if the program did not take the step at which its fault was aimed. */
    readonly result: ProgramVerdict['result'] | 'missed' | 'skipped'
  }[]
  /** The index of the run that decided a failure or the lack of a verdict. */
  readonly decisiveRun: number
  /** How many repetitions of a failed run had a verdict, and how many had the same failure. */
  readonly repetitions: { readonly runs: number; readonly failures: number } | null
  /** The names of the requirements that held in the first run. */
  readonly requirements: readonly string[]
  readonly omittedChecks: readonly OmittedCheck[]
  /** Each entry is a sentence. */
  readonly notTried: readonly string[]
  readonly story: Story | null
  readonly output: readonly ProgramOutputLine[]
}

const isOutage = ({ name }: ProgramTrial): boolean => name === 'crash' || name === 'pause'

/** Runs in real time vary, so a step of the first run can be absent from another. */
export const isMissed = ({ trial, verdict }: JudgedTrial): boolean =>
  isOutage(trial) && verdict.result === 'withheld' && verdict.cause === 'fault'

const withhold = (reason: string, remedy: string): ProgramVerdict => {
  return { result: 'withheld', cause: 'run', reason, remedy }
}

function decideVerdict(
  { results, isStopped }: ProgramSweep,
  decisive: JudgedTrial | undefined,
): ProgramVerdict {
  if (decisive?.verdict.result === 'failed') return decisive.verdict
  if (isStopped) return withhold('The sweep was stopped.', 'Run it again, and let it finish.')
  const outages = results.filter((it) => it !== undefined).filter((it) => isOutage(it.trial))
  if (decisive!.verdict.result === 'withheld' || !outages[0] || !outages.every(isMissed))
    return decisive!.verdict
  return outages[0].verdict
}

function countRepetitions({ repetitions }: ProgramSweep, verdict: ProgramVerdict) {
  if (verdict.result !== 'failed') return null
  const judged = repetitions.map((it) => it.verdict).filter(({ result }) => result !== 'withheld')
  const same = judged.filter(
    (it) => it.result === 'failed' && it.failure.check === verdict.failure.check,
  )
  return { runs: judged.length, failures: same.length }
}

function listNotTried(
  { deployment }: ProgramJudge,
  { trials, results, isStopped }: ProgramSweep,
  { mode }: SweepArgs,
  verdict: ProgramVerdict,
): string[] {
  if (results[0]?.verdict.result !== 'passed') {
    const { checks = [] } = results[0]?.ended?.done.result ?? {}
    // A withheld verdict already names its requirement.
    const unevaluated = verdict.result === 'failed' ? checks.filter(({ judged }) => !judged) : []
    return [
      ...unevaluated.map(({ name, witness }) => `The requirement "${name}": ${witness?.because}.`),
      'The other seeds, the race tests, and the crashes, which need a first run that passes.',
    ]
  }
  const skipped = trials.filter((_, index) => results[index] === undefined).length
  const ending = isStopped ? 'the sweep was stopped' : 'the sweep ends at its first failure'
  const cause = isStopped || verdict.result !== 'passed' ? ending : 'of --max'
  const missed = results.flatMap((it) => (it && isMissed(it) ? it.trial.faults.slice(-1) : []))
  const crashes =
    mode === 'crash-points'
      ? 'A crash at every repetition of a step, or at a write inside a SQL function.'
      : 'Crashes and pauses. Omit --mode seeds to try them.'
  return [
    ...(skipped > 0 ? [`${skipped} of ${pluralize(trials.length, 'run')}, because ${cause}.`] : []),
    ...missed.map((fault) => `A step that did not recur: ${formatFaultForTerminal(fault)}.`),
    crashes,
    ...(deployment.replicas > 1
      ? []
      : ['Pauses and races between processes, because the service has one instance.']),
    'Several faults in one run, lost messages, and outages of the database and of other services.',
  ]
}

export function createSweepReport(
  judge: ProgramJudge,
  sweep: ProgramSweep,
  args: SweepArgs,
): ProgramSweepReport {
  const { service } = judge.program
  const { trials, results } = sweep
  const decisiveRun = findDecisiveIndex(results.map((it) => (it && isMissed(it) ? undefined : it)))
  const decisive = results[decisiveRun]
  const verdict = decideVerdict(sweep, decisive)
  const { checks = [], live } = results[0]?.ended?.done.result ?? {}
  const runs = trials.map(({ seed, faults }, index) => {
    const judged = results[index]
    const result = judged && (isMissed(judged) ? 'missed' : judged.verdict.result)
    const injected = judged?.ended?.done.faults ?? faults
    return { seed, faults: injected, result: result ?? 'skipped' } as const
  })
  return {
    service,
    verdict,
    runs,
    decisiveRun,
    repetitions: countRepetitions(sweep, verdict),
    requirements: checks.filter((it) => it.held && it.kind !== 'sometimes').map((it) => it.name),
    omittedChecks: live?.program?.omittedChecks ?? [],
    notTried: listNotTried(judge, sweep, args, verdict),
    story: decisive === undefined ? null : tellFailureStory(decisive),
    output: verdict.result === 'passed' || sweep.isStopped ? [] : (decisive?.ended?.output ?? []),
  }
}
