import { memo, useMemo } from 'react'
import { CartesianGrid, Line, LineChart, ResponsiveContainer, XAxis, YAxis } from 'recharts'
import { t } from '../../../base/i18n/translate.ts'
import { roundUpToTickStep } from '../timeline/ticks.ts'
import { computeAxisTicks } from './axis-ticks.ts'
import type { MetricChart } from './build-charts.ts'
import type { ChartLineStyle } from './line-styles.ts'

const axisPx = 58
const marginPx = { top: 8, right: 16, bottom: 0, left: 0 }
const axisHeightPx = 34

/** The insets of the plot area, for positioning overlays. */
export const chartPlotInsets = {
  left: axisPx + marginPx.left,
  right: marginPx.right,
  top: marginPx.top,
  bottom: axisHeightPx,
} as const

const baseLineProps = {
  dot: false,
  activeDot: false,
  isAnimationActive: false,
  connectNulls: true,
} as const

/**
 * Draws a chart's lines once per run; the cursor is a separate overlay. An event-time chart is
 * redrawn whenever its known data changes, and takes its y-axis from `fullChart`.
 */
export const MetricLineChart = memo(function LineDrawing(props: {
  chart: MetricChart
  fullChart: MetricChart
  styles: readonly ChartLineStyle[]
  /** The labels of the lines that the user has turned off. */
  hidden: ReadonlySet<string>
  /** The run to draw: `a` for the current run and `b` for the compared run. */
  side: 'a' | 'b'
  endMs: number
}) {
  const { chart, fullChart, styles, hidden, side, endMs } = props
  const isWindowed = chart.windowMs !== undefined
  const type = isWindowed ? 'stepAfter' : 'linear'
  const data = useMemo(() => mergePointsByTime(chart, side), [chart, side])
  const ticks = useMemo(() => computeTimeTicks(endMs), [endMs])
  const valueTicks = useMemo(() => computeValueTicks(fullChart, hidden), [fullChart, hidden])
  const hasData = fullChart.lines.some(({ points, other }) => points[0] ?? other?.[0])
  const timeLabel = isWindowed ? t('charts.eventTime') : t('charts.time')
  return (
    <ResponsiveContainer width="100%" height="100%" debounce={50}>
      <LineChart data={data} margin={marginPx} accessibilityLayer={false}>
        <CartesianGrid vertical={false} stroke="var(--line)" />
        <XAxis
          dataKey="atMs"
          type="number"
          domain={[0, Math.max(1, endMs)]}
          allowDataOverflow={isWindowed}
          height={axisHeightPx}
          tick={{ className: 'chart-tick' }}
          tickLine={false}
          axisLine={{ stroke: 'var(--line)' }}
          tickFormatter={(ms: number) =>
            endMs >= 2_000 ? `${formatAxisNumber(ms / 1_000)} s` : `${formatAxisNumber(ms)} ms`
          }
          ticks={ticks}
          minTickGap={24}
          label={{ value: timeLabel, position: 'insideBottom', offset: 2, className: 'chart-word' }}
        />
        <YAxis
          width={axisPx}
          tick={{ className: 'chart-tick' }}
          tickLine={false}
          axisLine={false}
          tickFormatter={hasData ? formatAxisNumber : () => ''}
          ticks={valueTicks}
          allowDataOverflow
          label={{
            value: formatUnit(chart.unit),
            angle: -90,
            position: 'insideLeft',
            offset: 8,
            className: 'chart-word',
            style: { textAnchor: 'middle' },
          }}
          domain={[valueTicks[0]!, valueTicks.at(-1)!]}
        />
        {styles.map(({ colour, dash }, i) => (
          <Line
            key={i}
            hide={hidden.has(chart.lines[i]!.label)}
            dataKey={`l${i}`}
            stroke={colour}
            strokeWidth={1.75}
            strokeDasharray={dash}
            type={type}
            {...baseLineProps}
          />
        ))}
      </LineChart>
    </ResponsiveContainer>
  )
})

/** Merges the points of all lines by time, in the format that Recharts expects. */
function mergePointsByTime({ lines }: MetricChart, side: 'a' | 'b'): Record<string, number>[] {
  const byTime = new Map<number, Record<string, number>>()
  for (const [i, { points, other = [] }] of lines.entries()) {
    for (const { atMs, value } of side === 'a' ? points : other) {
      const entry = byTime.get(atMs) ?? { atMs }
      entry[`l${i}`] = value
      byTime.set(atMs, entry)
    }
  }
  // Recharts draws no axes without data.
  if (byTime.size === 0) return [{ atMs: 0 }]
  return [...byTime.values()].sort((a, b) => a.atMs! - b.atMs!)
}

/** Returns four to nine round tick times from 0 to the end. */
function computeTimeTicks(endMs: number): number[] {
  const step = roundUpToTickStep(Math.max(1, endMs) / 8)
  return Array.from({ length: Math.floor(endMs / step) + 1 }, (_, i) => i * step)
}

/** Returns round y-axis ticks that cover both runs, so that compared plots have the same scale. */
function computeValueTicks({ lines }: MetricChart, hidden: ReadonlySet<string>): number[] {
  const values = lines
    .filter(({ label }) => !hidden.has(label))
    .flatMap(({ points, other = [] }) => [...points, ...other])
  const min = values.reduce((low, { value }) => Math.min(low, value), 0)
  const max = values.reduce((high, { value }) => Math.max(high, value), 0)
  return computeAxisTicks(max, min)
}

const formatUnit = (unit: string): string => (unit === '1/s' ? t('charts.perSecond') : unit)

/** Formats a number compactly for an axis, such as `15k` or `0.25`. */
export function formatAxisNumber(value: number): string {
  const size = Math.abs(value)
  if (size >= 1e6) return `${Number((value / 1e6).toFixed(1))}M`
  if (size >= 10_000) return `${Number((value / 1e3).toFixed(1))}k`
  return String(Number(value.toPrecision(size >= 1_000 ? 4 : 3)))
}
