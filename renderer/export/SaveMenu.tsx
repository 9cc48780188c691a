import { useRef } from 'react'
import type { TraceFormat } from '../../app/formats/trace-files.ts'
import { formatShortcut } from '../commands/command-registry.ts'
import { comparison } from '../compare/comparison-store.ts'
import { IconButton } from '../controls/Button.tsx'
import { Menu, MenuItem, MenuLine, MenuSwitch } from '../controls/Menu.tsx'
import { createStore, useStore } from '../create-store.ts'
import type { RunStore } from '../current-run/run-store.ts'
import { useRun, useRunStore } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { showError } from '../store/client.ts'
import { sqlQueryStore } from '../viewer/tables/query-store.ts'
import {
  saveAnswer,
  saveMetrics,
  saveSeries,
  saveTables,
  saveTrace,
  tableNames,
} from './export-data.ts'
import { type PictureAs, pictureStore, savePicture } from './export-image.ts'
import { type PicturedView, viewName } from './views.ts'

/** Tracks which view's export menu is open. */
export const saveMenuStore = createStore<{ open: PicturedView | null }>({ open: null })

const getImageItems = (): readonly { as: PictureAs; label: string; ofTimeBar: string }[] => [
  { as: 'svg', label: t('save.pictureAsSvg'), ofTimeBar: t('save.timeBarAsSvg') },
  { as: 'png', label: t('save.pictureAsPng'), ofTimeBar: t('save.timeBarAsPng') },
  { as: 'copy', label: t('save.copyThePicture'), ofTimeBar: t('save.copyTheTimeBar') },
]
const getTraceItems = (): readonly { format: TraceFormat; label: string }[] => [
  { format: 'otlp', label: t('save.traceAsOtlpJson') },
  { format: 'chrome', label: t('save.traceForPerfettoAnd') },
  { format: 'json', label: t('save.traceAsJson') },
  { format: 'csv', label: t('save.traceAsCsv') },
]
const maxTables = 12

/** The menu that exports a view as an image or as its underlying data. */
export function SaveMenu({ view, inBar }: { view: PicturedView; inBar?: boolean }) {
  const hasNoComparison = useStore(comparison.store, ({ found }) => found === null)
  const empty = useRun((run) => run.rows === 0) || (view === 'compare' && hasNoComparison)
  const open = useStore(saveMenuStore, (state) => state.open === view)
  const name = view === 'time-bar' ? t('save.theRun') : viewName(view)
  return (
    <Menu
      align="end"
      side="top"
      open={open}
      onOpenChange={(isOpen) => saveMenuStore.set({ open: isOpen ? view : null })}
      trigger={
        <IconButton
          icon="save"
          label={t('save.save', { name })}
          keys={isTabbedView(view) ? formatShortcut('save-view') : undefined}
          disabled={empty}
          {...(inBar ? { inBar } : {})}
        />
      }
    >
      <ImageItems view={view} />
      <DataItems view={view} />
    </Menu>
  )
}

/** Returns whether the view is a tab. The save shortcut applies to the active tab. */
function isTabbedView(view: PicturedView): boolean {
  return view !== 'time-bar' && view !== 'tables' && view !== 'checks'
}

/** The menu that exports a single chart. */
export function ChartSaveMenu({ title }: { title: string }) {
  const ref = useRef<HTMLSpanElement>(null)
  return (
    <span ref={ref} data-picture="none">
      <Menu
        align="end"
        side="top"
        trigger={<IconButton icon="save" size={14} label={t('save.saveTheChart', { title })} />}
      >
        <ImageItems view="charts" part={() => ref.current?.closest('figure') ?? null} />
      </Menu>
    </span>
  )
}

function ImageItems({ view, part }: { view: PicturedView; part?: () => HTMLElement | null }) {
  const store = useRunStore()
  const light = useStore(pictureStore, (state) => state.light)
  return (
    <>
      {getImageItems().map(({ as, label, ofTimeBar }) => (
        <MenuItem
          key={as}
          onSelect={() => showErrorOnFailure(savePicture(view, store, as, part?.() ?? undefined))}
        >
          {view === 'time-bar' ? ofTimeBar : label}
        </MenuItem>
      ))}
      <MenuSwitch checked={light} onChange={(checked) => pictureStore.set({ light: checked })}>
        {t('save.picturesOnWhiteFor')}
      </MenuSwitch>
    </>
  )
}

function DataItems({ view }: { view: PicturedView }) {
  const store = useRunStore()
  switch (view) {
    case 'sequence':
    case 'trace':
    case 'log':
      return <TraceItems store={store} />
    case 'charts':
      return (
        <>
          <MenuLine />
          <MenuItem onSelect={() => showErrorOnFailure(saveSeries(store.state))}>
            {t('save.numbersAsCsv')}
          </MenuItem>
        </>
      )
    case 'tables':
      return <TableItems store={store} />
    case 'time-bar':
      return (
        <>
          <TraceItems store={store} />
          <MenuLine />
          <MenuItem onSelect={() => showErrorOnFailure(saveTrace(store.state, 'otlp-metrics'))}>
            {t('save.metricsAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveTrace(store.state, 'otlp-logs'))}>
            {t('save.logAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveMetrics(store.state))}>
            {t('save.metricsAsCsvZip')}
          </MenuItem>
          <MenuItem onSelect={() => showErrorOnFailure(saveTables(store.state, null))}>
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
      <MenuLine />
      {getTraceItems().map(({ format, label }) => (
        <MenuItem key={format} onSelect={() => showErrorOnFailure(saveTrace(store.state, format))}>
          {label}
        </MenuItem>
      ))}
    </>
  )
}

/** Menu items that export the tables at the cursor, and the query result if there is one. */
function TableItems({ store }: { store: RunStore }) {
  const names = tableNames(store.state)
  const queryResult = useStore(sqlQueryStore, (state) => (state.open ? state.answer : null))
  const hasQueryResult = queryResult !== null && queryResult.columns.length > 0
  if (names.length === 0 && !hasQueryResult) return null
  return (
    <>
      <MenuLine />
      {hasQueryResult && (
        <MenuItem onSelect={() => showErrorOnFailure(saveAnswer(store.state, queryResult))}>
          {t('save.theQuerysAnswerAs')}
        </MenuItem>
      )}
      {names.slice(0, maxTables).map((name) => (
        <MenuItem key={name} onSelect={() => showErrorOnFailure(saveTables(store.state, name))}>
          {t('save.asCsv', { name })}
        </MenuItem>
      ))}
      {names.length > 1 && (
        <MenuItem onSelect={() => showErrorOnFailure(saveTables(store.state, null))}>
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
