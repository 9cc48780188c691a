import { useMemo } from 'react'
import type { RingData } from '../../../app/sdk/orrery.d.ts'
import { formatCount } from '../../../app/trace/text/format-value.ts'
import { t } from '../../i18n/translate.ts'
import { getRingOwnerColors } from '../ring-owner-colors.ts'
import type { DrawingProps } from './drawing-props.ts'
import { computeRingState, type RingArc, type RingState } from './ring-state.ts'

const tableWidthPx = 164
const summaryHeightPx = 24
/** Above this number, markers for the tokens would hide the arcs. */
const maxTokenMarkers = 48

const toPercent = (fraction: number) => Math.round(fraction * 100)

/** Draws the token ranges as a ring, and each owner's keys on a separate track inside it. */
export function RingDrawing({ data, row, widthPx, heightPx }: DrawingProps<RingData>) {
  const colors = getRingOwnerColors(data)
  const names = [...colors.keys()]
  const ring = useMemo(() => computeRingState(data, row), [data, row])
  const { arcs, movedArcs, owners, keyCount, movedCount } = ring
  const hasKeys = (data.keys?.length ?? 0) > 0
  const moved = hasKeys
    ? movedCount / Math.max(1, keyCount)
    : movedArcs.reduce((sum, { from, to }) => sum + to - from, 0)
  const isFailure = moved > (data.maxMoved ?? Infinity)
  const sizePx = Math.max(120, Math.min(widthPx - tableWidthPx, heightPx - summaryHeightPx))
  const percent = toPercent(moved)
  return (
    <div className="ring-view" data-failed={isFailure} style={{ minHeight: heightPx }}>
      <Ring ring={ring} colors={colors} sizePx={sizePx} percent={percent} />
      <table className="num">
        <thead>
          <tr>
            <th scope="col">{t('labViews.owner')}</th>
            <th scope="col">{arcs.length > 0 ? t('labViews.ringShare') : t('labViews.keys')}</th>
            {hasKeys && <th scope="col">{t('labViews.movedIn')}</th>}
          </tr>
        </thead>
        <tbody>
          {names
            .filter((name) => owners.has(name))
            .map((name) => (
              <tr key={name}>
                <th scope="row" className="cut">
                  <i className="swatch" style={{ background: colors.get(name) }} />
                  {name}
                </th>
                <td>{t('labViews.percent', { percent: toPercent(owners.get(name)!.share) })}</td>
                {hasKeys && <td>{formatCount(owners.get(name)!.movedKeys.length)}</td>}
              </tr>
            ))}
        </tbody>
      </table>
      <p className={isFailure ? 'view-failure' : 'dim'}>
        {hasKeys
          ? t('labViews.keysMoved', { moved: movedCount, total: keyCount })
          : t('labViews.ringMoved', { percent })}{' '}
        {isFailure && t('labViews.expectedAtMost', { percent: toPercent(data.maxMoved ?? 0) })}
      </p>
    </div>
  )
}

function Ring(props: {
  ring: RingState
  colors: ReadonlyMap<string, string>
  sizePx: number
  percent: number
}) {
  const { ring, colors, sizePx, percent } = props
  const names = [...colors.keys()]
  const radius = sizePx / 2 - 10
  const outerTrack = ring.arcs.length > 0 ? radius - 7 : radius + 6
  const trackPx = Math.min(10, (outerTrack - 25) / names.length)
  const label = t('labViews.ringLabel', { tokens: ring.arcs.length, keys: ring.keyCount })
  return (
    <svg width={sizePx} height={sizePx} role="img" aria-label={label}>
      <g transform={`translate(${sizePx / 2} ${sizePx / 2})`}>
        <path className="ring-moved" strokeWidth={3} d={traceArcs(ring.movedArcs, radius + 8)} />
        {names.map((name, i) => {
          const owner = ring.owners.get(name)
          if (owner === undefined) return null
          const arcs = ring.arcs.filter((arc) => arc.owner === name)
          const track = outerTrack - (i + 0.5) * trackPx
          return (
            <g key={name} style={{ stroke: colors.get(name) }}>
              <path strokeWidth={8} d={traceArcs(arcs, radius)} />
              {ring.keyCount > 0 && <circle r={track} strokeWidth={0.5} />}
              <path d={traceTicks(owner.keptKeys, track, trackPx * 0.45)} />
              <path
                className="ring-moved"
                strokeWidth={1.5}
                d={traceTicks(owner.movedKeys, track, trackPx * 0.85)}
              />
            </g>
          )
        })}
        {ring.arcs.length <= maxTokenMarkers &&
          ring.arcs.map(({ to, owner }) => (
            <circle
              key={to}
              className="ring-token"
              r={5}
              transform={`translate(${formatPoint(to, radius)})`}
              style={{ fill: colors.get(owner) }}
            />
          ))}
        <text className="ring-total" y={1} textAnchor="middle">
          {t('labViews.percent', { percent })}
        </text>
        <text y={13} textAnchor="middle">
          {t('labViews.moved')}
        </text>
      </g>
    </svg>
  )
}

/** Position 0 is at the top, and positions increase clockwise. */
function formatPoint(position: number, radius: number): string {
  const angle = position * 2 * Math.PI
  return `${(radius * Math.sin(angle)).toFixed(2)} ${(-radius * Math.cos(angle)).toFixed(2)}`
}

/** Draws each arc in two halves, because one SVG arc cannot form a full circle. */
function traceArcs(arcs: readonly RingArc[], radius: number): string {
  const arcTo = (position: number) => `A${radius} ${radius} 0 0 1 ${formatPoint(position, radius)}`
  return arcs
    .map(({ from, to }) => `M${formatPoint(from, radius)}${arcTo((from + to) / 2)}${arcTo(to)}`)
    .join('')
}

/** Draws at most one tick per pixel of the track, however many keys there are. */
function traceTicks(positions: readonly number[], radius: number, lengthPx: number): string {
  const steps = Math.ceil(2 * Math.PI * radius)
  const [inner, outer] = [radius - lengthPx / 2, radius + lengthPx / 2]
  return [...new Set(positions.map((position) => Math.round(position * steps) / steps))]
    .map((position) => `M${formatPoint(position, inner)}L${formatPoint(position, outer)}`)
    .join('')
}
