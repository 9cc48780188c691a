import { memo, useMemo } from 'react'
import { TimeMap } from '../../../app/trace/time-map.ts'
import { failuresOf } from '../../current-run/failures.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { apart, edges, wholePx } from './dimensions.ts'
import { smoothed, stripPath } from './strips.ts'
import type { TimeWindow } from './use-time-window.ts'

const columnPx = 4
const basePx = wholePx - 3
const mostMarks = 200

/** The run from end to end: how much happened when, what went wrong, and the part that is shown. */
export function WholeRun(props: { time: TimeWindow; widthPx: number; rows: number }) {
  const { time, widthPx, rows } = props
  const { endUs, span, isWhole } = time
  const px = (us: number) => edges.left + (us / endUs) * widthPx
  return (
    <>
      <text className="lane-name" x={16} y={basePx - 2}>
        {t('time.wholeRun')}
      </text>
      <Density endUs={endUs} widthPx={widthPx} rows={rows} />
      <Wrong endUs={endUs} widthPx={widthPx} rows={rows} />
      {!isWhole && (
        <rect
          className="brush"
          x={px(span.fromUs)}
          width={Math.max(6, px(span.toUs) - px(span.fromUs))}
          y={4.5}
          height={wholePx - 6}
          rx={2}
        />
      )}
    </>
  )
}

interface Props {
  readonly endUs: number
  readonly widthPx: number
  readonly rows: number
}

const Density = memo(function Density({ endUs, widthPx, rows }: Props) {
  const readings = useRun((run) => run.readings)
  // The density grows with the rows.
  const path = useMemo(() => {
    const even = new TimeMap([{ fromUs: 0, toUs: endUs, from: 0, to: 1, folded: false }])
    const [all] = readings.density.strips([0], even, Math.max(1, widthPx / columnPx))
    return stripPath(smoothed(all!.counts), edges.left, widthPx, basePx, 11)
  }, [readings, endUs, widthPx, rows])
  return <path className="density" d={path} />
})

/** Crashes and cut links, and where checks failed. */
const Wrong = memo(function Wrong({ endUs, widthPx, rows }: Props) {
  const readings = useRun((run) => run.readings)
  const result = useRun((run) => run.result)
  const { outages, trace } = readings
  const px = (row: number) =>
    edges.left + (trace.time(Math.max(1, Math.min(row, rows))) / endUs) * widthPx
  const broken = outages.all
    .filter(({ kind }) => kind === 'crash' || kind === 'partition')
    .slice(0, mostMarks)
    .map(({ from }) => px(from))
  const failures = result === null ? [] : failuresOf(result.checks, rows)
  const crosses = apart(
    failures.map(({ row }) => px(row)),
    broken,
  )
  return (
    <>
      {broken.map((x, i) => (
        <path key={i} d={`M${x - 3.5} 5h7l-3.5 5.5z`} fill="var(--fail)" />
      ))}
      {crosses.map((x, i) => (
        <path key={failures[i]!.check.name} d={`M${x - 3} 6l6 6m0-6l-6 6`} className="failed-cross">
          <title>{failures[i]!.check.name}</title>
        </path>
      ))}
    </>
  )
})
