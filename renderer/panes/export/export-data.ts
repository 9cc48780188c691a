/** Exports a run's trace, metrics, and tables as files. */
import { writeCsvChunks } from '../../../app/analysis/formats/csv.ts'
import {
  createTableCsvFiles,
  writeMetricSeriesCsv,
  writeMetricTotalsCsv,
} from '../../../app/analysis/formats/run-csv.ts'
import {
  type TraceExportFormat,
  writeTraceExport,
} from '../../../app/analysis/formats/trace-export.ts'
import { createZipArchive } from '../../../app/analysis/formats/zip.ts'
import { listCredentialNames } from '../../../app/analysis/inputs/inspect-inputs.ts'
import { selectInputSettings } from '../../../app/model/protocol/input-settings.ts'
import type { SqlQueryResult } from '../../../app/model/protocol/sql-query.ts'
import { chunksToBlob, downloadFile } from '../../base/controls/download.ts'
import { t } from '../../base/i18n/translate.ts'
import { confirmCredentials } from '../../base/store/confirm-credentials.ts'
import { showNotice } from '../../base/store/rpc-client-and-notices.ts'
import type { RunState } from '../../workspace/current-run/run-state.ts'
import { buildExportFileName } from './file-name.ts'

/** Saves the trace, or shows a notice if the run has not ended. */
export async function saveTraceFile(state: RunState, format: TraceExportFormat): Promise<void> {
  const { result, reader: trace, series } = state
  if (result === null) {
    showNotice(t('save.traceNeedsFinishedRun'))
    return
  }
  const extension = format === 'csv' ? 'csv' : 'json'
  const suffix = format === 'json' || format === 'csv' ? 'trace' : format
  const run = { trace, result, series, epochMs: state.runRequest?.liveRecording?.epochMs }
  const blob = await chunksToBlob(writeTraceExport(format, run), extension)
  confirmCredentials(listCredentialNames(selectInputSettings(state.runRequest ?? {})), () =>
    downloadFile(buildExportFileName(state, suffix, extension), blob),
  )
}

/** Saves a ZIP archive with the metric time series and their totals. */
export async function saveMetricsZip(state: RunState): Promise<void> {
  const { result, series } = state
  if (result === null) {
    showNotice(t('save.metricsNeedFinishedRun'))
    return
  }
  const files = [
    { name: 'metrics.csv', chunks: writeMetricSeriesCsv(series) },
    { name: 'totals.csv', chunks: writeMetricTotalsCsv(result.metrics) },
  ]
  const archive = createZipArchive(encodeFiles(files))
  downloadFile(buildExportFileName(state, 'metrics', 'zip'), [archive])
}

/** Saves the time series behind the charts as one CSV file. */
export async function saveMetricSeriesCsv(state: RunState): Promise<void> {
  const blob = await chunksToBlob(writeMetricSeriesCsv(state.series), 'csv')
  downloadFile(buildExportFileName(state, 'metrics', 'csv'), blob)
}

/** Returns the names of the exportable tables as `service.table`. */
export function listExportableTables({ shapes }: RunState): string[] {
  return shapes.map(({ service, table }) => `${service}.${table}`)
}

/** Saves a table as of the cursor. If `name` is null, saves all tables in a ZIP archive. */
export async function saveTablesAsCsv(state: RunState, name: string | null): Promise<void> {
  const { tables, cursorRow } = state
  if (tables === null) {
    showNotice(t('save.tablesNeedFinishedRun'))
    return
  }
  const files = createTableCsvFiles(tables.seek(cursorRow))
  const suffix = `event${cursorRow}`
  if (name === null) {
    const archive = createZipArchive(encodeFiles(files))
    downloadFile(buildExportFileName(state, `tables-${suffix}`, 'zip'), [archive])
    return
  }
  const file = files.find((candidate) => candidate.name === `${name}.csv`)
  if (file === undefined) return
  downloadFile(
    buildExportFileName(state, `${name}-${suffix}`, 'csv'),
    await chunksToBlob(file.chunks, 'csv'),
  )
}

/** Saves the result of a SQL query. The file name includes the event at which the query ran. */
export async function saveQueryResultCsv(
  state: RunState,
  queryResult: SqlQueryResult,
): Promise<void> {
  const header = queryResult.columns.map(({ name }) => name)
  const blob = await chunksToBlob(writeCsvChunks(header, queryResult.rows), 'csv')
  downloadFile(buildExportFileName(state, `answer-event${queryResult.at}`, 'csv'), blob)
}

function encodeFiles(files: readonly { name: string; chunks: Iterable<string> }[]) {
  const encoder = new TextEncoder()
  return files.map(({ name, chunks }) => ({ name, bytes: encoder.encode([...chunks].join('')) }))
}
