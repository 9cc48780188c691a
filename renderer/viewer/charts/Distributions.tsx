import { memo, useMemo } from 'react'
import { formatDuration } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import {
  computeLatencyDistributions,
  computeLatencyHistogram,
  computePercentileCurve,
  getSortedQuantile,
  type RequestLatencyDistribution,
} from './latency-distribution.ts'

const bucketCount = 36
const size = { width: 320, height: 112 } as const
const markedQuantiles = [0.5, 0.95, 0.99] as const

/** The width that a percentile label needs. */
const labelPx = 24

const formatLatency = (ms: number) => formatDuration(ms * 1_000)

/** Shows a latency histogram and a percentile curve for the most frequent request types. */
export const LatencyDistributionCharts = memo(function Distributions() {
  const indexes = useRun((run) => run.indexes)
  const isDone = useRun(({ result }) => result !== null)
  const rows = useRun((run) => run.rows)
  const distributions = useMemo(
    () => (isDone && rows === indexes.trace.count ? computeLatencyDistributions(indexes) : []),
    [indexes, isDone, rows],
  )
  return distributions.flatMap((distribution) => [
    <Histogram key={`${distribution.name} histogram`} distribution={distribution} />,
    <Percentiles key={`${distribution.name} percentiles`} distribution={distribution} />,
  ])
})

function Histogram({ distribution }: { distribution: RequestLatencyDistribution }) {
  const { name, latenciesMs } = distribution
  const bars = computeLatencyHistogram(distribution, bucketCount)
  const maxCount = Math.max(...bars.map(({ count }) => count))
  const width = size.width / bucketCount
  const [minMs, maxMs] = [bars[0]!.fromMs, bars.at(-1)!.toMs]
  // Zero latencies are placed in the first bucket, as they are in the bars.
  const x = (ms: number) =>
    (Math.log(Math.max(minMs, ms) / minMs) / Math.log(maxMs / minMs)) * size.width
  const descriptions = markedQuantiles.map((share) =>
    t('charts.within', {
      share: share * 100,
      ms: formatLatency(getSortedQuantile(latenciesMs, share)),
    }),
  )
  return (
    <figure className="chart">
      <figcaption>
        <b className="cut">{t('charts.latencyDistribution', { name })}</b>
        <span className="dim">{t('charts.responseCount', { count: latenciesMs.length })}</span>
      </figcaption>
      <svg
        className="chart-own"
        viewBox={`0 0 ${size.width} ${size.height + 18}`}
        role="img"
        aria-label={descriptions.join(', ')}
      >
        {bars.map(({ fromMs, toMs, count }, i) => (
          <rect
            key={fromMs}
            className="histogram-bar"
            x={i * width + 0.5}
            width={width - 1}
            y={
              size.height -
              (count === 0 ? 0 : Math.max(1.5, (count / maxCount) * (size.height - 14)))
            }
            height={count === 0 ? 0 : Math.max(1.5, (count / maxCount) * (size.height - 14))}
          >
            <title>
              {t('charts.histogramBucket', {
                count,
                fromMs: formatLatency(fromMs),
                toMs: formatLatency(toMs),
              })}
            </title>
          </rect>
        ))}
        {markedQuantiles.map((share, i) => {
          const markX = x(getSortedQuantile(latenciesMs, share))
          const previousX =
            i === 0 ? -99 : x(getSortedQuantile(latenciesMs, markedQuantiles[i - 1]!))
          return (
            <g key={share}>
              <path className="histogram-mark" d={`M${markX} 12V${size.height}`} />
              {markX - previousX >= labelPx && (
                <text x={markX} y={9} className="chart-word">
                  P{share * 100}
                </text>
              )}
            </g>
          )
        })}
        <path className="chart-axis" d={`M0 ${size.height}H${size.width}`} />
        <text x={0} y={size.height + 13} className="chart-word start">
          {formatLatency(minMs)}
        </text>
        <text x={size.width} y={size.height + 13} className="chart-word end">
          {formatLatency(maxMs)}
        </text>
      </svg>
    </figure>
  )
}

function Percentiles({
  distribution: { name, latenciesMs },
}: {
  distribution: RequestLatencyDistribution
}) {
  const maxMs = latenciesMs.at(-1)!
  const points = computePercentileCurve(latenciesMs, size.width, size.height)
  const path = points.map(({ x, y }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y}`).join('')
  return (
    <figure className="chart">
      <figcaption>
        <b className="cut">{t('charts.tailLatency', { name })}</b>
        <span className="dim">{t('charts.percentile')}</span>
      </figcaption>
      <svg
        className="chart-own"
        viewBox={`0 0 ${size.width} ${size.height + 18}`}
        role="img"
        aria-label={points
          .map(({ share, ms }) => `${share * 100}%: ${formatLatency(ms)}`)
          .join(', ')}
      >
        <path className="chart-axis" d={`M0 ${size.height}H${size.width}`} />
        <path className="percentile-line" d={path} />
        {points.map(({ share, x, y, ms }, i) => (
          <g key={share}>
            <circle className="percentile-dot" cx={x} cy={y} r={2.4}>
              <title>{t('charts.within', { share: share * 100, ms: formatLatency(ms) })}</title>
            </circle>
            <text
              x={x}
              y={size.height + 13}
              className={`chart-word ${i === 0 ? 'start' : i === points.length - 1 ? 'end' : ''}`}
            >
              {share * 100}
            </text>
          </g>
        ))}
        <text x={size.width} y={9} className="chart-word end">
          {formatLatency(maxMs)}
        </text>
      </svg>
    </figure>
  )
}
