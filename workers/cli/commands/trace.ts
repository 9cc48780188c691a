/** The `trace` command executes one run and exports its trace for other tools. */
import { tracePieces } from '../../../app/formats/trace-files.ts'
import type { Request } from '../args/request.ts'
import { problemLine, titleLine } from '../output/run-report.ts'
import { groupDigits } from '../output/table.ts'
import { checkFile, writeWhole } from '../output/write-file.ts'
import { type CommandContext, prepare } from '../resolve-run.ts'
import { follow } from './run.ts'

/** Returns the exit code. If the run aborts, its partial trace is still written. */
export async function trace(
  context: CommandContext,
  request: Extract<Request, { command: 'trace' }>,
): Promise<number> {
  const { terminal } = context
  const { format, file } = request
  checkFile(file)
  const { spec, title } = await prepare(context, request.run)
  const { trace: rows, done } = await follow(context, spec, true)
  const { result, series } = done
  const { error, fingerprint } = result
  if (rows.count > 0 || error === null) {
    const replaced = await writeWhole(file, tracePieces(format, { trace: rows, result, series }))
    await terminal.print(
      titleLine(terminal, title, spec),
      `Wrote ${groupDigits(rows.count)} events in ${format} format to ${file}${replaced ? ' (replaced the existing file)' : ''}`,
      ...(fingerprint === '' ? [] : [`fingerprint  ${fingerprint}`]),
    )
  }
  if (error === null) return 0
  terminal.tell(terminal.style('red', problemLine(error)))
  return 1
}
