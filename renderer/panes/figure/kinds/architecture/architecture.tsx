/** An architecture diagram with one request that moves through it and the rows that it leaves. */
import type { ArchitectureData, ArchitectureRoute } from '../../../../../app/model/sdk/orrery.d.ts'
import { t } from '../../../../base/i18n/translate.ts'
import {
  type DrawingProps,
  type FigureKind,
  type FigureRun,
  type Frame,
  marginPx,
} from '../../frame.ts'
import { RowCell } from '../../parts/cells.tsx'
import { MovingDots } from '../../parts/dots.tsx'
import { type Box, getPointAlong, type Point } from '../../parts/geometry.ts'
import { Arrow } from '../../parts/lines.tsx'
import { InstanceBox } from '../../parts/machines.tsx'
import { Label, Title } from '../../parts/text.tsx'

type Hop = ArchitectureRoute['hops'][number]

const headingPx = 34
const rowPitchPx = 23

export const architecture: FigureKind<ArchitectureData> = {
  Drawing: ArchitectureDrawing,
  describe(data, { run, focusEvent, has }) {
    const hops = chooseRoute(data, run, focusEvent)?.hops ?? []
    const arrived = hops.filter(({ event, isFailure }) => has(event) && !isFailure)
    const machines = new Set(arrived.map(({ to }) => to)).size
    return machines ? t('architectureFigure.summary', { machines }) : t('architectureFigure.idle')
  },
  chooseSubject: chooseRoute,
  choosePeriod(data, run, focusEvent) {
    const route = chooseRoute(data, run, focusEvent)
    if (!route) return undefined
    const events = [route, ...route.hops, ...route.rows].map(({ event }) => event)
    const [fromMs, toMs] = [run.getMs(route.event), run.getMs(Math.max(...events))]
    const marginMs = (toMs - fromMs) / 25
    return { fromMs: fromMs - marginMs, toMs: toMs + marginMs }
  },
}

function chooseRoute({ routes }: ArchitectureData, run: FigureRun, focusEvent: number) {
  // The last event stands for the result as a whole.
  const request = focusEvent < run.reader.count ? run.getRequest(focusEvent) : 0
  // An input that has no route, such as one with a mistyped path, leaves the previous one in view.
  const earlierInputs = routes
    .filter(({ event }) => run.isInput(focusEvent) && run.isInput(event) && event < focusEvent)
    .sort((a, b) => a.event - b.event)
  return (
    // The row that starts a request has no request ID.
    routes.find(({ event }) => event === focusEvent) ??
    routes.find(({ event }) => request > 0 && run.getRequest(event) === request) ??
    earlierInputs.at(-1) ??
    routes.find(({ rows }) => rows.some(({ isWrong }) => isWrong)) ??
    routes[0]
  )
}

function placeBox([x = 0, y = 0, width = 10, height = 10]: readonly number[], frame: Frame): Box {
  const across = (frame.width - 2 * marginPx) / 100
  const down = (frame.height - headingPx - 6) / 100
  return {
    x: marginPx + x * across,
    y: headingPx + y * down,
    width: width * across,
    height: height * down,
  }
}

/** Returns the ends of an arrow. Between boxes above each other, it leaves room for a label. */
function connect(a: Box, b: Box): [Point, Point] {
  const left = Math.max(a.x, b.x)
  if (left < Math.min(a.x + a.width, b.x + b.width)) {
    const [x, fromY, toY] =
      a.y < b.y ? [left + 8, a.y + a.height, b.y] : [left + 19, a.y, b.y + b.height]
    return [
      { x, y: fromY },
      { x, y: toY },
    ]
  }
  const [fromX, toX] = a.x < b.x ? [a.x + a.width, b.x] : [a.x, b.x + b.width]
  return [
    { x: fromX, y: a.y + 18 },
    { x: toX, y: b.y + 18 },
  ]
}

