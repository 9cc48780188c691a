import { useEffect, useRef } from 'react'
import { getServiceOfInstance } from '../../../../app/model/trace/fault-target-names.ts'
import type { StoreHistory } from '../../../../app/model/trace/store-history.ts'
import { formatTime } from '../../../../app/model/trace/text/format-value.ts'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { panesStore } from '../../../base/store/visible-panes.ts'
import { getServiceColorByName } from '../../../base/theme/colors.ts'
import { useStore } from '../../../create-store.ts'
import { parseStoreHistory } from '../../../workspace/current-run/parse-store-history.ts'
import { listServicesInColorOrder } from '../../../workspace/current-run/service-order.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { CacheSection } from './CacheSection.tsx'
import { PartitionSection, QueueSection } from './MessageSections.tsx'
import { hasOccurred, listExisting } from './read-stores.ts'
import { TableSection } from './TableSection.tsx'
import './data.css'

/** Shows the tables, queues, partitions, and caches as they are at the playhead. */
export function DataAtPlayhead() {
  const tables = useRun((run) => run.tables)
  const cursorRow = useRun((run) => run.cursorRow)
  const reader = useRun((run) => run.reader)
  const phase = useRun((run) => run.phase)
  const isRecording = useRun((run) => run.recording !== undefined)
  const stores = parseStoreHistory(useRun((run) => run.stores))
  const selection = useStore(panesStore, (state) => state.selectedData)
  const pane = useRef<HTMLElement>(null)
  useEffect(() => {
    const section = pane.current?.querySelector<HTMLElement>('[data-selected]')
    if (section) pane.current!.scrollTop = section.offsetTop
  }, [selection])
  if (tables === null) return <NoData phase={phase} />
  const services = listServicesInColorOrder(reader)
  const shown = tables.seek(cursorRow)
  const isEmpty = stores
    ? stores.queues.length + stores.partitions.length + stores.caches.length === 0
    : isRecording
  if (shown.length === 0 && isEmpty) {
    return (
      <EmptyState>
        <p>{stores ? t('tables.noData') : t('replay.noTables')}</p>
      </EmptyState>
    )
  }
  const nowUs = cursorRow === 0 ? 0 : reader.time(cursorRow)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section ref={pane} className="scroll tables" tabIndex={0} aria-label={t('views.tables')}>
      {shown.map((table) => (
        <TableSection
          key={`${table.service} ${table.table}`}
          table={table}
          at={cursorRow}
          color={getServiceColorByName(services, getServiceOfInstance(table.service))}
          fresh={table.changedAt !== 0 && reader.time(table.changedAt) === nowUs}
        />
      ))}
      {stores ? (
        <Stores history={stores} />
      ) : (
        <p className="data-note">{t('stores.notRecorded')}</p>
      )}
    </section>
  )
}

function Stores({ history }: { history: StoreHistory }) {
  // The last event also shows what followed without an event, such as a final acknowledgment.
  const event = useRun(({ cursorRow, result }) => cursorRow + Number(cursorRow === result?.events))
  const atUs = useRun((run) => run.nowUs)
  const now = { event, atUs }
  const { messages, truncatedAt } = history
  if (hasOccurred(truncatedAt, now))
    return (
      <p className="data-note">{t('stores.truncated', { time: formatTime(truncatedAt!.atUs) })}</p>
    )
  const queues = listExisting(history.queues, now)
  return (
    <>
      {queues.length === 0 && history.queues.length > 0 && (
        <p className="data-note">{t('stores.noQueues')}</p>
      )}
      {queues.map((queue) => (
        <QueueSection key={queue.name} {...{ queue, messages, now }} />
      ))}
      {listExisting(history.partitions, now).map((partition) => (
        <PartitionSection
          key={`${partition.topic} ${partition.number}`}
          {...{ partition, messages, now }}
        />
      ))}
      {listExisting(history.caches, now).map((cache) => (
        <CacheSection key={cache.lane} {...{ cache, now }} />
      ))}
    </>
  )
}

function NoData({ phase }: { phase: string }) {
  return (
    <EmptyState>
      <p>{t('tables.empty')}</p>
      {phase === 'running' || phase === 'starting' ? (
        <p>{t('tables.waitingForRunEnd')}</p>
      ) : (
        <EmptyRunHint />
      )}
    </EmptyState>
  )
}
