import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { placeOf } from './card-position.ts'
import type { CardProps } from './card-props.ts'

interface Lanes {
  readonly lanes: readonly number[]
}

/** Who calls from outside, and how often in these moments. */
export function LoadCard({ card, lanes, tabIndex, onFocus }: CardProps & Lanes) {
  const rate = useRun(({ readings, cursorRow }) =>
    lanes.reduce((sum, lane) => sum + readings.traffic.rateAt(lane, cursorRow), 0),
  )
  return (
    <div
      role="option"
      aria-selected={false}
      className="map-card load"
      style={placeOf(card)}
      tabIndex={tabIndex}
      onFocus={onFocus}
    >
      <b className="cut">{card.name}</b>
      {rate > 0 && <span className="map-rate num">{t('map.aSecond', { rate })}</span>}
      <span className="hidden-text"> {t('map.callsFromOutside')}</span>
    </div>
  )
}
