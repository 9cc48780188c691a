import { type KeyboardEvent, useId, useMemo } from 'react'
import { formatShortcut } from '../../../base/commands/command-registry.ts'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { useVirtualList } from '../../../base/controls/use-virtual-list.ts'
import { t } from '../../../base/i18n/translate.ts'
import type { RunStore } from '../../../workspace/current-run/run-store.ts'
import { useRun, useRunStore } from '../../../workspace/current-run/use-run.ts'
import { createWhatIfMenuHandler } from '../../../workspace/run-history/branch-run.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { type DisplayedLane, useDisplayedLanes } from '../use-displayed-lanes.ts'
import {
  countLaneHeaderRows,
  formatLaneHeader,
  getDescriptionHeaderX,
  getLifelineX,
  layOutSequenceColumns,
  maxRenderedSequenceSteps,
  type SequenceColumnLayout,
  sequenceStepHeightPx,
} from './columns.ts'
import { SequenceDiagramSvg } from './SequenceDiagramSvg.tsx'
import { SequenceStepRow } from './SequenceStepRow.tsx'
import './sequence.css'

/** A sequence diagram of the run. Time runs downward, and each instance has a lifeline. */
export function SequenceDiagramPane() {
  const rows = useRun((run) => run.rows)
  const allLanes = useDisplayedLanes()
  const trace = useRun((run) => run.reader)
  const route = useRun((run) => run.filter.rows)
  const lanes = useMemo(() => {
    if (route === undefined) return allLanes
    const used = new Set([...route].flatMap((row) => [trace.instance(row), trace.peer(row)]))
    return allLanes.filter(({ number }) => used.has(number))
  }, [allLanes, trace, route])
  const isRunning = useRun(({ phase }) => phase === 'starting' || phase === 'running')
  // The list stays mounted while the next run starts, so that it does not lose focus.
  if (rows === 0 && !isRunning) {
    return (
      <EmptyState>
        <p>{t('sequence.empty')}</p>
        <EmptyRunHint>{t('sequence.runFirst', { keys: formatShortcut('run') ?? '' })}</EmptyRunHint>
      </EmptyState>
    )
  }
  return <StepList lanes={lanes} />
}

function StepList({ lanes }: { lanes: readonly DisplayedLane[] }) {
  const store = useRunStore()
  const indexes = useRun((run) => run.indexes)
  const cursorRow = useRun((run) => run.cursorRow)
  // Steps change when rows arrive and when the filter changes, so both must trigger a render.
  const rows = useRun((run) => run.rows)
  useRun((run) => run.filter)
  const { steps, trace } = indexes
  const cursor = steps.indexAt(cursorRow)
  const id = useId()
  const list = useVirtualList(steps.count, sequenceStepHeightPx, cursor, maxRenderedSequenceSteps)
  const columns = useMemo(
    () => layOutSequenceColumns(list.widthPx, lanes.length),
    [list.widthPx, lanes.length],
  )
  const visibleIndexes = Array.from({ length: list.visibleCount }, (_, i) => list.top + i)
  return (
    <div className="seq">
      {rows > 0 && <LaneHeaders lanes={lanes} columns={columns} />}
      <div
        ref={list.ref}
        onScroll={list.onScroll}
        className="seq-body scroll"
        tabIndex={0}
        role="listbox"
        aria-label={t('sequence.stepsLabel')}
        aria-activedescendant={cursor >= 0 ? `${id}${cursor}` : undefined}
        onKeyDown={(event) => handleKeyDown(event, store, Math.max(1, list.visibleCount - 2))}
        onContextMenu={createWhatIfMenuHandler(store)}
      >
        {rows === 0 && <EmptyState>{t('sequence.starting')}</EmptyState>}
        <div role="presentation" style={{ height: list.spacerPx, width: columns.totalWidth }}>
          <div className="seq-view" role="presentation" style={{ height: list.heightPx }}>
            {visibleIndexes.map((index) => (
              <SequenceStepRow
                // A line keeps its element while it scrolls through the pane.
                key={index % list.slots}
                id={`${id}${index}`}
                trace={trace}
                step={steps.at(index)}
                before={index === 0 ? 0 : steps.at(index - 1).row}
                count={steps.count}
                top={(index - list.top) * sequenceStepHeightPx - list.offsetPx}
                descriptionX={columns.descriptionX}
                position={index === cursor ? 'now' : index > cursor ? 'later' : 'past'}
                onSeek={(row) => {
                  list.hold()
                  store.pause()
                  store.seek(row)
                }}
              />
            ))}
            <SequenceDiagramSvg
              indexes={indexes}
              lanes={lanes}
              columns={columns}
              top={list.top}
              count={list.visibleCount}
              slots={list.slots}
              offsetPx={list.offsetPx}
              heightPx={list.heightPx}
              cursor={cursor}
              cursorRow={cursorRow}
            />
          </div>
        </div>
      </div>
    </div>
  )
}

const headerRowPx = 16

/** Shows each lane's name above its lifeline. */
function LaneHeaders({
  lanes,
  columns,
}: {
  lanes: readonly DisplayedLane[]
  columns: SequenceColumnLayout
}) {
  const names = lanes.map(({ lane }) => lane.name)
  const rows = countLaneHeaderRows(names, columns.pitch)
  const widthPx = columns.pitch * rows
  return (
    <div className="seq-head" aria-hidden="true" style={{ height: 8 + rows * headerRowPx }}>
      <span className="seq-th">{t('sequence.time')}</span>
      {lanes.map(({ number, lane, color }, laneIndex) => (
        <span
          key={number}
          className="seq-lane"
          style={{
            left: getLifelineX(columns, laneIndex) - 4.5,
            top: 3 + (laneIndex % rows) * headerRowPx,
            maxWidth: widthPx - 6,
          }}
          title={lane.name}
        >
          <i style={{ background: color, borderRadius: lane.kind === 'service' ? 2 : 6 }} />
          <span className="cut">{formatLaneHeader(lane.name, widthPx)}</span>
        </span>
      ))}
      <span className="seq-th" style={{ left: getDescriptionHeaderX(columns, names) }}>
        {t('sequence.details')}
      </span>
    </div>
  )
}

/**
 * Up and Down move by step, and Left and Right move by event.
 */
function handleKeyDown(event: KeyboardEvent, store: RunStore, page: number): void {
  if (event.ctrlKey || event.metaKey || event.altKey) return
  const { indexes, cursorRow } = store.state
  const moveBySteps = (steps: number) => {
    const target = indexes.steps.indexAt(cursorRow) + steps
    const last = indexes.steps.count - 1
    if (last >= 0) store.seek(indexes.steps.at(Math.max(0, Math.min(last, target))).row)
  }
  const isShiftHeld = event.shiftKey
  if (event.key === 'ArrowDown') store.stepChange(1)
  else if (event.key === 'ArrowUp') store.stepChange(-1)
  else if (event.key === 'ArrowRight') isShiftHeld ? store.stepChange(1) : store.step(1)
  else if (event.key === 'ArrowLeft') isShiftHeld ? store.stepChange(-1) : store.step(-1)
  else if (event.key === 'PageDown') moveBySteps(page)
  else if (event.key === 'PageUp') moveBySteps(-page)
  else if (event.key === 'Home') store.state.filter.rows ? moveBySteps(-Infinity) : store.first()
  else if (event.key === 'End') store.state.filter.rows ? moveBySteps(Infinity) : store.last()
  else return
  event.preventDefault()
}
