import { useEffect, useState } from 'react'
import { printChord } from '../../commands/chord.ts'
import { onMac } from '../../commands/command-registry.ts'
import { Button, IconButton } from '../../controls/Button.tsx'
import { Menu, MenuItem } from '../../controls/Menu.tsx'
import { Select } from '../../controls/Select.tsx'
import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { labStore } from '../../store/lab.ts'
import { Answer } from './QueryResult.tsx'
import { ask, askedAgain, askingStore, firstQuery, remember, theRun, write } from './query-store.ts'
import { Reference, type ServiceTables } from './Reference.tsx'
import './sql.css'

/** The clock has stopped when it has not moved for so long, ms. */
const restMs = 120

/** A query over each service's tables, or the run's own, as they were at the shown event. */
export function SqlBox() {
  const { whole, texts, waiting } = useStore(askingStore, (state) => state)
  const lab = useStore(labStore, ({ id }) => id) ?? ''
  const run = useRun((state) => state.run)
  const cursorRow = useRun((state) => state.cursorRow)
  const services = useServiceTables()
  const chosen = useChosen(services)
  const [reference, setReference] = useState(false)
  const tables = services.find(({ service }) => service === chosen)?.tables ?? []
  const key = `${lab} ${chosen}`
  const text =
    texts[key] ??
    firstQuery(
      chosen,
      tables.map(({ name }) => name),
    )
  const at = chosen === theRun && whole ? null : cursorRow
  const put = (sql: string) => {
    if (run === null) return
    remember(sql)
    void ask({ lab, run, whose: chosen, at, sql })
  }
  useAskedAgain(lab, chosen, at)
  return (
    <div className="sql">
      <textarea
        aria-label={t('tables.query')}
        rows={2}
        spellCheck={false}
        autoCapitalize="off"
        autoComplete="off"
        // The window's own meaning of this chord, to run the lab, must not be meant here.
        data-chords="Mod+Enter"
        value={text}
        onChange={(event) => write(key, event.target.value)}
        onKeyDown={(event) => {
          if (event.key !== 'Enter' || !(onMac ? event.metaKey : event.ctrlKey)) return
          event.preventDefault()
          put(text)
        }}
      />
      <div className="sql-bar">
        <Button
          onClick={() => put(text)}
          keys={printChord('Mod+Enter', onMac)}
          tip={t('tables.ask')}
        >
          {t('tables.ask')}
        </Button>
        <Whose chosen={chosen} whole={whole} services={services} />
        <History onChoose={(sql) => write(key, sql)} />
        <IconButton
          icon="database"
          label={t('tables.tablesAndColumns')}
          aria-pressed={reference}
          onClick={() => setReference(!reference)}
        />
        <span className="grow" />
        <Standing waiting={waiting} whole={at === null} />
      </div>
      {reference && <Reference whose={chosen} services={services} />}
      <Answer />
    </div>
  )
}

/** No service's name: it has blanks. */
const wholeRun = 'the whole run'

/** Whose tables are asked, and of the run's how much. */
function Whose(props: { chosen: string; whole: boolean; services: readonly ServiceTables[] }) {
  const { chosen, whole, services } = props
  return (
    <Select
      label={t('tables.whoseTables')}
      quiet
      value={chosen === theRun && whole ? wholeRun : chosen}
      options={[
        { value: theRun, label: t('tables.theRunSoFar') },
        { value: wholeRun, label: t('tables.theWholeRun') },
        ...services.map(({ service }) => ({ value: service, label: service })),
      ]}
      onChange={(value) => {
        const whose = value === wholeRun ? theRun : value
        askingStore.set({ whose, whole: value === wholeRun, answer: null, asked: null })
      }}
    />
  )
}

/** What was chosen in another lab may not be there in this one. */
function useChosen(services: readonly ServiceTables[]): string {
  const whose = useStore(askingStore, (state) => state.whose)
  return services.some(({ service }) => service === whose) ? whose : theRun
}

function History({ onChoose }: { onChoose: (sql: string) => void }) {
  const history = useStore(askingStore, (state) => state.history)
  if (history.length === 0) return null
  return (
    <Menu trigger={<IconButton icon="clock" label={t('tables.whatWasAskedBefore')} />}>
      {history.map((sql) => (
        <MenuItem key={sql} onSelect={() => onChoose(sql)}>
          <span className="cut sql-past">{sql.replace(/\s+/g, ' ')}</span>
        </MenuItem>
      ))}
    </Menu>
  )
}

/** Which event the answer is true of, and whether another is on its way. */
function Standing({ waiting, whole }: { waiting: boolean; whole: boolean }) {
  const answer = useStore(askingStore, (state) => state.answer)
  const { at = 0, rows = [], tag = '', problem = null } = answer ?? {}
  const many = answer?.columns.length === 0 ? tag : t('tables.rows', { rows: rows.length, more: 0 })
  const when = whole ? t('tables.wholeRun') : t('tables.event', { event: at })
  return (
    <span
      className="num sql-standing"
      role="status"
      title={answer === null ? '' : t('tables.ofThe', { when })}
    >
      {answer === null || problem !== null ? '' : many}
      {waiting ? ' …' : ''}
    </span>
  )
}

/** Asks again what was asked last, when the clock has come to rest elsewhere, or in another run. */
function useAskedAgain(lab: string, whose: string, at: number | null): void {
  const run = useRun((state) => state.run)
  const playing = useRun((state) => state.playing)
  const ended = useRun(({ phase }) => phase === 'done' || phase === 'failed')
  const asked = useStore(askingStore, (state) => state.asked)
  useEffect(() => {
    if (asked !== null && asked.lab !== lab) {
      askingStore.set({ asked: null, answer: null, failure: '' })
      return undefined
    }
    if (asked === null || run === null || playing || !ended) return undefined
    const question = askedAgain(asked, { lab, run, whose, at })
    if (question === null) return undefined
    const timer = setTimeout(() => void ask(question), restMs)
    return () => clearTimeout(timer)
  }, [lab, at, run, playing, ended])
}

/** Each service's tables with their columns, as far as the run's start knows them. */
function useServiceTables(): readonly ServiceTables[] {
  const shapes = useRun((state) => state.shapes)
  const services = new Map<string, { name: string; columns: readonly string[] }[]>()
  for (const { service, table, columns } of shapes) {
    services.set(service, [...(services.get(service) ?? []), { name: table, columns }])
  }
  return [...services].map(([service, tables]) => ({ service, tables }))
}
