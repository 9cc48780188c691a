import { t } from '../../../base/i18n/translate.ts'
import { useRunStore } from '../../../workspace/current-run/use-run.ts'
import type { MetricChart } from './build-charts.ts'
import { formatAxisNumber } from './MetricLineChart.tsx'

const maxRows = 60

/** Shows a chart's data as an accessible table. Clicking a time moves the cursor there. */
export function ChartDataTable({ chart }: { chart: MetricChart }) {
  const store = useRunStore()
  const columns = chart.lines.flatMap(({ label, points, other }) => [
    { label: other ? `${label}, A` : label, points },
    ...(other ? [{ label: `${label}, B`, points: other }] : []),
  ])
  const longest = columns.reduce((a, b) => (b.points.length > a.points.length ? b : a))
  const stride = Math.max(1, Math.ceil(longest.points.length / maxRows))
  const times = longest.points.filter((_, i) => i % stride === 0)
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls by keyboard
    <section className="scroll chart-table" tabIndex={0} aria-label={chart.title}>
      <table>
        <thead>
          <tr>
            <th>{t('charts.until')}</th>
            {columns.map(({ label }) => (
              <th key={label}>{label}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {times.map(({ atMs }, index) => (
            <tr key={atMs}>
              <td>
                <button
                  type="button"
                  className="link num"
                  onClick={() => store.seekTime(atMs * 1_000)}
                >
                  {formatAxisNumber(atMs / 1_000)} s
                </button>
              </td>
              {columns.map(({ label, points }) => {
                const next = times[index + 1]?.atMs ?? Number.POSITIVE_INFINITY
                const value = points.find((point) => point.atMs >= atMs && point.atMs < next)?.value
                return <td key={label}>{value === undefined ? '' : formatAxisNumber(value)}</td>
              })}
            </tr>
          ))}
        </tbody>
      </table>
      {stride > 1 && <p className="dim">{t('charts.sampledPoints', { every: stride })}</p>}
    </section>
  )
}