function ArchitectureDrawing({ data, frame }: DrawingProps<ArchitectureData>) {
  const route = chooseRoute(data, frame.run, frame.focusEvent)
  const boxes = new Map(data.nodes.map(({ name, box }) => [name, placeBox(box, frame)]))
  const getKey = ({ from, to }: Hop): string => `${from} ${to}`
  const links = new Map(
    data.routes
      .flatMap(({ hops }) => hops)
      .filter(({ from, to }) => boxes.has(from) && boxes.has(to))
      .map((hop) => [getKey(hop), hop]),
  )
  const rows = route?.rows.filter(({ event }) => frame.has(event)) ?? []
  return (
    <>
      <Title x={marginPx} y={22} size={16} maxWidth={frame.width - 2 * marginPx}>
        {route?.title ?? ''}
      </Title>
      {data.nodes.map(({ name, about }) => (
        <ServiceBox
          key={name}
          {...{ frame, name, about }}
          box={boxes.get(name)!}
          changes={rows.filter(({ node }) => node === name)}
        />
      ))}
      {[...links].map(([key, { from, to }]) => (
        <Link
          key={key}
          frame={frame}
          ends={[boxes.get(from)!, boxes.get(to)!]}
          hops={route?.hops.filter((hop) => getKey(hop) === key) ?? []}
          isTwoWay={links.has(`${to} ${from}`)}
        />
      ))}
    </>
  )
}

function ServiceBox(props: {
  frame: Frame
  name: string
  about: string | undefined
  box: Box
  changes: ArchitectureRoute['rows']
}) {
  const { frame, name, about, box } = props
  const rows = [...new Map(props.changes.map((row) => [row.key, row])).values()]
  const capacity = Math.max(1, Math.floor((box.height - 30) / rowPitchPx))
  const shown = rows.length > capacity ? rows.slice(0, capacity - 1) : rows
  const hidden = rows.slice(shown.length)
  const getY = (index: number): number => box.y + 29 + index * rowPitchPx
  return (
    <InstanceBox {...{ frame, name }} {...box} titleY={box.y + 20} lines={rows[0] ? [] : [about]}>
      {shown.map(({ key, event, text, isWrong }, index) => (
        <RowCell
          key={key}
          {...{ event, text }}
          x={box.x + 4}
          y={getY(index)}
          width={box.width - 8}
          height={rowPitchPx - 3}
          tone={isWrong ? 'failure' : 'subject'}
        />
      ))}
      {hidden.length > 0 && (
        <Label
          x={box.x + 11}
          y={getY(shown.length) + 14}
          isFailure={hidden.some((row) => row.isWrong)}
        >
          {t('architectureFigure.more', { count: hidden.length })}
        </Label>
      )}
    </InstanceBox>
  )
}

function Link(props: { frame: Frame; ends: [Box, Box]; hops: Hop[]; isTwoWay: boolean }) {
  const { frame, ends, hops, isTwoWay } = props
  const [from, to] = connect(...ends)
  const arrived = hops.filter(({ event }) => frame.has(event))
  const latest = arrived.at(-1)
  const count = arrived.filter(({ label }) => label === latest?.label).length
  // Of two labels on one link, each is near the tip of its arrow.
  const offset = isTwoWay ? Math.sign(to.y - from.y) * 9 : 0
  return (
    <g data-event={latest?.event}>
      <Arrow
        {...{ from, to }}
        tone={latest ? (latest.isFailure ? 'failure' : 'subject') : 'context'}
      />
      {latest && from.x === to.x && (
        <Label
          x={Math.max(ends[0].x, ends[1].x) + (isTwoWay || from.y > to.y ? 26 : 16)}
          y={(from.y + to.y) / 2 + 4.5 + offset}
          maxWidth={Math.min(ends[0].width, ends[1].width)}
          isFailure={latest.isFailure}
        >
          {count > 1 ? `${count}× ${latest.label}` : latest.label}
        </Label>
      )}
      <MovingDots
        frame={frame}
        items={hops}
        hops={0.3}
        radius={6}
        route={(share) => getPointAlong([from, to], share)}
      />
    </g>
  )
}
