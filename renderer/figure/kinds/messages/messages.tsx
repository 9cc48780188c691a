/** Messages travel between services, queues, and tables, below their counts. */
import type { MessageRoute, MessagesData } from '../../../../app/sdk/orrery.d.ts'
import { t } from '../../../i18n/translate.ts'
import { type DrawingProps, type FigureKind, type Frame, marginPx } from '../../frame.ts'
import { ArrowHead, Cell, Highlight, type Point, RequestDot } from '../../parts/shapes.tsx'
import { BigNumber, Label, measureText } from '../../parts/text.tsx'
import { listStays } from './follow-messages.ts'
import { getPointAlong, layOutRoute } from './lay-out-route.ts'
import { MessageHistory, measureHistory } from './MessageHistory.tsx'
import { type Board, getMaxHeight, hops, type PlacedBox, Queue, Service } from './MessagePlaces.tsx'
import { isTable, MessageTables } from './MessageTables.tsx'

const countersHeight = 48

export const messages: FigureKind<MessagesData> = {
  Drawing: MessagesDrawing,
  describe(data, frame) {
    const counts = listCounts(data, frame).map(({ count, label }) => `${count} ${label}`)
    return t('messagesFigure.summary', { counts: counts.join(', ') })
  },
}

const listCounts = ({ counters }: MessagesData, frame: Frame) =>
  counters
    .map((counter) => ({
      ...counter,
      count: counter.events.filter(({ event }) => frame.has(event)).length,
    }))
    .filter(({ count, isFailure }) => count > 0 || !isFailure)

function layOutPlaces(data: MessagesData, frame: Frame): Map<string, PlacedBox> {
  const unitX = (frame.width - 2 * marginPx) / 100
  const unitY = (frame.height - countersHeight - measureHistory(data, frame.height) - 14) / 100
  return new Map(
    data.places.map((place) => {
      const [x = 0, y = 0, width = 0, height = 0] = place.box
      // A box that is taller than its content needs keeps its center.
      const used = Math.min(height * unitY, getMaxHeight(place))
      const top = countersHeight + (y + height / 2) * unitY - used / 2
      const area = { x: marginPx + x * unitX, y: top, width: width * unitX, height: used }
      return [place.name, { ...place, area }]
    }),
  )
}

function MessagesDrawing({ data, frame: given }: DrawingProps<MessagesData>) {
  // The last event stands for the result as a whole, so it selects no item.
  const isWholeRun = given.focusEvent >= given.run.reader.count
  const frame = isWholeRun ? { ...given, isFocus: () => false } : given
  const places = layOutPlaces(data, frame)
  const board = { data, frame, places, stays: listStays(data, frame.run.reader) }
  return (
    <>
      <Counters data={data} frame={frame} />
      {[...places.values()].map((place) => {
        const { name, shape, area } = place
        if (isTable(place)) return null
        if (shape === 'service') return <Service key={name} {...board} place={place} />
        if (shape !== 'frame') return <Queue key={name} {...board} place={place} />
        return (
          <g key={name}>
            <rect {...area} rx={8} stroke="var(--line2)" />
            <Label x={area.x + 12} y={area.y + 19} maxWidth={area.width - 20}>
              {place.title ?? name}
            </Label>
          </g>
        )
      })}
      {data.routes?.map((route) => (
        <Route key={`${route.from} ${route.to}`} {...board} route={route} />
      ))}
      <MessageTables {...board} />
      <MessageHistory {...board} />
    </>
  )
}

function Counters({ data, frame }: DrawingProps<MessagesData>) {
  let x = marginPx
  return (
    <>
      {listCounts(data, frame).map(({ label, count, isFailure = false }) => {
        const left = x
        x += Math.max(2, String(count).length) * 20 + measureText(label, { size: 14 }) + 30
        return (
          <BigNumber key={label} x={left} y={31} value={`${count}`} {...{ label, isFailure }} />
        )
      })}
      <Highlight frame={frame} part="counters" x={marginPx - 8} y={2} width={x - 24} height={39} />
    </>
  )
}

/** Returns the positions of the items on a route, without those that would cover another. */
function listTravelers({ frame, stays }: Board, from: PlacedBox, to: PlacedBox, route: Point[]) {
  const travelers: (Point & { event: number })[] = []
  for (const { event, place, from: source } of stays) {
    const share = place === to.name && source === from.name ? frame.approach(event, hops) : 0
    if (share === 0 || share === 1) continue
    const { x, y } = getPointAlong(route, 0.15 + 0.7 * share)
    if (travelers.every((other) => Math.hypot(other.x - x, other.y - y) >= 20))
      travelers.push({ event, x, y })
  }
  return travelers
}

function Route({ route, ...board }: Board & { route: MessageRoute }) {
  const { places } = board
  const [from, to] = [places.get(route.from), places.get(route.to)]
  if (from === undefined || to === undefined) return null
  const points = layOutRoute(from.area, to.area)
  const [before, end] = [points.at(-2)!, points.at(-1)!]
  const isVertical = points.length === 2
  const middle = getPointAlong(points, points.length === 3 ? 0.72 : 0.5)
  // Between two tables, each line has its own arrow, and the label is their heading.
  const isHeading = isTable(from) && isTable(to)
  return (
    <>
      {route.label !== undefined && (
        <Label
          x={middle.x + (isVertical ? 10 : 0)}
          y={isHeading ? to.area.y + 15 : middle.y + (isVertical ? 4 : -7)}
          anchor={isVertical ? 'start' : 'middle'}
          hasHalo
        >
          {route.label}
        </Label>
      )}
      {!isHeading && (
        <>
          <path
            d={`M${points.map(({ x, y }) => `${x} ${y}`).join('L')}`}
            stroke="var(--line2)"
            strokeWidth={1.25}
          />
          <ArrowHead
            {...end}
            angle={(Math.atan2(end.y - before.y, end.x - before.x) * 180) / Math.PI}
          />
          {listTravelers(board, from, to, points).map(({ event, x, y }) =>
            from.shape === 'line' || to.shape === 'line' ? (
              <RequestDot key={event} x={x} y={y} />
            ) : (
              <Cell key={event} x={x - 9} y={y - 6} width={18} height={12} radius={6} />
            ),
          )}
        </>
      )}
    </>
  )
}
