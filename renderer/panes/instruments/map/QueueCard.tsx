import type { ReactNode } from 'react'
import { formatCount } from '../../../../app/model/trace/text/format-value.ts'
import { t } from '../../../base/i18n/translate.ts'
import { showData } from '../../../base/store/visible-panes.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { getQueueNodeId } from './build-topology.ts'
import { getMapCardStyle } from './card-position.ts'
import type { MapCardProps } from './card-props.ts'
import { HealthBadges } from './HealthBadges.tsx'
import { getHealthLevel } from './health/conditions.ts'
import { LogPartitionRows } from './LogPartitionRows.tsx'

/** The number of waiting messages to draw individually. */
const visibleSlots = 5

/** The card for a topic or queue, or for the broker when it represents all of them. */
export function QueueCard({ card, health, tabIndex, onFocus }: MapCardProps) {
  const indexes = useRun((run) => run.indexes)
  const row = useRun((run) => run.cursorRow)
  const backlogs = new Map(
    indexes.queues.backlogsAt(row).map(({ name, count }) => [getQueueNodeId(name), count]),
  )
  const queues = card.topics.length > 0 ? card.topics : [card.nodeId]
  const total = queues.reduce((sum, id) => sum + (backlogs.get(id) ?? 0), 0)
  const badges = health.conditions.length > 0 && (
    <HealthBadges conditions={health.conditions} widthPx={0} />
  )
  const openData = () =>
    showData({
      queues: queues.map((id) => id.slice(getQueueNodeId('').length)),
      exchange: card.name,
    })
  return (
    <div
      role="option"
      aria-selected={false}
      className={card.topics.length > 0 ? 'map-card broker' : 'map-card queue'}
      data-health={getHealthLevel(health.conditions)}
      style={getMapCardStyle(card)}
      onClick={openData}
      onKeyDown={({ key }) => key === 'Enter' && openData()}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      {card.topics.length > 0 ? (
        <BrokerQueueList card={card} backlogs={backlogs} badges={badges} />
      ) : (
        <QueueDetails name={card.name} waiting={total} badges={badges} />
      )}
    </div>
  )
}

/** The name and details of an exchange, log, or queue. A queue's badges replace its slots. */
function QueueDetails(props: { name: string; waiting: number; badges: ReactNode }) {
  const { name, waiting, badges } = props
  const { bindings, partitions } = useRun((run) => run.indexes)
  const title = <span className="cut">{name}</span>
  if (partitions.countOf(name) > 0) {
    return (
      <>
        <span className="map-fact map-title">
          {title}
          {badges}
        </span>
        <LogPartitionRows topic={name} />
      </>
    )
  }
  const type = bindings.types.get(name)
  if (type !== undefined) {
    return (
      <>
        {title}
        <span>{t('map.exchange', { type })}</span>
        {badges}
      </>
    )
  }
  const bindingKeys = bindings.describeFilters(name)
  return (
    <>
      {title}
      {bindingKeys !== '' && <span className="cut map-key">{bindingKeys}</span>}
      {badges || <BacklogSlots count={waiting} />}
      <b className="num">{formatCount(waiting)}</b>
      <span className="hidden-text"> {t('map.waiting')}</span>
    </>
  )
}

function BacklogSlots({ count }: { count: number }) {
  return (
    <span className="map-waiting">
      {Array.from({ length: visibleSlots }, (_, i) => (
        <i key={i} className={i < count ? 'full' : undefined} />
      ))}
    </span>
  )
}

/** Lists as many queues as fit, longest first. */
function BrokerQueueList(props: {
  card: MapCardProps['card']
  backlogs: ReadonlyMap<string, number>
  badges: ReactNode
}) {
  const { card, backlogs, badges } = props
  const sorted = [...card.topics].sort((a, b) => (backlogs.get(b) ?? 0) - (backlogs.get(a) ?? 0))
  const maxLines = 3 + card.lines
  const shown = sorted.length > maxLines ? sorted.slice(0, maxLines - 1) : sorted
  return (
    <>
      <span className="map-fact map-title">
        <b>{t('map.broker')}</b>
        {badges}
      </span>
      {shown.map((id) => (
        <span key={id} className="map-fact">
          <span className="cut">{id.slice(getQueueNodeId('').length)}</span>
          <b className="num">{formatCount(backlogs.get(id) ?? 0)}</b>
        </span>
      ))}
      {shown.length < sorted.length && (
        <span className="map-fact">
          {t('map.andMore', { count: sorted.length - shown.length })}
        </span>
      )}
    </>
  )
}
