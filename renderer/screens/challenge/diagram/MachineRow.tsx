import { t } from '../../../base/i18n/translate.ts'
import { tones } from '../../../panes/figure/parts/colors.ts'
import {
  type Box,
  getStripes,
  type Point,
  RequestDot,
} from '../../../panes/figure/parts/shapes.tsx'
import { Label, measureText } from '../../../panes/figure/parts/text.tsx'
import type { NodeRow } from './design-graph.ts'
import type { MachineState } from './design-run.ts'

const chipPx = 18
const percentPx = 36
const dotPitchPx = 10

/** Returns the outage or else the utilization of a machine, or '' if neither is known. */
export function formatMachineState({ outage, utilization }: MachineState): string {
  if (outage !== undefined) return t('challenge.outage', { outage })
  return utilization === undefined ? '' : t('challenge.percent', { share: utilization })
}

/** A machine with its zones. Gold fills the share of the time in which it is busy. */
export function MachineRow(props: {
  box: Box
  row: NodeRow
  state: MachineState
  isBottleneck: boolean
}) {
  const { box, row, state, isBottleneck } = props
  const { x, y, width, height } = box
  const { utilization = 0, outage } = state
  if (row.partitions !== undefined && outage === undefined)
    return <Partitions box={box} count={row.partitions} lags={state.lags ?? []} />
  const isHarmed = isBottleneck || outage !== undefined
  const baseline = y + height / 2 + 4.5
  const status = formatMachineState(state)
  const labelX = x + row.zones.length * chipPx + (row.zones.length > 0 ? 6 : 8)
  // The widest percentage is reserved, so that the label does not change during playback.
  const statusPx = status === '' ? 0 : Math.max(percentPx, measureText(status, { isBold: true }))
  const room = x + width - labelX - 5 - statusPx
  const label = row.labels.find((text) => measureText(text) * 0.95 <= room)
  return (
    <>
      <rect {...box} rx={5} fill={outage === 'crash' ? getStripes('failure') : 'var(--paper)'} />
      {outage !== 'crash' && (
        <rect {...box} width={width * utilization} rx={5} fill={tones.cost.fill} />
      )}
      <rect
        {...box}
        rx={5}
        stroke={isHarmed ? tones.failure.line : tones.context.line}
        strokeOpacity={isHarmed ? 1 : 0.55}
        strokeWidth={isBottleneck ? 2 : 1}
      />
      {row.zones.map((zone, index) => (
        <ZoneChip key={zone} x={x + 3 + index * chipPx} y={y + height / 2} zone={zone} />
      ))}
      <Label x={labelX} y={baseline} ink={row.machine === null ? 'normal' : 'strong'}>
        {label ?? ''}
      </Label>
      <Label
        x={x + width - 5}
        y={baseline}
        anchor="end"
        isBold
        ink={outage === undefined ? 'strong' : 'failure'}
      >
        {status}
      </Label>
    </>
  )
}

/** `y` is the middle of the chip. */
function ZoneChip({ x, y, zone }: Point & { zone: string }) {
  return (
    <>
      <circle cx={x + 8} cy={y} r={8} fill="var(--line)" />
      <Label x={x + 8} y={y + 4} anchor="middle" ink="strong">
        {zone}
      </Label>
    </>
  )
}

/** A partition is filled while it has records that a consumer group has not processed. */
function Partitions({ box, count, lags }: { box: Box; count: number; lags: readonly number[] }) {
  const pitch = (box.width + 2) / count
  return Array.from({ length: count }, (_, index) => {
    const x = box.x + index * pitch
    const hasLag = (lags[index] ?? 0) > 0
    return (
      <g key={index}>
        <rect
          {...{ ...box, x, width: pitch - 2 }}
          rx={2}
          fill={hasLag ? tones.subject.fill : 'var(--paper)'}
          stroke={tones[hasLag ? 'subject' : 'context'].line}
          strokeOpacity={hasLag ? 1 : 0.55}
        />
        <Label x={x + pitch / 2 - 1} y={box.y + box.height / 2 + 4.5} anchor="middle" isMono>
          {String(index)}
        </Label>
      </g>
    )
  })
}

/** The line in front of a machine, which ends at the point. A number precedes a long one. */
export function QueueLane({ x, y, count, maxWidth }: Point & { count: number; maxWidth: number }) {
  const isCounted = count * dotPitchPx + 8 > maxWidth
  const textWidth = isCounted ? measureText(String(count), { isBold: true }) + 2 : 0
  const dots = Math.min(count, Math.max(0, Math.floor((maxWidth - 8 - textWidth) / dotPitchPx)))
  const width = dots * dotPitchPx + textWidth + 8
  return (
    <>
      <rect
        {...{ x: x - width, y: y - 10, width, height: 20, rx: 5 }}
        fill="var(--paper)"
        stroke={tones.subject.line}
      />
      {isCounted && (
        <Label x={x - width + 5} y={y + 4.5} isBold>
          {String(count)}
        </Label>
      )}
      {Array.from({ length: dots }, (_, index) => (
        <RequestDot key={index} x={x - 9 - index * dotPitchPx} y={y} radius={3.8} />
      ))}
    </>
  )
}
