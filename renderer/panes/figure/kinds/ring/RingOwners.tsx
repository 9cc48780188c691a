/** Each owner with the keys that it stores. A key keeps the color of its first owner. */
import { t } from '../../../../base/i18n/translate.ts'
import { ease, interpolate } from '../../frame.ts'
import { Placeholder } from '../../parts/cells.tsx'
import { DotPile } from '../../parts/dots.tsx'
import type { Box } from '../../parts/geometry.ts'
import { InstanceBox } from '../../parts/machines.tsx'
import { centerText, Label, measureText } from '../../parts/text.tsx'
import { groupPaths, ownerWidth, type RingProps } from './lay-out-ring.ts'
import { isPresent, listStays, type Stay } from './ring-state.ts'

/** The height of the line of waiting calls above an owner's keys. */
const queuePx = 18

export function RingOwners(props: RingProps) {
  const { frame, layout } = props
  return (
    <>
      {layout.names
        .filter((name) => frame.has(layout.joins.get(name)))
        .map((name) => (
          <Owner key={name} {...props} name={name} />
        ))}
      <StoredKeys {...props} />
    </>
  )
}

function Owner({ data, frame, layout, name }: RingProps & { name: string }) {
  const { ownerX: x, laneX, right, pitch, sizes } = layout
  const height = Math.min(56, pitch - 4)
  const y = layout.getY(name) - height / 2
  const hasCount = height >= 40 && data.keys !== undefined
  const titleY = hasCount ? y + height / 2 - 4 : y + height / 2 + 5
  const waiting = (data.calls ?? []).filter(
    ({ owner, event, endEvent }) => owner === name && frame.has(event) && !frame.has(endEvent),
  )
  const queueY = layout.getY(name) - getLaneHeight(pitch) / 2 + 7
  const room = Math.floor((right - laneX - 100) / 11)
  const line = { x: laneX, y: queueY - 5.5, width: 11 * room, height: 11 }
  return (
    <>
      <InstanceBox {...{ frame, name, x, y, height, titleY }} width={ownerWidth} />
      <rect x={x + 11} y={titleY - 11} width={12} height={12} rx={3} fill={layout.getColor(name)} />
      {hasCount && (
        <Label x={x + 12} y={titleY + 18} maxWidth={ownerWidth - 14}>
          {t('ringFigure.size', { count: sizes.get(name) ?? 0, noun: getNoun(data.noun) })}
        </Label>
      )}
      <DotPile
        frame={frame}
        items={waiting.slice(0, room)}
        box={line}
        side="left"
        maxPitch={11}
        tone="cost"
      />
      {waiting.length > 2 && (
        <Label x={laneX + 8 + 11 * Math.min(room, waiting.length)} y={queueY + 4.5} isBold>
          {t('ringFigure.waiting', { count: waiting.length })}
        </Label>
      )}
    </>
  )
}

export const getNoun = (noun: string | undefined): string => noun ?? t('ringFigure.keys')

const getLaneHeight = (pitch: number) => Math.min(72, pitch - 8)

/** Returns a function that locates a key. Keys fill the columns of a lane from the left. */
function createGrid({ data, layout }: RingProps, stays: readonly Stay[]): (stay: Stay) => Box {
  const { laneX, right, hasNames, names } = layout
  const width = right - laneX
  // The minimum keeps the scale the same in variants that fill their lanes differently.
  const keyCount = stays.filter(({ source }) => !source).length
  const minimum = Math.ceil((2.3 * keyCount) / Math.max(2, names.length - 1))
  const capacity = stays.reduce((max, { slot }) => Math.max(max, slot + 1), Math.max(1, minimum))
  const top = data.calls ? queuePx : 0
  const height = Math.max(4, getLaneHeight(layout.pitch) - top)
  if (hasNames) {
    const step = Math.min(64, width / capacity)
    const size = { width: step - 4, height: Math.min(32, height) }
    return ({ owner, slot }) => ({
      x: laneX + slot * step,
      y: layout.getY(owner) + (top - size.height) / 2,
      ...size,
    })
  }
  const rows = Math.ceil(Math.sqrt((capacity * height) / width))
  const step = Math.min(height / rows, width / Math.ceil(capacity / rows), 14)
  return ({ owner, slot }) => ({
    x: laneX + Math.floor(slot / rows) * step,
    y: layout.getY(owner) + top / 2 + ((slot % rows) - rows / 2) * step,
    width: step * 0.8,
    height: step * 0.8,
  })
}

function StoredKeys(props: RingProps) {
  const { data, frame, layout } = props
  const stays = listStays(data).filter(({ owner }) => layout.names.includes(owner))
  const locate = createGrid(props, stays)
  const vacated = stays.filter(({ endEvent }) => frame.has(endEvent)).map(locate)
  const shown = stays.flatMap((stay) => {
    const color = layout.getColor(stay.firstOwner)
    if (isPresent(stay, frame.row)) return { stay, color, box: locate(stay) }
    const share = stay.source && !frame.has(stay.event) ? frame.approach(stay.event, 0.6) : 0
    if (share === 0 || !layout.names.includes(stay.source!.owner)) return []
    const [from, to, eased] = [locate(stay.source!), locate(stay), ease(share)]
    const box = { ...to, x: interpolate(from.x, to.x, eased), y: interpolate(from.y, to.y, eased) }
    return { stay, color, box }
  })
  if (!layout.hasNames) {
    const toPath = ({ x, y, width }: Box) => {
      const side = width.toFixed(1)
      return `M${x.toFixed(1)} ${y.toFixed(1)}h${side}v${side}h-${side}z`
    }
    return groupPaths([
      ...vacated.map((box) => ['var(--line)', toPath(box)] as const),
      ...shown.map(({ color, box }) => [color, toPath(box)] as const),
    ]).map(([color, d]) => <path key={color} d={d} fill={color} />)
  }
  // A copy that has just left its source would cover that name.
  const labeled = shown.filter(({ box }, i) =>
    shown.slice(i + 1).every(({ box: other }) => !overlaps(box, other)),
  )
  return (
    <>
      {shown.map(({ stay: { event, source, owner, slot }, box }) => {
        if (source === undefined || !frame.has(event) || layout.pitch < 52) return null
        const number = layout.names.indexOf(source.owner) + 1
        const text = t('ringFigure.from', { number })
        const isAbove = layout.getY(source.owner) < layout.getY(owner)
        return (
          <Label
            key={`${owner} ${slot}`}
            {...centerText(box)}
            y={box.y + box.height + 15}
            maxWidth={box.width + 6}
          >
            {measureText(text) <= box.width + 6 ? text : `${isAbove ? '↓' : '↑'} ${number}`}
          </Label>
        )
      })}
      {vacated.map((box) => (
        <Placeholder key={`${box.x} ${box.y}`} {...box} />
      ))}
      {shown.map((item) => {
        const { stay, color, box } = item
        return (
          <g key={`${stay.owner} ${stay.slot}`}>
            <rect {...box} rx={2} fill={color} data-event={stay.event} data-key={stay.key} />
            {labeled.includes(item) && box.width >= 24 && box.height >= 16 && (
              <Label {...centerText(box)} ink="inverse" isMono isBold maxWidth={box.width}>
                {stay.key}
              </Label>
            )}
          </g>
        )
      })}
    </>
  )
}

const overlaps = (a: Box, b: Box): boolean =>
  Math.abs(a.x - b.x) < a.width && Math.abs(a.y - b.y) < a.height
