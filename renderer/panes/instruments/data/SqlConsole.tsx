import { useEffect, useState } from 'react'
import { formatKeyChord } from '../../../base/commands/key-chord.ts'
import { Button, IconButton } from '../../../base/controls/Button.tsx'
import { Menu, MenuItem } from '../../../base/controls/Menu.tsx'
import { Select } from '../../../base/controls/Select.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { labStore } from '../../../base/store/lab.ts'
import { usePreference } from '../../../base/store/preferences.ts'
import { useStore } from '../../../create-store.ts'
import { isMacOS } from '../../../platform.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { SqlQueryResult } from './QueryResult.tsx'
import {
  addToQueryHistory,
  getDefaultSqlQuery,
  retargetSqlQueryToCursor,
  runSqlQuery,
  setSqlQueryText,
  sqlQueryStore,
  traceTablesQueryScope,
} from './query-store.ts'
import { type ServiceTables, SqlSchemaReference } from './SqlSchemaReference.tsx'
import './sql.css'

/** How long the cursor must stay still before the query runs again. */
const debounceMs = 120

/** A SQL console that queries a service's tables, or the run's trace tables, as of the cursor. */
export function SqlConsole() {
  const { isWholeRun, waiting } = useStore(sqlQueryStore, (state) => state)
  const texts = usePreference('queryTexts')
  const lab = useStore(labStore, ({ id }) => id) ?? ''
  const run = useRun((state) => state.run)
  const cursorRow = useRun((state) => state.cursorRow)
  const services = useServiceTables()
  const chosen = useSelectedScope(services)
  const [showReference, setShowReference] = useState(false)
  const tables = services.find(({ service }) => service === chosen)?.tables ?? []
  const key = `${lab} ${chosen}`
  const text =
    texts[key] ??
    getDefaultSqlQuery(
      chosen,
      tables.map(({ name }) => name),
    )
  const at = chosen === traceTablesQueryScope && isWholeRun ? null : cursorRow
  const submit = (sql: string) => {
    if (run === null) return
    addToQueryHistory(sql)
    void runSqlQuery({ lab, run, scope: chosen, at, sql })
  }
  useQueryRefresh(lab, chosen, at)
  return (
    <div className="sql">
      <textarea
        aria-label={t('tables.query')}
        rows={2}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        // This chord runs the query here, so its global meaning of running the lab is suppressed.
        data-chords="Mod+Enter"
        value={text}
        onChange={(event) => setSqlQueryText(key, event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(isMacOS ? event.metaKey : event.ctrlKey)) return
          event.preventDefault()
          submit(text)
        }}
      />
      <div className="sql-bar">
        <Button
          onClick={() => submit(text)}
          keys={formatKeyChord('Mod+Enter', isMacOS)}
          tooltip={t('tables.runQuery')}
        >
          {t('tables.runQuery')}
        </Button>
        <ScopeSelect chosen={chosen} isWholeRun={isWholeRun} services={services} />
        <QueryHistoryMenu onChoose={(sql) => setSqlQueryText(key, sql)} />
        <IconButton
          icon="database"
          label={t('tables.tablesAndColumns')}
          aria-pressed={showReference}
          onClick={() => setShowReference(!showReference)}
        />
        <span className="grow" />
        <QueryStatus waiting={waiting} isWholeRun={at === null} />
      </div>
      {showReference && <SqlSchemaReference scope={chosen} services={services} />}
      {chosen === traceTablesQueryScope && sessionViewPattern.test(text) && (
        <p className="sql-hint" role="note">
          {t('tables.noSessions')}
        </p>
      )}
      <SqlQueryResult />
    </div>
  )
}

/** A service's database has the run's sessions, but that of the trace has only copies of rows. */
const sessionViewPattern = /\bpg_(locks|stat_activity|blocking_pids)\b/i

/** This value contains spaces, so it cannot collide with a service name. */
const wholeRun = 'the whole run'

