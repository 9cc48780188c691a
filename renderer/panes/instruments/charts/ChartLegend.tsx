import { t } from '../../../base/i18n/translate.ts'
import type { MetricChart } from './build-charts.ts'
import type { ChartLineStyle } from './line-styles.ts'

/** Names the lines of a chart. Each name is a button that hides or shows its line. */
export function ChartLegend(props: {
  chart: MetricChart
  styles: readonly ChartLineStyle[]
  hidden: ReadonlySet<string>
  onToggle: (label: string) => void
}) {
  const { chart, styles, hidden, onToggle } = props
  return (
    <ul className="chart-legend">
      {chart.lines.map(({ label, metric }, i) => (
        <li key={i}>
          <button
            type="button"
            aria-pressed={!hidden.has(label)}
            title={t('charts.toggleLine', { metric })}
            onClick={() => onToggle(label)}
          >
            <LineSample style={styles[i]!} />
            {label}
          </button>
        </li>
      ))}
      {chart.omittedCount > 0 && (
        <li className="dim">{t('charts.smallerCount', { count: chart.omittedCount })}</li>
      )}
    </ul>
  )
}

export function LineSample({ style: { colour, dash } }: { style: ChartLineStyle }) {
  return (
    <svg className="line-sample" width="24" height="8" aria-hidden="true">
      <path d="M0 4H24" stroke={colour} strokeWidth={2.5} strokeDasharray={dash || undefined} />
    </svg>
  )
}
