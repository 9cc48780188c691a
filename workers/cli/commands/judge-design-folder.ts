/** Implements `challenge run` and `challenge submit`. */

import { stringifyLosslessJson } from '../../../app/analysis/formats/lossless-json.ts'
import type { Challenge, DesignFiles } from '../../../app/design/challenge/challenge-library.ts'
import { usersService } from '../../../app/design/challenge/count-calls.ts'
import {
  type DesignRun,
  DesignRunGroup,
  readTrace,
} from '../../../app/design/challenge/design-run.ts'
import {
  type JudgingRequest,
  judgeDesign,
  refuseDesign,
} from '../../../app/design/challenge/judge-design.ts'
import { challengePlatform } from '../../../app/design/challenge/platform.ts'
import type { DesignVerdict, JudgingProgress } from '../../../app/design/challenge/verdict-types.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { countJudgingProcesses } from '../../count-judging-processes.ts'
import type { ChallengeArgs } from '../args/challenge.ts'
import { formatProblemLine, formatUncaughtErrorsSection } from '../output/run-report.ts'
import { formatCheckStory } from '../output/story-report.ts'
import { formatDesignVerdict } from '../output/verdict-report.ts'
import { reportVerdict } from '../output/violation-exit-code.ts'
import { readBoardOrDesign } from '../read-design-folder.ts'
import { assertKnownName, type CliCommandContext } from '../resolve-run-arguments.ts'
import { selectChallengeRevision } from '../select-challenge-revision.ts'

/** Returns the exit code. Without `--fail-on-violation`, it is 0 for a design that fails. */
export async function judgeDesignFolder(
  context: CliCommandContext,
  current: Challenge,
  args: ChallengeArgs,
): Promise<number> {
  const { terminal } = context
  let selection: Omit<JudgingRequest, 'files'> = { challenge: current, stage: args.stage ?? 1 }
  let files: DesignFiles
  try {
    const challenge = selectChallengeRevision(context, current, args)
    selection = { challenge, ...selectRuns(challenge, args) }
    files = readBoardOrDesign(selection, args.folder, (line) => terminal.warnOnce(line))
  } catch (error) {
    const refusal = refuseDesign(selection, error)
    if (args.json) await terminal.print(stringifyLosslessJson(refusal))
    terminal.printError(terminal.style('red', formatProblemLine(refusal.error!)))
    return 1
  }
  const { challenge } = selection
  const request = { ...selection, files }
  let progress: JudgingProgress | null = null
  let details: string[] = []
  const onDecisiveRun = (run: DesignRun): void => {
    const { spec, report: done } = run
    const failed = done.result.checks.find(isCheckViolated)
    const traced = {
      done,
      trace: readTrace(run),
      client: usersService,
      ownFiles: Object.keys(files),
    }
    details = [
      ...formatCheckStory(terminal, spec, traced, failed),
      ...formatUncaughtErrorsSection(terminal, done),
    ]
  }
  const group = new DesignRunGroup(context.supervisor)
  const end = terminal.progress(() => formatProgress(progress), args.json ? 'never' : 'once')
  const done = judgeDesign(request, {
    run: group.run,
    processes: countJudgingProcesses(),
    ...(!args.json && { onDecisiveRun }),
    onProgress: (latest) => {
      progress = latest
    },
  })
  context.setActiveJob({ id: 0, stop: () => group.stop(), done })
  const verdict = await done
  end()
  if (args.json) await terminal.print(stringifyLosslessJson(verdict))
  else if (verdict.error === undefined) {
    await terminal.print(
      `${challenge.spec.title}, stage ${verdict.stage}`,
      ...formatDesignVerdict(terminal, challenge, verdict, args.folder),
      ...details,
      terminal.style(verdict.passed ? 'green' : 'red', formatConclusion(verdict, args)),
    )
  }
  if (verdict.error !== undefined) {
    terminal.printError(terminal.style('red', formatProblemLine(verdict.error)))
    return 1
  }
  if (args.requireRaceTests && verdict.provisional) {
    const gaps = new Set(verdict.requirements.flatMap(({ reason }) => reason ?? []))
    return reportVerdict(terminal, { violations: [], gaps: [...gaps] })
  }
  if (!args.failOnViolation) return 0
  return verdict.passed ? (verdict.complete ? 0 : 4) : 3
}

/** `--trial` also accepts one run of a trial, such as `zone-a`, and then runs the whole trial. */
function selectRuns(
  { spec }: Challenge,
  { action, stage, trial, seed }: ChallengeArgs,
): Pick<JudgingRequest, 'stage' | 'practice'> {
  if (action === 'submit') return { stage: stage ?? 1 }
  if (trial === null)
    return { stage: stage ?? 1, practice: { trials: spec.stages[(stage ?? 1) - 1]!.trials, seed } }
  const id = trial.replace(new RegExp(`-(?:${challengePlatform.zones.join('|')})$`), '')
  assertKnownName('trial', id, Object.keys(spec.trials))
  const index = spec.stages.findIndex(({ trials }) => trials.includes(id))
  return { stage: index + 1, practice: { trials: [id], seed } }
}

function formatProgress(progress: JudgingProgress | null): string {
  if (progress === null) return 'Judging …'
  return `Judging … run ${progress.done + 1} of ${progress.total}: ${progress.title}`
}

function formatConclusion(
  { passed, complete, stage }: DesignVerdict,
  { action }: ChallengeArgs,
): string {
  const subject = action === 'run' ? 'The practice run' : `Stage ${stage}`
  if (!passed) return `✗ ${subject} failed.`
  return `✓ ${subject} passed${complete ? '' : ', but a requirement was not evaluated. The pass is provisional until the race tests have run'}.`
}
