import { memo, useMemo, useState } from 'react'
import { type Alignment, Match, type MatchCode } from '../../app/compare/alignment.ts'
import { countUpTo } from '../../app/compare/binary-search.ts'
import { differenceWordsOf, signs } from '../../app/compare/format-diff.ts'
import { servicesOf } from '../../app/trace/indexes/lane-order.ts'
import type { TraceReader } from '../../app/trace/reader.ts'
import { describeEventDetail, partnersOf } from '../../app/trace/text/describe-event.ts'
import { formatCount, formatDuration, formatTimestamp } from '../../app/trace/text/format-value.ts'
import { Switch } from '../controls/Switch.tsx'
import { LongList } from '../controls/VirtualList.tsx'
import { useStore } from '../create-store.ts'
import { RequestChip } from '../current-run/RequestChip.tsx'
import { useRun } from '../current-run/use-run.ts'
import { t } from '../i18n/translate.ts'
import { laneColour } from '../theme/colours.ts'
import { comparison } from './comparison-store.ts'
import type { RunDiff } from './compute-comparison.ts'
import { shownLines } from './lines.ts'
import type { Names } from './run-labels.ts'

const getMatchLabels = (): Readonly<Record<MatchCode, string>> => ({
  [Match.same]: t('compare.theSame'),
  [Match.moved]: t('compare.atAnotherTime'),
  [Match.changed]: 'differs',
  [Match.onlyA]: t('compare.onlyInA'),
  [Match.onlyB]: t('compare.onlyInB'),
  [Match.apartA]: t('compare.inAnotherOrder'),
  [Match.apartB]: t('compare.inAnotherOrder'),
})

/**
 * Lists both traces aligned. Matching events share a line, and an event that occurs in only one run
 * has its own line.
 */
export function Events({ found: diff, names }: { found: RunDiff; names: Names }) {
  const [onlyDifferences, setOnlyDifferences] = useState(false)
  const request = useRun((run) => run.filter.request)
  const { alignment } = diff
  const lines = useMemo(
    () => shownLines(alignment, { onlyDifferences, request }),
    [alignment, onlyDifferences, request],
  )
  return (
    <div className="col">
      <div className="compare-columns">
        <span className="compare-sign" />
        <b className="cut" title={names.a}>
          A {names.a}
        </b>
        <b className="cut" title={names.b}>
          B {names.b}
        </b>
        <span className="compare-tools">
          <RequestChip />
          <span className="dim num">{t('compare.lines', { count: lines.length })}</span>
          <Switch checked={onlyDifferences} onChange={setOnlyDifferences}>
            {t('compare.onlyDifferences')}
          </Switch>
        </span>
      </div>
      <AlignedLineList alignment={alignment} lines={lines} />
    </div>
  )
}

function AlignedLineList({ alignment, lines }: { alignment: Alignment; lines: Int32Array }) {
  useStore(comparison.store, (state) => state.chosen)
  const line = comparison.lineAt(useRun((run) => run.cursorRow))
  const cursor = countUpTo(lines, line) - 1
  const isAt = cursor >= 0 && lines[cursor] === line
  const coloursA = useLaneColors(alignment.a)
  const coloursB = useLaneColors(alignment.b)
  return (
    <LongList
      label={t('compare.eventsOfBothRuns')}
      count={lines.length}
      cursor={cursor}
      isAt={isAt}
      onGo={(index) => comparison.go(lines[index]!)}
      classOf={(index) =>
        `compare-line match-${alignment.match(lines[index]!)}${isAt && index === cursor ? ' now' : ''}`
      }
    >
      {(index) => <AlignedLine {...{ alignment, line: lines[index]!, coloursA, coloursB }} />}
    </LongList>
  )
}

function useLaneColors(trace: TraceReader): readonly string[] {
  return useMemo(() => {
    const services = servicesOf(trace)
    return trace.lanes.map((lane) => laneColour(services, lane))
  }, [trace])
}

const AlignedLine = memo(function AlignedLine(props: {
  alignment: Alignment
  line: number
  coloursA: readonly string[]
  coloursB: readonly string[]
}) {
  const { alignment, line, coloursA, coloursB } = props
  const { a, b } = alignment
  const match = alignment.match(line)
  return (
    <>
      <span className="compare-sign" aria-hidden="true">
        {signs[match]}
      </span>
      <span className="hidden-text">{getMatchLabels()[match]}</span>
      <EventCell
        trace={a}
        row={alignment.rowA(line)}
        colours={coloursA}
        note={formatNoteA(alignment, line)}
      />
      <EventCell
        trace={b}
        row={alignment.rowB(line)}
        colours={coloursB}
        note={formatNoteB(alignment, line)}
      />
    </>
  )
})

function EventCell(props: {
  trace: TraceReader
  row: number
  colours: readonly string[]
  note: string
}) {
  const { trace, row, colours, note } = props
  if (row === 0) return <span className="compare-half none" />
  const lane = trace.instance(row)
  return (
    <span className="compare-half">
      <span className="compare-time">{formatTimestamp(trace.time(row))}</span>
      <i className="swatch" style={{ background: colours[lane] ?? 'var(--s0)' }} />
      <span className="cut compare-text">
        {trace.lane(lane).name} <b>{trace.kindName(row)}</b> {partnersOf(trace, row)}{' '}
        {describeEventDetail(trace, row)}
      </span>
      {note !== '' && <span className="compare-note">{note}</span>}
    </span>
  )
}

function formatNoteA(alignment: Alignment, line: number): string {
  if (alignment.match(line) !== Match.apartA) return ''
  return t('compare.bEvent', { event: formatCount(alignment.mateOfA(alignment.rowA(line))) })
}

/** Describes how the event in run B differs from the one in run A. */
function formatNoteB(alignment: Alignment, line: number): string {
  const rowA = alignment.rowA(line)
  const rowB = alignment.rowB(line)
  switch (alignment.match(line)) {
    case Match.moved: {
      const us = alignment.b.time(rowB) - alignment.a.time(rowA)
      return `${us > 0 ? '+' : '−'}${formatDuration(Math.abs(us))}`
    }
    case Match.changed:
      return differenceWordsOf(alignment.differences(line))
    case Match.apartB:
      return t('compare.aEvent', { event: formatCount(alignment.mateOfB(rowB)) })
    default:
      return ''
  }
}
