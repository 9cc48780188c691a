import { isRealTimeHost } from '../../../../app/model/protocol/run-types.ts'
import { formatShortcut, useCommandHandlers } from '../../../base/commands/command-registry.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { labStore } from '../../../base/store/lab.ts'
import { panesStore } from '../../../base/store/visible-panes.ts'
import { useStore } from '../../../create-store.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { getRunNotReproducibleMessage } from '../../../workspace/run-settings/not-reproducible-notice.ts'
import { DataAtPlayhead } from './DataAtPlayhead.tsx'
import { sqlQueryStore } from './query-store.ts'
import { SqlConsole } from './SqlConsole.tsx'

// The console must not hide a part that the user chooses on the map.
let lastSelection = panesStore.get().selectedData
panesStore.subscribe(() => {
  const { selectedData } = panesStore.get()
  if (selectedData !== null && selectedData !== lastSelection) sqlQueryStore.set({ open: false })
  lastSelection = selectedData
})

// Another lab opens on its data, because a learner may not know that the console covers it.
let lastLab: string | undefined
labStore.subscribe(() => {
  const lab = labStore.get().contents?.summary.id ?? lastLab
  if (lastLab !== undefined && lab !== lastLab) sqlQueryStore.set({ open: false })
  lastLab = lab
})

/** Shows either the data at the playhead or the SQL console. */
export function DataPane() {
  const open = useStore(sqlQueryStore, (state) => state.open)
  const hasRows = useRun(({ rows }) => rows > 0)
  const isMeasured = useRun(({ spec }) => isRealTimeHost(spec?.host))
  if (!hasRows || !open) return <DataAtPlayhead />
  if (!isMeasured) return <SqlConsole />
  return (
    <EmptyState>
      <p>{getRunNotReproducibleMessage()}</p>
    </EmptyState>
  )
}

/** The button in the pane's header that toggles the SQL console. */
export function SqlConsoleToggle() {
  const open = useStore(sqlQueryStore, (state) => state.open)
  const hasRows = useRun(({ rows }) => rows > 0)
  if (!hasRows) return null
  return (
    <Button
      weight="quiet"
      tooltip={t('tables.sqlTooltip')}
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

/** Registers the command that opens the SQL console. */
export function useOpenSqlCommand(show: () => void): void {
  useCommandHandlers({
    sql: () => {
      show()
      openConsole()
    },
  })
}
