import { type KeyboardEvent, memo, useEffect, useId, useRef } from 'react'
import type { Route } from '../../../app/analysis/stepping/route.ts'
import type { SteppedRun } from '../../../app/analysis/stepping/stepped-run.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { selectEvent, selectStep } from '../../workspace/stepping/stepping-store.ts'
import { useLaneColors } from '../instruments/use-displayed-lanes.ts'
import type { OutlineEntry } from './route-outline.ts'

/** A long route shows the page of the current entry and its two neighbors. */
const pageSize = 60

export const RouteList = memo(
  (props: { run: SteppedRun; route: Route; entries: readonly OutlineEntry[]; current: number }) => {
    const { run, route, entries, current } = props
    const colors = useLaneColors()
    const id = useId()
    const selected = useRef<HTMLDivElement>(null)
    useEffect(() => void selected.current?.scrollIntoView({ block: 'nearest' }), [current, entries])
    const from = Math.max(0, Math.floor(current / pageSize) - 1) * pageSize
    const until = from + 3 * pageSize
    const choose = (index: number): void => {
      const entry = entries[index]
      if (entry?.kind === 'client' || entry?.kind === 'fault') selectEvent(entry.row, route.origin)
      else if (entry) selectStep(entry.step, route.origin)
    }
    const handleKeyDown = (event: KeyboardEvent): void => {
      const index = {
        ArrowDown: current + 1,
        ArrowUp: current - 1,
        Home: 0,
        End: entries.length - 1,
      }[event.key]
      if (index === undefined) return
      event.preventDefault()
      choose(index)
    }
    return (
      <div className="col trace-route">
        {from > 0 && (
          <button type="button" className="step-link" onClick={() => choose(from - 1)}>
            {t('trace.earlierStops', { count: from })}
          </button>
        )}
        <div
          className="scroll"
          role="listbox"
          tabIndex={0}
          aria-label={t('trace.routeLabel')}
          aria-activedescendant={current < 0 ? undefined : `${id}${current}`}
          onKeyDown={handleKeyDown}
        >
          {entries.slice(from, until).map(({ kind, lane, row, title, text, isHarm }, at) => (
            <div
              key={from + at}
              id={`${id}${from + at}`}
              ref={from + at === current ? selected : null}
              role="option"
              tabIndex={-1}
              aria-selected={from + at === current}
              className="trace-stop"
              data-kind={kind}
              data-harm={isHarm}
              onMouseDown={(event) => {
                event.preventDefault()
                event.currentTarget.parentElement!.focus({ preventScroll: true })
                choose(from + at)
              }}
            >
              <i style={{ background: isHarm ? 'var(--fail)' : colors(lane) }} />
              <b>{title}</b>
              <time className="num">{formatTime(row === 0 ? 0 : run.steps.trace.time(row))}</time>
              <span>{text}</span>
            </div>
          ))}
        </div>
        {until < entries.length && (
          <button type="button" className="step-link" onClick={() => choose(until)}>
            {t('trace.laterStops', { count: entries.length - until })}
          </button>
        )}
      </div>
    )
  },
)
