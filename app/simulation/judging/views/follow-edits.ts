/**
 * Presents a run of edited code to a view that was written for the original code. Renamed tables,
 * columns, and fields keep their original names, and whatever else the view misses becomes a note.
 */
import type { CodeChanges } from '../../../model/lab/code-changes.ts'
import type { ViewNote } from '../../../model/protocol/lab-views.ts'
import type { ViewRun } from '../../../model/sdk/orrery.d.ts'
import {
  restoreColumns,
  restoreName,
  restoreTraceNames,
  selectNames,
} from '../checks/original-names.ts'

export function followEdits(
  run: ViewRun,
  changes: CodeChanges,
  addNote: (note: ViewNote) => void,
): ViewRun {
  const [tables, fields] = [
    selectNames(changes.names, 'table'),
    selectNames(changes.names, 'field'),
  ]
  const { events, state } = restoreTraceNames(run, changes.names)

  /** Returns the name that a table has in the edited code. */
  function findTable(service: string, name: string): string {
    if (run.hasTable(service, name)) return name
    const change = tables.find((it) => it.name === name)
    if (change?.newName !== undefined) {
      addNote({ code: 'renamed', name, value: change.newName })
      return change.newName
    }
    const added = changes.addedTables.find((table) => run.hasTable(service, table))
    if (change) addNote({ code: added === undefined ? 'removedTable' : 'replacedTable', name })
    else if (added) addNote({ code: 'unknownTable', name, value: added })
    return name
  }

  const restoreRow = <Row>(table: string, row: Row): Row =>
    restoreColumns(
      changes.names,
      table,
      row,
      (column) => addNote({ code: 'removedColumn', name: `${table}.${column}` }),
      'inherited',
    )

  const knobs = { ...run.knobs }
  for (const name of changes.changedKnobs) {
    const get = () => {
      addNote({ code: 'changedSetting', name, value: run.knobs[name]! })
      return run.knobs[name]
    }
    Object.defineProperty(knobs, name, { get })
  }
  const isEdited = (...files: string[]) => files.some((file) => changes.files.includes(file))

  return {
    ...run,
    knobs,
    isEdited,
    events,
    setting(name, ...files) {
      if (!changes.affectedKnobs.includes(name) && !isEdited(...files)) return run.knobs[name]
      const isRead = !changes.droppedKnobs.includes(name)
      addNote({ code: isRead ? 'changedSetting' : 'unknownSetting', name, value: run.knobs[name]! })
      return isRead ? run.knobs[name] : undefined
    },
    stateChanges(name) {
      if (fields.some((it) => it.name === name && !it.newName))
        addNote({ code: 'removedField', name })
      return events('state').filter((event) => event.name === name)
    },
    state,
    tableNames: (service) => run.tableNames(service).map((name) => restoreName(tables, name)),
    hasTable: (service, table) => run.hasTable(service, findTable(service, table)),
    table: <Row>(service: string, table: string) =>
      run.table<Row>(service, findTable(service, table)).map((row) => restoreRow(table, row)),
    rowChanges: (service, table) =>
      run
        .rowChanges(service, findTable(service, table))
        .map((change) => ({ ...change, row: restoreRow(table, change.row) })),
    rowPages: (service, table, ...condition) =>
      run.rowPages(service, findTable(service, table), ...condition),
    pageAccesses: (service) =>
      run.pageAccesses(service).map(({ event, relations }) => ({
        event,
        relations: relations.map(({ name, index, ...sizes }) => ({
          ...sizes,
          name: restoreName(tables, name),
          ...(index && { index: { ...index, table: restoreName(tables, index.table) } }),
        })),
      })),
  }
}
