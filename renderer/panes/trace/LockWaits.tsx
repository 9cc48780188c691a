import { useMemo } from 'react'
import { findHolderRow, listBlockRows } from '../../../app/model/trace/lock-waits.ts'
import { formatTime } from '../../../app/model/trace/text/format-value.ts'
import { t } from '../../base/i18n/translate.ts'
import { formatBlockEvent } from '../../workspace/current-run/lock-wait-text.ts'
import { useRun } from '../../workspace/current-run/use-run.ts'
import { selectEvent } from '../../workspace/stepping/stepping-store.ts'

const maxWaits = 5

/** Lists the locks for which the statement at `event` has waited, as of the trace row `at`. */
export function LockWaits({ event, at }: { event: number; at: number }) {
  const trace = useRun((state) => state.reader)
  const blocks = useMemo(
    () => listBlockRows(trace, event).filter((row) => row <= at),
    [trace, event, at],
  )
  return (
    <>
      {blocks.slice(0, maxWaits).map((row) => {
        const holderRow = findHolderRow(trace, row)
        return (
          <p key={row} className="lock-wait">
            <span className="dim num">{formatTime(trace.time(row))}</span>{' '}
            {t('trace.waitsForLock', { wait: formatBlockEvent(trace, row) })}.{' '}
            {holderRow > 0 && (
              <button type="button" className="step-link" onClick={() => selectEvent(holderRow)}>
                {t('trace.showHolder')}
              </button>
            )}
          </p>
        )
      })}
      {blocks.length > maxWaits && (
        <p className="dim">{t('trace.moreWaits', { count: blocks.length - maxWaits })}</p>
      )}
    </>
  )
}
