import { grouped } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { placeOf } from './card-position.ts'
import type { CardProps } from './card-props.ts'
import { queueId } from './nodes.ts'
import { PartitionRows } from './PartitionRows.tsx'

/** Messages that are drawn one by one. */
const drawn = 5

/** Where messages wait: a topic or queue, or the broker with all of them. */
export function QueueCard({ card, tabIndex, onFocus }: CardProps) {
  const readings = useRun((run) => run.readings)
  const row = useRun((run) => run.cursorRow)
  const waits = new Map(
    readings.queues.backlogsAt(row).map(({ name, count }) => [queueId(name), count]),
  )
  const queues = card.topics.length > 0 ? card.topics : [card.party]
  const total = queues.reduce((sum, id) => sum + (waits.get(id) ?? 0), 0)
  return (
    <div
      role="option"
      aria-selected={false}
      className={card.topics.length > 0 ? 'map-card broker' : 'map-card queue'}
      style={placeOf(card)}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      {card.topics.length > 0 ? (
        <Topics card={card} waits={waits} />
      ) : (
        <>
          <span className="cut">{card.name}</span>
          <Inside name={card.name} waiting={total} />
        </>
      )}
    </div>
  )
}

/** What an exchange, a log or a queue has to show below its name. */
function Inside({ name, waiting }: { name: string; waiting: number }) {
  const { bindings, partitions } = useRun((run) => run.readings)
  const type = bindings.types.get(name)
  if (type !== undefined) return <span>{t('map.exchange', { type })}</span>
  if (partitions.countOf(name) > 0) return <PartitionRows topic={name} />
  const by = bindings.of(name)
  return (
    <>
      {by !== '' && <span className="cut map-key">{by}</span>}
      <Waiting count={waiting} />
      <b className="num">{grouped(waiting)}</b>
      <span className="hidden-text"> {t('map.waiting')}</span>
    </>
  )
}

function Waiting({ count }: { count: number }) {
  return (
    <span className="map-waiting">
      {Array.from({ length: drawn }, (_, i) => (
        <i key={i} className={i < count ? 'full' : undefined} />
      ))}
    </span>
  )
}

/** The longest queues first, as far as there is room. */
function Topics(props: { card: CardProps['card']; waits: ReadonlyMap<string, number> }) {
  const { card, waits } = props
  const sorted = [...card.topics].sort((a, b) => (waits.get(b) ?? 0) - (waits.get(a) ?? 0))
  const room = 3 + card.lines
  const shown = sorted.length > room ? sorted.slice(0, room - 1) : sorted
  return (
    <>
      <b>{t('map.broker')}</b>
      {shown.map((id) => (
        <span key={id} className="map-fact">
          <span className="cut">{id.slice(queueId('').length)}</span>
          <b className="num">{grouped(waits.get(id) ?? 0)}</b>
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
