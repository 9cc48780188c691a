import { memo } from 'react'
import type { DrawnView } from '../../../app/protocol/lab-views.ts'
import { EmptyState } from '../../controls/EmptyState.tsx'
import { t } from '../../i18n/translate.ts'
import type { DrawingProps } from './drawing-props.ts'
import { HistoryDrawing } from './HistoryDrawing.tsx'
import { RingDrawing } from './RingDrawing.tsx'
import { findLastChange, listDrawnRecords } from './view-records.ts'
import { WindowsDrawing } from './WindowsDrawing.tsx'
import './lab-views.css'

/** These drawings have small type, so they are enlarged to match the other figures. */
const zoom = 1.25
const paddingPx = { x: 16, y: 4 }

/** Draws a view whose kind changes in steps, at the last change up to `row`. */
export function LabViewDrawing(props: {
  view: DrawnView
  row: number
  widthPx: number
  heightPx: number
}) {
  const { view, row, widthPx, heightPx } = props
  const lists = listDrawnRecords(view)
  if (lists.every((records) => records.length === 0))
    return <EmptyState>{t('labViews.noData')}</EmptyState>
  return (
    <section
      className="lab-view"
      aria-label={view.title}
      style={{ zoom, width: widthPx / zoom, padding: `${paddingPx.y}px ${paddingPx.x}px` }}
    >
      <Drawing
        data={view}
        row={findLastChange(lists, row)}
        widthPx={widthPx / zoom - 2 * paddingPx.x}
        heightPx={heightPx / zoom - 2 * paddingPx.y}
      />
    </section>
  )
}

const Drawing = memo(function Drawing({ data: view, ...props }: DrawingProps<DrawnView>) {
  if (view.kind === 'ring') return <RingDrawing data={view.data} {...props} />
  if (view.kind === 'history') return <HistoryDrawing data={view.data} {...props} />
  return view.kind === 'windows' && <WindowsDrawing data={view.data} {...props} />
})
