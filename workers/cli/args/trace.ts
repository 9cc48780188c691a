/** Where a trace goes, and in which format. */

import { type TraceFormat, traceFormats } from '../../../app/formats/trace-files.ts'
import { instead } from '../../../app/lab/suggestions.ts'
import { UsageError } from './usage-error.ts'

/** Reads `--format` and `-o`. Throws a {@link UsageError} that names the formats. */
export function target(given: ReadonlyMap<string, readonly string[]>): {
  format: TraceFormat
  file: string
} {
  const format = given.get('format')?.[0]
  const file = given.get('output')?.[0]
  if (format === undefined) throw new UsageError(`Say --format: ${instead('', traceFormats)}`)
  if (!(traceFormats as readonly string[]).includes(format)) {
    throw new UsageError(`No format is called "${format}": ${instead(format, traceFormats)}`)
  }
  if (file === undefined) throw new UsageError('Say where to write the trace: -o FILE.')
  return { format: format as TraceFormat, file }
}
