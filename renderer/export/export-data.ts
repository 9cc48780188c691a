/** Exports a run's trace, metrics, and tables as files. */
import { csvPieces } from '../../app/formats/csv.ts'
import { seriesCsv, tableFiles, totalsCsv } from '../../app/formats/run-csv.ts'
import { type TraceFormat, tracePieces } from '../../app/formats/trace-files.ts'
import { zipped } from '../../app/formats/zip.ts'
import type { SqlAnswer } from '../../app/protocol/sql-query.ts'
import { download, gathered } from '../controls/download.ts'
import type { RunState } from '../current-run/run-state.ts'
import { t } from '../i18n/translate.ts'
import { showNotice } from '../store/client.ts'
import { fileNameOf } from './file-name.ts'

/** Saves the trace, or shows a notice if the run has not ended. */
export async function saveTrace(state: RunState, format: TraceFormat): Promise<void> {
  const { result, reader: trace, series } = state
  if (result === null) {
    showNotice(t('save.theRunIsStill'))
    return
  }
  const extension = format === 'csv' ? 'csv' : 'json'
  const suffix = format === 'json' || format === 'csv' ? 'trace' : format
  const blob = await gathered(tracePieces(format, { trace, result, series }), extension)
  download(fileNameOf(state, suffix, extension), blob)
}

/** Saves a ZIP archive with the metric time series and their totals. */
export async function saveMetrics(state: RunState): Promise<void> {
  const { result, series } = state
  if (result === null) {
    showNotice(t('save.theRunIsStillGoing'))
    return
  }
  const files = [
    { name: 'metrics.csv', pieces: seriesCsv(series) },
    { name: 'totals.csv', pieces: totalsCsv(result.metrics) },
  ]
  download(fileNameOf(state, 'metrics', 'zip'), zipped(encodeFiles(files)))
}

/** Saves the time series behind the charts as one CSV file. */
export async function saveSeries(state: RunState): Promise<void> {
  const blob = await gathered(seriesCsv(state.series), 'csv')
  download(fileNameOf(state, 'metrics', 'csv'), blob)
}

/** Returns the names of the exportable tables as `service.table`. */
export function tableNames({ shapes }: RunState): string[] {
  return shapes.map(({ service, table }) => `${service}.${table}`)
}

/** Saves a table as of the cursor. If `name` is null, saves all tables in a ZIP archive. */
export async function saveTables(state: RunState, name: string | null): Promise<void> {
  const { tables, cursorRow } = state
  if (tables === null) {
    showNotice(t('save.tablesCanBeSaved'))
    return
  }
  const files = tableFiles(tables.seek(cursorRow))
  const suffix = `event${cursorRow}`
  if (name === null) {
    download(fileNameOf(state, `tables-${suffix}`, 'zip'), zipped(encodeFiles(files)))
    return
  }
  const file = files.find((candidate) => candidate.name === `${name}.csv`)
  if (file === undefined) return
  download(fileNameOf(state, `${name}-${suffix}`, 'csv'), await gathered(file.pieces, 'csv'))
}

/** Saves the result of a SQL query. The file name includes the event at which the query ran. */
export async function saveAnswer(state: RunState, queryResult: SqlAnswer): Promise<void> {
  const header = queryResult.columns.map(({ name }) => name)
  const blob = await gathered(csvPieces(header, queryResult.rows), 'csv')
  download(fileNameOf(state, `answer-event${queryResult.at}`, 'csv'), blob)
}

function encodeFiles(files: readonly { name: string; pieces: Iterable<string> }[]) {
  const encoder = new TextEncoder()
  return files.map(({ name, pieces }) => ({ name, bytes: encoder.encode([...pieces].join('')) }))
}
