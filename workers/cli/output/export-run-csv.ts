/** Implements `run --csv`, which exports a run's metrics and tables. */
import path from 'node:path'
import {
  createTableCsvFiles,
  writeMetricSeriesCsv,
  writeMetricTotalsCsv,
} from '../../../app/analysis/formats/run-csv.ts'
import { hasInputSettings } from '../../../app/model/protocol/input-settings.ts'
import { TableHistory } from '../../../app/model/trace/indexes/table-history.ts'
import { pluralize } from '../../../app/model/trace/text/format-value.ts'
import { type FinishedRun, redactSettings } from '../../live/redaction/run-redactor.ts'
import { privateFileMode, writeFileFromChunks } from './write-file.ts'

/** Writes the files and returns status lines. */
export async function writeRunCsvFiles(folder: string, run: FinishedRun): Promise<string[]> {
  const { spec, done, redactor } = redactSettings(run)
  const mode = hasInputSettings(spec) || redactor !== undefined ? privateFileMode : undefined
  const { result, series, shapes, changes } = done
  const tables = new TableHistory(shapes, changes)
  tables.extend(changes.length)
  const last = tables.seek(Number.POSITIVE_INFINITY)
  const files = [
    { name: 'metrics.csv', chunks: writeMetricSeriesCsv(series) },
    { name: 'totals.csv', chunks: writeMetricTotalsCsv(result.metrics) },
    ...createTableCsvFiles(last),
  ]
  const replaced: string[] = []
  for (const { name, chunks } of files) {
    if (await writeFileFromChunks(path.join(folder, name), chunks, mode)) replaced.push(name)
  }
  const names = files.map(({ name }) => name).join(', ')
  return [
    `csv          ${files.length} files in ${folder}: ${names}`,
    ...last.flatMap(({ service, table, more }) =>
      more === 0 ? [] : [`             omitted ${pluralize(more, 'row')} of ${service}.${table}`],
    ),
    ...(replaced.length === 0 ? [] : [`             replaced ${replaced.join(', ')}`]),
  ]
}
