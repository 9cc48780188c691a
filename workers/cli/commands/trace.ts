/** The `trace` command executes one run and exports its trace for other tools. */
import { writeTraceExport } from '../../../app/analysis/formats/trace-export.ts'
import { hasInputSettings } from '../../../app/model/protocol/input-settings.ts'
import type { CliRequest } from '../args/parsed-command-types.ts'
import { formatProblemLine, formatRunTitle } from '../output/run-report.ts'
import { groupDigits } from '../output/table.ts'
import { evaluateRun, reportVerdict } from '../output/violation-exit-code.ts'
import { assertWritableFile, privateFileMode, writeFileFromChunks } from '../output/write-file.ts'
import { type CliCommandContext, resolveCliRun } from '../resolve-run-arguments.ts'
import { runWithProgress } from './run.ts'

/** Returns the exit code. If the run aborts, its partial trace is still written. */
export async function executeTraceCommand(
  context: CliCommandContext,
  request: Extract<CliRequest, { command: 'trace' }>,
): Promise<number> {
  const { terminal } = context
  const { format, file } = request
  assertWritableFile(file)
  const { spec, title } = await resolveCliRun(context, request.run)
  const { trace: rows, done } = await runWithProgress(context, spec, true)
  const { result, series } = done
  const { error, fingerprint } = result
  if (rows.count > 0 || error === null) {
    const replaced = await writeFileFromChunks(
      file,
      writeTraceExport(format, {
        trace: rows,
        result,
        series,
        epochMs: spec.liveRecording?.epochMs,
      }),
      hasInputSettings(spec) ? privateFileMode : undefined,
    )
    await terminal.print(
      formatRunTitle(terminal, title, spec),
      `Wrote ${groupDigits(rows.count)} events in ${format} format to ${file}${replaced ? ' (replaced the existing file)' : ''}`,
      ...(fingerprint === '' ? [] : [`fingerprint  ${fingerprint}`]),
    )
  }
  if (error !== null) {
    terminal.printError(terminal.style('red', formatProblemLine(error, spec)))
    return 1
  }
  if (!request.failOnViolation) return 0
  return reportVerdict(terminal, evaluateRun(result, !spec.withoutScenarioFaults))
}
