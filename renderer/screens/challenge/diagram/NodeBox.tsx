import { t } from '../../../base/i18n/translate.ts'
import { tones } from '../../../panes/figure/parts/colors.ts'
import { type Box, ClientPill } from '../../../panes/figure/parts/shapes.tsx'
import { Label, measureText } from '../../../panes/figure/parts/text.tsx'
import type { NodeKind } from './design-graph.ts'
import type { MachineState } from './design-run.ts'
import { type DiagramLayout, hasDetailLine, lidPx, type PlacedNode } from './lay-out-diagram.ts'
import { MachineRow, QueueLane } from './MachineRow.tsx'

/** What was measured in a run of the design. */
export interface DiagramLoad {
  getState(machine: string): MachineState
  readonly bottleneck?: string | undefined
}

/** Symbols on a 16 px grid. A service has a square in its color, and a database is a cylinder. */
const symbols: Partial<Record<NodeKind, string>> = {
  cache: 'M9 1.5 3.5 9H8l-1 5.5L12.5 7H8z',
  broker: 'M2 4h12v8.5H2zM2 4.5 8 9l6-4.5',
  log: 'M1.5 4.5h13v7h-13zM5 4.5v7M8.2 4.5v7M11.4 4.5v7',
  objectStore: 'M2.5 4c0-2 11-2 11 0s-11 2-11 0l1.5 9c1 1.3 7 1.3 8 0l1.5-9',
  cdn: 'M8 2a6 6 0 1 0 0 12A6 6 0 0 0 8 2zM2 8h12M8 2c-3.5 3-3.5 9 0 12 3.5-3 3.5-9 0-12',
}

/** Draws a service, a database, or another part with a row for each of its machines. */
export function NodeBox(props: {
  placed: PlacedNode
  layout: DiagramLayout
  load: DiagramLoad | undefined
  /** The calls that the node receives per second, or null if they are unknown. */
  perSecond: number | null
  color: string
}) {
  const { layout, load, perSecond, color } = props
  const { node, ...box } = props.placed
  const { kind, title, rows } = node
  const { x, y, width, height } = box
  const rate = perSecond === null ? '' : t('challenge.perSecond', { rate: roundRate(perSecond) })
  if (kind === 'users') return <ClientPill {...box} name={title} />
  if (kind === 'balancer') return <Balancer box={box} title={title} />
  const { header, row: pitch } = layout.density
  const isCylinder = kind === 'database' || kind === 'disks'
  const top = y + (isCylinder ? lidPx - 4 : 0)
  const hasDetail = hasDetailLine(layout.density)
  const price = node.price > 0 ? t('challenge.dollars', { amount: node.price }) : ''
  const note = hasDetail ? price : rate || price
  const titleX = x + (isCylinder ? 10 : 28)
  const titleY = top + (hasDetail ? header / 2 - 3.5 : 19)
  const isBottleneck = rows.some(({ machine }) => machine === load?.bottleneck)
  const detail = isBottleneck ? t('challenge.isBottleneck') : node.detail
  const outline = {
    className: 'diagram-outline',
    fill: kind === 'external' ? 'var(--paper)' : tones.context.fill,
    stroke: tones[isBottleneck ? 'failure' : 'context'].line,
    strokeWidth: 1.25,
    strokeDasharray: rows.length === 0 ? '4 3' : undefined,
  }
  const rim = `a${width / 2} 6 0 0 0 ${width} 0`
  return (
    <>
      {isCylinder ? (
        <path
          {...outline}
          d={`M${x} ${y + 6}v${height - 12}${rim}V${y + 6}a${width / 2} 6 0 0 0 ${-width} 0z`}
        />
      ) : (
        <rect {...box} {...outline} rx={8} />
      )}
      {isCylinder && <path d={`M${x} ${y + 6}${rim}`} stroke={outline.stroke} />}
      {(kind === 'service' || kind === 'external') && (
        <rect x={x + 11} y={titleY - 10} width={10} height={10} rx={2.5} fill={color} />
      )}
      {symbols[kind] && (
        <path
          d={symbols[kind]}
          transform={`translate(${x + 8} ${titleY - 13})`}
          stroke="var(--ink2)"
          strokeWidth={1.25}
        />
      )}
      <Label
        {...{ x: titleX, y: titleY, size: 14, isBold: true }}
        maxWidth={x + width - titleX - 6 - measureText(note) * 0.95}
      >
        {title}
      </Label>
      <Label x={x + width - 9} y={titleY} anchor="end">
        {note}
      </Label>
      {hasDetail && (
        <>
          <Label
            {...{ x: x + 10, y: titleY + 18, isBold: isBottleneck }}
            ink={isBottleneck ? 'failure' : 'normal'}
            maxWidth={width - 14 - measureText(rate) * 0.9}
          >
            {detail}
          </Label>
          <Label x={x + width - 9} y={titleY + 18} anchor="end" ink="subject" isBold>
            {rate}
          </Label>
        </>
      )}
      {rows.map((row, index) => {
        const state = (row.machine !== null && load?.getState(row.machine)) || {}
        const rowY = top + header + index * pitch
        const rowHeight = pitch - (pitch > 25 ? 4 : 2)
        return (
          <g key={index}>
            <MachineRow
              box={{ x: x + 5, y: rowY, width: width - 10, height: rowHeight }}
              {...{ row, state, isBottleneck: row.machine === load?.bottleneck }}
            />
            {Boolean(state.queue) && (
              <QueueLane
                {...{ x: x + 2, y: rowY + rowHeight / 2, count: state.queue! }}
                maxWidth={layout.tierGap - 2}
              />
            )}
          </g>
        )
      })}
    </>
  )
}

export const roundRate = (perSecond: number): number =>
  perSecond < 10 ? Math.round(perSecond * 10) / 10 : Math.round(perSecond)

function Balancer({ box, title }: { box: Box; title: string }) {
  const [x, y] = [box.x + box.width / 2, box.y + box.height / 2]
  return (
    <>
      <rect
        {...box}
        rx={8}
        fill={tones.context.fill}
        stroke={tones.context.line}
        strokeWidth={1.25}
      />
      <g transform={box.height > box.width ? `rotate(-90 ${x} ${y})` : undefined}>
        <Label x={x} y={y + 4.5} anchor="middle" isBold>
          {title}
        </Label>
      </g>
    </>
  )
}
