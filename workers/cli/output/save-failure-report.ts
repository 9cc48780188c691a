/** Implements `--report`, which writes a failure as Markdown for a bug report. */
import { formatFailureMarkdown } from '../../../app/analysis/story/format-failure-markdown.ts'
import type { CheckResult } from '../../../app/model/protocol/run-types.ts'
import type { Story } from '../../../app/model/protocol/story-types.ts'
import { collectPrintedOutput } from '../../../app/model/trace/printed-output.ts'
import { removeTerminalCodes } from '../../../app/model/trace/remove-terminal-codes.ts'
import { toSentence } from '../../../app/simulation/judging/exercise/exercise-task.ts'
import { redactSettings } from '../../live/redaction/run-redactor.ts'
import { formatFaultForTerminal } from './format-fault.ts'
import type { FinishedCliRun } from './save-replay.ts'
import { tellCheckStory } from './story-report.ts'
import { privateFileMode, writeFileFromChunks } from './write-file.ts'

export interface FailedCliRun extends FinishedCliRun {
  readonly title: string
  /** What did not hold, and what was observed. */
  readonly findings: readonly string[]
  readonly story: Story | null
}

const maxOutputLines = 40

export function describeCheckFailure(
  title: string,
  original: FinishedCliRun,
  failed: CheckResult | undefined,
): FailedCliRun | undefined {
  if (failed === undefined) return undefined
  const run = redactSettings(original)
  const check = run.done.result.checks.find(({ id }) => id === failed.id) ?? failed
  const findings = [`Not met: ${toSentence(check.name)}`, `Observed: ${check.witness?.because}`]
  return { ...run, title, findings, story: tellCheckStory(run.spec, run, check) }
}

/** Returns a status message. The trace has neither the command nor the output of a program. */
export async function saveFailureReport(
  file: string,
  failure: FailedCliRun | undefined,
): Promise<string> {
  if (failure === undefined) return `${file} was not written because no check failed.`
  const { title, spec, trace, done, story } = failure
  const faults = (done.faults ?? []).map(formatFaultForTerminal)
  const findings = [
    ...failure.findings,
    `Run: scenario ${spec.scenario}, seed ${spec.seed}`,
    ...(faults.length === 0 ? ['No fault was injected.'] : faults.map((it) => `Injected: ${it}`)),
  ]
  const event = done.result.checks.find(({ held }) => !held)?.witness?.event ?? trace.count
  const output = collectPrintedOutput(trace, null, { maxLines: maxOutputLines, event })
  const text = formatFailureMarkdown({
    title: `A failure in ${title}`,
    task: '',
    findings,
    story,
    output,
  })
  const hasReplaced = await writeFileFromChunks(file, [removeTerminalCodes(text)], privateFileMode)
  return `report       ${file}${hasReplaced ? ' (replaced the existing file)' : ''}`
}
