import { t } from '../i18n/translate.ts'
import { type TimelineThumbnail, timelineThumbnailSize } from '../store/timeline-thumbnail.ts'
import { getServiceColorByIndex } from '../theme/colours.ts'

const pitchPx = 18
const { columns } = timelineThumbnailSize

/** A thumbnail of the timeline as the user left it, with activity, outages, and the cursor. */
export function TimelineThumbnailView({
  thumbnail: { lanes, now },
}: {
  thumbnail: TimelineThumbnail
}) {
  const height = lanes.length * pitchPx
  const toPercent = (column: number) => `${(100 * column) / columns}%`
  const names = lanes.map(({ name }) => name).join(', ')
  return (
    <div className="sketch" role="img" aria-label={t('front.savedTimeline', { names })}>
      <div>
        {lanes.map(({ name, service }, laneIndex) => (
          <span key={laneIndex} className="row">
            <i className="swatch" style={{ background: getServiceColorByIndex(service) }} />
            <span className="cut">{name}</span>
          </span>
        ))}
      </div>
      <svg height={height} aria-hidden="true">
        {lanes.map(({ service, marks }, laneIndex) => (
          <g key={laneIndex} transform={`translate(0 ${(laneIndex + 0.5) * pitchPx})`}>
            <line x2="100%" />
            {[...marks.matchAll(/\|+|x+/g)].map(({ 0: run, index }) => (
              <rect
                key={index}
                className={run.startsWith('x') ? 'sketch-down' : undefined}
                fill={getServiceColorByIndex(service)}
                x={toPercent(index)}
                y={-5}
                width={toPercent(run.length)}
                height={10}
                rx={1}
              />
            ))}
          </g>
        ))}
        <line
          className="sketch-now"
          x1={toPercent(now * columns)}
          x2={toPercent(now * columns)}
          y2={height}
        />
      </svg>
    </div>
  )
}
