import { memo, type ReactNode, useMemo, useState } from 'react'
import {
  type RunAlignment,
  type RunAlignmentMatchCode,
  RunAlignmentMatchKind,
} from '../../../app/analysis/compare/align-runs.ts'
import { countSortedAtMost } from '../../../app/analysis/compare/binary-search.ts'
import { diffLineMarkers, formatRowDifferences } from '../../../app/analysis/compare/format-diff.ts'
import type { TraceReader } from '../../../app/model/trace/reader.ts'
import {
  describeEventDetail,
  formatEventKind,
  formatEventPeer,
} from '../../../app/model/trace/text/describe-event.ts'
import {
  formatCount,
  formatDuration,
  formatTimestamp,
} from '../../../app/model/trace/text/format-value.ts'
import { ToggleSwitch } from '../../base/controls/Switch.tsx'
import { VirtualList } from '../../base/controls/VirtualList.tsx'
import { t } from '../../base/i18n/translate.ts'
import { getLaneColor } from '../../base/theme/colors.ts'
import { useStore } from '../../create-store.ts'
import { RequestFilterChip } from '../../workspace/current-run/RequestFilterChip.tsx'
import { listServicesInColorOrder } from '../../workspace/current-run/service-order.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { runComparison } from './comparison-store.ts'
import type { RunDiff } from './compute-comparison.ts'
import { filterRunDiffLines } from './filter-aligned-lines.ts'
import type { ComparedRunNames } from './run-labels.ts'

const getMatchLabels = (): Readonly<Record<RunAlignmentMatchCode, string>> => ({
  [RunAlignmentMatchKind.same]: t('compare.identical'),
  [RunAlignmentMatchKind.moved]: t('compare.differentTime'),
  [RunAlignmentMatchKind.changed]: t('editor.differs'),
  [RunAlignmentMatchKind.onlyA]: t('compare.onlyInA'),
  [RunAlignmentMatchKind.onlyB]: t('compare.onlyInB'),
  [RunAlignmentMatchKind.apartA]: t('compare.differentOrder'),
  [RunAlignmentMatchKind.apartB]: t('compare.differentOrder'),
})

/**
 * Lists both traces aligned. Matching events share a line, and an event that occurs in only one run
 * has its own line.
 */
export function AlignedEventList(props: {
  diff: RunDiff
  names: ComparedRunNames
  /** The controls that step through the differences. */
  navigation: ReactNode
}) {
  const { diff, names, navigation } = props
  const [onlyDifferences, setOnlyDifferences] = useState(false)
  const request = useRun((run) => run.filter.request)
  const showsTimers = useStore(runComparison.store, (state) => state.showsTimers)
  const { alignment, timerLines } = diff
  const lines = useMemo(
    () => filterRunDiffLines(alignment, { onlyDifferences, showsTimers, request }),
    [alignment, onlyDifferences, showsTimers, request],
  )
  return (
    <div className="col">
      <div className="compare-tools">
        <ToggleSwitch checked={onlyDifferences} onChange={setOnlyDifferences}>
          {t('compare.onlyDifferences')}
        </ToggleSwitch>
        {timerLines.all > 0 && (
          <ToggleSwitch checked={showsTimers} onChange={(on) => runComparison.setShowsTimers(on)}>
            {t('compare.timerEvents', { count: timerLines.all })}
          </ToggleSwitch>
        )}
        <RequestFilterChip />
        <span className="grow" />
        {navigation}
      </div>
      <div className="compare-columns">
        <span className="compare-sign" />
        <b className="cut" title={names.a}>
          A {names.a}
        </b>
        <b className="cut" title={names.b}>
          B {names.b}
        </b>
      </div>
      <AlignedLineList alignment={alignment} lines={lines} />
    </div>
  )
}

function AlignedLineList({ alignment, lines }: { alignment: RunAlignment; lines: Int32Array }) {
  useStore(runComparison.store, (state) => state.chosen)
  const line = runComparison.lineAt(useRun((run) => run.cursorRow))
  const cursor = countSortedAtMost(lines, line) - 1
  const isAt = cursor >= 0 && lines[cursor] === line
  const colorsA = useLaneColors(alignment.a)
  const colorsB = useLaneColors(alignment.b)
  return (
    <VirtualList
      label={t('compare.eventsOfBothRuns')}
      count={lines.length}
      cursor={cursor}
      isAt={isAt}
      onNavigate={(index) => runComparison.selectLine(lines[index]!)}
      classOf={(index) =>
        `compare-line match-${alignment.match(lines[index]!)}${isAt && index === cursor ? ' now' : ''}`
      }
    >
      {(index) => (
        <AlignedLine
          alignment={alignment}
          line={lines[index]!}
          colorsA={colorsA}
          colorsB={colorsB}
        />
      )}
    </VirtualList>
  )
}

function useLaneColors(trace: TraceReader): readonly string[] {
  return useMemo(() => {
    const services = listServicesInColorOrder(trace)
    return trace.lanes.map((lane) => getLaneColor(services, lane))
  }, [trace])
}

const AlignedLine = memo(function AlignedLine(props: {
  alignment: RunAlignment
  line: number
  colorsA: readonly string[]
  colorsB: readonly string[]
}) {
  const { alignment, line, colorsA, colorsB } = props
  const { a, b } = alignment
  const match = alignment.match(line)
  return (
    <>
      <span className="compare-sign" aria-hidden="true">
        {diffLineMarkers[match]}
      </span>
      <span className="hidden-text">{getMatchLabels()[match]}</span>
      <EventCell
        trace={a}
        row={alignment.rowA(line)}
        colors={colorsA}
        note={formatNoteA(alignment, line)}
      />
      <EventCell
        trace={b}
        row={alignment.rowB(line)}
        colors={colorsB}
        note={formatNoteB(alignment, line)}
      />
    </>
  )
})

function EventCell(props: {
  trace: TraceReader
  row: number
  colors: readonly string[]
  note: string
}) {
  const { trace, row, colors, note } = props
  if (row === 0) return <span className="compare-half none" />
  const lane = trace.instance(row)
  const kind = formatEventKind(trace, row)
  return (
    <span className="compare-half">
      <span className="compare-time">{formatTimestamp(trace.time(row))}</span>
      <i className="swatch" style={{ background: colors[lane] ?? 'var(--s0)' }} />
      <span className="cut compare-text">
        {trace.lane(lane).name} <b>{kind}</b> {formatEventPeer(trace, row)}{' '}
        {describeEventDetail(trace, row)}
      </span>
      {note !== '' && <span className="compare-note">{note}</span>}
    </span>
  )
}

function formatNoteA(alignment: RunAlignment, line: number): string {
  if (alignment.match(line) !== RunAlignmentMatchKind.apartA) return ''
  return t('compare.bEvent', { event: formatCount(alignment.matchOfA(alignment.rowA(line))) })
}

/** Describes how the event in run B differs from the one in run A. */
function formatNoteB(alignment: RunAlignment, line: number): string {
  const rowA = alignment.rowA(line)
  const rowB = alignment.rowB(line)
  switch (alignment.match(line)) {
    case RunAlignmentMatchKind.moved: {
      const us = alignment.b.time(rowB) - alignment.a.time(rowA)
      return `${us > 0 ? '+' : '−'}${formatDuration(Math.abs(us))}`
    }
    case RunAlignmentMatchKind.changed:
      return formatRowDifferences(alignment.differences(line))
    case RunAlignmentMatchKind.apartB:
      return t('compare.aEvent', { event: formatCount(alignment.matchOfB(rowB)) })
    default:
      return ''
  }
}
