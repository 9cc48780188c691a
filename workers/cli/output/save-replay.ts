/** A finished run, kept as a file that anybody can replay. */
import type { Done, RunSpec } from '../../../app/protocol/run.ts'
import { replayOf, writeReplay } from '../../../app/replay/replay.ts'
import { packedRows } from '../../../app/replay/rows-codec.ts'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { writeWhole } from './write-file.ts'

/** Writes the run and says so, or why it can't be kept; rows are in it where there are few. */
export async function saveReplay(
  file: string,
  spec: RunSpec,
  trace: TraceReader,
  { result, batches }: Done,
): Promise<string> {
  const replay = replayOf(spec, { ...result, batches })
  if (typeof replay === 'string') return `${file} was not written: ${replay}`
  const isWhole = trace.count === result.events
  const rows = isWhole ? await packedRows(trace) : []
  const replaced = await writeWhole(file, [writeReplay({ ...replay, rows })])
  const what = rows.length > 0 ? 'with its events' : 'without its events, which are too many'
  return `saved        ${file}, ${what}${replaced ? ', in place of the one before' : ''}`
}
