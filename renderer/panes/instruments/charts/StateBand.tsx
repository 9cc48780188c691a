import type { CSSProperties } from 'react'
import type { Chart } from '../../../../app/analysis/charts/build-chart.ts'
import { t } from '../../../base/i18n/translate.ts'
import { ChartPointerLayer } from './ChartPointerLayer.tsx'
import { getTimeShare, type StyledLine } from './lay-out-chart.ts'
import type { ChartScene } from './use-run-charts.ts'

const tones = ['--s0', '--series2', '--series4', '--series3', '--series1', '--series6', '--series8']
const middlePx = 10
const maxKeyLength = 14

const getStateStyle = (states: readonly string[], state: string) =>
  ({ '--tone': `var(${tones[states.indexOf(state) % tones.length]})` }) as CSSProperties

/** Names the colors of a few states, because a brief state has no room for its label. */
export function StateKey({ states }: { states: readonly string[] }) {
  if (
    states.length < 2 ||
    states.length > tones.length ||
    states.some(({ length }) => length > maxKeyLength)
  )
    return null
  return states.map((state) => (
    <span key={state} className="chart-key" style={getStateStyle(states, state)}>
      {state}
    </span>
  ))
}

/** Draws the states of one variable. `states` lists those of the whole chart, for their colors. */
export function StateBand(props: {
  chart: Chart
  scene: ChartScene
  line: StyledLine
  states: readonly string[]
}) {
  const { chart, scene, line, states } = props
  const toPercent = (ms: number) => getTimeShare(ms, scene.range) * 100
  return (
    <div className="chart-row chart-band">
      <div className="chart-canvas">
        <div className="chart-area">
          {line.steps.length === 0 && <span className="dim">{t('charts.noValues')}</span>}
          {line.steps.slice(0, -1).map(({ atMs, text }, i) => {
            if (text === undefined) return null
            const left = toPercent(atMs)
            const width = toPercent(line.steps[i + 1]!.atMs) - left
            const tone = getStateStyle(states, text)
            return (
              <span
                key={i}
                className="chart-state cut"
                style={{ left: `${left}%`, width: `${width}%`, ...tone }}
              >
                {width > Math.min(12, text.length * 1.2) && text}
              </span>
            )
          })}
        </div>
        <ChartPointerLayer chart={chart} scene={scene} lines={[line]} getY={() => middlePx} />
      </div>
      <span className="cut" title={line.label} style={{ color: line.color }}>
        {line.label}
      </span>
    </div>
  )
}
