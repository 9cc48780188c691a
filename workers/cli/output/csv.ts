/** `run --csv`: what a run measured and what its tables hold, as files for a spreadsheet. */
import path from 'node:path'
import { seriesCsv, tableFiles, totalsCsv } from '../../../app/formats/run-csv.ts'
import type { Done } from '../../../app/protocol/run.ts'
import { RowsAt } from '../../../app/trace/indexes/table-history.ts'
import { counted } from '../../../app/trace/text/format-value.ts'
import { writeWhole } from './write-file.ts'

/** Writes the files and tells of them in a sentence for each thing to know. */
export async function writeCsv(folder: string, done: Done): Promise<string[]> {
  const { result, series, shapes, changes } = done
  const tables = new RowsAt(shapes, changes)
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
      more === 0 ? [] : [`             ${service}.${table} had ${counted(more, 'row')} more`],
    ),
    ...(replaced.length === 0 ? [] : [`             replaced ${replaced.join(', ')}`]),
  ]
}
