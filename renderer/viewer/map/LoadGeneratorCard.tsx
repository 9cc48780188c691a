import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { getMapCardStyle } from './card-position.ts'
import type { MapCardProps } from './card-props.ts'

interface LaneProps {
  readonly lanes: readonly number[]
}

/** The card for an external client, with its current request rate. */
export function LoadGeneratorCard({ card, lanes, tabIndex, onFocus }: MapCardProps & LaneProps) {
  const rate = useRun(({ indexes, cursorRow }) =>
    lanes.reduce((sum, lane) => sum + indexes.traffic.rateAt(lane, cursorRow), 0),
  )
  return (
    <div
      role="option"
      aria-selected={false}
      className="map-card load"
      style={getMapCardStyle(card)}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <b className="cut">{card.name}</b>
      {rate > 0 && <span className="map-rate num">{t('map.aSecond', { rate })}</span>}
      <span className="hidden-text"> {t('map.callsFromOutside')}</span>
    </div>
  )
}
