import { memo, useMemo } from 'react'
import { durationText } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { type Distribution, distributionsOf, histogramOf, quantile } from './distribution.ts'

const columns = 36
const size = { width: 320, height: 112 } as const
/** Shares of the percentile curve: the tail has most of its width. */
const shares = [0, 0.25, 0.5, 0.75, 0.9, 0.95, 0.99, 0.999, 1]
const named = [0.5, 0.95, 0.99] as const

/** Room a percentile's name needs. */
const labelPx = 24

const took = (ms: number) => durationText(ms * 1_000)

/** How many requests took how long, and which share of them was done by when. */
export const Distributions = memo(function Distributions() {
  const readings = useRun((run) => run.readings)
  const isDone = useRun(({ result }) => result !== null)
  const rows = useRun((run) => run.rows)
  const all = useMemo(
    () => (isDone && rows === readings.trace.count ? distributionsOf(readings) : []),
    [readings, isDone, rows],
  )
  return all.flatMap((one) => [
    <Histogram key={`${one.name} histogram`} distribution={one} />,
    <Percentiles key={`${one.name} percentiles`} distribution={one} />,
  ])
})

function Histogram({ distribution }: { distribution: Distribution }) {
  const { name, tookMs } = distribution
  const bars = histogramOf(distribution, columns)
  const most = Math.max(...bars.map(({ count }) => count))
  const width = size.width / columns
  const [least, greatest] = [bars[0]!.fromMs, bars.at(-1)!.toMs]
  // What took no time at all stands in the first column, as it does in the bars.
  const x = (ms: number) =>
    (Math.log(Math.max(least, ms) / least) / Math.log(greatest / least)) * size.width
  const said = named.map((share) =>
    t('charts.within', { share: share * 100, ms: took(quantile(tookMs, share)) }),
  )
  return (
    <figure className="chart">
      <figcaption>
        <b className="cut">{t('charts.howLongTook', { name })}</b>
        <span className="dim">{t('charts.answered', { count: tookMs.length })}</span>
      </figcaption>
      <svg
        className="chart-own"
        viewBox={`0 0 ${size.width} ${size.height + 18}`}
        role="img"
        aria-label={said.join(', ')}
      >
        {bars.map(({ fromMs, toMs, count }, i) => (
          <rect
            key={fromMs}
            className="histogram-bar"
            x={i * width + 0.5}
            width={width - 1}
            y={size.height - (count === 0 ? 0 : Math.max(1.5, (count / most) * (size.height - 14)))}
            height={count === 0 ? 0 : Math.max(1.5, (count / most) * (size.height - 14))}
          >
            <title>
              {t('charts.tookTo', {
                count,
                fromMs: took(fromMs),
                toMs: took(toMs),
              })}
            </title>
          </rect>
        ))}
        {named.map((share, i) => {
          const at = x(quantile(tookMs, share))
          const before = i === 0 ? -99 : x(quantile(tookMs, named[i - 1]!))
          return (
            <g key={share}>
              <path className="histogram-mark" d={`M${at} 12V${size.height}`} />
              {at - before >= labelPx && (
                <text x={at} y={9} className="chart-word">
                  P{share * 100}
                </text>
              )}
            </g>
          )
        })}
        <path className="chart-axis" d={`M0 ${size.height}H${size.width}`} />
        <text x={0} y={size.height + 13} className="chart-word start">
          {took(least)}
        </text>
        <text x={size.width} y={size.height + 13} className="chart-word end">
          {took(greatest)}
        </text>
      </svg>
    </figure>
  )
}

function Percentiles({ distribution: { name, tookMs } }: { distribution: Distribution }) {
  const most = tookMs.at(-1)!
  const step = size.width / (shares.length - 1)
  const y = (ms: number) => size.height - (ms / most) * (size.height - 12)
  const points = shares.map((share, i) => ({ share, x: i * step, ms: quantile(tookMs, share) }))
  const path = points.map(({ x, ms }, i) => `${i === 0 ? 'M' : 'L'}${x} ${y(ms)}`).join('')
  return (
    <figure className="chart">
      <figcaption>
        <b className="cut">{t('charts.theSlowestOf', { name })}</b>
        <span className="dim">{t('charts.shareThatWasFaster')}</span>
      </figcaption>
      <svg
        className="chart-own"
        viewBox={`0 0 ${size.width} ${size.height + 18}`}
        role="img"
        aria-label={points.map(({ share, ms }) => `${share * 100} %: ${took(ms)}`).join(', ')}
      >
        <path className="chart-axis" d={`M0 ${size.height}H${size.width}`} />
        <path className="percentile-line" d={path} />
        {points.map(({ share, x, ms }, i) => (
          <g key={share}>
            <circle className="percentile-dot" cx={x} cy={y(ms)} r={2.4}>
              <title>{t('charts.within', { share: share * 100, ms: took(ms) })}</title>
            </circle>
            <text
              x={x}
              y={size.height + 13}
              className={`chart-word ${i === 0 ? 'start' : i === shares.length - 1 ? 'end' : ''}`}
            >
              {share * 100}
            </text>
          </g>
        ))}
        <text x={size.width} y={9} className="chart-word end">
          {took(most)}
        </text>
      </svg>
    </figure>
  )
}
