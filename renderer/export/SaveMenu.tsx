import { useRef } from 'react'
import type { TraceFormat } from '../../app/formats/trace-files.ts'
import { keysOf } from '../commands/command-registry.ts'
import { comparison } from '../compare/comparison-store.ts'
import { IconButton } from '../controls/Button.tsx'
import { Menu, MenuItem, MenuLine, MenuSwitch } from '../controls/Menu.tsx'
import { createStore, useStore } from '../create-store.ts'
import type { RunStore } from '../current-run/run-store.ts'
import { useRun, useRunStore } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { tellFailure } from '../store/client.ts'
import { askingStore } from '../viewer/tables/query-store.ts'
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

/** Which view's menu is open. */
export const saveMenuStore = createStore<{ open: PicturedView | null }>({ open: null })

const pictureItems = (): readonly { as: PictureAs; label: string; ofTimeBar: string }[] => [
  { as: 'svg', label: t('save.pictureAsSvg'), ofTimeBar: t('save.timeBarAsSvg') },
  { as: 'png', label: t('save.pictureAsPng'), ofTimeBar: t('save.timeBarAsPng') },
  { as: 'copy', label: t('save.copyThePicture'), ofTimeBar: t('save.copyTheTimeBar') },
]
const traceItems = (): readonly { format: TraceFormat; label: string }[] => [
  { format: 'otlp', label: t('save.traceAsOtlpJson') },
  { format: 'chrome', label: t('save.traceForPerfettoAnd') },
  { format: 'json', label: t('save.traceAsJson') },
  { format: 'csv', label: t('save.traceAsCsv') },
]
const mostTables = 12

/** Saves what a view shows: as a picture, and as the data behind it. */
export function SaveMenu({ view, inBar }: { view: PicturedView; inBar?: boolean }) {
  const isAlone = useStore(comparison.store, ({ found }) => found === null)
  const empty = useRun((run) => run.rows === 0) || (view === 'compare' && isAlone)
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
          keys={isFront(view) ? keysOf('save-view') : undefined}
          disabled={empty}
          {...(inBar ? { inBar } : {})}
        />
      }
    >
      <PictureItems view={view} />
      <DataItems view={view} />
    </Menu>
  )
}

/** Views that a key saves: those of the tabs, of which one is in front. */
function isFront(view: PicturedView): boolean {
  return view !== 'time-bar' && view !== 'tables' && view !== 'checks'
}

/** Saves one chart by itself. */
export function ChartSaveMenu({ title }: { title: string }) {
  const ref = useRef<HTMLSpanElement>(null)
  return (
    <span ref={ref} data-picture="none">
      <Menu
        align="end"
        side="top"
        trigger={<IconButton icon="save" size={14} label={t('save.saveTheChart', { title })} />}
      >
        <PictureItems view="charts" part={() => ref.current?.closest('figure') ?? null} />
      </Menu>
    </span>
  )
}

function PictureItems({ view, part }: { view: PicturedView; part?: () => HTMLElement | null }) {
  const store = useRunStore()
  const light = useStore(pictureStore, (state) => state.light)
  return (
    <>
      {pictureItems().map(({ as, label, ofTimeBar }) => (
        <MenuItem
          key={as}
          onSelect={() => quietly(savePicture(view, store, as, part?.() ?? undefined))}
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
          <MenuItem onSelect={() => quietly(saveSeries(store.state))}>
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
          <MenuItem onSelect={() => quietly(saveTrace(store.state, 'otlp-metrics'))}>
            {t('save.metricsAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => quietly(saveTrace(store.state, 'otlp-logs'))}>
            {t('save.logAsOtlpJson')}
          </MenuItem>
          <MenuItem onSelect={() => quietly(saveMetrics(store.state))}>
            {t('save.metricsAsCsvZip')}
          </MenuItem>
          <MenuItem onSelect={() => quietly(saveTables(store.state, null))}>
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
      {traceItems().map(({ format, label }) => (
        <MenuItem key={format} onSelect={() => quietly(saveTrace(store.state, format))}>
          {label}
        </MenuItem>
      ))}
    </>
  )
}

/** Tables as they are at the shown instant, and the answer to a query where there is one. */
function TableItems({ store }: { store: RunStore }) {
  const names = tableNames(store.state)
  const answer = useStore(askingStore, (state) => (state.open ? state.answer : null))
  const hasAnswer = answer !== null && answer.columns.length > 0
  if (names.length === 0 && !hasAnswer) return null
  return (
    <>
      <MenuLine />
      {hasAnswer && (
        <MenuItem onSelect={() => quietly(saveAnswer(store.state, answer))}>
          {t('save.theQuerysAnswerAs')}
        </MenuItem>
      )}
      {names.slice(0, mostTables).map((name) => (
        <MenuItem key={name} onSelect={() => quietly(saveTables(store.state, name))}>
          {t('save.asCsv', { name })}
        </MenuItem>
      ))}
      {names.length > 1 && (
        <MenuItem onSelect={() => quietly(saveTables(store.state, null))}>
          {t('save.allTablesAsCsv')}
        </MenuItem>
      )}
    </>
  )
}

/** Whatever goes wrong is told at the foot of the window. */
export function quietly(work: Promise<void>): void {
  work.catch(tellFailure)
}
