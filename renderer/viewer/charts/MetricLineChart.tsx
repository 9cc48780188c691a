import { memo, useMemo } from 'react'
import { CartesianGrid, Line, LineChart, ResponsiveContainer, XAxis, YAxis } from 'recharts'
import { roundUpToTickStep } from '../timeline/ticks.ts'
import { computeAxisTicks } from './axis-ticks.ts'
import type { MetricChart } from './build-charts.ts'

const axisPx = 44
const marginPx = { top: 6, right: 12, bottom: 0, left: 0 }
const axisHeightPx = 18

/** The insets of the plot area, for positioning overlays. */
export const chartPlotInsets = {
  left: axisPx + marginPx.left,
  right: marginPx.right,
  top: marginPx.top,
  bottom: axisHeightPx,
} as const

/**
 * The dash pattern of the compared run, whose lines are also thinner than those of the current run.
 */
export const comparedRunDashPattern = '1.5 2.5'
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
  colours: readonly string[]
  endMs: number
}) {
  const { chart, fullChart, colours, endMs } = props
  const isWindowed = chart.windowMs !== undefined
  const type = isWindowed ? 'stepAfter' : 'linear'
  const data = useMemo(() => mergePointsByTime(chart), [chart])
  const ticks = useMemo(() => computeTimeTicks(endMs), [endMs])
  const valueTicks = useMemo(() => computeValueTicks(fullChart), [fullChart])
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
        />
        <YAxis
          width={axisPx}
          tick={{ className: 'chart-tick' }}
          tickLine={false}
          axisLine={false}
          tickFormatter={formatAxisNumber}
          {...(valueTicks
            ? { ticks: valueTicks, domain: [0, valueTicks.at(-1)!] }
            : { tickCount: 4 })}
        />
        {chart.lines.map(({ label, dash }, i) => (
          <Line
            key={label}
            dataKey={`l${i}`}
            stroke={colours[i] ?? 'var(--s0)'}
            strokeWidth={1.5}
            strokeDasharray={dash.trim()}
            type={type}
            {...baseLineProps}
          />
        ))}
        {chart.lines.map(
          ({ label, other }, i) =>
            other && (
              <Line
                key={`other ${label}`}
                dataKey={`o${i}`}
                stroke={colours[i] ?? 'var(--s0)'}
                strokeWidth={1}
                strokeDasharray={comparedRunDashPattern}
                type={type}
                {...baseLineProps}
              />
            ),
        )}
      </LineChart>
    </ResponsiveContainer>
  )
})

/** Merges the points of all lines by time, in the format that Recharts expects. */
function mergePointsByTime({ lines }: MetricChart): Record<string, number>[] {
  const byTime = new Map<number, Record<string, number>>()
  const add = (key: string, points: MetricChart['lines'][number]['points']) => {
    for (const { atMs, value } of points) {
      const entry = byTime.get(atMs) ?? { atMs }
      entry[key] = value
      byTime.set(atMs, entry)
    }
  }
  for (const [i, { points, other = [] }] of lines.entries()) {
    add(`l${i}`, points)
    add(`o${i}`, other)
  }
  return [...byTime.values()].sort((a, b) => a.atMs! - b.atMs!)
}

/** Returns four to nine round tick times from 0 to the end. */
function computeTimeTicks(endMs: number): number[] {
  const step = roundUpToTickStep(Math.max(1, endMs) / 8)
  return Array.from({ length: Math.floor(endMs / step) + 1 }, (_, i) => i * step)
}

/** Returns round y-axis ticks, or null if any value is negative. */
function computeValueTicks({ lines }: MetricChart): number[] | null {
  const values = lines.flatMap(({ points, other = [] }) => [...points, ...other])
  const minValue = values.reduce((low, { value }) => Math.min(low, value), 0)
  return minValue < 0
    ? null
    : computeAxisTicks(values.reduce((high, { value }) => Math.max(high, value), 0))
}

/** Formats a number compactly for an axis, such as `15k` or `0.25`. */
export function formatAxisNumber(value: number): string {
  const size = Math.abs(value)
  if (size >= 1e6) return `${Number((value / 1e6).toFixed(1))}M`
  if (size >= 10_000) return `${Number((value / 1e3).toFixed(1))}k`
  return String(Number(value.toPrecision(size >= 1_000 ? 4 : 3)))
}
