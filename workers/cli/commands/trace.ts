/** `trace`: one run, written to a file that other tools open. */
import { tracePieces } from '../../../app/formats/trace-files.ts'
import type { Request } from '../args/request.ts'
import { problemLine, titleLine } from '../output/run-report.ts'
import { grouped } from '../output/table.ts'
import { checkFile, writeWhole } from '../output/write-file.ts'
import { type Bench, prepare } from '../resolve-run.ts'
import { follow } from './run.ts'

/** Runs, writes, and answers the exit code. A run that broke off is written as far as it came. */
export async function trace(
  bench: Bench,
  request: Extract<Request, { command: 'trace' }>,
): Promise<number> {
  const { terminal } = bench
  const { format, file } = request
  checkFile(file)
  const { spec, title } = await prepare(bench, request.run)
  const { trace: rows, done } = await follow(bench, spec, true)
  const { result, series } = done
  const { error, fingerprint } = result
  if (rows.count > 0 || error === null) {
    const replaced = await writeWhole(file, tracePieces(format, { trace: rows, result, series }))
    await terminal.print(
      titleLine(terminal, title, spec),
      `${grouped(rows.count)} events as ${format} in ${file}${replaced ? ', in place of the file there was' : ''}`,
      ...(fingerprint === '' ? [] : [`fingerprint  ${fingerprint}`]),
    )
  }
  if (error === null) return 0
  terminal.tell(terminal.style('red', problemLine(error)))
  return 1
}
