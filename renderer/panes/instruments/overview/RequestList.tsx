/** Lists the requests of the selected range. Each one opens in Trace. */
import { type KeyboardEvent, useDeferredValue, useMemo, useState } from 'react'
import {
  type RunOverview,
  selectRequestsInRange,
} from '../../../../app/analysis/overview/run-overview.ts'
import {
  isFailedRequest,
  type ServedRequest,
} from '../../../../app/analysis/overview/served-requests.ts'
import { isInRange, type TimeRangeUs } from '../../../../app/analysis/overview/time-bins.ts'
import { readResponseStatus } from '../../../../app/model/trace/response-status.ts'
import { formatDuration, formatTime } from '../../../../app/model/trace/text/format-value.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { Icon } from '../../../base/controls/Icon.tsx'
import { Select } from '../../../base/controls/Select.tsx'
import { t } from '../../../base/i18n/translate.ts'
import { isRunLive } from '../../../workspace/current-run/run-state.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { openInTrace } from '../../../workspace/stepping/stepping-store.ts'
import { formatRange } from './RangeFrame.tsx'
import {
  getElapsedUs,
  listRequestFilters,
  requestOrders,
  sortRequests,
  updateRequestChoice,
  useRequestChoice,
} from './request-choice.ts'
import { setTimeRange } from './time-range.ts'

const firstFailedCount = 4
const pageSize = 20

export function RequestList(props: {
  overview: RunOverview
  /** Null if the whole run is selected. */
  range: TimeRangeUs | null
}) {
  const { overview } = props
  const { trace } = overview
  const range = useDeferredValue(props.range)
  const isRangeSelected = range !== null
  const choice = useRequestChoice()
  const filters = useMemo(() => listRequestFilters(overview), [overview])
  const filter = filters.find(({ value }) => value === choice.filter) ?? filters[0]!
  const { sections, count, failed } = useMemo(() => {
    const requests = [
      ...(range ? selectRequestsInRange(trace, overview.requests, range) : overview.requests),
      ...overview.pending.filter(({ row }) => !range || isInRange(range, trace.time(row))),
    ].filter(filter.matches)
    return {
      sections: sortRequests(overview, requests, choice.order),
      count: requests.length,
      failed: requests.filter(isFailedRequest).length,
    }
  }, [overview, range, filter, choice.order])
  const maxUs = useMemo(
    () => sections.flat().reduce((most, one) => Math.max(most, getElapsedUs(overview, one)), 1),
    [sections],
  )
  const clearFilters = () => {
    setTimeRange(null)
    updateRequestChoice({ filter: '' })
  }
  return (
    <div className="overview-requests">
      <header>
        <h3>
          {range
            ? t('runOverview.requestsInRange', formatRange(range))
            : t('runOverview.requestList')}
        </h3>
        <span className="dim grow">{t('runOverview.failedCount', { failed, count })}</span>
        <Select
          quiet
          label={t('runOverview.filter')}
          value={filter.value}
          options={filters}
          onChange={(value) => updateRequestChoice({ filter: value })}
        />
        <Select
          quiet
          label={t('runOverview.order')}
          value={choice.order}
          options={requestOrders.map((value) => ({ value, label: t(`runOverview.${value}First`) }))}
          onChange={(order) => updateRequestChoice({ order })}
        />
        {isRangeSelected && (
          <Button weight="quiet" onClick={() => setTimeRange(null)}>
            {t('runOverview.clearRange')}
          </Button>
        )}
      </header>
      {count === 0 ? (
        <p className="overview-none dim">
          {t('runOverview.noRequests')}{' '}
          {(isRangeSelected || filter.value !== '') && (
            <button type="button" className="link" onClick={clearFilters}>
              {t('runOverview.clearFilters')}
            </button>
          )}
        </p>
      ) : (
        <ul onKeyDown={moveFocus} aria-label={t('runOverview.requestList')}>
          <li className="request-row dim" aria-hidden="true">
            <span>{t('runOverview.start')}</span>
            <span>{t('runOverview.request')}</span>
            <span>{t('runOverview.call')}</span>
            <span>{t('runOverview.result')}</span>
            <span>{t('runOverview.duration')}</span>
          </li>
          {sections.map((requests, index) => (
            <RequestSection
              key={`${index} ${filter.value} ${choice.order} ${range?.fromUs}`}
              isOfFailures={index < sections.length - 1}
              {...{ overview, requests, maxUs }}
            />
          ))}
        </ul>
      )}
    </div>
  )
}

function moveFocus(event: KeyboardEvent<HTMLElement>): void {
  const step = event.key === 'ArrowDown' ? 1 : event.key === 'ArrowUp' ? -1 : 0
  if (step === 0) return
  event.preventDefault()
  event.stopPropagation()
  const buttons = [...event.currentTarget.querySelectorAll('button')]
  buttons[buttons.indexOf(event.target as HTMLButtonElement) + step]?.focus()
}

function RequestSection(props: {
  overview: RunOverview
  requests: readonly ServedRequest[]
  maxUs: number
  isOfFailures: boolean
}) {
  const { overview, requests, maxUs, isOfFailures } = props
  const [limit, setLimit] = useState(isOfFailures ? firstFailedCount : pageSize)
  return (
    <>
      {requests.slice(0, limit).map((request) => (
        <RequestRow key={request.row} {...{ overview, request, maxUs }} />
      ))}
      {requests.length > limit && (
        <li>
          <button type="button" className="link" onClick={() => setLimit(limit + pageSize)}>
            {t('runOverview.moreRequests', {
              failed: String(isOfFailures),
              count: requests.length - limit,
            })}
          </button>
        </li>
      )}
    </>
  )
}

function RequestRow(props: { overview: RunOverview; request: ServedRequest; maxUs: number }) {
  const { overview, request } = props
  const { trace } = overview
  const { row, endRow, from, to, outcome } = request
  const isLive = useRun(isRunLive)
  const isFailed = isFailedRequest(request)
  const elapsedUs = getElapsedUs(overview, request)
  const call = t('runOverview.fromTo', {
    from: trace.lane(from).name,
    to: trace.lane(to).name || t('runOverview.noInstance'),
  })
  const result = readResponseStatus(trace, endRow)?.text ?? t('runOverview.outcome', { outcome })
  const icon = isFailed ? 'cross' : outcome === 'succeeded' ? 'check' : 'minus'
  return (
    <li>
      <button
        type="button"
        className="request-row"
        title={t(isLive ? 'runOverview.traceAfterLive' : 'runOverview.openTrace')}
        disabled={isLive}
        onClick={() => openInTrace(isFailed ? endRow : row)}
      >
        <span className="num dim">{formatTime(trace.time(row))}</span>
        <code className="cut">{trace.name(row)}</code>
        <span className="cut">{call}</span>
        <span className={isFailed ? 'cut overview-errors' : 'cut'}>
          <Icon name={icon} size={12} /> {result}
        </span>
        <span className="num">{formatDuration(elapsedUs)}</span>
        <span className="request-bar">
          <i style={{ width: `${(elapsedUs / props.maxUs) * 100}%` }} />
        </span>
        <Icon name="right" size={12} />
      </button>
    </li>
  )
}
