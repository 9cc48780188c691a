/** Requests travel between the services, above the latency of each request. */
import { useMemo } from 'react'
import { countSortedAtMost } from '../../../../../app/analysis/compare/binary-search.ts'
import { t } from '../../../../base/i18n/translate.ts'
import { type DrawingProps, type FigureKind, type Frame, marginPx } from '../../frame.ts'
import { LatencyDots, ScaleLine } from '../../parts/charts.tsx'
import { type Box, getRoutePath, getRoutePoint, type Point } from '../../parts/geometry.ts'
import { ArrowHead } from '../../parts/lines.tsx'
import { InstanceBox } from '../../parts/machines.tsx'
import { Cell, RequestDot } from '../../parts/shapes.tsx'
import { axisHeightPx, formatMs, roundUp, TimeAxis } from '../../parts/TimeAxis.tsx'
import { Label, Title } from '../../parts/text.tsx'
import { TrackLabel } from '../../parts/tracks.tsx'
import type { FlowData, FlowEdge, FlowNode } from './collect-flow.ts'
import { layOutFlow } from './lay-out-flow.ts'

const maxDotsPerEdge = 10

export const flow: FigureKind<FlowData> = {
  Drawing: FlowDrawing,
  describe({ requests, nodes }, frame) {
    const sent = requests.filter(({ event }) => frame.has(event))
    const ended = sent.filter(({ endEvent }) => frame.has(endEvent))
    const failed = ended.filter(({ isFailure }) => isFailure).length
    const counts = { succeeded: ended.length - failed, failed, pending: sent.length - ended.length }
    if (sent.length > 0) return t('flowFigure.summary', { sent: sent.length, ...counts })
    const count = nodes
      .filter(({ kind }) => kind === 'service' || kind === 'broker')
      .reduce((sum, { messages }) => sum + countSortedAtMost(messages, frame.row), 0)
    return count === 0 ? t('flowFigure.idle') : t('flowFigure.noRequests', { count })
  },
  choosePeriod: ({ lastEvent }, run) =>
    lastEvent < run.reader.count ? { fromMs: 0, toMs: run.getMs(lastEvent) } : undefined,
}

function FlowDrawing({ data, frame }: DrawingProps<FlowData>) {
  const { width, height } = frame
  const chartTop = height - axisHeightPx - (data.requests.length > 0 ? height * 0.22 : 12)
  const layout = useMemo(
    () =>
      layOutFlow(data, { x: marginPx, y: 6, width: width - 2 * marginPx, height: chartTop - 34 }),
    [data, width, chartTop],
  )
  const busiest = Math.max(
    1,
    ...data.edges.map(({ messages }) => countSortedAtMost(messages, frame.row)),
  )
  return (
    <>
      {data.edges.map((edge) => (
        <Edge
          key={`${edge.from}>${edge.to}`}
          edge={edge}
          route={layout.routes.get(edge)!}
          busiest={busiest}
          frame={frame}
        />
      ))}
      {data.nodes.map((node) => (
        <Node key={node.id} node={node} box={layout.boxes.get(node.id)!} frame={frame} />
      ))}
      {data.requests.length > 0 && <Latencies data={data} frame={frame} top={chartTop} />}
      <TimeAxis frame={frame} top={chartTop} />
    </>
  )
}

function Edge(props: { edge: FlowEdge; route: readonly Point[]; busiest: number; frame: Frame }) {
  const { edge, route, busiest, frame } = props
  const count = countSortedAtMost(edge.messages, frame.row)
  const recent = edge.messages
    .slice(Math.max(0, count - 200), count)
    .filter((event) => frame.depart(event) < 1)
  // Sampling by position keeps the same dots from one frame to the next.
  const step = 2 ** Math.ceil(Math.log2(Math.max(1, recent.length / maxDotsPerEdge)))
  const first = count - recent.length
  const end = route.at(-1)!
  return (
    <>
      <path
        d={getRoutePath(route)}
        stroke={count === 0 ? 'var(--line2)' : 'var(--subject-mid)'}
        strokeWidth={count === 0 ? 1 : 2 + (10 * count) / busiest}
        strokeDasharray={count === 0 ? '4 3' : undefined}
        strokeLinecap="butt"
      />
      <ArrowHead
        {...end}
        angle={end.x > route[0]!.x ? 0 : 180}
        tone={count === 0 ? 'context' : 'subject'}
      />
      {recent.map(
        (event, i) =>
          ((first + i) % step === 0 || frame.isFocus(event)) && (
            <RequestDot
              key={event}
              event={event}
              {...getRoutePoint(route, 0.1 + 0.85 * frame.depart(event))}
              isFocus={frame.isFocus(event)}
            />
          ),
      )}
    </>
  )
}

