import { useStore } from '../../create-store.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { labStore } from '../../store/lab.ts'
import { getMapCardStyle } from './card-position.ts'
import type { MapCardProps } from './card-props.ts'
import { HealthBadges } from './HealthBadges.tsx'
import { getHealthLevel } from './health/conditions.ts'
import { resolveLoadScale, scaleRate } from './load-scale.ts'

/** The space that the scale label needs to the left of the card's center. */
const scaleLabelPx = 96

interface LaneProps {
  readonly lanes: readonly number[]
}

/** The card for an external client, with its current request rate. */
export function LoadGeneratorCard(props: MapCardProps & LaneProps) {
  const { card, health, lanes, tabIndex, onFocus } = props
  const rate = useRun(({ indexes, cursorRow }) =>
    lanes.reduce((sum, lane) => sum + indexes.traffic.rateAt(lane, cursorRow), 0),
  )
  const lab = useStore(labStore, ({ contents }) => contents?.summary.description)
  const scale = useRun(({ runRequest, reader }) =>
    lab && runRequest?.lab === lab.id
      ? resolveLoadScale(lab, runRequest, reader.lane(lanes[0] ?? 0).service)
      : 1,
  )
  const rateText =
    scale === 1
      ? t('map.ratePerSecond', { rate })
      : t('map.scaledRate', { rate: scaleRate(rate, scale) })
  return (
    <div
      role="option"
      aria-selected={false}
      className="map-card load"
      data-health={getHealthLevel(health.conditions)}
      style={getMapCardStyle(card)}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <b className="cut">{card.name}</b>
      {rate > 0 && <span className="map-rate num">{rateText}</span>}
      {scale !== 1 && (
        <span
          className={card.x + card.w / 2 < scaleLabelPx ? 'map-scale num at-edge' : 'map-scale num'}
          title={t('map.scaleHint', { scale })}
        >
          {t('map.scale', { scale })}
        </span>
      )}
      <span className="hidden-text"> {t('map.externalClients')}</span>
      <HealthBadges conditions={health.conditions} widthPx={card.w} />
    </div>
  )
}
