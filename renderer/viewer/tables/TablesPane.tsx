import { useEffect } from 'react'
import { keysOf, useActions } from '../../commands/command-registry.ts'
import { Button } from '../../controls/Button.tsx'
import { Empty } from '../../controls/Empty.tsx'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { measuredReason } from '../../run-settings/threads-notice.ts'
import { client } from '../../store/client.ts'
import { askingStore, takeKept } from './query-store.ts'
import { SqlBox } from './SqlBox.tsx'
import { Tables } from './Tables.tsx'

/** The tables at the shown event: their rows, or a query over them. */
export function TablesPane() {
  const open = useStore(askingStore, (state) => state.open)
  const isThere = useRun(({ rows }) => rows > 0)
  const isMeasured = useRun(({ spec }) => spec?.host === 'threads')
  useKept()
  if (!isThere || !open) return <Tables />
  if (!isMeasured) return <SqlBox />
  return (
    <Empty>
      <p>{measuredReason()}</p>
    </Empty>
  )
}

/** In the pane's head: the rows, or a query over them. */
export function SqlSwitch() {
  const open = useStore(askingStore, (state) => state.open)
  const isThere = useRun(({ rows }) => rows > 0)
  if (!isThere) return null
  return (
    <Button
      weight="quiet"
      tip={t('tables.askEachServicesTables')}
      keys={keysOf('sql')}
      aria-pressed={open}
      onClick={() => (open ? askingStore.set({ open: false }) : openBox())}
    >
      {t('tables.sql')}
    </Button>
  )
}

/** The focus goes to the query once it is drawn. */
function openBox(): void {
  askingStore.set({ open: true })
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.sql textarea')?.focus())
}

let isKept = false
/** Reads the reader's queries once. */
function useKept(): void {
  useEffect(() => {
    if (isKept) return
    isKept = true
    client()
      .readPreferences()
      .then(
        ({ queries }) => takeKept(queries),
        () => {
          isKept = false
        },
      )
  }, [])
}

/** Opens the box from anywhere. */
export function useSqlAction(show: () => void): void {
  useActions({
    sql: () => {
      show()
      openBox()
    },
  })
}
