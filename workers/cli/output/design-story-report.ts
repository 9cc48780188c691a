/** Prints the history of the first requirement that a design failed. */
import { usersService } from '../../../app/design/challenge/count-calls.ts'
import { type DesignRun, readTrace } from '../../../app/design/challenge/design-run.ts'
import type { DesignFailure } from '../../../app/design/diagnosis/failure-types.ts'
import { isCheckViolated } from '../../../app/model/protocol/run-types.ts'
import { formatCheckStory, formatStorySection } from './story-report.ts'
import type { Terminal } from './terminal.ts'

/** If the diagnosis has found a cause, the history is the one that the window shows. */
export function formatDesignStory(
  terminal: Terminal,
  run: DesignRun,
  failure: DesignFailure | undefined,
): string[] {
  if (failure !== undefined && failure.findings.length > 0) {
    // The label of a statement only abbreviates its text.
    const rows = failure.story.rows.map((row) =>
      row.kind === 'statement' ? { ...row, label: '' } : row,
    )
    return formatStorySection(terminal, { ...failure.story, rows })
  }
  const [first] = run.report.result.checks
    .filter(isCheckViolated)
    .sort((a, b) => a.witness!.event - b.witness!.event)
  const ownFiles = Object.keys(run.design.files)
  const traced = { done: run.report, trace: readTrace(run), client: usersService, ownFiles }
  return formatCheckStory(terminal, run.spec, traced, first)
}
