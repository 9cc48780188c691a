import { type KeyboardEvent, useRef, useState } from 'react'
import { t } from '../../i18n/translate.ts'
import type { CardProps } from './card-props.ts'
import { DiskCard } from './DiskCard.tsx'
import { LoadCard } from './LoadCard.tsx'
import type { MapLayout } from './layout/layout-types.ts'
import type { Lanes } from './nodes.ts'
import { QueueCard } from './QueueCard.tsx'
import { ServiceCard } from './ServiceCard.tsx'

/** All cards, as a list that arrow keys walk. */
export function Cards(props: { map: MapLayout; lanes: Lanes; apart: ReadonlySet<string> }) {
  const { map, lanes, apart } = props
  const [at, setAt] = useState(0)
  const list = useRef<HTMLDivElement>(null)
  const walk = (event: KeyboardEvent) => {
    const by = steps[event.key]
    if (by === undefined) return
    event.preventDefault()
    const next = Math.max(0, Math.min(map.cards.length - 1, at + by))
    setAt(next)
    list.current?.querySelectorAll<HTMLElement>('[role=option]')[next]?.focus()
  }
  return (
    <div ref={list} role="listbox" aria-label={t('map.mapOfTheSystem')} onKeyDown={walk}>
      {map.cards.map((card, i) => {
        const place = {
          card,
          isApart: apart.has(card.party),
          tabIndex: i === Math.min(at, map.cards.length - 1) ? 0 : -1,
          onFocus: () => setAt(i),
        }
        return <Placed key={`${card.party} ${card.replica}`} {...place} lanes={lanes} />
      })}
    </div>
  )
}

const steps: Readonly<Record<string, number>> = {
  ArrowRight: 1,
  ArrowDown: 1,
  ArrowLeft: -1,
  ArrowUp: -1,
  Home: Number.NEGATIVE_INFINITY,
  End: Number.POSITIVE_INFINITY,
}

function Placed(props: CardProps & { lanes: Lanes }) {
  const { lanes, ...place } = props
  const own = lanes.get(place.card.party)
  if (place.card.kind === 'queue') return <QueueCard {...place} />
  if (place.card.kind === 'disk') return <DiskCard {...place} />
  if (place.card.kind === 'load') return <LoadCard {...place} lanes={own ?? []} />
  return own === undefined ? null : <ServiceCard {...place} lanes={own} />
}
