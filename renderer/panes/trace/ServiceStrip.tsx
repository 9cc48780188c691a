import { type CSSProperties, memo, useEffect, useRef } from 'react'
import { t } from '../../base/i18n/translate.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { selectStep } from '../../workspace/stepping/stepping-store.ts'
import { useLaneColors } from '../instruments/use-displayed-lanes.ts'
import type { OutlineEntry } from './route-outline.ts'
import { nameMachine } from './step-text.ts'
import './service-strip.css'

/**
 * Shows the services of a route in the order in which the request reaches them. `current` indexes
 * the entries. Choosing a service goes to its next stop, or back to its first one.
 */
export const ServiceStrip = memo(
  (props: { entries: readonly OutlineEntry[]; current: number; origin: number }) => {
    const { entries, current, origin } = props
    const trace = useRun((run) => run.reader)
    const colors = useLaneColors()
    const selected = useRef<HTMLButtonElement>(null)
    useEffect(() => {
      const button = selected.current
      const strip = button?.parentElement
      if (button && strip) strip.scrollLeft = button.offsetLeft - strip.clientWidth / 2
    }, [current, entries])
    const visits = entries.flatMap(({ kind, lane, step }, at) =>
      kind === 'code' ? { lane, step, at } : [],
    )
    const lanes = [...new Set(visits.map(({ lane }) => lane))]
    if (lanes.length < 2) return null
    return (
      <nav className="trace-strip" aria-label={t('trace.services')}>
        {lanes.map((lane) => {
          const own = visits.filter((visit) => visit.lane === lane)
          const isCurrent = entries[current]?.lane === lane
          return (
            <button
              key={lane}
              ref={isCurrent ? selected : null}
              type="button"
              aria-current={isCurrent ? 'step' : undefined}
              data-reached={own[0]!.at <= current}
              style={{ '--service': colors(lane) } as CSSProperties}
              onClick={() => {
                const next = own.find(({ at }) => at > current) ?? own[0]!
                selectStep(next.step, origin)
              }}
            >
              <i />
              {nameMachine(trace, lane)}
            </button>
          )
        })}
      </nav>
    )
  },
)
