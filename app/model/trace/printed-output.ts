/** Collects what the learner's code printed with `console.log` or `log`. */
import { EventKind } from './format.ts'
import type { TraceReader } from './reader.ts'
import { removeTerminalCodes } from './remove-terminal-codes.ts'

export interface PrintedOutput {
  readonly lines: readonly {
    readonly atMs: number
    readonly file: string
    readonly line: number
    readonly text: string
  }[]
  /** The number of printed lines, including the omitted ones. */
  readonly count: number
}

const getFile = (trace: TraceReader, row: number): string =>
  trace.module(row) ?? `${trace.lane(trace.instance(row)).service}.ts`

/** Returns a test for the rows that `files` printed. Null selects all files. */
export function createPrintedLineTest(
  trace: TraceReader,
  files: readonly string[] | null,
): (row: number) => boolean {
  // A trace row does not say which version of a service recorded it.
  const names = new Set(files?.map((file) => file.replace(/@[\w-]+/, '')))
  return (row) =>
    trace.kind(row) === EventKind.log && (files === null || names.has(getFile(trace, row)))
}

/** Null selects all files. Of a long output, the first lines and those around `event` remain. */
export function collectPrintedOutput(
  trace: TraceReader,
  files: readonly string[] | null,
  { maxLines, event }: { maxLines: number; event: number },
): PrintedOutput {
  const isPrinted = createPrintedLineTest(trace, files)
  const rows: number[] = []
  for (let row = 1; row <= trace.count; row++) if (isPrinted(row)) rows.push(row)
  const quarter = Math.floor(maxLines / 4)
  const end = Math.max(maxLines, rows.findLastIndex((row) => row <= event) + 1 + quarter)
  const kept = [...rows.slice(0, quarter), ...rows.slice(quarter, end).slice(quarter - maxLines)]
  const lines = kept.map((row) => ({
    atMs: trace.time(row) / 1_000,
    file: getFile(trace, row),
    line: trace.line(row),
    text: removeTerminalCodes(String(trace.payload(row) ?? '')),
  }))
  return { lines, count: rows.length }
}
