import { useMemo, useState } from 'react'
import { toStandardWording } from '../../../app/trace/text/standard-wording.ts'
import { IconButton } from '../../controls/Button.tsx'
import { Icon } from '../../controls/Icon.tsx'
import { t } from '../../i18n/translate.ts'
import { showRunView } from '../../store/visible-panes.ts'
import { listCalloutSizes } from './callout-sizes.ts'
import { placeCallout } from './free-space.ts'
import type { MapLayout } from './layout/layout-types.ts'
import type { FailedCheckOnMap } from './use-failed-check.ts'

/** Shows the message of a failed check in a free part of the map, near the node that failed. */
export function FailedCheckCallout(props: {
  map: MapLayout
  failure: FailedCheckOnMap
  unusedNodes: ReadonlySet<string>
}) {
  const { map, failure, unusedNodes } = props
  const { check, card, otherCount } = failure
  const [hiddenCheck, setHiddenCheck] = useState<typeof check | null>(null)
  const heading = t('map.checkFailed', { otherCount })
  const name = check.name.replaceAll('`', '')
  const message = toStandardWording(check.witness?.because?.replaceAll('`', '') ?? name)
  const { x, y, w, lines, showsName } = useMemo(
    () => placeCallout(map, listCalloutSizes({ heading, name, message }), card, unusedNodes),
    [map, card, heading, name, message, unusedNodes],
  )
  if (hiddenCheck === check) return null
  return (
    <div className="map-callout" style={{ left: x, top: y, width: w }}>
      <button
        type="button"
        style={{ WebkitLineClamp: lines }}
        title={`${name}\n${message}`}
        onClick={() => showRunView('checks')}
      >
        <b>
          <Icon name="warning" size={12} /> {heading}
        </b>{' '}
        {showsName && (
          <>
            <span className="map-callout-name">{name}</span> <br />
          </>
        )}
        {message}
      </button>
      <span data-picture="none">
        <IconButton
          icon="cross"
          size={11}
          label={t('map.hideFailedCheck')}
          onClick={() => setHiddenCheck(check)}
        />
      </span>
    </div>
  )
}
