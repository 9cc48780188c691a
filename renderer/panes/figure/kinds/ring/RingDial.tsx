/** The ring itself: who owns each range now and before the last change, and where the keys are. */
import { t } from '../../../../base/i18n/translate.ts'
import { findLatest } from '../../../../workspace/current-run/view-records.ts'
import { centerBox, type Point } from '../../parts/geometry.ts'
import { ArrowHead, Stroke } from '../../parts/lines.tsx'
import { Highlight } from '../../parts/shapes.tsx'
import { Label, Title } from '../../parts/text.tsx'
import { groupPaths, type RingLayout, type RingProps } from './lay-out-ring.ts'
import { computeArcs, type RingArc, toShare } from './ring-state.ts'

/** A ring with more tokens shows only their ranges. */
const maxMarkers = 12
const bandPx = 24

function getPoint({ center }: RingLayout, share: number, radius: number): Point {
  const angle = 2 * Math.PI * share
  return { x: center.x + radius * Math.sin(angle), y: center.y - radius * Math.cos(angle) }
}

const format = ({ x, y }: Point) => `${x.toFixed(1)} ${y.toFixed(1)}`

/** The arc has two halves, so that it can also be a full circle. */
function getArcPath(layout: RingLayout, from: number, to: number, radius: number): string {
  const at = (share: number) => format(getPoint(layout, share, radius))
  const arc = `A${radius} ${radius} 0 0 1 `
  return `M${at(from)}${arc}${at((from + to) / 2)}${arc}${at(to)}`
}

function Band(props: { layout: RingLayout; arcs: RingArc[]; radius: number; width: number }) {
  const { layout, arcs, radius, width } = props
  const gap = arcs.length <= 32 ? 0.0012 : 0
  const shapes = arcs.map(({ from, to, owner }) => {
    const path = getArcPath(layout, from + gap, Math.max(from + gap, to - gap), radius)
    return [layout.getColor(owner), path] as const
  })
  return groupPaths(shapes).map(([color, d]) => (
    <path key={color} d={d} stroke={color} strokeWidth={width} strokeLinecap="butt" />
  ))
}

export function RingDial(props: RingProps) {
  const { data, frame, layout } = props
  const { center, radius, names } = layout
  const { current, previous } = computeArcs(data, frame.row)
  const hasMarkers = data.ticks === undefined && current.length <= maxMarkers
  const width = hasMarkers ? 12 : bandPx
  const innerRadius = radius - 23
  const lines = findLatest(data.rules, frame.row)?.text.split('\n').slice(0, 3) ?? []
  const reach = radius + (layout.hasNames ? 50 : 20)
  return (
    <>
      <Highlight frame={frame} part="ring" {...centerBox(center, 2 * reach, 2 * reach)} />
      {current.length === 0 && (
        <circle cx={center.x} cy={center.y} r={radius} stroke="var(--line)" strokeWidth={2} />
      )}
      <Band layout={layout} arcs={current} radius={radius} width={width} />
      <Band layout={layout} arcs={previous} radius={innerRadius} width={6} />
      {previous.length > 0 && (
        <Label x={center.x} y={center.y - innerRadius + 23} anchor="middle" ink="faint">
          {t('ringFigure.before')}
        </Label>
      )}
      {data.ticks?.map(({ position, label }) => {
        const { x, y } = getPoint(layout, toShare(data, position), radius)
        return (
          <Label key={position} x={x} y={y + 4.5} anchor="middle" ink="inverse" isBold>
            {label.slice(0, 2)}
          </Label>
        )
      })}
      <Keys {...props} hasArcs={current.length > 0} width={width} />
      {hasMarkers &&
        current.map(({ to, owner }) => {
          const { x, y } = getPoint(layout, to, radius)
          return (
            <g key={to}>
              <rect
                {...centerBox({ x, y }, 26, 26)}
                rx={7}
                fill={layout.getColor(owner)}
                stroke="var(--paper)"
                strokeWidth={2.5}
              />
              <Title x={x} y={y + 5} anchor="middle" ink="inverse">
                {String(names.indexOf(owner) + 1)}
              </Title>
            </g>
          )
        })}
      {hasMarkers && current.length > 0 && (
        <>
          <Stroke d={getArcPath(layout, 0.41, 0.585, innerRadius - 18)} />
          <ArrowHead {...getPoint(layout, 0.59, innerRadius - 18)} angle={0.585 * 360} />
        </>
      )}
      {lines.map((line, i) => (
        <Label
          key={line}
          x={center.x}
          y={center.y + 12 + 19 * (i - (lines.length - 1) / 2) - (i === 0 ? 5 : 0)}
          anchor="middle"
          size={i === 0 ? 17 : 13}
          isBold={i === 0}
          maxWidth={2 * innerRadius - 6}
        >
          {line}
        </Label>
      ))}
    </>
  )
}

/** A key has the color of its first owner, so it differs from its range if it has to move. */
function Keys({ layout, hasArcs, width }: RingProps & { hasArcs: boolean; width: number }) {
  const { keys, radius, hasNames, getColor } = layout
  if (hasNames)
    return keys.map(({ key, position, firstOwner }) => {
      const dot = getPoint(layout, position, radius + width / 2 + 9)
      const text = getPoint(layout, position, radius + width / 2 + 30)
      return (
        <g key={key}>
          <circle cx={dot.x} cy={dot.y} r={5} fill={getColor(firstOwner)} />
          <Label x={text.x} y={text.y + 4.5} anchor="middle" ink="strong" isMono maxWidth={34}>
            {key}
          </Label>
        </g>
      )
    })
  if (hasArcs) return null
  const marks = keys.map(({ position, owner }) => {
    const [from, to] = [-10, 10].map((px) => format(getPoint(layout, position, radius + px)))
    return [getColor(owner), `M${from}L${to}`] as const
  })
  return groupPaths(marks).map(([color, d]) => <path key={color} d={d} stroke={color} />)
}
