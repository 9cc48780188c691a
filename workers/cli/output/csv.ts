/** Implements `run --csv`, which exports a run's metrics and tables. */
import path from 'node:path'
import { seriesCsv, tableFiles, totalsCsv } from '../../../app/formats/run-csv.ts'
import type { RunDoneReport } from '../../../app/protocol/run.ts'
import { TableHistory } from '../../../app/trace/indexes/table-history.ts'
import { pluralize } from '../../../app/trace/text/format-value.ts'
import { writeWhole } from './write-file.ts'

/** Writes the files and returns status lines. */
export async function writeCsv(folder: string, done: RunDoneReport): Promise<string[]> {
  const { result, series, shapes, changes } = done
  const tables = new TableHistory(shapes, changes)
  tables.extend(changes.length)
  const last = tables.seek(Number.POSITIVE_INFINITY)
  const files = [
    { name: 'metrics.csv', pieces: seriesCsv(series) },
    { name: 'totals.csv', pieces: totalsCsv(result.metrics) },
    ...tableFiles(last),
  ]
  const replaced: string[] = []
  for (const { name, pieces } of files) {
    if (await writeWhole(path.join(folder, name), pieces)) replaced.push(name)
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
