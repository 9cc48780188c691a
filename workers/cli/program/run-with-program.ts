/** Implements `run --service`, which runs one scenario with an outside program. */

import type { ProgramTrial } from '../../../app/model/protocol/program-types.ts'
import type { RunSpec } from '../../../app/model/protocol/run-types.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import type { ProgramVerdict } from '../../../app/simulation/judging/exercise/program-report.ts'
import type { EndedProgramTrial } from '../../live/program/run-program-trial.ts'
import type { ServiceArg } from '../args/service.ts'
import { formatText } from '../output/format-text.ts'
import { formatChecksSection, formatWarningsSection } from '../output/run-report.ts'
import type { FailedCliRun } from '../output/save-failure-report.ts'
import { formatStorySection } from '../output/story-report.ts'
import type { Terminal } from '../output/terminal.ts'
import { type CliCommandContext, InvalidLabError } from '../resolve-run-arguments.ts'
import { tellFailureStory } from './create-program-report.ts'
import {
  explainVerdict,
  formatOmittedChecks,
  formatOutputLine,
  formatProgramNotice,
  formatResultLabel,
} from './format-program-report.ts'
import { ProgramJudge } from './program-judge.ts'

export interface ProgramRun extends EndedProgramTrial {
  readonly verdict: ProgramVerdict
}

export function toProgramTrial(spec: RunSpec): ProgramTrial {
  const { scenario, seed, knobs, faults = [], withoutScenarioFaults = false } = spec
  const settings = { scenario, seed, knobs, faults, withoutScenarioFaults }
  return { name: 'main', ...settings, isDeclared: true, invariantsOnly: false }
}

/** The program's output goes to stderr as it arrives. */
export async function runWithProgram(
  context: CliCommandContext,
  spec: RunSpec,
  service: ServiceArg,
  onTrace: ((trace: TraceReader) => void) | undefined,
): Promise<ProgramRun> {
  const { terminal } = context
  const program = { ...service, folder: process.cwd() }
  const judge = await ProgramJudge.create(context, spec, program)
  const trial = toProgramTrial(spec)
  await judge.runReference(trial)
  terminal.printError(terminal.style('dim', formatProgramNotice(program)))
  const job = judge.runTrial(trial, {
    onOutput: (line) => terminal.printError(formatOutputLine(line)),
    ...(onTrace && { onTrace }),
  })
  context.setActiveJob({ id: 0, ...job })
  const { verdict, ended } = await job.done
  if (ended !== undefined) return { ...ended, verdict }
  throw new InvalidLabError({ code: 'lab', message: explainVerdict(verdict) }, spec.lab)
}

const tellRunStory = (run: ProgramRun): Story | null =>
  tellFailureStory({ verdict: run.verdict, ended: run })

export function describeProgramFailure(title: string, run: ProgramRun): FailedCliRun | undefined {
  if (run.verdict.result !== 'failed') return undefined
  return { ...run, title, findings: [explainVerdict(run.verdict)], story: tellRunStory(run) }
}

/** An interrupted run shows no checks, because they would judge an unfinished scenario. */
export function formatProgramRun(terminal: Terminal, run: ProgramRun): string[] {
  const { verdict, trace, done, spec, interruption } = run
  const story = tellRunStory(run)
  const checks = [
    ...formatChecksSection(terminal, trace, done),
    ...formatOmittedChecks(terminal, done.result.live?.program?.omittedChecks ?? []),
  ]
  return [
    ...(interruption !== undefined && verdict.result === 'withheld' ? [] : checks),
    ...(story === null ? [] : formatStorySection(terminal, story)),
    ...formatWarningsSection(terminal, done, spec),
    '',
    formatResultLabel(terminal, verdict.result),
    ...(verdict.result === 'passed' ? [] : formatText(terminal, '  ', explainVerdict(verdict))),
  ]
}