/** Selects the tables to query: a service's, the run's up to the cursor, or the whole run's. */
function ScopeSelect(props: {
  chosen: string
  isWholeRun: boolean
  services: readonly ServiceTables[]
}) {
  const { chosen, isWholeRun, services } = props
  return (
    <Select
      label={t('tables.database')}
      quiet
      value={chosen === traceTablesQueryScope && isWholeRun ? wholeRun : chosen}
      options={[
        { value: traceTablesQueryScope, label: t('tables.runSoFarOption') },
        { value: wholeRun, label: t('tables.wholeRunOption') },
        ...services.map(({ service }) => ({ value: service, label: service })),
      ]}
      onChange={(value) => {
        const scope = value === wholeRun ? traceTablesQueryScope : value
        sqlQueryStore.set({
          scope,
          isWholeRun: value === wholeRun,
          result: null,
          lastRequest: null,
        })
      }}
    />
  )
}

/**
 * Returns the selected scope, falling back to the run's tables if the service does not exist in
 * this lab.
 */
function useSelectedScope(services: readonly ServiceTables[]): string {
  const scope = useStore(sqlQueryStore, (state) => state.scope)
  return services.some(({ service }) => service === scope) ? scope : traceTablesQueryScope
}

function QueryHistoryMenu({ onChoose }: { onChoose: (sql: string) => void }) {
  const history = usePreference('queryHistory')
  if (history.length === 0) return null
  return (
    <Menu trigger={<IconButton icon="clock" label={t('tables.queryHistory')} />}>
      {history.map((sql) => (
        <MenuItem key={sql} onSelect={() => onChoose(sql)}>
          <span className="cut sql-past">{sql.replace(/\s+/g, ' ')}</span>
        </MenuItem>
      ))}
    </Menu>
  )
}

/**
 * Shows the row count, the event that the result applies to, and whether a query is in progress.
 */
function QueryStatus({ waiting, isWholeRun }: { waiting: boolean; isWholeRun: boolean }) {
  const result = useStore(sqlQueryStore, (state) => state.result)
  const { at = 0, rows = [], tag = '', problem = null } = result ?? {}
  const summary =
    result?.columns.length === 0 ? tag : t('tables.rows', { rows: rows.length, more: 0 })
  const when = isWholeRun ? t('tables.wholeRun') : t('tables.event', { event: at })
  return (
    <span
      className="num sql-standing"
      role="status"
      title={result === null ? '' : t('tables.resultFor', { when })}
    >
      {result === null || problem !== null ? '' : summary}
      {waiting ? ' …' : ''}
    </span>
  )
}

/** Repeats the last query when the cursor stops at another event or the run changes. */
function useQueryRefresh(lab: string, scope: string, at: number | null): void {
  const run = useRun((state) => state.run)
  const playing = useRun((state) => state.playing)
  const ended = useRun(({ phase }) => phase === 'done' || phase === 'failed')
  const lastQuery = useStore(sqlQueryStore, (state) => state.lastRequest)
  useEffect(() => {
    if (lastQuery !== null && lastQuery.lab !== lab) {
      sqlQueryStore.set({ lastRequest: null, result: null, failure: '' })
      return undefined
    }
    // A new run has no tables at first, and the console then shows the query of another scope.
    if (lastQuery !== null && lastQuery.scope !== scope) sqlQueryStore.set({ result: null })
    if (lastQuery === null || run === null || playing || !ended) return undefined
    const query = retargetSqlQueryToCursor(lastQuery, { lab, run, scope, at })
    if (query === null) return undefined
    const timer = setTimeout(() => void runSqlQuery(query), debounceMs)
    return () => clearTimeout(timer)
  }, [lab, scope, at, run, playing, ended])
}

/** Returns each service's tables and columns as they were at the start of the run. */
function useServiceTables(): readonly ServiceTables[] {
  const shapes = useRun((state) => state.shapes)
  const services = new Map<string, { name: string; columns: readonly string[] }[]>()
  for (const { service, table, columns } of shapes) {
    services.set(service, [...(services.get(service) ?? []), { name: table, columns }])
  }
  return [...services].map(([service, tables]) => ({ service, tables }))
}
