/** The run's data as files: its trace, its metrics, its tables at the shown instant. */
import { csvPieces } from '../../app/formats/csv.ts'
import { seriesCsv, tableFiles, totalsCsv } from '../../app/formats/run-csv.ts'
import { type TraceFormat, tracePieces } from '../../app/formats/trace-files.ts'
import { zipped } from '../../app/formats/zip.ts'
import type { SqlAnswer } from '../../app/protocol/sql-query.ts'
import { download, gathered } from '../controls/download.ts'
import type { RunState } from '../current-run/run-state.ts'
import { t } from '../i18n/translate.ts'
import { tell } from '../store/client.ts'
import { fileNameOf } from './file-name.ts'

/** Saves the trace. A run that has not ended is told to wait for. */
export async function saveTrace(state: RunState, format: TraceFormat): Promise<void> {
  const { result, reader: trace, series } = state
  if (result === null) {
    tell(t('save.theRunIsStill'))
    return
  }
  const ending = format === 'csv' ? 'csv' : 'json'
  const what = format === 'json' || format === 'csv' ? 'trace' : format
  const blob = await gathered(tracePieces(format, { trace, result, series }), ending)
  download(fileNameOf(state, what, ending), blob)
}

/** Saves metrics by step and in total, two files in an archive. */
export async function saveMetrics(state: RunState): Promise<void> {
  const { result, series } = state
  if (result === null) {
    tell(t('save.theRunIsStillGoing'))
    return
  }
  const files = [
    { name: 'metrics.csv', pieces: seriesCsv(series) },
    { name: 'totals.csv', pieces: totalsCsv(result.metrics) },
  ]
  download(fileNameOf(state, 'metrics', 'zip'), zipped(packed(files)))
}

/** Saves one metric file alone: points by step, for what charts draw. */
export async function saveSeries(state: RunState): Promise<void> {
  const blob = await gathered(seriesCsv(state.series), 'csv')
  download(fileNameOf(state, 'metrics', 'csv'), blob)
}

/** Tables that can be saved now, as `service.table`. */
export function tableNames({ shapes }: RunState): string[] {
  return shapes.map(({ service, table }) => `${service}.${table}`)
}

/** Saves a table, or all in an archive, as they are at the shown instant. */
export async function saveTables(state: RunState, name: string | null): Promise<void> {
  const { tables, cursorRow } = state
  if (tables === null) {
    tell(t('save.tablesCanBeSaved'))
    return
  }
  const files = tableFiles(tables.seek(cursorRow))
  const what = `event${cursorRow}`
  if (name === null) {
    download(fileNameOf(state, `tables-${what}`, 'zip'), zipped(packed(files)))
    return
  }
  const file = files.find((it) => it.name === `${name}.csv`)
  if (file === undefined) return
  download(fileNameOf(state, `${name}-${what}`, 'csv'), await gathered(file.pieces, 'csv'))
}

/** Saves what the query box shows: its answer, of the event it is true of. */
export async function saveAnswer(state: RunState, answer: SqlAnswer): Promise<void> {
  const header = answer.columns.map(({ name }) => name)
  const blob = await gathered(csvPieces(header, answer.rows), 'csv')
  download(fileNameOf(state, `answer-event${answer.at}`, 'csv'), blob)
}

function packed(files: readonly { name: string; pieces: Iterable<string> }[]) {
  const encoder = new TextEncoder()
  return files.map(({ name, pieces }) => ({ name, bytes: encoder.encode([...pieces].join('')) }))
}
