import { useDeferredValue, useEffect, useMemo, useState } from 'react'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { partnersOf, whatHappened } from '../../../app/trace/text/describe-event.ts'
import { timeText } from '../../../app/trace/text/format-value.ts'
import { Empty } from '../../controls/Empty.tsx'
import { Segments } from '../../controls/Segments.tsx'
import { LongList } from '../../controls/VirtualList.tsx'
import { RequestChip } from '../../current-run/RequestChip.tsx'
import { useRun, useRunStore } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { whatIfMenu } from '../../run-history/branch.ts'
import { PressRun } from '../EmptyRunHint.tsx'
import { useLaneColours } from '../use-lanes.ts'
import { LogRows, type LogScope } from './log-rows.ts'
import './log.css'

const budgetMs = 6

/** What services and faults have to say, or every event, as lines to search. */
export function Log() {
  const rows = useRun((run) => run.rows)
  const [scope, setScope] = useState<LogScope>('said')
  const [text, setText] = useState('')
  const log = useLogRows(scope, useDeferredValue(text))
  if (rows === 0) {
    return (
      <Empty>
        <p>{t('log.whatServicesLogAnd')}</p>
        <PressRun />
      </Empty>
    )
  }
  return (
    <div className="col">
      <div className="log-bar">
        <Segments
          label={t('log.lines')}
          value={scope}
          onChange={setScope}
          options={[
            { value: 'said', label: t('log.logsAndFaults') },
            { value: 'all', label: t('log.everyEvent') },
          ]}
        />
        <input
          className="field log-search"
          type="search"
          aria-label={t('log.searchTheLines')}
          placeholder={t('log.search')}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <RequestChip />
        <span className="grow" />
        <span className="dim num" role="status">
          {t('log.countLines', { count: log.found.length })}
        </span>
      </div>
      {log.found.length === 0 && log.seen >= rows ? <NoLines log={log} /> : <Lines log={log} />}
    </div>
  )
}

function NoLines({ log }: { log: LogRows }) {
  const { scope, text, request } = log.query
  const isNarrowed = text.trim() !== '' || request !== 0
  return (
    <Empty>
      <p>{isNarrowed ? t('log.noLineIsAs') : t('log.thisRunHasNo')}</p>
      {scope === 'said' && <p>{t('log.everyEventListsAll')}</p>}
    </Empty>
  )
}

/** Finds the lines while the trace grows and when another search is made. */
function useLogRows(scope: LogScope, text: string): LogRows {
  const reader = useRun((run) => run.reader)
  const rows = useRun((run) => run.rows)
  const request = useRun((run) => run.filter.request)
  const log = useMemo(
    () => new LogRows(reader, { scope, text, request }),
    [reader, scope, text, request],
  )
  const [, drawAgain] = useState(0)
  useEffect(() => {
    let frame = 0
    const search = () => {
      const until = performance.now() + budgetMs
      const done = log.extend(rows, () => performance.now() > until)
      drawAgain((times) => times + 1)
      if (!done) frame = requestAnimationFrame(search)
    }
    if (log.seen < rows) frame = requestAnimationFrame(search)
    return () => cancelAnimationFrame(frame)
  }, [log, rows])
  return log
}

function Lines({ log }: { log: LogRows }) {
  const store = useRunStore()
  const reader = useRun((run) => run.reader)
  const cursor = log.indexAt(useRun((run) => run.cursorRow))
  const colours = useLaneColours()
  const placeOf = (index: number) => (index === cursor ? 'now' : index > cursor ? 'later' : 'past')
  return (
    <LongList
      label={t('log.linesOfTheLog')}
      count={log.found.length}
      cursor={cursor}
      isAt={cursor >= 0}
      onGo={(index) => {
        store.pause()
        store.seek(log.found.at(index))
      }}
      onContextMenu={whatIfMenu(store)}
      classOf={(index) => `log-line ${placeOf(index)}`}
    >
      {(index) => {
        const row = log.found.at(index)
        return <Line trace={reader} row={row} colour={colours(reader.instance(row))} />
      }}
    </LongList>
  )
}

function Line({ trace, row, colour }: { trace: TraceReader; row: number; colour: string }) {
  return (
    <>
      <span className="step-time">{timeText(trace.time(row))}</span>
      <span className="log-lane">
        <i className="swatch" style={{ background: colour }} />
        {trace.lane(trace.instance(row)).name}
      </span>
      <span className="log-kind">{trace.kindName(row)}</span>
      <span className="log-text cut">
        {partnersOf(trace, row)} {whatHappened(trace, row)}
      </span>
    </>
  )
}
