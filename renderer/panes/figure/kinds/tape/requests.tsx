/** Each request is a column: it drops onto a stored row and a running total, and gets a reply. */
import type { TapeRequests } from '../../../../../app/sdk/orrery.d.ts'
import { t } from '../../../../base/i18n/translate.ts'
import { axisLeftPx, clamp, type DrawingProps, type FigureKind, marginPx } from '../../frame.ts'
import { Cell, Highlight } from '../../parts/shapes.tsx'
import { TrackLabel } from '../../parts/TimeAxis.tsx'
import { Label } from '../../parts/text.tsx'
import { Column, IncomingEntry, type TapeLayout } from './TapeColumn.tsx'
import { listColumns } from './tape-state.ts'

const minPitch = 120

export const requests: FigureKind<TapeRequests> = {
  Drawing: TapeDrawing,
  describe({ entries, summaries }, frame) {
    const sent = entries.filter(({ event }) => frame.has(event))
    const numbers = summaries.findLast(({ event }) => frame.has(event))?.numbers ?? []
    return t('tapeFigure.summary', {
      count: sent.length,
      repeats: sent.filter(({ isRepeat }) => isRepeat).length,
      numbers: numbers.map(({ value, label }) => `${value} ${label}`).join(', '),
    })
  },
}

function TapeDrawing({ data, frame }: DrawingProps<TapeRequests>) {
  const { tracks } = data
  const width = frame.width - marginPx - axisLeftPx
  const capacity = clamp(data.entries.length, 5, Math.max(5, Math.floor(width / minPitch)))
  const { columns, hiddenCount } = listColumns(data, frame.row, capacity)
  const pitch = width / capacity
  const extra = (frame.height - 460) / 8
  const row = { y: 112 + extra, height: 46 }
  const reply = { y: frame.height - 46, height: 36 }
  const baseY = reply.y - 48 - extra
  const top = data.totals.reduce((max, { total }) => Math.max(max, total), data.scale ?? 1)
  const layout: TapeLayout = {
    pitch,
    row,
    reply,
    baseY,
    unitPx: (baseY - row.y - row.height - 62) / top,
    getX(entry) {
      const index = columns.findIndex((column) => column.entry.event === entry)
      return index < 0 ? undefined : axisLeftPx + (index + 0.5) * pitch
    },
  }
  const numbers = data.summaries.findLast(({ event }) => frame.has(event))?.numbers ?? []
  const band = { frame, x: marginPx - 10, width: frame.width - 2 * marginPx + 20 }
  const totalsY = row.y + row.height + 14
  const hidden = hiddenCount > 0 && { detail: t('tapeFigure.earlier', { count: hiddenCount }) }
  return (
    <>
      <Highlight {...band} part="rows" y={row.y - 8} height={row.height + 16} />
      <Highlight {...band} part="totals" y={totalsY} height={baseY - totalsY + 8} />
      <Highlight {...band} part="replies" y={reply.y - 7} height={reply.height + 14} />
      <TrackLabel y={40} {...tracks.entries} {...hidden} />
      <g data-machine={data.instance}>
        <TrackLabel y={row.y + row.height / 2} {...tracks.rows} />
      </g>
      <TrackLabel y={baseY - 140} {...tracks.totals} />
      <TrackLabel y={reply.y + reply.height / 2} {...tracks.replies} />
      {numbers.map(({ value, label, isFailure }, index) => {
        const y = baseY - 92 + 62 * index
        return (
          <g key={label}>
            <Label x={marginPx} y={y} size={30} isBold ink={isFailure ? 'failure' : 'strong'}>
              {String(value)}
            </Label>
            <Label x={marginPx} y={y + 22} ink={isFailure ? 'failure' : 'normal'} maxWidth={140}>
              {label}
            </Label>
          </g>
        )
      })}
      {data.rows.length === 0 && (
        <Cell x={axisLeftPx + 4} width={width - 8} {...row} tone="context" state="missing" />
      )}
      <path d={`M${axisLeftPx} ${baseY}h${width}`} stroke="var(--line2)" />
      {columns.map((column) => (
        <Column key={column.entry.event} {...{ data, frame, layout, column }} />
      ))}
      {columns.length < capacity && (
        <IncomingEntry data={data} frame={frame} x={axisLeftPx + (columns.length + 0.5) * pitch} />
      )}
    </>
  )
}
