import { type TraceFormat, traceFormats } from '../../../app/formats/trace-files.ts'
import { suggestAlternatives } from '../../../app/lab/suggestions.ts'
import { UsageError } from './usage-error.ts'

/** Parses `--format` and `-o`. Throws a {@link UsageError} that lists the valid formats. */
export function target(flagValues: ReadonlyMap<string, readonly string[]>): {
  format: TraceFormat
  file: string
} {
  const format = flagValues.get('format')?.[0]
  const file = flagValues.get('output')?.[0]
  if (format === undefined)
    throw new UsageError(`Missing --format: ${suggestAlternatives('', traceFormats)}`)
  if (!(traceFormats as readonly string[]).includes(format)) {
    throw new UsageError(`Unknown format "${format}": ${suggestAlternatives(format, traceFormats)}`)
  }
  if (file === undefined) throw new UsageError('Missing output file. Use -o FILE.')
  return { format: format as TraceFormat, file }
}
