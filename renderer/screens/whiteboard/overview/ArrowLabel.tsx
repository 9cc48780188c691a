import { t } from '../../../base/i18n/translate.ts'
import { Handle } from '../drawing/Handle.tsx'
import { useScene } from '../drawing/scene.ts'
import { formatRate } from '../model/describe-parts.ts'
import { findBox } from '../model/design-graph.ts'
import { sum } from '../model/readings.ts'
import { getTargetKey } from '../model/targets.ts'
import { isHarmful, listSlots } from './describe-legs.ts'
import { getOverviewKey, type Leg } from './list-legs.ts'
import type { LegNumbers } from './number-legs.ts'
import type { OverviewArrow } from './overview-graph.ts'
import { StepLabel } from './StepLabel.tsx'

/** Names the steps that matter now, and sums up the others as reads and writes. */
export function ArrowLabel(props: {
  arrow: OverviewArrow
  numbers: LegNumbers
  endsAtPool: boolean
  isExpanded: boolean
  onToggle: () => void
}) {
  const { arrow, numbers, isExpanded, onToggle } = props
  const scene = useScene()
  const { design, readings, accepts, selectedKey } = scene
  if (arrow.kind === 'replication') return t('overview.asyncCopy')
  if (arrow.kind === 'standby') {
    if (arrow.from.startsWith('database/')) return t('overview.everyCommit')
    return <span title={t('board.cacheStandbyHelp')}>{t('overview.failover')}</span>
  }
  if (design.mode === 'code') {
    const toKey = (name: string) => {
      const box = findBox(design, name)
      return box && getOverviewKey(box)
    }
    const links = readings?.links.filter(
      ({ from, to }) => toKey(from) === arrow.from && toKey(to) === arrow.to,
    )
    return links?.length ? formatRate(sum(links.map(({ perSecond }) => perSecond))) : null
  }
  const markedKeys = [
    selectedKey,
    ...(scene.numbered ?? []),
    ...design.problems.map(({ place }) => getTargetKey(place)),
  ]
  const isNamed = (leg: Leg) =>
    numbers.has(leg.key) ||
    leg.hops.length > 0 ||
    leg.role === 'delivery' ||
    isHarmful(scene, leg) ||
    listSlots(leg).some((slot) => accepts?.(slot) || markedKeys.includes(getTargetKey(slot)))
  const others = arrow.legs.filter((leg) => !isNamed(leg))
  const merged = others.length > 1 && arrow.legs.length > 3 ? others : []
  const rank = ({ key }: Leg) => numbers.get(key)?.[0]?.position ?? Number.MAX_SAFE_INTEGER
  const reads = merged.filter(({ route }) => route.step.kind === 'read').length
  const kinds = reads === 0 ? 'writes' : reads === merged.length ? 'reads' : 'both'
  const summary = merged.length < arrow.legs.length ? 'overview.otherSteps' : 'overview.allSteps'
  return (
    <>
      {arrow.forwarded.length > 0 && (
        <span
          className="overview-step"
          data-lit={arrow.forwarded.some((name) => scene.lit.has(`operation/${name}`))}
          title={arrow.forwarded.join(', ')}
        >
          {t('overview.forwards', { count: arrow.forwarded.length, name: arrow.forwarded[0]! })}
        </span>
      )}
      {arrow.legs
        .filter((leg) => isExpanded || !merged.includes(leg))
        .sort((a, b) => rank(a) - rank(b))
        .map((leg) => (
          <StepLabel
            key={leg.key}
            leg={leg}
            neighbors={arrow.legs}
            namesEnd={props.endsAtPool}
            numbers={numbers.get(leg.key)}
          />
        ))}
      {merged.length > 0 &&
        (accepts || !scene.isEditable ? (
          !isExpanded && <span className="overview-slot">{t(summary, { kinds })}</span>
        ) : (
          <Handle
            className="overview-slot"
            target={{ type: 'shape', key: arrow.key }}
            aria-expanded={isExpanded}
            onClick={onToggle}
          >
            {isExpanded ? t('overview.fewerSteps') : t(summary, { kinds })}
          </Handle>
        ))}
    </>
  )
}
