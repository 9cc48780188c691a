import { useRef } from 'react'
import type { TraceExportFormat } from '../../../app/analysis/formats/trace-export.ts'
import { formatShortcut } from '../../base/commands/command-registry.ts'
import { IconButton } from '../../base/controls/Button.tsx'
import { Menu, MenuCheckboxItem, MenuItem, MenuSeparator } from '../../base/controls/Menu.tsx'
import { t } from '../../base/i18n/translate.ts'
import { showError } from '../../base/store/rpc-client-and-notices.ts'
import { createStore, useStore } from '../../create-store.ts'
import type { RunStore } from '../../workspace/current-run/run-store.ts'
import { useRun, useRunStore } from '../../workspace/current-run/use-run.ts'
import { runComparison } from '../compare/comparison-store.ts'
import { sqlQueryStore } from '../instruments/data/query-store.ts'
import {
  listExportableTables,
  saveMetricSeriesCsv,
  saveMetricsZip,
  saveQueryResultCsv,
  saveTablesAsCsv,
  saveTraceFile,
} from './export-data.ts'
import { exportViewImage, type ImageExportFormat, imageExportOptionsStore } from './export-image.ts'
import { type ExportableView, getViewDisplayName } from './exportable-views.ts'

/** Tracks which view's export menu is open. */
export const exportMenuStore = createStore<{ open: ExportableView | null }>({ open: null })

const getImageItems = (): readonly {
  as: ImageExportFormat
  label: string
  timelineLabel: string
}[] => [
  { as: 'svg', label: t('save.imageAsSvg'), timelineLabel: t('save.timelineAsSvg') },
  { as: 'png', label: t('save.imageAsPng'), timelineLabel: t('save.timelineAsPng') },
  { as: 'copy', label: t('save.copyImage'), timelineLabel: t('save.copyTimeline') },
]
const getTraceItems = (): readonly { format: TraceExportFormat; label: string }[] => [
  { format: 'otlp', label: t('save.traceAsOtlpJson') },
  { format: 'chrome', label: t('save.traceForPerfetto') },
  { format: 'json', label: t('save.traceAsJson') },
  { format: 'csv', label: t('save.traceAsCsv') },
]
const maxTables = 12

/** The menu that exports a view as an image or as its underlying data. */
export function ExportViewMenu({ view }: { view: ExportableView }) {
  const hasNoComparison = useStore(runComparison.store, ({ diff }) => diff === null)
  const empty = useRun((run) => run.rows === 0) || (view === 'compare' && hasNoComparison)
  const open = useStore(exportMenuStore, (state) => state.open === view)
  const name = view === 'time-bar' ? t('save.runName') : getViewDisplayName(view)
  return (
    <Menu
      align="end"
      side="top"
      open={open}
      onOpenChange={(isOpen) => exportMenuStore.set({ open: isOpen ? view : null })}
      trigger={
        <IconButton
          icon="save"
          label={t('save.save', { name })}
          keys={isTabbedView(view) ? formatShortcut('save-view') : undefined}
          disabled={empty}
        />
      }
    >
      <ImageItems view={view} />
      <DataItems view={view} />
    </Menu>
  )
}

/** Returns whether the view is a tab. The save shortcut applies to the active tab. */
function isTabbedView(view: ExportableView): boolean {
  return view !== 'time-bar' && view !== 'lab-view' && view !== 'tables' && view !== 'checks'
}

/** The menu that exports a single chart. */
export function ExportChartMenu({ title }: { title: string }) {
  const ref = useRef<HTMLSpanElement>(null)
  return (
    <span ref={ref} data-picture="none">
      <Menu
        align="end"
        side="top"
        trigger={<IconButton icon="save" size={14} label={t('save.saveChart', { title })} />}
      >
        <ImageItems view="charts" part={() => ref.current?.closest('figure') ?? null} />
      </Menu>
    </span>
  )
}

function ImageItems({ view, part }: { view: ExportableView; part?: () => HTMLElement | null }) {
  const store = useRunStore()
  const light = useStore(imageExportOptionsStore, (state) => state.light)
  return (
    <>
      {getImageItems().map(({ as, label, timelineLabel }) => (
        <MenuItem
          key={as}
          onSelect={() =>
            showErrorOnFailure(exportViewImage(view, store, as, part?.() ?? undefined))
          }
        >
          {view === 'time-bar' ? timelineLabel : label}
        </MenuItem>
      ))}
      <MenuCheckboxItem
        checked={light}
        onChange={(checked) => imageExportOptionsStore.set({ light: checked })}
      >
        {t('save.whiteBackground')}
      </MenuCheckboxItem>
    </>
  )
}

function DataItems({ view }: { view: ExportableView }) {
  const store = useRunStore()
  switch (view) {
    case 'trace':
    case 'log':
      return <TraceItems store={store} />
    case 'charts':
      return (
        <>
          <MenuSeparator />
          <MenuItem onSelect={() => showErrorOnFailure(saveMetricSeriesCsv(store.state))}>
            {t('save.dataAsCsv')}
          </MenuItem>
        </>
      )
    case 'tables':
      return <TableItems store={store} />
    case 'time-bar':
      return (
        <>
          <TraceItems store={store} />
          <MenuSeparator />
          <MenuItem onSelect={() => showErrorOnFailure(saveTraceFile(store.state, 'otlp-metrics'))}>
            {t('save.metricsAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveTraceFile(store.state, 'otlp-logs'))}>
            {t('save.logAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveMetricsZip(store.state))}>
            {t('save.metricsAsCsvZip')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveTablesAsCsv(store.state, null))}>
            {t('save.allTablesAsCsv')}
          </MenuItem>
        </>
      )
    default:
      return null
  }
}

function TraceItems({ store }: { store: RunStore }) {
  return (
    <>
      <MenuSeparator />
      {getTraceItems().map(({ format, label }) => (
        <MenuItem
          key={format}
          onSelect={() => showErrorOnFailure(saveTraceFile(store.state, format))}
        >
          {label}
        </MenuItem>
      ))}
    </>
  )
}

/** Menu items that export the tables at the cursor, and the query result if there is one. */
function TableItems({ store }: { store: RunStore }) {
  const names = listExportableTables(store.state)
  const queryResult = useStore(sqlQueryStore, (state) => (state.open ? state.result : null))
  const hasQueryResult = queryResult !== null && queryResult.columns.length > 0
  if (names.length === 0 && !hasQueryResult) return null
  return (
    <>
      <MenuSeparator />
      {hasQueryResult && (
        <MenuItem onSelect={() => showErrorOnFailure(saveQueryResultCsv(store.state, queryResult))}>
          {t('save.queryResultAsCsv')}
        </MenuItem>
      )}
      {names.slice(0, maxTables).map((name) => (
        <MenuItem
          key={name}
          onSelect={() => showErrorOnFailure(saveTablesAsCsv(store.state, name))}
        >
          {t('save.asCsv', { name })}
        </MenuItem>
      ))}
      {names.length > 1 && (
        <MenuItem onSelect={() => showErrorOnFailure(saveTablesAsCsv(store.state, null))}>
          {t('save.allTablesAsCsv')}
        </MenuItem>
      )}
    </>
  )
}

/** Shows an error notice if the promise rejects. */
export function showErrorOnFailure(promise: Promise<void>): void {
  promise.catch(showError)
}
