/** The log of the displayed run, which serves the Log tab and every Output pane. */
import type { CSSProperties, ReactNode } from 'react'
import { createPortal } from 'react-dom'
import { formatCount } from '../../../../app/model/trace/text/format-value.ts'
import { Button } from '../../../base/controls/Button.tsx'
import { EmptyState } from '../../../base/controls/EmptyState.tsx'
import { createLazyComponent } from '../../../base/controls/lazy-component.tsx'
import { useElementSize } from '../../../base/controls/use-element-size.ts'
import { t } from '../../../base/i18n/translate.ts'
import { labLayoutStore } from '../../../base/store/lab-layout.ts'
import { useStore } from '../../../create-store.ts'
import { useRun } from '../../../workspace/current-run/use-run.ts'
import { EmptyRunHint } from '../../../workspace/run-history/EmptyRunHint.tsx'
import { LogList } from './LogList.tsx'
import { LogTools } from './LogTools.tsx'
import { type Log, type LogOptions, useLog } from './use-log.ts'
import './log.css'

// The chart library is as large as the rest of the bundle, so it loads on first use.
const Histogram = createLazyComponent(async () => (await import('./LogHistogram.tsx')).LogHistogram)

/** A smaller log drops its histogram and its column headings, and has denser lines. */
const minFullSize = { widthPx: 680, heightPx: 400 }

/** The Log tab. */
export function RunLogPane() {
  const hasRows = useRun((run) => run.rows > 0)
  // Solve has no playback controls next to the log.
  const followsPlayhead = useStore(labLayoutStore, ({ layout }) => layout !== 'solve')
  if (hasRows) return <RunLog place="log" defaultScope="said" followsPlayhead={followsPlayhead} />
  return (
    <EmptyState>
      <p>{t('log.empty')}</p>
      <EmptyRunHint />
    </EmptyState>
  )
}

interface RunLogProps extends LogOptions {
  /** Precedes the controls. */
  readonly heading?: ReactNode
  /** An element, such as a part of a tab bar, that takes the controls to leave room for lines. */
  readonly toolsContainer?: HTMLElement | null
}

export function RunLog({ heading, toolsContainer, ...options }: RunLogProps) {
  const log = useLog(options)
  const { groups } = log
  const { ref, widthPx, heightPx } = useElementSize<HTMLElement>()
  const isCompact = widthPx < minFullSize.widthPx || heightPx < minFullSize.heightPx
  const nameLength = Math.max(7, ...log.search.trace.lanes.map(({ name }) => name.length))
  // No group has more lines than the whole list.
  const countLength = formatCount(groups.rows.length).length
  const columnWidths = {
    '--log-count': `${Math.max(56, 22 + 7.5 * countLength)}px`,
    '--log-service': `${Math.min(140, 20 + 7 * nameLength)}px`,
  }
  const lineCount = t('log.lineCount', { count: groups.rows.length })
  return (
    <section
      ref={ref}
      className="log col"
      aria-label={t(options.place === 'log' ? 'views.log' : 'result.tabs.output')}
      style={columnWidths as CSSProperties}
      aria-busy={log.isSearching}
      data-place={options.place}
      data-compact={isCompact}
      data-repeats={groups.count < groups.rows.length}
    >
      {isCompact && toolsContainer ? (
        createPortal(<LogTools log={log} isCompact />, toolsContainer)
      ) : (
        <div className="log-head">
          {heading}
          {isCompact && <span className="cut dim num">{lineCount}</span>}
          <LogTools log={log} isCompact={isCompact} />
        </div>
      )}
      <span className="hidden-text" role="status">
        {log.isFiltered && !log.isSearching && lineCount}
      </span>
      {!isCompact && (
        <>
          <div className="log-histogram">
            <Histogram log={log} />
          </div>
          <Columns />
        </>
      )}
      <div className="rest">
        {groups.count > 0 ? (
          <LogList log={log} isCompact={isCompact} />
        ) : (
          !log.isSearching && <EmptyLog log={log} />
        )}
      </div>
    </section>
  )
}

/** Each line reads as one sentence, so a screen reader needs no headings. */
function Columns() {
  return (
    <div className="log-line log-columns" aria-hidden="true">
      <span className="log-time">{t('log.time')}</span>
      <span className="log-count">{t('log.count')}</span>
      <span className="log-level">{t('log.levelHeading')}</span>
      <span className="log-service">{t('log.service')}</span>
      <span>{t('log.message')}</span>
    </div>
  )
}

function EmptyLog({ log }: { log: Log }) {
  const { scope } = log.search.query
  return (
    <div className="log-empty">
      <p className="dim">{t(log.isFiltered ? 'log.noMatches' : 'log.noLines')}</p>
      {log.isFiltered && (
        <Button weight="quiet" onClick={log.clearFilters}>
          {t('log.clearFilters')}
        </Button>
      )}
      {scope !== 'all' && (
        <Button weight="quiet" onClick={() => log.choose({ scope: 'all' })}>
          {t('log.showAllEvents')}
        </Button>
      )}
    </div>
  )
}
