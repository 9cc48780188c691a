import { memo, useMemo } from 'react'
import { durationText } from '../../../app/trace/text/format-value.ts'
import { useRun } from '../../current-run/use-run.ts'
import { t } from '../../i18n/translate.ts'
import { endUsOf } from '../timeline/use-time-window.ts'
import { useLanes } from '../use-lanes.ts'
import { stateLines } from './states.ts'

/** How strongly each word of a line is drawn: the first it was is the ordinary one. */
const strengths = [18, 78, 48, 34, 62, 92] as const

/** What was open, up or leading, and when: a line each, a colour for its service. */
export const States = memo(function States() {
  const readings = useRun((run) => run.readings)
  const isDone = useRun(({ result }) => result !== null)
  const rows = useRun((run) => run.rows)
  const endMs = useRun(endUsOf) / 1_000
  const lanes = useLanes()
  const lines = useMemo(
    () => (isDone && rows === readings.trace.count ? stateLines(readings, endMs) : []),
    [readings, isDone, rows, endMs],
  )
  if (lines.length === 0) return null
  const colourOf = (service: string) => lanes.find(({ lane }) => lane.service === service)?.colour
  return (
    <figure className="chart states">
      <figcaption>
        <b>{t('charts.states')}</b>
        <span className="dim">{t('charts.over', { lasting: durationText(endMs * 1_000) })}</span>
      </figcaption>
      {lines.map(({ label, service, stays }) => {
        const words = [...new Set(stays.map(({ value }) => value))]
        return (
          <div key={label} className="state-line">
            <span className="cut">{label}</span>
            <div>
              {stays.map(({ fromMs, toMs, value }) => (
                <i
                  key={fromMs}
                  title={t('charts.fromTo', {
                    value,
                    fromMs: durationText(fromMs * 1_000),
                    toMs: durationText(toMs * 1_000),
                  })}
                  style={{
                    left: `${(fromMs / endMs) * 100}%`,
                    width: `${((toMs - fromMs) / endMs) * 100}%`,
                    background: `color-mix(in oklab, ${colourOf(service)} ${strengths[words.indexOf(value)]}%, var(--paper))`,
                  }}
                />
              ))}
            </div>
            <ul>
              {words.map((word, i) => (
                <li key={word}>
                  <i
                    style={{
                      background: `color-mix(in oklab, ${colourOf(service)} ${strengths[i]}%, var(--paper))`,
                    }}
                  />
                  {word}
                </li>
              ))}
            </ul>
          </div>
        )
      })}
    </figure>
  )
})