function Node({ node, box, frame }: { node: FlowNode; box: Box; frame: Frame }) {
  const count = countSortedAtMost(node.messages, frame.row)
  const failed = countSortedAtMost(node.failures, frame.row)
  const down = node.instances.filter((name) => frame.getOutage(name) === 'crash')
  const isDatabase = node.kind === 'database'
  const totals = {
    load: 'sent',
    service: 'received',
    broker: 'received',
    database: 'statements',
  } as const
  const maxWidth = box.width - 18
  const isCompact = box.height < 62
  const failure = failed > 0 && t('flowFigure.failed', { count: failed })
  const details = box.height >= 44 && (
    <>
      {!(isCompact && failure) && (
        <Label x={box.x + 12} y={box.y + 40} maxWidth={maxWidth}>
          {t(`flowFigure.${totals[node.kind]}`, { count })}
        </Label>
      )}
      {failure && (
        <Label
          x={box.x + 12}
          y={box.y + (isCompact ? 40 : 57)}
          maxWidth={maxWidth}
          ink="failure"
          isBold
        >
          {failure}
        </Label>
      )}
    </>
  )
  if (node.kind === 'load') {
    const center = { x: box.x + box.width / 2, anchor: 'middle', maxWidth } as const
    const middle = box.y + box.height / 2
    return (
      <>
        <Cell {...box} radius={Math.min(26, box.height / 2)} tone="context" state="hollow" />
        <Title {...center} y={middle + (details ? -3 : 5)}>
          {node.id}
        </Title>
        {details && (
          <Label {...center} y={middle + 14}>
            {t('flowFigure.sent', { count })}
          </Label>
        )}
      </>
    )
  }
  const hasReplicas = node.instances.length > 1
  // The box stands for the whole service, so it is down only if all of its instances are.
  const name =
    down.length > 0 && down.length < node.instances.length
      ? node.id
      : (node.instances[0] ?? node.id)
  return (
    <>
      {hasReplicas && <Cell {...box} x={box.x + 4} y={box.y - 4} radius={8} tone="context" />}
      <InstanceBox
        {...box}
        frame={frame}
        name={name}
        title={isDatabase ? t('flowFigure.database') : node.id}
        note={hasReplicas ? `${node.instances.length - down.length}/${node.instances.length}` : ''}
      >
        {details}
      </InstanceBox>
    </>
  )
}

function Latencies({ data, frame, top }: DrawingProps<FlowData> & { top: number }) {
  const { run, coverRow } = frame
  const bottom = frame.height - axisHeightPx - 5
  const maxMs = useMemo(() => {
    const latencies = data.requests
      .filter(({ endEvent = Infinity }) => endEvent <= (coverRow ?? data.lastEvent))
      .map(({ event, endEvent }) => run.getMs(endEvent) - run.getMs(event))
    return roundUp(latencies.reduce((max, ms) => Math.max(max, ms), 1))
  }, [data, run, coverRow])
  return (
    <>
      <TrackLabel
        y={(top + bottom) / 2 + 6}
        title={t('flowFigure.latency')}
        detail={t('flowFigure.ofEachRequest')}
      />
      <ScaleLine frame={frame} y={top} text={formatMs(maxMs)} />
      <LatencyDots
        {...{ frame, maxMs }}
        requests={data.requests}
        ceiling={top}
        floor={bottom}
        at="endEvent"
      />
    </>
  )
}
