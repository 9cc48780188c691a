/** Shows the traffic of every service and the backlog of every queue, for any run. */
import { type ReactNode, useContext, useMemo, useState } from 'react'
import { listPartsByTrouble } from '../../../../app/analysis/overview/rank-trouble.ts'
import {
  buildRunOverview,
  type RunOverview,
} from '../../../../app/analysis/overview/run-overview.ts'
import { isFailedRequest } from '../../../../app/analysis/overview/served-requests.ts'
import { listSystemChanges } from '../../../../app/analysis/overview/system-changes.ts'
import { getWholeRange } from '../../../../app/analysis/overview/time-bins.ts'
import { groupBy } from '../../../../app/model/trace/collections.ts'
import { formatTime } from '../../../../app/model/trace/text/format-value.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { QueueRow, ServiceRow } from './OverviewRows.tsx'
import { RangeFrame } from './RangeFrame.tsx'
import { RequestList } from './RequestList.tsx'
import { CounterpartContext, useTimeBins } from './time-axis.ts'
import { useTimeRange } from './time-range.ts'
import { useSettledRows } from './use-settled-rows.ts'
import './overview.css'

/** This many rows leave room for the first requests on a laptop. */
const firstRowCount = 4

export function Overview(props: { tools?: ReactNode }) {
  const indexes = useRun((run) => run.indexes)
  const rows = useSettledRows()
  const isRunning = useRun(({ phase }) => phase === 'starting' || phase === 'running')
  const hasStopped = useRun(({ phase }) => phase === 'failed')
  const isTruncated = useRun((run) => run.result?.truncated === true)
  const counterpart = useContext(CounterpartContext)
  const series = useRun((run) => (run.result === null ? undefined : run.series))
  const runs = useMemo(() => {
    const other = counterpart?.run
    return [
      buildRunOverview(indexes, series),
      ...(other ? [buildRunOverview(other.indexes, other.series)] : []),
    ]
  }, [indexes, rows, series, counterpart])
  const overview = runs[0]!
  const parts = useMemo(() => {
    const ordered = counterpart?.isOriginal ? runs.toReversed() : runs
    const all = ordered.flatMap(listPartsByTrouble)
    return [...new Map(all.map((part) => [`${part.kind} ${part.name}`, part]))]
  }, [runs, counterpart])
  const instances = useMemo(() => describeInstances(overview), [overview])
  const headline = useMemo(() => describeFailures(overview), [overview])
  const hasDeclined = useMemo(
    () => overview.requests.some(({ outcome }) => outcome === 'declined'),
    [overview],
  )
  const bins = useTimeBins()
  const selected = useTimeRange()
  const range = useMemo(() => selected ?? getWholeRange(bins), [selected, bins])
  const [showsAll, setShowsAll] = useState(false)
  if (overview.lastRow === 0)
    return isRunning && <EmptyState>{t('charts.waitingForData')}</EmptyState>
  // A single further row is not worth a button.
  const moreCount = parts.length > firstRowCount + 1 ? parts.length - firstRowCount : 0
  return (
    <section className="run-overview" aria-label={t('runOverview.title')}>
      <header>
        <div>
          <h2>{hasStopped ? t('runOverview.stoppedEarly') : headline}</h2>
          <ul className="overview-key dim">
            <li data-key="requests">{t('runOverview.requestsKey')}</li>
            {hasDeclined && <li data-key="declined">{t('runOverview.declinedKey')}</li>}
            <li data-key="errors">{t('runOverview.errorsKey')}</li>
            <li data-key="latency">{t('runOverview.latencyKey')}</li>
            <li>
              {t(
                `runOverview.${isTruncated ? 'truncated' : isRunning ? 'inProgress' : 'dragHint'}`,
              )}
            </li>
          </ul>
        </div>
        {moreCount > 0 && (
          <Button weight="quiet" aria-expanded={showsAll} onClick={() => setShowsAll(!showsAll)}>
            {showsAll
              ? t('runOverview.fewerRows')
              : t('runOverview.moreRows', { count: moreCount })}
          </Button>
        )}
        {props.tools}
      </header>
      <RangeFrame bins={bins}>
        {parts
          .slice(0, showsAll ? undefined : parts.length - moreCount)
          .map(([key, { kind, name }]) => {
            const shared = { name, runs, bins, range }
            if (kind === 'queue') return <QueueRow key={key} {...shared} />
            return <ServiceRow key={key} instances={instances.get(name) ?? ''} {...shared} />
          })}
      </RangeFrame>
      <RequestList overview={overview} range={selected} />
    </section>
  )
}

function describeInstances({ trace, lastRow, services }: RunOverview): Map<string, string> {
  const { changes, initialCounts } = listSystemChanges(trace, lastRow)
  const changesByService = groupBy(changes, ({ lane }) => trace.lane(lane).service)
  const named = services.filter(({ name }) => name !== '')
  return new Map(
    named.map(({ name }) => {
      const later = changesByService.get(name) ?? []
      const counts = new Set([initialCounts.get(name) ?? 0, ...later.map(({ after }) => after)])
      const [min, max] = [Math.min(...counts), Math.max(...counts)]
      return [name, t('runOverview.instances', { min, max, varies: String(min !== max) })]
    }),
  )
}

/** Reports on the requests of the clients, unless only other requests failed. */
function describeFailures({ trace, requests, pending }: RunOverview): string {
  const isFromClient = ({ from }: { from: number }) => trace.lane(from).kind === 'load'
  const fromClients = requests.filter(isFromClient)
  const subject = fromClients.some(isFailedRequest) ? 'clients' : 'services'
  const counted = subject === 'clients' ? fromClients : requests.filter((one) => !isFromClient(one))
  const failed = counted.filter(isFailedRequest)
  if (failed.length > 0) {
    const time = formatTime(trace.time(failed[0]!.endRow))
    return t('runOverview.failures', {
      subject,
      failed: failed.length,
      count: counted.length,
      time,
    })
  }
  return t('runOverview.noFailures', {
    count: fromClients.length,
    pending: pending.filter(isFromClient).length,
    declined: fromClients.filter(({ outcome }) => outcome === 'declined').length,
  })
}
