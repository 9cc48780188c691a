import { useEffect } from 'react'
import { formatShortcut, useActions } from '../../commands/command-registry.ts'
import { Button } from '../../controls/Button.tsx'
import { Empty } from '../../controls/Empty.tsx'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { measuredReason } from '../../run-settings/threads-notice.ts'
import { client } from '../../store/client.ts'
import { sqlQueryStore, takeKept } from './query-store.ts'
import { SqlBox } from './SqlBox.tsx'
import { Tables } from './Tables.tsx'

/** Shows either the table rows at the cursor or the SQL console. */
export function TablesPane() {
  const open = useStore(sqlQueryStore, (state) => state.open)
  const hasRows = useRun(({ rows }) => rows > 0)
  const isMeasured = useRun(({ spec }) => spec?.host === 'threads')
  useSavedQueries()
  if (!hasRows || !open) return <Tables />
  if (!isMeasured) return <SqlBox />
  return (
    <Empty>
      <p>{measuredReason()}</p>
    </Empty>
  )
}

/** The button in the pane's header that toggles the SQL console. */
export function SqlSwitch() {
  const open = useStore(sqlQueryStore, (state) => state.open)
  const hasRows = useRun(({ rows }) => rows > 0)
  if (!hasRows) return null
  return (
    <Button
      weight="quiet"
      tip={t('tables.askEachServicesTables')}
      keys={formatShortcut('sql')}
      aria-pressed={open}
      onClick={() => (open ? sqlQueryStore.set({ open: false }) : openConsole())}
    >
      {t('tables.sql')}
    </Button>
  )
}

/** Opens the SQL console and focuses the query field once it has rendered. */
function openConsole(): void {
  sqlQueryStore.set({ open: true })
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.sql textarea')?.focus())
}

let hasLoadedQueries = false
/** Loads the user's saved queries once. */
function useSavedQueries(): void {
  useEffect(() => {
    if (hasLoadedQueries) return
    hasLoadedQueries = true
    client()
      .readPreferences()
      .then(
        ({ queries }) => takeKept(queries),
        () => {
          hasLoadedQueries = false
        },
      )
  }, [])
}

/** Registers the command that opens the SQL console. */
export function useSqlAction(show: () => void): void {
  useActions({
    sql: () => {
      show()
      openConsole()
    },
  })
}
