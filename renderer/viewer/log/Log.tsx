import { useDeferredValue, useEffect, useMemo, useState } from 'react'
import type { TraceReader } from '../../../app/trace/reader.ts'
import { describeEventDetail, partnersOf } from '../../../app/trace/text/describe-event.ts'
import { formatTimestamp } from '../../../app/trace/text/format-value.ts'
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

/** A searchable list of log messages and faults, or of every event. */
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
      {log.found.length === 0 && log.seen >= rows ? <EmptyLog log={log} /> : <LogLines log={log} />}
    </div>
  )
}

function EmptyLog({ log }: { log: LogRows }) {
  const { scope, text, request } = log.query
  const isFiltered = text.trim() !== '' || request !== 0
  return (
    <Empty>
      <p>{isFiltered ? t('log.noLineIsAs') : t('log.thisRunHasNo')}</p>
      {scope === 'said' && <p>{t('log.everyEventListsAll')}</p>}
    </Empty>
  )
}

/** Finds the matching rows incrementally as the trace grows or the search changes. */
function useLogRows(scope: LogScope, text: string): LogRows {
  const reader = useRun((run) => run.reader)
  const rows = useRun((run) => run.rows)
  const request = useRun((run) => run.filter.request)
  const log = useMemo(
    () => new LogRows(reader, { scope, text, request }),
    [reader, scope, text, request],
  )
  const [, rerender] = useState(0)
  useEffect(() => {
    let frame = 0
    const search = () => {
      const deadlineMs = performance.now() + budgetMs
      const done = log.extend(rows, () => performance.now() > deadlineMs)
      rerender((count) => count + 1)
      if (!done) frame = requestAnimationFrame(search)
    }
    if (log.seen < rows) frame = requestAnimationFrame(search)
    return () => cancelAnimationFrame(frame)
  }, [log, rows])
  return log
}

function LogLines({ log }: { log: LogRows }) {
  const store = useRunStore()
  const reader = useRun((run) => run.reader)
  const cursor = log.indexAt(useRun((run) => run.cursorRow))
  const colours = useLaneColours()
  const getTimeClass = (index: number) =>
    index === cursor ? 'now' : index > cursor ? 'later' : 'past'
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
      classOf={(index) => `log-line ${getTimeClass(index)}`}
    >
      {(index) => {
        const row = log.found.at(index)
        return <LogLine trace={reader} row={row} colour={colours(reader.instance(row))} />
      }}
    </LongList>
  )
}

function LogLine({ trace, row, colour }: { trace: TraceReader; row: number; colour: string }) {
  return (
    <>
      <span className="step-time">{formatTimestamp(trace.time(row))}</span>
      <span className="log-lane">
        <i className="swatch" style={{ background: colour }} />
        {trace.lane(trace.instance(row)).name}
      </span>
      <span className="log-kind">{trace.kindName(row)}</span>
      <span className="log-text cut">
        {partnersOf(trace, row)} {describeEventDetail(trace, row)}
      </span>
    </>
  )
}
