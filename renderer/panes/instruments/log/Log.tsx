import { useDeferredValue, useEffect, useMemo, useState } from 'react'
import type { TraceReader } from '../../../../app/model/trace/reader.ts'
import {
  describeEventDetail,
  formatEventKind,
  formatEventPeer,
} from '../../../../app/model/trace/text/describe-event.ts'
import { formatTimestamp } from '../../../../app/model/trace/text/format-value.ts'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { SegmentedControl } from '../../../base/controls/SegmentedControl.tsx'
import { VirtualList } from '../../../base/controls/VirtualList.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { RequestFilterChip } from '../../../workspace/current-run/RequestFilterChip.tsx'
import { useRun, useRunStore } from '../../../workspace/current-run/use-run.ts'
import { createWhatIfMenuHandler } from '../../../workspace/run-history/branch-run.ts'
import { EmptyRunHint } from '../EmptyRunHint.tsx'
import { useLaneColors } from '../use-displayed-lanes.ts'
import { IncrementalLogSearch, type LogEventScope } from './log-rows.ts'
import './log.css'

const budgetMs = 6

/** A searchable list of log messages and faults, or of every event. */
export function RunLogPane() {
  const rows = useRun((run) => run.rows)
  const [scope, setScope] = useState<LogEventScope>('said')
  const [text, setText] = useState('')
  const log = useLogRows(scope, useDeferredValue(text))
  if (rows === 0) {
    return (
      <EmptyState>
        <p>{t('log.empty')}</p>
        <EmptyRunHint />
      </EmptyState>
    )
  }
  return (
    <div className="col">
      <div className="log-bar">
        <SegmentedControl
          label={t('log.lines')}
          value={scope}
          onChange={setScope}
          options={[
            { value: 'said', label: t('log.logsAndFaults') },
            { value: 'all', label: t('log.allEvents') },
          ]}
        />
        <input
          className="field log-search"
          type="search"
          aria-label={t('log.searchLabel')}
          placeholder={t('log.search')}
          value={text}
          onChange={(event) => setText(event.target.value)}
        />
        <RequestFilterChip />
        <span className="grow" />
        <span className="dim num" role="status">
          {t('log.lineCount', { count: log.found.length })}
        </span>
      </div>
      {log.found.length === 0 && log.searchedRows >= rows ? (
        <EmptyLog log={log} />
      ) : (
        <LogLines log={log} />
      )}
    </div>
  )
}

function EmptyLog({ log }: { log: IncrementalLogSearch }) {
  const { scope, text, request } = log.query
  const isFiltered = text.trim() !== '' || request !== 0
  return (
    <EmptyState>
      <p>{isFiltered ? t('log.noMatches') : t('log.noLines')}</p>
      {scope === 'said' && <p>{t('log.allEventsHint')}</p>}
    </EmptyState>
  )
}

/** Finds the matching rows incrementally as the trace grows or the search changes. */
function useLogRows(scope: LogEventScope, text: string): IncrementalLogSearch {
  const reader = useRun((run) => run.reader)
  const rows = useRun((run) => run.rows)
  const request = useRun((run) => run.filter.request)
  const log = useMemo(
    () => new IncrementalLogSearch(reader, { scope, text, request }),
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
    if (log.searchedRows < rows) frame = requestAnimationFrame(search)
    return () => cancelAnimationFrame(frame)
  }, [log, rows])
  return log
}

function LogLines({ log }: { log: IncrementalLogSearch }) {
  const store = useRunStore()
  const reader = useRun((run) => run.reader)
  const cursor = log.indexAt(useRun((run) => run.cursorRow))
  const colors = useLaneColors()
  const getTimeClass = (index: number) =>
    index === cursor ? 'now' : index > cursor ? 'later' : 'past'
  return (
    <VirtualList
      label={t('log.listLabel')}
      count={log.found.length}
      cursor={cursor}
      isAt={cursor >= 0}
      onNavigate={(index) => {
        store.pause()
        store.seek(log.found.at(index))
      }}
      onContextMenu={createWhatIfMenuHandler(store)}
      classOf={(index) => `log-line ${getTimeClass(index)}`}
    >
      {(index) => {
        const row = log.found.at(index)
        return <LogLine trace={reader} row={row} color={colors(reader.instance(row))} />
      }}
    </VirtualList>
  )
}

function LogLine({ trace, row, color }: { trace: TraceReader; row: number; color: string }) {
  return (
    <>
      <span className="step-time">{formatTimestamp(trace.time(row))}</span>
      <span className="log-lane">
        <i className="swatch" style={{ background: color }} />
        {trace.lane(trace.instance(row)).name}
      </span>
      <span className="log-kind">{formatEventKind(trace, row)}</span>
      <span className="log-text cut">
        {formatEventPeer(trace, row)} {describeEventDetail(trace, row)}
      </span>
    </>
  )
}
