import { t } from '../i18n/translate.ts'
import { type Sketch, sketchSize } from '../store/timeline-thumbnail.ts'
import { serviceColour } from '../theme/colours.ts'

const pitchPx = 18
const { columns } = sketchSize

/** The timeline as it was left: who worked, who was down, and where the stage stood. */
export function PlaceSketch({ sketch: { lanes, now } }: { sketch: Sketch }) {
  const height = lanes.length * pitchPx
  const share = (column: number) => `${(100 * column) / columns}%`
  const names = lanes.map(({ name }) => name).join(', ')
  return (
    <div className="sketch" role="img" aria-label={t('front.theTimelineOf', { names })}>
      <div>
        {lanes.map(({ name, service }, at) => (
          <span key={at} className="row">
            <i className="swatch" style={{ background: serviceColour(service) }} />
            <span className="cut">{name}</span>
          </span>
        ))}
      </div>
      <svg height={height} aria-hidden="true">
        {lanes.map(({ service, marks }, at) => (
          <g key={at} transform={`translate(0 ${(at + 0.5) * pitchPx})`}>
            <line x2="100%" />
            {[...marks.matchAll(/\|+|x+/g)].map(({ 0: run, index }) => (
              <rect
                key={index}
                className={run.startsWith('x') ? 'sketch-down' : undefined}
                fill={serviceColour(service)}
                x={share(index)}
                y={-5}
                width={share(run.length)}
                height={10}
                rx={1}
              />
            ))}
          </g>
        ))}
        <line
          className="sketch-now"
          x1={share(now * columns)}
          x2={share(now * columns)}
          y2={height}
        />
      </svg>
    </div>
  )
}
